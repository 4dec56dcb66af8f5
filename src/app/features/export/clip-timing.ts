import type { Moment } from '../../../core/history/moment.js';
import { MarkFinder } from '../../store/mark-finder.js';
import { beatScaleAt } from '../../store/playback-speeds.js';
import { advancePlayhead, type Playhead } from '../../store/playhead.js';
import type { Raftarium } from '../../store/store.js';

/** A time range of the run in ms, and its speed in simulated ms per ms of the clip. */
export interface ClipTimeRange {
  readonly from: number;
  readonly to: number;
  readonly speed: number;
}

export interface ClipFrame {
  /** In simulated ms. */
  readonly time: number;
  readonly speed: number;
  /** Set while the clock stands still: the number of the beat's event, and its progress from 0 to 1. */
  readonly beat?: { readonly event: number; readonly progress: number };
}

/** The frames of a clip, with the beats that the page would play at its speed. */
export function clipFrames(
  raftarium: Raftarium,
  { from, to, speed }: ClipTimeRange,
  framesPerSecond: number,
): readonly ClipFrame[] {
  const frameMs = 1000 / framesPerSecond;
  const scale = raftarium.store.getState().liveSource === null ? beatScaleAt(speed) : 0;
  if (scale === 0) {
    const length = Math.floor((to - from) / (frameMs * speed)) + 1;
    return Array.from({ length }, (_, i) => ({ time: from + i * frameMs * speed, speed }));
  }
  const [run, { id }] = [raftarium.run(), raftarium.branch()];
  const peek = (moment: Moment) => run.peek(id, moment);
  const marks = new MarkFinder({
    first: () => run.at(id, 0),
    atTime: (time) => run.atTime(id, time),
    peek,
  });
  const moments = { nextAt: (moment: Moment) => run.nextAt(id, moment), next: peek };
  const pace = { speed, quietSpeed: speed, beatMs: (at: Moment) => marks.beatMs(at) * scale };
  const frames: ClipFrame[] = [];
  let playhead: Playhead = { moment: run.atTime(id, from), time: from };
  while (playhead.time <= to && frames.length <= MAX_CLIP_SECONDS * framesPerSecond) {
    const { moment, time, beatProgress: progress } = playhead;
    const beat = progress === undefined ? {} : { beat: { event: moment.world.events, progress } };
    frames.push({ time, speed, ...beat });
    playhead = advancePlayhead(playhead, frameMs, pace, moments);
  }
  return frames;
}

export const MAX_CLIP_SECONDS = 60;
/** Without its beats. */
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
