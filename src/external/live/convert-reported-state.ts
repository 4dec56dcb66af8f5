import { membersOf, EMPTY_CONFIGURATION } from '../../core/raft/configuration.js';
import { withEntriesFrom } from '../../core/raft/diff-logs.js';
import { Log } from '../../core/raft/log.js';
import { mutableCopyOfNode, type Timer } from '../../core/raft/node.js';
import { mapRememberedTimes } from '../../core/raft/remembered-times.js';
import type { NodeStepEventState } from '../../core/server/node-step-event.js';
import { isServerRunning, type RaftServer } from '../../core/server/raft-server.js';
import { fromPlainState } from '../../core/server/state-machine-state.js';

/** Converts a process's time to the run's, in ms. */
export type ProcessToRunTimeConverter = (at: number) => number;

/** A placeholder for an unreported timer. The page does not draw timers with a duration of 0. */
const UNKNOWN_TIMER: Timer = { deadline: Infinity, duration: 0 };

/**
 * Builds a `RaftServer` from the state that a real process reported. The report describes the log as an update to the
 * previous log, so `before` must be the process's previous state, with no restart in between. Returns null if the
 * update cannot be applied to that log.
 */
export function serverFromReportedState(
  before: RaftServer,
  state: NodeStepEventState,
  toRunTime: ProcessToRunTimeConverter,
): RaftServer | null {
  const log = applyLogUpdate(before.node.log, state.log);
  if (log === null) return null;
  const { candidacy, leadership, electionTimer, firstConfiguration: first = null } = state;
  const convertTimer = (timer: Timer | null) =>
    timer === null ? UNKNOWN_TIMER : { ...timer, deadline: toRunTime(timer.deadline) };
  const { id } = before;
  const node = mutableCopyOfNode(before.node);
  node.currentTerm = state.currentTerm;
  node.votedFor = state.votedFor;
  node.log = log;
  node.firstConfiguration = first && membersOf(first).length === 0 ? EMPTY_CONFIGURATION : first;
  node.commitIndex = state.commitIndex;
  node.lastApplied = state.lastApplied;
  node.leaderId = state.leaderId;
  node.electionTimer = electionTimer && convertTimer(electionTimer);
  node.candidacy = candidacy && {
    ...candidacy,
    retryTimer: convertTimer(candidacy.retryTimer),
  };
  node.leadership = leadership && {
    nextIndex: leadership.nextIndex,
    matchIndex: leadership.matchIndex,
    heartbeatTimer: convertTimer(leadership.heartbeatTimer),
    sent: {},
    beyond: leadership.beyond ?? null,
  };
  node.leaderHeardAt = state.leaderHeardAt ?? null;
  // Reuse the previous state machine if no entries were applied.
  const isMachineUnchanged =
    isServerRunning(before) && before.node.lastApplied === state.lastApplied;
  const { machine, sessions } = isMachineUnchanged ? before : fromPlainState(state);
  const runningStatus = state.paused ? 'paused' : 'up';
  const status = state.down === true ? 'down' : runningStatus;
  return {
    id,
    status,
    node: mapRememberedTimes(node, toRunTime),
    machine,
    sessions,
    waiting: [],
    panic: null,
  };
}

/** Adds a reported snapshot, and entries from index `from` on. Entries that are already there stay. */
export function applyLogUpdate(known: Log, update: NodeStepEventState['log']): Log | null {
  const { length, from, entries, start = 0, snapshot = null } = update;
  const entriesAfterSnapshot = () => (start < known.start ? [] : known.slice(start + 1));
  const before = start === known.start ? known : Log.of(entriesAfterSnapshot(), snapshot);
  const continuesLog = before.start === start && from > start && from <= before.length + 1;
  if (!continuesLog) return null;
  const log = withEntriesFrom(before, from, entries);
  return log.length === length ? log : null;
}
