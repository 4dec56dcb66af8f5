/** A time range of the run in ms, and its speed in simulated ms per ms of the clip. */
export interface ClipTimeRange {
  readonly from: number;
  readonly to: number;
  readonly speed: number;
}

/** The simulated time of each frame, in ms. */
export function clipFrameTimes(
  { from, to, speed }: ClipTimeRange,
  framesPerSecond: number,
): readonly number[] {
  const step = (1000 / framesPerSecond) * speed;
  return Array.from({ length: Math.floor((to - from) / step) + 1 }, (_, i) => from + i * step);
}

const DEFAULT_CLIP_MS = 10_000;

/** The default range of a clip at a given speed. `end` is the end of the run. All times are in ms. */
export function clipRangeAround(
  time: number,
  end: number,
  speed: number,
): readonly [number, number] {
  const length = DEFAULT_CLIP_MS * speed;
  const from = Math.max(0, Math.min(time - length / 2, end - length));
  return [Math.round(from), Math.round(Math.min(end, from + length))];
}
