import { bisectRight } from 'd3';

/**
 * Maps numbers along straight lines between points, and continues the outer lines beyond them. It computes the same
 * numbers as `scaleLinear` of D3, which would add its colour parser and number formats to the first download.
 */
export interface LinearScale {
  (value: number): number;
  readonly invert: (value: number) => number;
  readonly domain: readonly number[];
  readonly range: readonly number[];
}

/** Both lists have the same length of at least two, and neither descends. */
export function createLinearScale(
  domain: readonly number[],
  range: readonly number[],
): LinearScale {
  return Object.assign((value: number) => interpolate(domain, range, value), {
    invert: (value: number) => interpolate(range, domain, value),
    domain,
    range,
  });
}

/** Maps a value, or the nearer end of the domain if the value is outside it. */
export function scaleClamped(scale: LinearScale, value: number): number {
  return scale(Math.max(scale.domain[0]!, Math.min(scale.domain.at(-1)!, value)));
}

function interpolate(from: readonly number[], to: readonly number[], value: number): number {
  const i = bisectRight(from, value, 1, from.length - 1) - 1;
  const length = from[i + 1]! - from[i]!;
  const part = length === 0 ? 0.5 : (value - from[i]!) / length;
  return to[i]! * (1 - part) + to[i + 1]! * part;
}
