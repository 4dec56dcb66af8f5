import { memo, Suspense, type ReactNode } from 'react';
import { isServerRunning, roleOrStatusOf, type Server } from '../../../core/server/server.js';
import { useWords, useUnrecordedFields } from '../../ui/app-context.js';
import { arePropsEqualIgnoringTimers } from '../../store/equal-ignoring-timers.js';
import { RoleIcon } from '../../ui/icons.js';
import { useCausalChain } from '../../ui/use-causal-chain.js';
import { LogCell, logCellState } from './log-cell.js';
import type { EntryAppearance } from './entry-appearance.js';
import { LogCauseHighlights } from '../../features/causes/lazy.js';

export function inclusiveRange(first: number, last: number): readonly number[] {
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i);
}

/** The parts that capabilities add to a row. */
export interface LogRowExtras {
  readonly appearanceOf?: (index: number) => EntryAppearance;
  /** The word for a node that is not a voter. */
  readonly memberLabel?: string;
  /** Drawn before the cells, as a snapshot is. */
  readonly underlay?: ReactNode;
}

interface RowProps extends LogRowExtras {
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
export const LogRow = memo(function LogRow(props: RowProps) {
  const { server, leader, first, last, cell, children, appearanceOf, memberLabel, underlay } =
    props;
  const words = useWords();
  const { id, node } = server;
  const isStopped = !isServerRunning(server);
  const role = roleOrStatusOf(server);
  const { log, commitIndex, lastApplied } = node;
  const causalChain = useCausalChain();
  const unrecordedFields = useUnrecordedFields();
  return (
    <li
      className={`log-row ${role} ${memberLabel === undefined ? '' : 'apart'}`}
      aria-label={words.log.row(id, words.roles[role], log.length - log.start, commitIndex)}
    >
      <div className="log-name">
        <RoleIcon role={role} />
        <b>
          {id}
          {memberLabel && <small>{memberLabel}</small>}
        </b>
      </div>
      <div className="log-cells">
        <Suspense>
          {causalChain !== null && (
            <LogCauseHighlights
              trail={causalChain}
              node={id}
              first={first}
              last={last}
              cell={cell}
            />
          )}
        </Suspense>
        {underlay}
        {inclusiveRange(Math.max(first, log.start + 1), last).map((index) => (
          <span key={index} style={{ left: (index - 1) * cell, width: cell }}>
            {index > log.length ? (
              <i className="missing-dot" />
            ) : (
              <LogCell
                node={id}
                entry={log.at(index)}
                index={index}
                state={logCellState(server, index)}
                appearance={appearanceOf?.(index)}
              />
            )}
          </span>
        ))}
        {!isStopped && (
          <CommitIndexLine commitIndex={commitIndex} lastApplied={lastApplied} cell={cell} />
        )}
        {leader?.node.leadership?.nextIndex[id] !== undefined &&
          !unrecordedFields.has('nextIndex') && (
            <MatchAndNextIndexMarks leader={leader} follower={id} cell={cell} />
          )}
        {children}
      </div>
      <div className="log-ends">
        {isStopped ? <small>—</small> : unrecordedFields.has('commitIndex') ? '?' : commitIndex}
      </div>
    </li>
  );
}, arePropsEqualIgnoringTimers);

/** A line from index 1 to commitIndex, with a diamond at lastApplied. */
export function CommitIndexLine({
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
export function MatchAndNextIndexMarks({
  leader,
  follower,
  cell,
}: {
  readonly leader: Server;
  readonly follower: string;
  readonly cell: number;
}) {
  const words = useWords();
  const match = leader.node.leadership?.matchIndex[follower] ?? 0;
  const next = leader.node.leadership?.nextIndex[follower] ?? 1;
  const columnStyle = (index: number) => ({ left: (index - 1) * cell, width: cell });
  return (
    <>
      {match > 0 && (
        <span className="log-mark" style={columnStyle(match)}>
          <Triangle filled /> <span>{words.log.match}</span>
        </span>
      )}
      <span className="log-mark" style={columnStyle(next)}>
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
