import { memo, Suspense, type ReactNode } from 'react';
import { isRunning, standingOf, type Server } from '../../../core/server/server.js';
import { useMessages, useUntold } from '../../ui/app-context.js';
import { sameButTimers } from '../../store/equal-ignoring-timers.js';
import { RoleIcon } from '../../ui/icons.js';
import { useExplained } from '../../ui/use-explained.js';
import { Cell, stateIn } from './cell.js';
import type { Look } from './looks.js';
import { LitCells } from '../../features/causes/lazy.js';

export function range(first: number, last: number): readonly number[] {
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i);
}

/** The parts that capabilities add to a row. */
export interface Additions {
  readonly lookOf?: (index: number) => Look;
  /** The word for a node that is not a voter. */
  readonly part?: string;
  /** Drawn before the cells, as a snapshot is. */
  readonly drawn?: ReactNode;
}

interface RowProps extends Additions {
  readonly server: Server;
  /** The leader whose knowledge about this follower is shown above the row. */
  readonly leader: Server | null;
  readonly first: number;
  readonly last: number;
  /** Width of a column, in px. */
  readonly cell: number;
  /** Drawn over the cells. */
  readonly children?: ReactNode;
}

/** One node's log: its entries, how far they are committed and applied, and what the leader knows about them. */
export const Row = memo(function Row(props: RowProps) {
  const { server, leader, first, last, cell, children, lookOf, part, drawn } = props;
  const words = useMessages();
  const { id, node } = server;
  const gone = !isRunning(server);
  const role = standingOf(server);
  const { log, commitIndex, lastApplied } = node;
  const lit = useExplained();
  const untold = useUntold();
  return (
    <li
      className={`log-row ${role} ${part === undefined ? '' : 'apart'}`}
      aria-label={words.log.row(id, words.roles[role], log.length - log.start, commitIndex)}
    >
      <div className="log-name">
        <RoleIcon role={role} />
        <b>
          {id}
          {part && <small>{part}</small>}
        </b>
      </div>
      <div className="log-cells">
        <Suspense>
          {lit !== null && <LitCells trail={lit} node={id} first={first} last={last} cell={cell} />}
        </Suspense>
        {drawn}
        {range(Math.max(first, log.start + 1), last).map((index) => (
          <span key={index} style={{ left: (index - 1) * cell, width: cell }}>
            {index > log.length ? (
              <i className="missing-dot" />
            ) : (
              <Cell
                node={id}
                entry={log.at(index)}
                index={index}
                state={stateIn(server, index)}
                look={lookOf?.(index)}
              />
            )}
          </span>
        ))}
        {!gone && <CommitRule commitIndex={commitIndex} lastApplied={lastApplied} cell={cell} />}
        {leader?.node.leadership?.nextIndex[id] !== undefined && !untold.has('nextIndex') && (
          <Marks leader={leader} follower={id} cell={cell} />
        )}
        {children}
      </div>
      <div className="log-ends">
        {gone ? <small>—</small> : untold.has('commitIndex') ? '?' : commitIndex}
      </div>
    </li>
  );
}, sameButTimers);

/** A line from index 1 to commitIndex, with a diamond at lastApplied. */
export function CommitRule({
  commitIndex,
  lastApplied,
  cell,
}: {
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly cell: number;
}) {
  if (commitIndex === 0) return null;
  return (
    <>
      <i className="commit-rule" style={{ width: commitIndex * cell }} />
      {lastApplied > 0 && <i className="applied-mark" style={{ left: lastApplied * cell }} />}
    </>
  );
}

/** The leader's knowledge of a follower: the last index known to match, if any, and the next one to send. */
export function Marks({
  leader,
  follower,
  cell,
}: {
  readonly leader: Server;
  readonly follower: string;
  readonly cell: number;
}) {
  const words = useMessages();
  const match = leader.node.leadership?.matchIndex[follower] ?? 0;
  const next = leader.node.leadership?.nextIndex[follower] ?? 1;
  const at = (index: number) => ({ left: (index - 1) * cell, width: cell });
  return (
    <>
      {match > 0 && (
        <span className="log-mark" style={at(match)}>
          <Triangle filled /> <span>{words.log.match}</span>
        </span>
      )}
      <span className="log-mark" style={at(next)}>
        <Triangle filled={false} /> <span>{words.log.next}</span>
      </span>
    </>
  );
}

function Triangle({ filled }: { readonly filled: boolean }) {
  return (
    <svg viewBox="-6 -5 12 10" aria-hidden="true">
      <path
        d="M-4.5,-3.5H4.5L0,4Z"
        fill={filled ? 'currentColor' : 'none'}
        stroke="currentColor"
        strokeWidth="1.5"
      />
    </svg>
  );
}
