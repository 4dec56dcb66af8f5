/* Shortens the waits on the way to a stop of a lecturer's own run, so that something new happens about every second. */
import { DEFAULT_PLAYBACK_SPEED } from '../state/playback-speeds.js';
import type { FoldCrossing } from '../state/playhead.js';

/** The real time in ms that a wait takes at the default speed. */
const WAIT_MS = 700;
/** Normal speed resumes this many simulated ms before the news, so that the user sees its message arrive. */
const ARRIVAL_MS = 5;

/** Plans a crossing of each long wait between the times of consecutive news, which are in ms and in order. */
export function planIdleCrossings(times: readonly number[]): readonly FoldCrossing[] {
  return times.slice(1).flatMap((time, i) => {
    const [from, to] = [times[i]! + 1, time - ARRIVAL_MS];
    const speed = (to - from) / WAIT_MS;
    return speed > DEFAULT_PLAYBACK_SPEED ? { from, to, speed } : [];
  });
}

/** Returns the real ms that playback takes from the first of these times to the last, without animations. */
export const travelTimeMs = (times: readonly number[]): number =>
  planIdleCrossings(times).reduce(
    (ms, { from, to }) => ms - (to - from) / DEFAULT_PLAYBACK_SPEED + WAIT_MS,
    (times.at(-1)! - times[0]!) / DEFAULT_PLAYBACK_SPEED,
  );
