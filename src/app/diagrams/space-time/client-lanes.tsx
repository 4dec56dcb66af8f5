import { axisOf } from '../../../core/history/run-axis.js';
import type { ClientInterval } from '../../../teaching/explain/client-intervals.js';
import { useAppState, useWords } from '../../ui/app-context.js';
import { placeClientIntervals } from './client-interval-placement.js';
import { describeClientInterval, useSpaceTimeWords } from './diagram-words.js';
import { nodeLaneY, type SpaceTimeLayout } from './space-time-layout.js';

interface Props {
  readonly intervals: readonly ClientInterval[];
  readonly layout: SpaceTimeLayout;
  readonly x: (position: number) => number;
  /** The left limit for text, in px. */
  readonly labelsLeft: number;
}

/** Draws each request as a bar from its sending to its answer. Dotted lines join the bar's ends to the server's lane. */
export function ClientLanes({ intervals, layout, x, labelsLeft }: Props) {
  const { spaceTime } = useSpaceTimeWords();
  const statuses = useWords().clientStatus;
  const textOf = (interval: ClientInterval) =>
    describeClientInterval(interval, spaceTime, statuses);
  const now = useAppState(({ branch, moment: { world } }) =>
    axisOf(branch).positionOf(world.time, world.events),
  );
  const tick = 0.25 * layout.em;
  return placeClientIntervals(intervals, layout, x, textOf, labelsLeft, now).map(
    ({ interval, left, right, y, label }) => {
      const { call, node, answer, isStale } = interval;
      const ends = answer === null ? [left] : [left, right];
      const linesTo = (top: number, bottom: number) =>
        ends.map((end) => `M${end},${top}V${bottom}`).join('');
      return (
        <g
          key={call}
          className={`client-interval ${isStale ? 'stale' : ''} ${answer !== null && 'index' in answer ? '' : 'unconfirmed'}`}
          data-coming={interval.to > now || undefined}
          role="img"
          aria-label={spaceTime.intervalSentence(node, textOf(interval))}
        >
          <path className="to-server" d={linesTo(y, nodeLaneY(layout, node) ?? y)} />
          <path className="bar" d={`M${left},${y}H${right}`} />
          <path d={linesTo(y - tick, y + tick)} />
          {left === right && <circle cx={left} cy={y} r={tick} />}
          {label !== null && (
            <text x={label.x} y={y} dy="-0.4em">
              {label.text}
            </text>
          )}
        </g>
      );
    },
  );
}
