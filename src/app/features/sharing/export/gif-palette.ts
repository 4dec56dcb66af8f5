/** A colour as `0xRRGGBB`. */
export type PackedColor = number;

export const channelsOf = (color: PackedColor): [number, number, number] => [
  color >> 16,
  (color >> 8) & 255,
  color & 255,
];

/** The squared error that replacing one colour may add to a frame, summed over its pixels. */
const FIRST_ERROR_LIMIT = 8000;

/**
 * Maps each colour of a frame to one of at most `maxColors` of them. A colour is replaced only if it is rare or close
 * to a more frequent one. Areas therefore keep their exact colours in every frame, which averaging would not give.
 */
export function reduceColors(
  pixels: Int32Array,
  maxColors: number,
): ReadonlyMap<PackedColor, PackedColor> {
  const counts = [...countColors(pixels)].toSorted(([, a], [, b]) => b - a);
  for (let errorLimit = FIRST_ERROR_LIMIT; ; errorLimit *= 2) {
    const palette: PackedColor[] = [];
    const replacements = new Map<PackedColor, PackedColor>();
    for (const [color, count] of counts) {
      const nearest = findNearestColor(palette, color);
      const isReplaced =
        nearest !== undefined && count * squaredDistance(color, nearest) <= errorLimit;
      replacements.set(color, isReplaced ? nearest : color);
      if (!isReplaced && palette.push(color) > maxColors) break;
    }
    if (palette.length <= maxColors) return replacements;
  }
}

/** Counts whole runs of one colour, because most of a frame is background. */
function countColors(pixels: Int32Array): ReadonlyMap<PackedColor, number> {
  const counts = new Map<PackedColor, number>();
  for (let start = 0, end = 0; start < pixels.length; start = end) {
    const color = pixels[start]!;
    while (end < pixels.length && pixels[end] === color) end++;
    counts.set(color, (counts.get(color) ?? 0) + end - start);
  }
  return counts;
}

function findNearestColor(
  palette: readonly PackedColor[],
  color: PackedColor,
): PackedColor | undefined {
  let nearest: PackedColor | undefined;
  let nearestDistance = Infinity;
  for (const candidate of palette) {
    const distance = squaredDistance(color, candidate);
    if (distance < nearestDistance) [nearest, nearestDistance] = [candidate, distance];
  }
  return nearest;
}

function squaredDistance(a: PackedColor, b: PackedColor): number {
  const red = (a >> 16) - (b >> 16);
  const green = ((a >> 8) & 255) - ((b >> 8) & 255);
  const blue = (a & 255) - (b & 255);
  return red * red + green * green + blue * blue;
}
