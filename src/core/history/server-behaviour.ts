import { isSameJson } from '../util/same-json.js';
import { isSameEntry } from '../raft/log.js';
import type { AppendEntriesReply } from '../raft/messages.js';
import { configurationOf, type Log, type NodeId, type RaftNode } from '../raft/node.js';
import { hasQuorum, nodesWithEntry, voterSetsOf } from '../raft/quorum.js';
import type { RaftServer } from '../server/raft-server.js';
import { stateInSnapshot } from '../server/state-machine-state.js';
import type { ServerBehaviour, DeviationFact } from '../simulation/deviation-fact.js';
import type { World } from '../simulation/world.js';
import { exchangeIdOfEvent } from './event-exchange-id.js';

/** A server's state and the world before and after an event, under one set of rules. */
export interface ServerBeforeAndAfter {
  readonly was: RaftServer;
  readonly is: RaftServer;
  readonly before: World;
  readonly after: World;
}

/**
 * Describes one aspect of a server's step, such as its role or vote, or returns null if it does not apply. `other` is
 * the same step under the other rules.
 */
type Aspect = (own: ServerBeforeAndAfter, other: ServerBeforeAndAfter) => ServerBehaviour | null;

const status: Aspect = ({ is, after }, other) => {
  if (is.panic !== null) return { does: 'panic' };
  if (other.is.panic === null) return { does: 'run' };
  const refusal = after.event.facts.find((fact) => fact.kind === 'append-refused');
  const isShort = refusal && 'ownTerm' in refusal && refusal.ownTerm === null;
  return isShort ? { does: 'reject-past-end', peer: refusal.leader } : { does: 'run' };
};

const role: Aspect = ({ was, is }) => {
  const { leadership, candidacy, currentTerm: term } = is.node;
  if (leadership) return { does: was.node.leadership ? 'stay-leader' : 'win', term };
  if (was.node.leadership) return { does: 'step-down' };
  if (candidacy && term > was.node.currentTerm) return { does: 'campaign', term };
  return { does: candidacy ? 'await-votes' : 'follow' };
};

const currentTerm: Aspect = ({ was, is, after }) => {
  const [old, term] = [was.node.currentTerm, is.node.currentTerm];
  if (after.event.facts.some(({ kind }) => kind === 'election-started'))
    return { does: 'campaign', term };
  if (term < old) return { does: 'lose-term', term };
  return { does: term > old ? 'adopt-term' : 'keep-term', term };
};

const election: Aspect = (own, other) =>
  own.is.node.leadership || other.is.node.leadership ? role(own, other) : currentTerm(own, other);

const vote: Aspect = ({ was, is, after }) => {
  const { votedFor, currentTerm: term } = is.node;
  for (const fact of after.event.facts) {
    if (fact.kind === 'vote-granted') return { does: 'vote', peer: fact.candidate, term };
    if (fact.kind !== 'vote-refused') continue;
    const { reason, candidate: peer } = fact;
    if (reason === 'already-voted' && votedFor !== null && votedFor !== peer)
      return { does: 'deny-second-vote', peer, term };
    const isOlder = fact.reason === 'log-behind' && fact.despite === undefined;
    return { does: isOlder ? 'deny-older-log' : 'deny-vote', peer, term };
  }
  const peer = was.node.votedFor;
  if (peer === null || term !== was.node.currentTerm) return null;
  return { does: votedFor === peer ? 'keep-vote' : 'forget-vote', peer, term };
};

const reply: Aspect = ({ after }) => {
  for (const fact of after.event.facts) {
    if (fact.kind === 'append-accepted') return { does: 'accept', peer: fact.leader };
    if (fact.kind === 'append-refused') return { does: 'reject', peer: fact.leader };
    if (fact.kind === 'pre-vote-granted') return { does: 'accept', peer: fact.candidate };
    if (fact.kind === 'pre-vote-refused') return { does: 'reject', peer: fact.candidate };
  }
  return null;
};

/** The indexes of the entries that a log has lost. Those in its snapshot are not lost. */
function lostIndexes(old: Log, log: Log): readonly number[] {
  if (log.extends(old)) return [];
  const first = Math.max(old.start, log.start) + 1;
  return old
    .slice(first)
    .flatMap((entry, i) =>
      log.has(first + i) && isSameEntry(entry, log.at(first + i)) ? [] : first + i,
    );
}

