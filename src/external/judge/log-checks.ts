import { afterSnapshot } from '../../core/raft/append-entries.js';
import type { AppendEntries } from '../../core/raft/messages.js';
import {
  lastLogIndex,
  termAt,
  type Log,
  type NodeId,
  type RaftNode,
} from '../../core/raft/node.js';
import { copiesOf, firstConflict, type Rules } from '../../core/raft/rules.js';
import { deletedUpTo, isUntold, startOf, type Step, type Voters } from '../traces/trace.js';
import type { Case, Check } from './case.js';
import type { Divergence } from './finding.js';
import { isYes } from './known.js';
import { entryAt, isSame, offeredIn, sharedLength } from './logs.js';
import { shortOf, votersIn } from './voters.js';

/** AppendEntries 3 and 4, and for a leader §5.3: it only appends, and only entries from its own term. */
export const log: Check = (one) => {
  const { step, is, was, should, now, before, tells } = one;
  if (is.log === undefined || before.state.log === undefined || is.log === should.log) return null;
  if (offeredIn(step) !== null) return null;
  if (now.leadership !== null) return leaderLog(was.log, now);
  // Commands may have extended it while it led.
  if (was.leadership !== null && !tells.has('command')) return null;
  if (is.log.length === should.log.length && is.log.extends(should.log)) return null;
  if (step.event === 'request' && step.request?.path === '/append_entries') {
    const { body } = step.request;
    const conflict = conflictWith(was.log, afterSnapshot(was.log, body));
    // Conflicting entries may be deleted before the leader sends their replacement.
    const isCut = conflict === is.log.length + 1 && was.log.extends(is.log);
    const isRefused = step.reply !== null && !isYes(step.reply);
    if (isCut && isRefused && body.term >= was.currentTerm) return null;
    return followerLog(was.log, should.log, is.log, conflict);
  }
  const index = sharedLength(should.log, is.log) + 1;
  return step.event === 'command'
    ? { kind: 'command-taken', index }
    : { kind: 'log-unexplained', index, since: before.step };
};

/** The first index at which a request shows that the leader has a different entry. */
function conflictWith(
  log: Log,
  { prevLogIndex, prevLogTerm, entries }: AppendEntries,
): number | null {
  const isOther = prevLogIndex <= log.length && termAt(log, prevLogIndex) !== prevLogTerm;
  return isOther ? prevLogIndex : firstConflict(log, prevLogIndex, entries);
}

function leaderLog(was: Log, { log, currentTerm: term }: RaftNode): Divergence | null {
  if (!log.extends(was)) return { kind: 'log-rewritten', index: sharedLength(was, log) + 1, term };
  for (let index = Math.max(was.length, log.start) + 1; index <= log.length; index++) {
    const entryTerm = termAt(log, index);
    if (entryTerm !== term) return { kind: 'entry-misdated', index, entryTerm, term };
  }
  return null;
}

function followerLog(was: Log, should: Log, is: Log, conflict: number | null): Divergence {
  const index = sharedLength(should, is) + 1;
  const isOld = (log: Log) =>
    index <= was.length && isSame(entryAt(was, index), entryAt(log, index));
  if (index > is.length) {
    const lastLost = conflict === null ? was.length : Math.max(index, conflict - 1);
    return isOld(should)
      ? { kind: 'entries-lost', from: index, to: lastLost }
      : { kind: 'entries-unstored', index, last: should.length };
  }
  return isOld(is) && conflict !== null
    ? { kind: 'conflict-kept', index, ownTerm: termAt(is, index), conflict }
    : { kind: 'entries-foreign', index, term: termAt(is, index) };
}

/** Leaders 3: a leader's matchIndex needs a confirmation from its own term. */
export const matches: Check = ({ before, step, is, was, should, now }) => {
  const { matchIndex } = is;
  if (matchIndex === undefined || now.leadership === null) return null;
  const told = was.leadership === null ? undefined : before.state.matchIndex;
  if (told !== undefined && matchIndex === told) return null;
  if (told === undefined && before.joinedIn === now.currentTerm) return null;
  const answer = answeredIn(step);
  for (const follower of now.peers) {
    const matched = matchIndex[follower];
    const members = [...(is.voters?.flat() ?? [follower]), ...(is.learners ?? [])];
    if (matched === undefined || !members.includes(follower)) continue;
    const known = told?.[follower] ?? 0;
    if (matched < known && was.currentTerm === now.currentTerm) {
      return { kind: 'match-lowered', follower, from: known, to: matched };
    }
    const isAnswer = answer?.follower === follower;
    const isLate = isAnswer && answer.term < now.currentTerm;
    // It may have become leader since the previous line.
    const confirmed = isAnswer && answer.term === now.currentTerm ? answer.confirmed : 0;
    const proven = Math.max(confirmed, should.leadership?.matchIndex[follower] ?? 0);
    // The reply to a snapshot may not be recorded.
    if (matched <= Math.max(proven, deletedUpTo(is))) continue;
    const late = isLate ? answer.term : null;
    return { kind: 'matched-beyond', follower, matchIndex: matched, proven, late };
  }
  return null;
};

