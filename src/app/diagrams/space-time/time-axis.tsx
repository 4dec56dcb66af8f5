import { memo } from 'react';
import type { ScaleLinear } from 'd3';
import type { TimeWindow } from '../../store/state/app-state.js';
import { formatMs } from '../../ui/formatting.js';
import type { SpaceTimeLayout } from './space-time-layout.js';
import type { RunAxis } from '../../../core/history/run-axis.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { textWidth } from '../../ui/text-width.js';
import { timeTicks } from '../timeline/time-ticks.js';
import { useSpaceTimeWords } from './diagram-words.js';

/** Minimum distance between grid lines, in em. */
const MIN_TICK_GAP_EM = 6.3;

/** The grid with the numbers of the time axis, and a dotted line under each part in which the clock stood still. */
export const TimeAxis = memo(function TimeAxis({
  axis,
  layout,
  window: [from, to],
  x,
  labelsLeft,
}: {
  readonly axis: RunAxis;
  readonly layout: SpaceTimeLayout;
  readonly window: TimeWindow;
  readonly x: ScaleLinear<number, number>;
  /** The left limit for numbers, in px. */
  readonly labelsLeft: number;
}) {
  const count = Math.max(2, Math.floor((x(to) - x(from)) / (MIN_TICK_GAP_EM * layout.em)));
  const standstills = axis.standstills.filter((one) => one.to > from && one.from < to);
  return (
    <g className="axis" aria-hidden="true">
      {standstills.map((one) => (
        <StandstillLine
          key={one.from}
          time={one.time}
          left={Math.max(labelsLeft, x(one.from))}
          right={Math.min(layout.width, x(one.to))}
          layout={layout}
        />
      ))}
      {timeTicks(axis, [from, to], count).map(({ time, position }) => (
        <g key={time} transform={`translate(${x(position)},0)`}>
          <path d={`M0,10V${layout.axisTop}`} />
          {labelFits(x(position), labelsLeft, layout) && (
            <text y={layout.axisTop} dy="1.35em">
              {formatMs(time)}
            </text>
          )}
        </g>
      ))}
    </g>
  );
});

function StandstillLine({
  time,
  left,
  right,
  layout: { axisTop, em },
}: {
  readonly time: number;
  readonly left: number;
  readonly right: number;
  readonly layout: SpaceTimeLayout;
}): Markup {
  const { standstill, standstillShort } = useSpaceTimeWords().spaceTime;
  if (right <= left) return null;
  const ms = formatMs(time);
  const room = right - left - 2 * LABEL_HALF_WIDTH_EM * em;
  const label = [standstill(ms), standstillShort(ms), ms].find(
    (text) => textWidth(text, em) <= room,
  );
  return (
    <>
      <path className="standstill" d={`M${left},${axisTop + 2}H${right}`} />
      <text x={(left + right) / 2} y={axisTop} dy="1.35em">
        {label}
      </text>
    </>
  );
}

/** Half the width of a number, in em. */
const LABEL_HALF_WIDTH_EM = 1.6;

/** True if a number fits within the edges of the picture. */
function labelFits(x: number, left: number, { width, em }: SpaceTimeLayout): boolean {
  return Math.min(x - left, width - x) >= LABEL_HALF_WIDTH_EM * em;
}