const deletion: Aspect = ({ was, is }) => {
  const lost = lostIndexes(was.node.log, is.node.log);
  const [from, to] = [lost[0], lost.at(-1)];
  return from && to
    ? { does: is.status === 'down' ? 'lose' : 'delete', from, to }
    : { does: 'keep-entries' };
};

const storing: Aspect = ({ was, is, after }) => {
  if (is.node.leadership && after.event.facts.some(({ kind }) => kind === 'not-leader'))
    return { does: 'refuse-request' };
  const { log } = is.node;
  const last = log.last();
  const isOld =
    last === undefined ||
    (was.node.log.has(log.length) && isSameEntry(last, was.node.log.at(log.length)));
  return isOld ? { does: 'store-nothing' } : { does: 'store', index: log.length, term: last.term };
};

/**
 * Finds the first follower whose value, such as its matchIndex, differs between two versions of a leader. Returns the
 * follower and its value in `own`.
 */
function findDifferentPeer(
  own: ServerBeforeAndAfter,
  other: ServerBeforeAndAfter,
  numbersOf: (node: RaftNode) => Readonly<Record<NodeId, number>> | undefined,
): readonly [NodeId, number] | [] {
  const theirs = numbersOf(other.is.node) ?? {};
  const ours = Object.entries(numbersOf(own.is.node) ?? {});
  return ours.find(([id, value]) => id in theirs && theirs[id] !== value) ?? [];
}

const matchIndex: Aspect = (own, other) => {
  const [peer, index = 0] = findDifferentPeer(own, other, (node) => node.leadership?.matchIndex);
  if (peer === undefined) return null;
  return index === (own.was.node.leadership?.matchIndex[peer] ?? 0)
    ? { does: 'count-no-copies', peer }
    : { does: 'count-copies', peer, index };
};

const nextIndex: Aspect = (own, other) => {
  const [peer, index = 0] = findDifferentPeer(own, other, (node) => node.leadership?.nextIndex);
  if (peer === undefined) return null;
  return index === own.was.node.leadership?.nextIndex[peer]
    ? { does: 'keep-position', peer }
    : { does: 'resend', peer, index };
};

const commitIndex: Aspect = ({ was, is, after }, other) => {
  const index = is.node.commitIndex;
  if (index === other.is.node.commitIndex) return null;
  const old = was.node.commitIndex;
  if (index > old) return { does: 'commit', index };
  if (index < old || other.is.node.commitIndex < old) return { does: 'set-commit', index };
  const isWithheld = after.event.facts.some(({ kind }) => kind === 'commit-withheld');
  return isWithheld
    ? { does: 'await-own-term' }
    : waitingToCommit(is.node, other.is.node.commitIndex);
};

/** Describes a server that does not commit an entry. For a leader, it names the voters whose majority is missing. */
function waitingToCommit(node: RaftNode, index: number): ServerBehaviour {
  const sets = node.leadership && node.log.has(index) ? voterSetsOf(node) : [];
  const voters = sets.find((set) => !hasQuorum([set], nodesWithEntry(node, index)));
  return voters ? { does: 'await-majority', voters, index } : { does: 'commit-nothing', index };
}

const members: Aspect = ({ was, is }) => {
  if (is.node.log.configured === was.node.log.configured) return { does: 'keep-voters' };
  const [voters = [], joint] = configurationOf(is.node).voters;
  return joint ? { does: 'use-joint' } : { does: 'use-voters', voters };
};

const tally: Aspect = ({ is: { node } }) =>
  node.candidacy && { does: 'count-votes', count: node.candidacy.granted.length };

const read: Aspect = ({ is, after }) => {
  if (after.event.facts.some(({ kind }) => kind === 'read-confirmed' || kind === 'read-by-lease'))
    return { does: 'answer-read' };
  const pending = is.node.leadership?.beyond?.reads.at(-1);
  return pending ? { does: pending.readIndex === null ? 'delay-read' : 'confirm-read' } : null;
};

const transfer: Aspect = ({ was, is }) => {
  const [old, now] = [was, is].map(({ node }) => node.leadership?.beyond?.transfer);
  if (!now) return old ? { does: 'end-transfer' } : null;
  return {
    does: now.isTold && !old?.isTold ? 'send-timeout-now' : 'await-successor',
    peer: now.to,
  };
};

