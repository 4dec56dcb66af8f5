import type { TimeWindow } from '../../../store/state/app-state.js';
import type { Size } from '../../../ui/use-element-size.js';
import type { LaneLayout } from '../../../diagrams/space-time/space-time-layout.js';
import type { ComparisonChartData } from './comparison-chart-data.js';

/** Positions in the chart of one run. All lengths are in px. */
export interface ComparisonChartLayout extends LaneLayout, Size {
  readonly em: number;
  readonly pitch: number;
  /** True if the terms' labels fit below the lanes. Otherwise they lie on them. */
  readonly hasLabelsBelow: boolean;
  readonly window: TimeWindow;
  readonly x: (time: number) => number;
  /** The centres of the rows for actions, cut links and client calls; null if the row is left out. */
  readonly marksY: number | null;
  readonly cutsY: number | null;
  readonly callsY: number | null;
}

const NAMES_WIDTH_EM = 3.2;
const MARKS_HEIGHT_EM = 1.45;
const CUTS_HEIGHT_EM = 1.15;
const CALLS_HEIGHT_EM = 2;
const TERM_LABEL_EM = 1;
const MIN_BAR_EM = 0.5;
const LANE_PITCH_EM = { min: 0.95, max: 8 };

/**
 * Lays out the chart of one run. If space is short, the row for cut links is dropped first, then the row for client
 * calls.
 */
export function layOutComparisonChart(
  data: ComparisonChartData,
  { width, height }: Size,
  em: number,
): ComparisonChartLayout {
  const ids = data.lastMoment.world.servers.map(({ id }) => id);
  const [from, to] = data.window;
  const marksHeight = data.marks.length > 0 ? MARKS_HEIGHT_EM : 0;
  const spareHeight = height / em - marksHeight - ids.length * LANE_PITCH_EM.min;
  const callsHeight = data.calls.length > 0 && spareHeight >= CALLS_HEIGHT_EM ? CALLS_HEIGHT_EM : 0;
  const cutsHeight =
    data.cuts.length > 0 && spareHeight - callsHeight >= CUTS_HEIGHT_EM ? CUTS_HEIGHT_EM : 0;
  const lanesHeight = height / em - marksHeight - cutsHeight - callsHeight;
  // Thinner bars are worth it if the terms' labels then fit below the lanes.
  const pitchWithLabels = (lanesHeight - TERM_LABEL_EM / 2) / ids.length;
  const hasLabelsBelow = pitchWithLabels >= MIN_BAR_EM + TERM_LABEL_EM;
  const pitch =
    em * Math.min(LANE_PITCH_EM.max, hasLabelsBelow ? pitchWithLabels : lanesHeight / ids.length);
  const thick = Math.min(
    1.15 * em,
    0.6 * pitch,
    hasLabelsBelow ? pitch - TERM_LABEL_EM * em : Infinity,
  );
  const top = (marksHeight + cutsHeight) * em + Math.min(0.75 * em, pitch / 2);
  const pxPerMs = (width - (NAMES_WIDTH_EM + 0.5) * em) / (to - from);
  return {
    width,
    height,
    em,
    ids,
    pitch,
    middles: ids.map((_, i) => top + i * pitch),
    thick,
    hasLabelsBelow,
    thin: 0.35 * thick,
    timerHeight: 0,
    window: [from, to],
    x: (time) => NAMES_WIDTH_EM * em + (Math.max(from, Math.min(to, time)) - from) * pxPerMs,
    marksY: marksHeight === 0 ? null : (marksHeight * em) / 2,
    cutsY: cutsHeight === 0 ? null : (marksHeight + cutsHeight / 2) * em,
    callsY:
      callsHeight === 0
        ? null
        : (marksHeight + cutsHeight + 0.5) * em +
          Math.min(lanesHeight, ids.length * LANE_PITCH_EM.max) * em,
  };
}
