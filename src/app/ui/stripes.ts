import { pairs, range } from 'd3';

/**
 * A pattern of stripes and gaps, each `width` px wide. `degrees` is the direction across the stripes, as in a CSS
 * gradient.
 */
export interface Stripes {
  readonly degrees: number;
  readonly width: number;
}

type Corner = readonly [x: number, y: number];

/** The stripes on a rectangle around the origin, as SVG path data. */
export function stripesPathData(
  { degrees, width }: Stripes,
  halfWidth: number,
  halfHeight: number,
): string {
  const angle = (degrees * Math.PI) / 180;
  const offsetOf = ([x, y]: Corner) => x * Math.sin(angle) - y * Math.cos(angle);
  const corners: readonly Corner[] = [
    [-halfWidth, -halfHeight],
    [halfWidth, -halfHeight],
    [halfWidth, halfHeight],
    [-halfWidth, halfHeight],
  ];
  const reach = Math.max(...corners.map(offsetOf));
  return range(-reach, reach, 2 * width)
    .map((start) => {
      const rest = clipPolygon(corners, (corner) => offsetOf(corner) - start);
      const stripe = clipPolygon(rest, (corner) => start + width - offsetOf(corner));
      return `M${stripe
        .flat()
        .map((length) => length.toFixed(1))
        .join()}Z`;
    })
    .join('');
}

/** The part of a convex polygon where the signed distance from a line is not negative. */
function clipPolygon(
  corners: readonly Corner[],
  distanceOf: (corner: Corner) => number,
): readonly Corner[] {
  return pairs([...corners, ...corners.slice(0, 1)]).flatMap(([a, b]) => {
    const [from, to] = [distanceOf(a), distanceOf(b)];
    const part = from / (from - to);
    const crossing: Corner = [a[0] + part * (b[0] - a[0]), a[1] + part * (b[1] - a[1])];
    return [...(from >= 0 ? [a] : []), ...(from * to < 0 ? [crossing] : [])];
  });
}
