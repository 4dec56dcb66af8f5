import type { RunAxis } from '../../../core/history/run-axis.js';
import type { Fold } from '../../store/playback/folds.js';
import { createLinearScale, type LinearScale } from './linear-scale.js';

/**
 * Maps a position on the run's axis to its offset, which is its distance from the start in a folded drawing.
 *
 * Folds never change the positions themselves, so a zoom or a clip's range stays valid while the run grows.
 */
export type Folding = LinearScale;

/** A range of positions that is drawn with another length, usually a shorter one. */
export interface ShortenedRange {
  readonly from: number;
  readonly to: number;
  readonly length: number;
}

/** Returns the folding for some ranges, which must be in order and must not overlap. */
export function createFolding(ranges: readonly ShortenedRange[]): Folding {
  // A scale extends its first and last piece, so both must have their true length.
  const [positions, offsets] = [[-1], [-1]];
  let saved = 0;
  for (const { from, to, length } of ranges) {
    if (from !== positions.at(-1)) {
      positions.push(from);
      offsets.push(from - saved);
    }
    positions.push(to);
    offsets.push(from - saved + length);
    saved += to - from - length;
  }
  const end = (ranges.at(-1)?.to ?? -1) + 1;
  return createLinearScale([...positions, end], [...offsets, end - saved]);
}

export const NO_FOLDING: Folding = createFolding([]);

/**
 * The lengths that the consecutive parts of a fold get on the timeline, in ms since the fold began. A fold thus grows
 * ever more slowly, and nothing that has been drawn ever moves.
 */
const FOLD_PARTS: readonly ShortenedRange[] = [
  { from: 0, to: 100, length: 20 },
  { from: 100, to: 1100, length: 20 },
  { from: 1100, to: 21_100, length: 15 },
  { from: 21_100, to: 1e9, length: 5 },
];

/** Returns the timeline's folding. Nothing is folded after the time `until`, in ms. */
export function timelineFolding(folds: readonly Fold[], axis: RunAxis, until: number): Folding {
  const ranges = folds.flatMap((fold) => {
    const [start, ms] = [axis.positionOf(fold.from), Math.min(fold.to, until) - fold.from];
    return FOLD_PARTS.filter(({ from }) => from < ms).map(({ from, to, length }) => ({
      from: start + from,
      to: start + Math.min(to, ms),
      length: length * Math.min(1, (ms - from) / (to - from)),
    }));
  });
  return ranges.length === 0 ? NO_FOLDING : createFolding(ranges);
}
