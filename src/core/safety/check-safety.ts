/*
 * Checks the safety properties of the paper's Figure 3 incrementally, after each event. The checker's immutable state
 * remembers every elected leader, and the entries that were stored, committed and applied at each index. Each server
 * that an event changed is compared with this history, so a violation is found even if the earlier evidence has since
 * been overwritten. Clusters with capabilities also get the checks in `client-guarantee-checks.ts` and
 * `exactly-once.ts`.
 */
import { isSameEntry, type Log } from '../raft/log.js';
import { resetToEmptyNode, termAt, type RaftNode } from '../raft/node.js';
import { PersistentList } from '../util/persistent-list.js';
import { initialLeaderOf, type InitialDisk, type World } from '../simulation/world.js';
import { checkStateMachineSafety } from './state-machine-safety.js';
import { checkFreshReads, checkSameKvState } from './client-guarantee-checks.js';
import {
  withViolation,
  logContainsEntry,
  EMPTY_SAFETY_CHECKER_STATE,
  COMPACTED_ENTRY_PLACEHOLDER,
  type ElectedLeader,
  type EntryWithPreviousTerm,
  type SafetyCheckerState,
  type FirstSeenEntry,
  type SafetyCheckedCluster,
} from './safety-state.js';

export {
  EMPTY_SAFETY_CHECKER_STATE,
  PAPER_SAFETY_PROPERTIES,
  type SafetyProperty,
  type SafetyCheckerState,
  type SafetyCheckedCluster,
  type SafetyViolation,
} from './safety-state.js';

/**
 * Builds the checker's initial state from the nodes' logs, and records which entries are already committed. If the run
 * continues a recording, some entries may also be applied already.
 */
export function initialSafetyState(
  world: World,
  disks: readonly Pick<InitialDisk, 'committed'>[] = [],
): SafetyCheckerState {
  const ofDisks = world.servers.reduce((state, { node }, i) => {
    if (node.log.length === 0 || startsTooLate(state, node)) return state;
    const padded = padToSnapshot(state, node);
    const stored = checkLogMatching(padded, resetToEmptyNode(node), node, world);
    const committed = withFirstSeenEntries(stored.committed, node, disks[i]?.committed ?? 0);
    const applied = withFirstSeenEntries(stored.applied, node, node.lastApplied);
    return { ...stored, committed, applied };
  }, EMPTY_SAFETY_CHECKER_STATE);
  const leader = initialLeaderOf(world);
  return leader === undefined ? ofDisks : checkElection(ofDisks, leader, world);
}

/**
 * Extends a list of committed or applied entries to the first `count` entries of a node's log. They are recorded with
 * the node's current term, so all later leaders must have the committed entries.
 */
function withFirstSeenEntries(
  firstSeen: PersistentList<FirstSeenEntry>,
  { id: node, currentTerm: term, log }: RaftNode,
  count: number,
): PersistentList<FirstSeenEntry> {
  return log
    .slice(firstSeen.length + 1, count)
    .reduce((all, entry) => all.append({ entry, node, term }), firstSeen);
}

/** Checks the safety properties for one event, and returns the updated checker state with any new violations. */
export function checkSafety(
  safety: SafetyCheckerState,
  before: SafetyCheckedCluster,
  after: SafetyCheckedCluster,
): SafetyCheckerState {
  const { capabilities } = after;
  const hasCapabilities = capabilities !== undefined && capabilities.length > 0;
  let state = safety;
  for (let i = 0; i < after.servers.length; i++) {
    const oldServer = before.servers[i];
    const newServer = after.servers[i];
    if (oldServer === newServer || oldServer === undefined || newServer === undefined) continue;
    const stateBefore = state;
    state = checkNode(state, oldServer.node, newServer.node, after);
    if (hasCapabilities && newServer.node.lastApplied > oldServer.node.lastApplied)
      state = checkSameKvState(state, stateBefore, oldServer, newServer, after);
  }
  if (hasCapabilities && capabilities.includes('read-index')) {
    for (const fact of after.event?.facts ?? []) state = checkFreshReads(state, fact, after);
  }
  return state;
}

