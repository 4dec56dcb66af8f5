import { memo } from 'react';
import type { TimeScale } from '../timeline/timeline-layout.js';
import type { TimeWindow } from '../../store/state/app-state.js';
import { formatMs } from '../../ui/formatting.js';
import type { SpaceTimeLayout } from './space-time-layout.js';
import type { RunAxis } from '../../../core/history/run-axis.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { SMALL_TEXT_EM, textWidth } from '../../ui/text-width.js';
import { timeTicks } from '../timeline/time-ticks.js';
import { useSpaceTimeWords } from './diagram-words.js';
import { CollisionMap } from './collision-map.js';

/** Minimum distance between grid lines, in em. */
const MIN_TICK_GAP_EM = 6.3;
const LABEL_GAP_EM = 0.4;

/** The grid with the numbers of the time axis, the folds, and a dotted line under each part in which the clock stood still. */
export const TimeAxis = memo(function TimeAxis({
  axis,
  bands,
  layout,
  window: [from, to],
  x,
  labelsLeft,
}: {
  readonly axis: RunAxis;
  readonly bands: readonly TimeWindow[];
  readonly layout: SpaceTimeLayout;
  readonly window: TimeWindow;
  readonly x: TimeScale;
  /** The left limit for numbers, in px. */
  readonly labelsLeft: number;
}) {
  const { duration } = useSpaceTimeWords();
  const row = new CollisionMap({
    x: labelsLeft,
    y: 0,
    width: layout.width - labelsLeft,
    height: 2,
  });
  /** Returns a text if it has room under a point. */
  function claim(middle: number, text: string): string | undefined {
    const width = textWidth(text, SMALL_TEXT_EM * layout.em) + LABEL_GAP_EM * layout.em;
    return row.claimFirstFree([{ x: middle - width / 2, y: 0, width, height: 1, text }])?.text;
  }
  const folds = bands
    .filter(([start, end]) => end > from && start < to)
    .map(([start, end]) => {
      const [left, right] = [x(start), x(end)];
      const middle = (left + right) / 2;
      return { start, left, right, middle, label: claim(middle, `+${duration(end - start)}`) };
    });
  // Beside the durations of folds, the clock's times would be mistaken for durations too.
  const ticks = folds.some(({ label }) => label !== undefined)
    ? []
    : timeTicks(axis, [from, to], x, MIN_TICK_GAP_EM * layout.em);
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
      {folds.map(({ start, left, right, middle, label }) => (
        <g key={start} className="fold">
          <path d={foldPath(left, right, layout)} />
          <text x={middle} y={layout.axisTop} dy="1.35em">
            {label}
          </text>
        </g>
      ))}
      {ticks.map(({ time, position }) => {
        const label = claim(x(position), formatMs(time));
        return (
          <g key={time} transform={`translate(${x(position)},0)`}>
            <path d={`M0,10V${layout.axisTop}`} />
            {label !== undefined && (
              <text y={layout.axisTop} dy="1.35em">
                {label}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
});

/** Returns a band with zigzag edges, like the break in a chart's axis. */
function foldPath(
  left: number,
  right: number,
  { axisTop, clientsBottom, em }: SpaceTimeLayout,
): string {
  const teeth = Math.max(1, Math.round((axisTop - clientsBottom) / em));
  const step = (axisTop - clientsBottom) / teeth / 2;
  const edge = (dy: number): string => `l3,${dy}l-3,${dy}`.repeat(teeth);
  return `M${left},${clientsBottom}${edge(step)}H${right - 3}${edge(-step)}Z`;
}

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
