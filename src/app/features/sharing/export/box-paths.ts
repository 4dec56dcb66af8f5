/* SVG path data for boxes with round corners. Radii go clockwise from the top left, and a missing radius is 0. */

export interface BoxSize {
  readonly width: number;
  readonly height: number;
}

const cornerArc = (r: number, dx: number, dy: number): string =>
  r === 0 ? '' : `a${r},${r} 0 0 1 ${dx * r},${dy * r}`;

export function roundedRectPath(
  x: number,
  y: number,
  width: number,
  height: number,
  [a = 0, b = 0, c = 0, d = 0]: readonly number[],
): string {
  const top = `M${x + a},${y}h${width - a - b}${cornerArc(b, 1, 1)}`;
  const right = `v${height - b - c}${cornerArc(c, -1, 1)}`;
  const bottom = `h${c + d - width}${cornerArc(d, -1, -1)}`;
  const left = a === 0 ? '' : `v${a + d - height}${cornerArc(a, 1, -1)}`;
  return `${top}${right}${bottom}${left}Z`;
}

const insetRadii = (radii: readonly number[], inset: number): readonly number[] =>
  radii.map((radius) => Math.max(0, radius - inset));

/** Returns the outline of a box around the origin, `inset` px inside its edge. */
export function boxPath(size: BoxSize, radii: readonly number[], inset: number): string {
  const [width, height] = [size.width - 2 * inset, size.height - 2 * inset];
  return roundedRectPath(-width / 2, -height / 2, width, height, insetRadii(radii, inset));
}

/** The direction in which each side runs, clockwise from the top. */
const SIDE_DIRECTIONS = [
  [1, 0],
  [0, 1],
  [-1, 0],
  [0, -1],
] as const;

/** Returns one side of `boxPath` with both its corners. At a square corner, the side reaches the box's edge. */
export function boxSidePath(
  { width, height }: BoxSize,
  radii: readonly number[],
  inset: number,
  side: number,
): string {
  const [dx, dy] = SIDE_DIRECTIONS[side]!;
  const [length, depth] = dy === 0 ? [width, height] : [height, width];
  const [first = 0, last = 0] = insetRadii([radii[side]!, radii[(side + 1) % 4]!], inset);
  /** Returns a point by its distances from the side's middle, and inwards from its line. */
  const point = (along: number, inwards: number): string => {
    const outwards = depth / 2 - inset - inwards;
    return `${dx * along + dy * outwards},${dy * along - dx * outwards}`;
  };
  const reach = (radius: number): number => length / 2 - (radius === 0 ? 0 : inset);
  const start = `M${point(-reach(first), first)}${cornerArc(first, dx + dy, dy - dx)}`;
  return `${start}L${point(reach(last) - last, 0)}${cornerArc(last, dx - dy, dy + dx)}`;
}

/**
 * Returns one side of a box that consists only of its borders, which is how CSS draws an arrowhead. Returns null for any
 * other box. `widths` go clockwise from the top.
 */
export function borderTrianglePath(
  { width, height }: BoxSize,
  [top = 0, right = 0, bottom = 0, left = 0]: readonly number[],
  side: number,
): string | null {
  if (width - left - right >= 1 || height - top - bottom >= 1) return null;
  const [x, y] = [width / 2, height / 2];
  const corners = [`${-x},${-y}`, `${x},${-y}`, `${x},${y}`, `${-x},${y}`];
  return `M${corners[side]}L${corners[(side + 1) % 4]}L${left - x},${top - y}Z`;
}
