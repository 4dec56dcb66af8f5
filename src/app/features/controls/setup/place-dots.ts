import { groups, max, min, scaleLinear } from 'd3';
import { DEFAULT_SETTINGS } from '../../../../core/simulation/settings.js';
import type { Origin } from '../../../../core/simulation/world.js';
import { linkCommandsOf, type CrashTrial } from '../../../../teaching/timeouts/crash-trials.js';
import type { Size } from '../../../ui/use-element-size.js';

/** The plot's margins, in px. */
const MARGIN = { left: 6, bottom: 24, beforeLonger: 26 } as const;
/** The width, in dots, of the block for trials that took longer than the axis shows. */
const LONGER_COLUMNS = 5;

/**
 * Computes the position of each trial's dot. Dots are stacked in columns above a time axis in ms. `trials` must be
 * sorted fastest first.
 */
export function layOutTrialDots(
  trials: readonly CrashTrial[],
  origin: Origin,
  { width, height }: Size,
) {
  const { electionTimeout, latency } = { ...DEFAULT_SETTINGS, ...origin.settings };
  const slowest = Math.max(
    latency[1],
    max(linkCommandsOf(origin), (link) => link.latency?.[1]) ?? 0,
  );
  const pitch = Math.max(7, Math.min(11, width / 55));
  const longerX = width - (LONGER_COLUMNS / 2 + 1) * pitch;
  const axisRight = longerX - (LONGER_COLUMNS / 2) * pitch - MARGIN.beforeLonger;
  const axisY = height - MARGIN.bottom;
  // The axis is sized from the settings instead of the random results. It has room for about three elections.
  const scale = scaleLinear([0, 3 * (electionTimeout[1] + slowest)], [MARGIN.left, axisRight]);
  const [, roundEnd = 0] = scale.nice(5).domain();
  // End the axis no later than where a trial timed out, because that trial's real duration is unknown.
  const waited = min(trials, ({ successor, duration }) => (successor === null ? duration : null));
  const end = Math.min(roundEnd, waited ?? Infinity);
  scale.domain([0, end]);

  const xOf = ({ successor, duration }: CrashTrial, i: number) =>
    successor === null || duration > end
      ? longerX + ((i % LONGER_COLUMNS) - (LONGER_COLUMNS - 1) / 2) * pitch
      : MARGIN.left + Math.round((scale(duration) - MARGIN.left) / pitch) * pitch;
  const placed = trials.map((trial, i) => ({ trial, x: xOf(trial, i) }));
  const columns = new Map(groups(placed, ({ x }) => x));
  const tallest = max(columns.values(), (column) => column.length) ?? 1;
  const rowHeight = Math.min(pitch, (axisY - pitch) / tallest);
  const dots = placed.map((dot) => {
    const row = columns.get(dot.x)?.indexOf(dot) ?? 0;
    return { trial: dot.trial, x: dot.x, y: axisY - 0.7 * pitch - row * rowHeight };
  });
  return { dots, radius: pitch / 2 - 1.2, scale, axisY, axisRight, longerX };
}
