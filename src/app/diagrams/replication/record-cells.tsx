import { useCallback } from 'react';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { findServer } from '../../../core/simulation/world.js';
import { areElectionsScripted } from '../../store/modes/lesson-view.js';
import { useApp, useAppState } from '../../ui/app-context.js';
import { termHueClass } from '../../ui/formatting.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { SignIcon } from '../../ui/sign-icon.js';
import { PlayheadText } from '../../ui/playhead-text.js';
import { useHighlight } from '../../ui/use-highlight.js';
import { displayedTimerOf, formatTimeLeft } from '../stage/timer-display.js';
import { RECORD_NAMES, recordOf, type RecordName } from './records.js';
import { usePlainNames, useReplicationWords } from './words.js';

export interface ShownRecords {
  readonly owner: RaftServer | null;
  readonly names: readonly RecordName[];
  /** The records that a recording or a real cluster does not report. */
  readonly unknown: readonly RecordName[];
}

export function RecordsHeading({ owner, names }: ShownRecords): Markup {
  const words = useReplicationWords();
  const plain = usePlainNames();
  const isLeader = owner?.node.leadership != null;
  const titleOf = isLeader ? words.records : words.votesOf;
  return (
    <div
      className={`records-heading ${termHueClass(owner?.node.currentTerm ?? 0)}`}
      data-owned={owner !== null || undefined}
    >
      <b>
        {owner === null
          ? words.noLeader
          : isLeader && names.length === 0
            ? owner.id
            : titleOf(owner.id)}
      </b>
      {isLeader ? (
        RECORD_NAMES.map((name) => (
          <span key={name} aria-hidden="true">
            {names.includes(name) && (
              <>
                <span className="when-wide">{plain?.[name] ?? name}</span>
                <span className="when-narrow">{words.plain[name]}</span>
              </>
            )}
          </span>
        ))
      ) : (
        <>
          <span aria-hidden="true">{words.vote}</span>
          <span aria-hidden="true">{words.timeLeft}</span>
        </>
      )}
    </div>
  );
}

/** Returns a function that says in words what the records hold for a server, and whose they are. */
export function useRecordDescriptions({
  owner,
  names,
  unknown,
}: ShownRecords): (server: RaftServer) => string {
  const words = useReplicationWords();
  const plain = usePlainNames();
  return ({ id }) => {
    if (owner === null || owner.id === id) return '';
    const { leadership, candidacy } = owner.node;
    if (leadership === null) {
      const vote = candidacy?.granted.includes(id) ? words.yes : words.no;
      const isCounted = [...(candidacy?.granted ?? []), ...(candidacy?.refused ?? [])].includes(id);
      return isCounted ? words.voteInWords(owner.id, id, vote) : '';
    }
    const values = names.map(
      (name) => `${plain?.[name] ?? name} ${unknown.includes(name) ? '?' : leadership[name][id]}`,
    );
    return values.length > 0 && id in leadership.nextIndex
      ? words.recordsInWords(owner.id, id, values)
      : '';
  };
}

/** The two cells beside a server's log: the leader's records or, in an election, its counted vote and the time left. */
export function RecordCells({
  server,
  owner,
  names,
  unknown,
}: ShownRecords & { readonly server: RaftServer }): Markup {
  const words = useReplicationWords();
  const highlight = useHighlight();
  if (owner?.node.leadership == null) return <ElectionCells server={server} candidate={owner} />;
  const isOwn = server.id === owner.id;
  return RECORD_NAMES.map((name) => {
    const { value, mark } = recordOf(owner, server.id, name, highlight);
    const isShown = names.includes(isOwn ? 'matchIndex' : name) && !(isOwn && unknown.length > 0);
    if (!isShown) return <span key={name} className="record" />;
    if (isOwn && name === 'nextIndex')
      return (
        <span key={name} className="record">
          <small>{words.ownLog}</small>
        </span>
      );
    const isKnown = !unknown.includes(name);
    return (
      <span key={name} className="record">
        <b data-mark={isKnown ? mark : null}>
          {isKnown ? (value ?? '–') : '?'}
          {isKnown && mark === 'counted' && <SignIcon isTick />}
        </b>
      </span>
    );
  });
}

function ElectionCells({
  server: { id },
  candidate,
}: {
  readonly server: RaftServer;
  readonly candidate: RaftServer | null;
}): Markup {
  const words = useReplicationWords();
  const { raftarium } = useApp();
  // A candidate does not know the other servers' timers.
  const hidesTimers =
    useAppState(areElectionsScripted) || (candidate !== null && candidate.id !== id);
  const timeLeft = useCallback(
    (time: number) => {
      const server = findServer(raftarium.visiblePlayhead().moment.world, id);
      const timer =
        server?.status === 'up' && !server.node.leadership ? displayedTimerOf(server.node) : null;
      return timer === null || hidesTimers ? '' : formatTimeLeft(timer, time);
    },
    [raftarium, id, hidesTimers],
  );
  const { granted = [], refused = [] } = candidate?.node.candidacy ?? {};
  return (
    <>
      <span className="record">
        {granted.includes(id) && <b>{words.yes}</b>}
        {refused.includes(id) && words.no}
      </span>
      <span className="record">
        <small>
          <PlayheadText text={timeLeft} />
        </small>
      </span>
    </>
  );
}
