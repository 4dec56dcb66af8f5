import { groups, pairs } from 'd3';
import type { NodeId } from '../../../core/raft/node.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { TextWithStyledNames } from '../../ui/named-text.js';
import type { LogGeometry } from '../log/annotation-geometry.js';
import { findColumn } from '../log/log-columns.js';
import { usePlainNames, useReplicationWords } from './words.js';

interface Props {
  /** The values of nextIndex, the first guess first. */
  readonly trail: readonly number[];
  /** The value of nextIndex now. It leaves the trail when the repair succeeds. */
  readonly current: number | undefined;
  readonly follower: NodeId;
  readonly geometry: LogGeometry;
}

/** Lengths in em. A hop is an arc with an arrowhead, above the number at which it lands. */
const HOP_EM = { base: 0.6, rise: 0.68, gap: 0.15, head: 0.3, pastEnd: 0.7, number: 1.45 } as const;

/** The positions that nextIndex has had in a repair, in the columns of the logs. */
export function TrailLane({
  trail,
  current,
  follower,
  geometry: { columns, spans, em },
}: Props): Markup {
  const words = useReplicationWords();
  const name = usePlainNames()?.nextIndex ?? 'nextIndex';
  function xOf(index: number): number {
    const column = findColumn(columns, index);
    const middle = column && (columns.x(column.from - 1) + columns.x(column.to)) / 2;
    return spans.cells.left + (middle ?? spans.cells.width + HOP_EM.pastEnd * em);
  }
  // Of the positions in a fold, only the latest is drawn.
  const stops = groups(trail, xOf).map(([x, indexes]) => ({ x, index: indexes.at(-1) ?? 0 }));
  const [y, head] = [HOP_EM.base * em, HOP_EM.head * em];
  return (
    <div className="repair-trail">
      <p>
        <TextWithStyledNames text={words.trail(name, follower)} />{' '}
        <span className="log-label">{words.trailInWords(stops.map(({ index }) => index))}</span>
      </p>
      <svg aria-hidden="true">
        {pairs(stops, (from, to) => {
          const [start, end] = [from.x - HOP_EM.gap * em, to.x + HOP_EM.gap * em];
          const bend = Math.min((start - end) / 3, em);
          const top = y - HOP_EM.rise * em;
          return (
            <path
              key={to.x}
              d={`M${start},${y}C${start - bend},${top} ${end + bend},${top} ${end},${y}m${0.2 * head},${-1.2 * head}L${end},${y}h${1.3 * head}`}
            />
          );
        })}
        {stops.map(({ x, index }) => (
          <text
            key={x}
            className={index === current && index === trail.at(-1) ? 'current' : undefined}
            x={x}
            y={HOP_EM.number * em}
          >
            {index}
          </text>
        ))}
      </svg>
    </div>
  );
}
