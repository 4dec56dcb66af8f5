import { membersOf, NO_MEMBERS } from '../../core/raft/configuration.js';
import { Log, sameEntry } from '../../core/raft/log.js';
import { draftOf, type Beyond, type Timer } from '../../core/raft/node.js';
import type { NodeState } from '../../core/server/event-stream.js';
import { isRunning, type Server } from '../../core/server/server.js';
import { emptyState } from '../../core/server/state.js';

/** Converts a process's time to the run's, in ms. */
export type Placing = (at: number) => number;

/** An unknown timer. The page shows none whose duration is 0. */
const UNKNOWN: Timer = { deadline: Infinity, duration: 0 };

/**
 * A process after one of its steps, given its previous state since the same start. Null if the step continues an
 * unknown log.
 */
export function afterStep(before: Server, state: NodeState, place: Placing): Server | null {
  const log = logAfter(before.node.log, state.log);
  if (log === null) return null;
  const { candidacy, leadership, electionTimer, firstConfiguration: first = null } = state;
  const placed = (timer: Timer | null) =>
    timer === null ? UNKNOWN : { ...timer, deadline: place(timer.deadline) };
  const { id } = before;
  const node = draftOf(before.node);
  node.currentTerm = state.currentTerm;
  node.votedFor = state.votedFor;
  node.log = log;
  node.firstConfiguration = first && membersOf(first).length === 0 ? NO_MEMBERS : first;
  node.commitIndex = state.commitIndex;
  node.lastApplied = state.lastApplied;
  node.leaderId = state.leaderId;
  node.electionTimer = electionTimer && placed(electionTimer);
  node.candidacy = candidacy && {
    term: state.currentTerm,
    ...candidacy,
    retryTimer: placed(candidacy.retryTimer),
  };
  node.leadership = leadership && {
    nextIndex: leadership.nextIndex,
    matchIndex: leadership.matchIndex,
    heartbeatTimer: placed(leadership.heartbeatTimer),
    sent: {},
    beyond: leadership.beyond === undefined ? null : inRunTime(leadership.beyond, place),
  };
  node.leaderHeardAt = state.leaderHeardAt === undefined ? null : place(state.leaderHeardAt);
  // The applied entries determine the state machine. An equal one is shared.
  const same = isRunning(before) && before.node.lastApplied === state.lastApplied;
  const { machine, sessions = emptyState.sessions } = same ? before : state;
  const status = state.down === true ? 'down' : state.paused ? 'paused' : 'up';
  return { id, status, node, machine, sessions, waiting: [], panic: null };
}

function inRunTime(beyond: Beyond, place: Placing): Beyond {
  const { since, heardAt, transfer, reads, catchUp } = beyond;
  return {
    ...beyond,
    since: place(since),
    heardAt: Object.fromEntries(Object.entries(heardAt).map(([id, at]) => [id, place(at)])),
    transfer: transfer && {
      ...transfer,
      since: place(transfer.since),
      until: place(transfer.until),
    },
    ...(catchUp && { catchUp: { ...catchUp, since: place(catchUp.since) } }),
    reads: reads.map((read) => ({ ...read, askedAt: place(read.askedAt) })),
  };
}

/** Adds a reported snapshot, and entries from index `from` on. Entries that are already there stay. */
export function logAfter(known: Log, told: NodeState['log']): Log | null {
  const { length, from, entries, start = 0, snapshot = null } = told;
  const rest = () => (start < known.start ? [] : known.slice(start + 1));
  const before = start === known.start ? known : Log.of(rest(), snapshot);
  if (before.start !== start || from <= start || from - 1 > before.length) return null;
  const same = entries.findIndex(
    (entry, i) => !before.has(from + i) || !sameEntry(before.at(from + i), entry),
  );
  const kept = same === -1 ? entries.length : same;
  let log = before.truncate(from - 1 + kept);
  for (const entry of entries.slice(kept)) log = log.append(entry);
  return log.length === length ? log : null;
}
