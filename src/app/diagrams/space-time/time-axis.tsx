import { memo } from 'react';
import type { ScaleLinear } from 'd3';
import type { TimeWindow } from '../../store/state/app-state.js';
import { formatMs } from '../../ui/formatting.js';
import type { SpaceTimeLayout } from './space-time-layout.js';

/** Minimum distance between grid lines, in em. */
const MIN_TICK_GAP_EM = 6.3;

/** The grid with the numbers of the time axis. */
export const TimeAxis = memo(function TimeAxis({
  layout,
  window: [from, to],
  x,
  labelsLeft,
}: {
  readonly layout: SpaceTimeLayout;
  readonly window: TimeWindow;
  readonly x: ScaleLinear<number, number>;
  /** The left limit for numbers, in px. */
  readonly labelsLeft: number;
}) {
  const count = Math.max(2, Math.floor((x(to) - x(from)) / (MIN_TICK_GAP_EM * layout.em)));
  const ticks = x.copy().domain([from, to]).ticks(count).filter(Number.isInteger);
  return (
    <g className="axis" aria-hidden="true">
      {ticks.map((tick) => (
        <g key={tick} transform={`translate(${x(tick)},0)`}>
          <path d={`M0,10V${layout.axisTop}`} />
          {labelFits(x(tick), labelsLeft, layout) && (
            <text y={layout.axisTop} dy="1.35em">
              {formatMs(tick)}
            </text>
          )}
        </g>
      ))}
    </g>
  );
});

/** Half the width of a number, in em. */
const LABEL_HALF_WIDTH_EM = 1.6;

/** True if a number fits within the edges of the picture. */
function labelFits(x: number, left: number, { width, em }: SpaceTimeLayout): boolean {
  return Math.min(x - left, width - x) >= LABEL_HALF_WIDTH_EM * em;
}