/**
 * The maximum number of unseen entries in a node's snapshot. The checker stores a placeholder for each, so it skips a
 * log with more in order to save memory.
 */
const MAX_UNKNOWN_ENTRIES = 2_000_000;

const startsTooLate = ({ applied }: SafetyCheckerState, { log }: RaftNode) =>
  log.start - applied.length > MAX_UNKNOWN_ENTRIES;

/** Adds placeholders for the entries of a node's snapshot that the check has never seen. */
function padToSnapshot(safety: SafetyCheckerState, { log }: RaftNode): SafetyCheckerState {
  const pad = <T>(list: PersistentList<T>, placeholder: T): PersistentList<T> => {
    let all = list;
    while (all.length < log.start) all = all.append(placeholder);
    return all;
  };
  const { stored, committed, applied } = safety;
  return {
    ...safety,
    stored: pad(stored, []),
    committed: pad(committed, COMPACTED_ENTRY_PLACEHOLDER),
    applied: pad(applied, COMPACTED_ENTRY_PLACEHOLDER),
  };
}

function checkNode(
  safety: SafetyCheckerState,
  before: RaftNode,
  after: RaftNode,
  world: SafetyCheckedCluster,
): SafetyCheckerState {
  const isLeader = after.leadership !== null;
  const wasLeader = before.leadership !== null && before.currentTerm === after.currentTerm;
  const isElected = isLeader && !wasLeader;
  const hasLogChanged = after.log !== before.log;
  let state = safety;
  if (after.log.snapshot !== null) {
    if (startsTooLate(state, after)) return isElected ? checkElection(state, after, world) : state;
    state = padToSnapshot(state, after);
  }
  if (hasLogChanged) state = checkLogMatching(state, before, after, world);
  if (isElected) state = checkElection(state, after, world);
  const hasLeaderChangedLog = isLeader && wasLeader && hasLogChanged;
  if (hasLeaderChangedLog && !after.log.extends(before.log)) {
    const { id, currentTerm } = after;
    state = withViolation(state, world, 'leader-append-only', [id], currentTerm, before.log.length);
  }
  // Also check a node that has just stepped down, because a leader commits its own removal and steps down in the same
  // event.
  const canCommit = isLeader || (wasLeader && after.leaderId === null);
  if (canCommit && after.commitIndex > before.commitIndex) state = checkCommit(state, after, world);
  if (after.lastApplied > before.lastApplied)
    state = checkStateMachineSafety(state, before, after, world);
  return state;
}

/** Checks Election Safety, and Leader Completeness for entries that are already committed. */
function checkElection(
  safety: SafetyCheckerState,
  leader: RaftNode,
  world: SafetyCheckedCluster,
): SafetyCheckerState {
  const { id, currentTerm: term, log } = leader;
  let state = safety;
  for (const other of leadersSince(safety, term)) {
    if (other.term === term && other.node !== id) {
      state = withViolation(state, world, 'election-safety', [other.node, id], term, null);
    }
  }
  const index = lastCommittedBefore(safety, term);
  if (index > 0 && !logContainsEntry(log, index, safety.committed.at(index))) {
    const committer = safety.committed.at(index).node;
    state = withViolation(state, world, 'leader-completeness', [committer, id], term, index);
  }
  return { ...state, leaders: withLeader(state, { node: id, term, log }) };
}

/** Returns the leaders that were elected in `term` or later. */
function leadersSince({ leaders }: SafetyCheckerState, term: number): readonly ElectedLeader[] {
  let position = leaders.length;
  while (position > 0 && leaders.at(position).term >= term) position--;
  return leaders.slice(position + 1);
}

/** Inserts a leader in term order, because a buggy Raft can elect a leader for a term that is over. */
function withLeader(
  safety: SafetyCheckerState,
  leader: ElectedLeader,
): SafetyCheckerState['leaders'] {
  const { leaders } = safety;
  const later = leadersSince(safety, leader.term + 1);
  if (later.length === 0) return leaders.append(leader);
  return PersistentList.of([...leaders.slice(1, leaders.length - later.length), leader, ...later]);
}

