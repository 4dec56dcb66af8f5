import { memo } from 'react';
import { scaleLinear } from 'd3';
import type { Window } from '../../store/state.js';
import { formatMs } from '../../ui/terms.js';
import type { Layout } from './layout.js';

/** Minimum distance between grid lines, in em. */
const APART = 6.3;

/** The grid with the numbers of the time axis. */
export const Axis = memo(function Axis({
  layout,
  window: [from, to],
  x,
}: {
  readonly layout: Layout;
  readonly window: Window;
  readonly x: (time: number) => number;
}) {
  const count = Math.max(2, Math.floor((x(to) - x(from)) / (APART * layout.em)));
  const ticks = scaleLinear([from, to], [0, 1]).ticks(count).filter(Number.isInteger);
  return (
    <g className="axis" aria-hidden="true">
      {ticks.map((tick) => (
        <g key={tick} transform={`translate(${x(tick)},0)`}>
          <path d={`M0,10V${layout.axis}`} />
          {isWhole(x(tick), layout) && (
            <text y={layout.axis} dy="1.35em">
              {formatMs(tick)}
            </text>
          )}
        </g>
      ))}
    </g>
  );
});

/** Half the width of a number, in em. */
const HALF = 1.6;

/** True if a number fits within the edges of the picture. */
function isWhole(x: number, { width, em }: Layout): boolean {
  return x >= HALF * em && Math.abs(x - width) >= HALF * em;
}
