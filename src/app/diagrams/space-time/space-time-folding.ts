/*
 * Space-time needs its width for the messages that matter. It draws active periods at full scale, the waits between
 * them at a smaller scale, and each fold as a narrow band. Elections have the most messages, so they are enlarged.
 */
import type { ActivePeriod } from '../../../core/history/activity.js';
import type { RunAxis } from '../../../core/history/run-axis.js';
import type { Fold } from '../../store/playback/folds.js';
import type { TimeWindow } from '../../store/state/app-state.js';
import { createFolding, type Folding, type ShortenedRange } from '../timeline/folding.js';

export interface SpaceTimeFolding {
  readonly folding: Folding;
  /** The positions of the folds. */
  readonly bands: readonly TimeWindow[];
  /** The positions that are kept for the latest heartbeats, if the run ends in a fold. */
  readonly present: TimeWindow | null;
}

/** At this scale, an election timer that runs out is still easy to see. */
const WAIT_SCALE = 0.2;
/** At this scale, the requests and votes of five servers can be told apart on a phone. */
const ELECTION_SCALE = 2.5;
const BAND_LENGTH = 24;
/** The present starts over after this many ms, and keeps the last `KEPT_MS`. The older events thus stand still. */
const CYCLE_MS = 100;
const KEPT_MS = 30;
/** A wait that has not ended is shortened this many ms ahead, which is as far as the picture slides between renders. */
const AHEAD_MS = 25;

interface RunParts {
  readonly periods: readonly ActivePeriod[];
  readonly folds: readonly Fold[];
  /** The times that keep their full scale. */
  readonly unfolded: readonly TimeWindow[];
  /** The positions from the start of each election until most of its votes are back. */
  readonly elections?: readonly TimeWindow[];
}

/** Folds a run as it was at the time `now`, in ms. */
export function foldSpaceTime(
  { periods, folds, unfolded, elections = [] }: RunParts,
  axis: RunAxis,
  now: number,
): SpaceTimeFolding {
  const begun = folds.filter(({ newsAt }) => newsAt <= now);
  const open = begun.find(({ to }) => to > now);
  const cycles = open && Math.max(0, Math.floor((now - open.from - KEPT_MS) / CYCLE_MS));
  const presentAt = open === undefined ? now + AHEAD_MS : open.from + (cycles ?? 0) * CYCLE_MS;
  const bands = begun
    .map((fold): TimeWindow => [fold.from, fold === open ? presentAt : fold.causeAt])
    .filter(([from, to]) => to - from >= CYCLE_MS);
  const waits = gapsBetween([
    ...periods.map(({ from, to }): TimeWindow => [from, to]),
    ...unfolded,
    ...bands,
    [presentAt, Infinity],
  ]);
  // No event in a wait or a fold is chosen by hand, so its positions are as far apart as its times.
  const onAxis = ([from, to]: TimeWindow): TimeWindow => {
    const start = axis.positionOf(from);
    return [start, start + to - from];
  };
  const enlarged = gapsBetween([
    ...gapsBetween([...elections, [Infinity, Infinity]]),
    ...[...waits, ...bands].map(onAxis),
  ]);
  const ranges: readonly ShortenedRange[] = [
    ...enlarged.map(([from, to]) => ({ from, to, length: (to - from) * ELECTION_SCALE })),
    ...waits.map(onAxis).map(([from, to]) => ({ from, to, length: (to - from) * WAIT_SCALE })),
    ...bands.map(onAxis).map(([from, to]) => ({ from, to, length: BAND_LENGTH })),
  ];
  return {
    folding: createFolding(ranges.toSorted((a, b) => a.from - b.from)),
    bands: bands.map(onAxis),
    present: cycles ? onAxis([presentAt, presentAt + CYCLE_MS + KEPT_MS]) : null,
  };
}

/** Lists the times since 0 that none of the ranges covers. */
function gapsBetween(ranges: readonly TimeWindow[]): readonly TimeWindow[] {
  const gaps: TimeWindow[] = [];
  let covered = 0;
  for (const [from, to] of ranges.toSorted((a, b) => a[0] - b[0])) {
    if (from > covered) gaps.push([covered, from]);
    covered = Math.max(covered, to);
  }
  return gaps;
}

/** Returns the offset that the picture follows. It stands still while the playhead moves through the present. */
export const followedOffset = ({ folding, present }: SpaceTimeFolding, position: number): number =>
  folding(present !== null && position >= present[0] ? present[1] : position);