/**
 * Returns the last index that was committed before a term. By Log Matching, a node with that entry has all earlier
 * entries.
 */
function lastCommittedBefore({ committed }: SafetyCheckerState, term: number): number {
  let index = committed.length;
  while (index > 0 && committed.at(index).term >= term) index--;
  return index;
}

/**
 * Records newly committed entries, and checks that the leaders of later terms have them (Leader Completeness). Every
 * entry up to commitIndex counts, even if its commit was not observed.
 */
function checkCommit(
  safety: SafetyCheckerState,
  leader: RaftNode,
  world: SafetyCheckedCluster,
): SafetyCheckerState {
  const { id: node, currentTerm: term, log } = leader;
  const later = leadersSince(safety, term + 1);
  let state = safety;
  for (let index = safety.committed.length + 1; index <= leader.commitIndex; index++) {
    const firstSeen = { entry: log.at(index), node, term };
    state = { ...state, committed: state.committed.append(firstSeen) };
    for (const other of later) {
      if (logContainsEntry(other.log, index, firstSeen)) continue;
      const nodes = [node, other.node];
      state = withViolation(state, world, 'leader-completeness', nodes, other.term, index);
    }
  }
  return state;
}

/**
 * Checks Log Matching over the whole run: an index and term always have the same command and the same previous term.
 * Two logs that agree at an index then agree at the one before, and so on to the first.
 */
function checkLogMatching(
  safety: SafetyCheckerState,
  before: RaftNode,
  after: RaftNode,
  world: SafetyCheckedCluster,
): SafetyCheckerState {
  let state = safety;
  const shared = after.log.extends(before.log)
    ? before.log.length
    : sharedLength(before.log, after.log);
  // A snapshot that replaces a conflicting entry gives the entries after it another past.
  const { start } = after.log;
  const hasNewPast =
    before.log.has(start) && termAt(before.log, start) !== termAt(after.log, start);
  let index = hasNewPast ? start : Math.max(shared, start);
  while (++index <= after.log.length) {
    const entry = after.log.at(index);
    const previousTerm = termAt(after.log, index - 1);
    const entriesAtIndex = index <= state.stored.length ? state.stored.at(index) : [];
    if (entriesAtIndex.length === 0 && index <= state.stored.length) continue;
    const sameTerm = entriesAtIndex.find((stored) => stored.entry.term === entry.term);
    if (sameTerm === undefined) {
      const all = [...entriesAtIndex, { entry, previousTerm, node: after.id }];
      const stored =
        index <= state.stored.length ? state.stored.with(index, all) : state.stored.append(all);
      state = { ...state, stored };
    } else if (!isSameEntry(sameTerm.entry, entry) || sameTerm.previousTerm !== previousTerm) {
      const nodes = [sameTerm.node, after.id];
      const previousTerms = isSameEntry(sameTerm.entry, entry)
        ? ([sameTerm.previousTerm, previousTerm] as const)
        : null;
      const details = isStillStored(sameTerm, index, world)
        ? {}
        : { earlierLog: { previousTerms } };
      state = withViolation(state, world, 'log-matching', nodes, entry.term, index, details);
    }
  }
  return state;
}

/** True if the node that first stored an entry still has it in its log, after an entry from the same term as then. */
function isStillStored(
  { node: id, entry, previousTerm }: EntryWithPreviousTerm,
  index: number,
  { servers }: SafetyCheckedCluster,
): boolean {
  const log = servers.find(({ node }) => node.id === id)?.node.log;
  if (log === undefined || !log.has(index)) return false;
  return isSameEntry(log.at(index), entry) && termAt(log, index - 1) === previousTerm;
}

/** Returns the length of two logs' common prefix. It searches from the end, where logs usually differ. */
function sharedLength(a: Log, b: Log): number {
  let index = Math.min(a.length, b.length);
  const start = Math.max(a.start, b.start);
  while (index > start && !b.extends(a.truncate(index))) index--;
  return Math.max(index, start);
}
