import type { DrawnTour } from './draw-tour.js';

/** The picture files of one view. A side is undefined if the view was not drawn there. */
export interface ViewPair {
  readonly name: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
}

export interface ViewChange extends ViewPair {
  /** Absent if the view was drawn on only one side. */
  readonly difference?: PixelDifference;
}

export interface PixelDifference {
  readonly pixels: number;
  /** The share of the picture's pixels that differ, from 0 to 1. */
  readonly share: number;
  /** A data URL of a faded picture in which the differing pixels are red. */
  readonly picture: string;
}

/** Pairs a tour's pictures by name, including those that only one side has. */
export function pairViews(
  tour: string,
  before: DrawnTour['pictures'],
  after: DrawnTour['pictures'],
): ViewPair[] {
  return Object.keys({ ...before, ...after }).map((view) => ({
    name: `${tour}-${view}`,
    before: before[view],
    after: after[view],
  }));
}

/** Removes unchanged views, and sorts the largest changes first. A missing picture counts as a complete change. */
export function rankChanges(changes: readonly ViewChange[]): ViewChange[] {
  return changes
    .filter((change) => shareOf(change) > 0)
    .toSorted((a, b) => shareOf(b) - shareOf(a));
}

const shareOf = ({ difference }: ViewChange) => difference?.share ?? 1;

export function describeChange({ name, before, difference }: ViewChange): string {
  if (difference === undefined)
    return `${name}: not drawn ${before === undefined ? 'before' : 'after'}`;
  return `${name}: ${(100 * difference.share).toFixed(2)}% (${difference.pixels} px)`;
}