/** The index that a reply to AppendEntries confirms, and its term. */
function answeredIn({ event, peer, request, reply }: Step) {
  if (event !== 'reply' || request?.path !== '/append_entries' || reply === null) return null;
  const { term, prevLogIndex, entries } = request.body;
  const confirmed = isYes(reply) ? prevLogIndex + entries.length : 0;
  return { follower: peer, term, confirmed };
}

/** The highest index that a server may commit, now or earlier. */
export function committableIn(one: Case): number {
  const { before, is, should, now, rules } = one;
  // A leader steps down in the step in which it commits its own removal.
  const leader = now.leadership === null ? should : now;
  const counted = countingIn(one, leader).map((voters) => byCounting(leader, voters, rules));
  return Math.max(before.committable, should.commitIndex, startOf(is), ...counted);
}

/** §6: a leader that leaves a joint configuration because of a reply must first commit with both majorities. */
function countingIn(one: Case, leader: RaftNode): readonly Voters[] {
  const { step, was, rules } = one;
  const all = votersIn(one);
  const [, earlier = []] = all;
  const leavesJoint = step.event === 'reply' && earlier.length > 1;
  const isSettled = (was.log.configured?.index ?? Infinity) <= was.commitIndex;
  if (!leavesJoint || isSettled) return all;
  return byCounting(leader, earlier, rules) > was.commitIndex ? all : [earlier];
}

/**
 * Leaders 4: the last index that a majority in each group of voters has, if its entry is from the leader's own term.
 */
function byCounting(node: RaftNode, voters: Voters, rules: Rules): number {
  const { leadership, log, currentTerm } = node;
  if (leadership === null || log.length === 0) return 0;
  const committable = voters.map((group) =>
    rules.leaderCommit(
      log.start,
      matchesOf(node, group),
      rules.majority(group.length),
      log,
      currentTerm,
    ),
  );
  return Math.min(...committable);
}

/** The highest index up to which these servers' logs are known to match the leader's. */
function matchesOf({ id, log, leadership }: RaftNode, group: readonly NodeId[]): readonly number[] {
  const last = lastLogIndex(log);
  return group.map((one) => (one === id ? last : Math.min(last, leadership?.matchIndex[one] ?? 0)));
}

/** AppendEntries 5 and Leaders 4: entries must not be committed too early. */
export const commit: Check = (one) => {
  const { is, was, should, now, rules } = one;
  const { commitIndex: to } = now;
  if (is.commitIndex === undefined || to === was.commitIndex) return null;
  if (to < was.commitIndex) return { kind: 'commit-lowered', from: was.commitIndex, to };
  const allowed = committableIn(one);
  if (to <= allowed) return null;
  // It may have received more before it was first seen.
  const { joinedIn, state } = one.before;
  if (joinedIn === now.currentTerm || (joinedIn !== null && state.commitIndex === undefined)) {
    return null;
  }
  const leader = now.leadership === null ? should : now;
  if (leader.leadership === null) return { kind: 'committed-beyond', to, allowed };
  if (is.log === undefined || isUntold(is, to)) return null;
  const { log, currentTerm: term } = now;
  const [groups] = countingIn(one, leader);
  if (groups === undefined) return null;
  const voters = [...new Set(groups.flat())];
  const holders = voters.filter((one) => copiesOf(to, matchesOf(leader, [one])) > 0);
  const short = shortOf(groups, holders, rules);
  if (short !== null) {
    return { kind: 'committed-by-few', index: to, copies: short.of.length, needed: short.needed };
  }
  // A buggy count can point past the end of the log.
  const entryTerm = to <= log.length ? termAt(log, to) : term;
  return { kind: 'committed-old-term', index: to, entryTerm, term };
};

/** All servers 1: only committed entries are applied. */
export const applied: Check = ({ before, is, is: { lastApplied, commitIndex } }) =>
  lastApplied === undefined ||
  commitIndex === undefined ||
  lastApplied <= Math.max(commitIndex, startOf(is)) ||
  lastApplied === before.state.lastApplied
    ? null
    : { kind: 'applied-beyond', lastApplied, commitIndex };