const values: Aspect = ({ is }, other) => {
  const key = is.machine.findDifferentKey(other.is.machine);
  if (key === null) return null;
  const value = is.machine.get(key);
  return value === undefined ? { does: 'lack-value', key } : { does: 'hold-value', key, value };
};

const sessions: Aspect = ({ was, is }) =>
  is.node.lastApplied > was.node.lastApplied
    ? { does: is.sessions === was.sessions ? 'record-no-request' : 'record-request' }
    : null;

const snapshot: Aspect = ({ is }, other) => {
  if (is.node.log.snapshot === other.is.node.log.snapshot) return null;
  const saved = stateInSnapshot(is.node.log.snapshot);
  const key = saved.machine.findDifferentKey(stateInSnapshot(other.is.node.log.snapshot).machine);
  if (key === null) return { does: 'save-sessions', count: saved.sessions.size };
  const value = saved.machine.get(key);
  return value === undefined ? { does: 'omit-value', key } : { does: 'save-value', key, value };
};

/** Returns the reply to the AppendEntries of the last event, if there is one. */
function findAppendReply({ event, exchanges }: World): AppendEntriesReply | null {
  const exchange = exchanges.find(({ id }) => id === exchangeIdOfEvent(event));
  return exchange?.path === '/append_entries' ? (exchange.reply?.body ?? null) : null;
}

const reportedMatch: Aspect = ({ after }) => {
  const body = findAppendReply(after);
  // Ignore a negative matchIndex, because it confirms no entry, just as 0 does.
  return body?.success && body.matchIndex >= 0
    ? { does: 'report-match', index: body.matchIndex }
    : null;
};

const hint: Aspect = ({ after }) => {
  const body = findAppendReply(after);
  if (body?.success !== false) return null;
  const index =
    body.conflictIndex ?? (body.lastLogIndex === undefined ? null : body.lastLogIndex + 1);
  return index === null ? { does: 'give-no-hint' } : { does: 'hint', index };
};

const sending: Aspect = ({ is, before, after }) => {
  const counts = after.exchanges.map((one) =>
    one.id >= before.nextExchangeId && one.from === is.id && one.path === '/append_entries'
      ? one.request.entries.length
      : 0,
  );
  return { does: 'send-entries', count: counts.reduce((sum, count) => sum + count, 0) };
};

const timer: Aspect = ({ was, is, after }) => {
  const { leadership, electionTimer } = is.node;
  if (leadership)
    return { does: 'set-heartbeat', ms: leadership.heartbeatTimer.deadline - after.time };
  if (electionTimer === null) return { does: 'run-no-timer' };
  return electionTimer.deadline === was.node.electionTimer?.deadline
    ? { does: 'keep-timer' }
    : { does: 'set-timer', ms: electionTimer.deadline - after.time };
};

const oldCopies: Aspect = ({ is }) => ({
  does: is.node.rememberedMatch ? 'remember-copies' : 'forget-copies',
});

const contact: Aspect = (own, other) => {
  const { leadership, leaderHeardAt } = own.is.node;
  if (leadership === null)
    return { does: leaderHeardAt === null ? 'assume-no-leader' : 'assume-leader' };
  const [, ms] = findDifferentPeer(own, other, (node) => node.leadership?.beyond?.heardAt);
  if (ms !== undefined) return { does: 'date-contact', ms };
  return { does: leadership.beyond ? 'track-contact' : 'track-no-contact' };
};

/**
 * The aspects in the order in which they are compared. Causes come before effects, such as matchIndex before
 * commitIndex.
 */
const ASPECTS: readonly Aspect[] = [
  status,
  reply,
  matchIndex,
  commitIndex,
  election,
  role,
  deletion,
  vote,
  members,
  storing,
  tally,
  read,
  transfer,
  values,
  snapshot,
  sessions,
  nextIndex,
  reportedMatch,
  hint,
  sending,
  timer,
  oldCopies,
  contact,
];

/**
 * Returns the first aspect in which a server's step differs with and without edits, or null if only bookkeeping
 * differs.
 */
export function findBehaviourDifference(
  edited: ServerBeforeAndAfter,
  unedited: ServerBeforeAndAfter,
): Pick<DeviationFact, 'actual' | 'correct'> | null {
  for (const aspect of ASPECTS) {
    const [actual, correct] = [aspect(edited, unedited), aspect(unedited, edited)];
    if (actual && correct && !isSameJson(actual, correct)) return { actual, correct };
  }
  return null;
}
