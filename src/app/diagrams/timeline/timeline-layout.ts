import { SMALL_TEXT_EM } from '../../ui/text-width.js';
import type { TimeWindow } from '../../store/state/app-state.js';

import type { Size } from '../../ui/use-element-size.js';
import { NO_FOLDING, type Folding } from './folding.js';
import { createLinearScale, type LinearScale } from './linear-scale.js';

/** Converts positions on the run's axis to px, and back. */
export type TimeScale = LinearScale;

/** The left and right edge of a drawing, in px. */
export type HorizontalBounds = readonly [left: number, right: number];

/** Minimum length of the timeline. A run by hand has no idle time, so it is much shorter. */
const MIN_LENGTH = { byClock: 1000, byHand: 300 } as const;

/** The end of the timeline. It grows in steps of a quarter, so the picture rarely shifts. */
export function timelineLengthFor(position: number, isByHand = false): number {
  let span: number = isByHand ? MIN_LENGTH.byHand : MIN_LENGTH.byClock;
  while (position > span * 0.97) span *= 1.25;
  return Math.ceil(span / 100) * 100;
}

/** The parts of the timeline, in px from its upper left corner. */
export interface TimelineLayout extends Size {
  /** The band's edges. The margins hold half a stop or half the playhead. */
  readonly edges: HorizontalBounds;
  readonly fontSize: number;
  readonly bandTop: number;
  readonly bandHeight: number;
  /** False if the timeline is not tall enough for markers and labels under the band. */
  readonly hasMarkerRow: boolean;
}

/* All of these are in em. */
const MARGIN_EM = 1;
const MIN_HEIGHT_WITH_MARKERS_EM = 4.2;
const BAND_HEIGHT_EM = { tall: 1.5, low: 1.3 };
const MARKER_ROW_EM = 2.4;
const REQUEST_ROW_EM = 0.9;

export function layOutTimeline({ width, height }: Size, em: number): TimelineLayout {
  const hasMarkerRow = height >= MIN_HEIGHT_WITH_MARKERS_EM * em;
  const bandHeight = em * (height >= 5 * em ? BAND_HEIGHT_EM.tall : BAND_HEIGHT_EM.low);
  const spare = height - bandHeight - (hasMarkerRow ? MARKER_ROW_EM * em : 0);
  return {
    width,
    height,
    edges: [MARGIN_EM * em, Math.max(MARGIN_EM * em + 1, width - MARGIN_EM * em)],
    fontSize: Math.max(12, SMALL_TEXT_EM * em),
    bandTop: Math.round(Math.max(0.6 * spare, Math.min(spare, REQUEST_ROW_EM * em))),
    bandHeight: Math.round(bandHeight),
    hasMarkerRow,
  };
}

/** Lists the positions inside a window where a scale changes its slope. The window's ends are left out. */
export const bendsWithin = (scale: TimeScale, [from, to]: TimeWindow): readonly number[] =>
  scale.domain.filter((position) => from < position && position < to);

/** Returns the scale that fits a window between two edges. Its first and last points are the window's ends. */
export function createTimeScale(
  [from, to]: TimeWindow,
  edges: HorizontalBounds,
  folding: Folding = NO_FOLDING,
): TimeScale {
  const x = createLinearScale([folding(from), folding(to)], edges);
  const bends = bendsWithin(folding, [from, to]);
  return createLinearScale(
    [from, ...bends, to],
    [edges[0], ...bends.map((at) => x(folding(at))), edges[1]],
  );
}
