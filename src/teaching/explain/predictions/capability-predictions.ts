import { nodesConfirmingRead } from '../../../core/raft/follower-contact.js';
import { isJointConfiguration, isVoter } from '../../../core/raft/configuration.js';
import {
  configurationOf,
  hasFixedMembers,
  type NodeId,
  type RaftNode,
} from '../../../core/raft/node.js';
import {
  hasQuorum,
  nodesWithEntry,
  otherVotersOf,
  votersExcept,
  voterSetsOf,
} from '../../../core/raft/quorum.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import type { Fact, FactOfKind } from '../../../core/simulation/facts.js';
import { findServer, stepClockAndTimeoutsFor, type World } from '../../../core/simulation/world.js';
import { tallyPerVoterSet, isShortOfMajority } from '../voter-tallies.js';
import { findExchangeOfEvent } from '../find-exchange-of-event.js';
import { entryOrNullAt } from '../log-lookup.js';
import { skippedMsOf } from '../skipped-time.js';

const MISSING_MAJORITY_OUTCOMES = ['lacks-old', 'lacks-new', 'lacks-both'] as const;

/** The decisions that capabilities add. Some outcomes never happen in correct Raft, but people expect them. */
export const CAPABILITY_PREDICTION_OPTIONS = {
  noOp: ['commits-no-op', 'commits-all', 'commits-nothing'],
  backup: ['one-back', 'skips-back'],
  quorum: ['keeps-leading', 'steps-down', 'starts-election'],
  takeOver: ['leads-at-once', 'starts-election', 'ignores'],
  read: ['answers', 'confirms-first', 'commits-first', 'logs-it'],
  confirmation: ['answers', 'read-waits'],
  compacted: ['tries-again', 'sends-snapshot'],
  snapshot: ['replaces-log', 'keeps-newer', 'ignores', 'stale-term'],
  session: ['executes', 'skips'],
  change: ['accepts', 'under-way', 'too-many', 'no-commit-in-term'],
  configuration: ['once-committed', 'at-once'],
  join: ['counts-at-once', 'learns-first'],
  learnerCopy: ['commits', 'not-a-voter'],
  voterCopy: ['commits', 'too-few-voters'],
  jointCopy: ['commits', ...MISSING_MAJORITY_OUTCOMES],
  jointVote: ['leads', ...MISSING_MAJORITY_OUTCOMES],
} as const;

type Outcomes = typeof CAPABILITY_PREDICTION_OPTIONS;

/** Builds a decision. `fact` records the outcome, and `given` has the values for the question's text. */
const makeDecision = <D extends keyof Outcomes, Given extends object>(
  decision: D,
  outcome: Outcomes[D][number],
  fact: Fact & { readonly node: NodeId },
  given: Given,
) => ({ decision, outcome, fact, node: fact.node, given: { ...given, node: fact.node } });

export type CapabilityDecision = NonNullable<ReturnType<typeof findCapabilityDecision>>;

const findFact = <K extends Fact['kind']>({ event }: World, ...kinds: readonly K[]) =>
  event.facts.find((fact): fact is FactOfKind<K> => kinds.includes(fact.kind as K));

/** The most important decision of a capability in an event; null if there is none. */
export function findCapabilityDecision(before: World, after: World) {
  const id = after.event.facts.find((fact) => 'rule' in fact)?.node ?? '';
  const [nodeBefore, nodeAfter] = [before, after].map((world) => findServer(world, id)?.node);
  if (after.capabilities.length === 0 || nodeBefore === undefined || nodeAfter === undefined)
    return null;
  const exchange = findExchangeOfEvent(before, after);
  return (
    snapshotDecision(after, nodeBefore) ??
    sessionDecision(after, nodeAfter) ??
    readDecision(after, exchange, nodeBefore, nodeAfter) ??
    membershipDecision(after, nodeBefore) ??
    jointVoteDecision(after, nodeAfter) ??
    commitDecision(after, nodeBefore, nodeAfter) ??
    rejectionDecision(after, exchange, nodeBefore) ??
    timeoutNowDecision(after, exchange) ??
    checkQuorumDecision(after, nodeBefore, skippedMsOf(before, after))
  );
}

function snapshotDecision(world: World, { commitIndex }: RaftNode) {
  const fact = findFact(world, 'snapshot-installed', 'snapshot-ignored', 'snapshot-refused');
  if (fact === undefined) return null;
  const { leader, term, lastIncludedIndex } = fact;
  const given = { leader, term, lastIncludedIndex, commitIndex };
  if (fact.kind === 'snapshot-installed')
    return makeDecision('snapshot', fact.kept > 0 ? 'keeps-newer' : 'replaces-log', fact, given);
  const outcome = fact.kind === 'snapshot-ignored' ? 'ignores' : 'stale-term';
  return makeDecision('snapshot', outcome, fact, given);
}

/**
 * Builds the decision for the user to predict when a leader commits a command from a client session: the leader either
 * executes the command or skips it as a duplicate. Returns null for other events. Followers get no such question,
 * because they reach the same decision as the leader.
 */
function sessionDecision(world: World, { log }: RaftNode) {
  const commit = findFact(world, 'committed');
  const { session, command = '' } = entryOrNullAt(log, commit?.to ?? 0) ?? {};
  if (commit === undefined || session === undefined) return null;
  const skipped = world.event.facts.findLast((fact) => fact.kind === 'duplicate-skipped');
  const given = { ...session, command, index: commit.to };
  return skipped?.index === commit.to
    ? makeDecision('session', 'skips', skipped, given)
    : makeDecision('session', 'executes', commit, given);
}

const READ_OUTCOMES = {
  'read-by-lease': 'answers',
  'read-confirmed': 'answers',
  'read-taken': 'confirms-first',
  'read-waits': 'commits-first',
} as const;

function readDecision(
  world: World,
  exchange: Exchange | null,
  nodeBefore: RaftNode,
  nodeAfter: RaftNode,
) {
  const confirmed = findFact(world, 'read-confirmed');
  const accepted = findFact(world, 'read-by-lease', 'read-taken', 'read-waits');
  if (accepted !== undefined) {
    const fact = confirmed ?? accepted;
    return makeDecision('read', READ_OUTCOMES[fact.kind], fact, { command: accepted.command });
  }
  const [read] = nodeBefore.leadership?.beyond?.reads ?? [];
  const reply = findFact(world, 'append-acknowledged');
  if (read === undefined || reply === undefined) return null;
  if (exchange?.path !== '/append_entries' || nodeAfter.leadership === null) return null;
  const { follower } = reply;
  // Ask no question about a repeated reply from the same follower, because it does not help to confirm the read.
  const hasReplied = nodesConfirmingRead(nodeBefore, read).includes(follower);
  if (hasReplied && !confirmed) return null;
  const isSentAfterRead = (exchange.request.readRound ?? 0) >= read.round;
  // An older reply can release the read by committing the no-op, but the question would not show that reason.
  if (confirmed && !isSentAfterRead) return null;
  const given = { follower, command: read.command, isSentAfterRead };
  const outcome = confirmed ? 'answers' : 'read-waits';
  return makeDecision('confirmation', outcome, confirmed ?? reply, given);
}

function membershipDecision(world: World, nodeBefore: RaftNode) {
  const request = findFact(world, 'reconfigure-by-hand');
  const fact = findFact(world, 'configuration-refused', 'catch-up-started', 'configured');
  if (fact?.kind === 'configured' && fact.how === 'received') {
    const isUncommitted = (findServer(world, nodeBefore.id)?.node.commitIndex ?? 0) < fact.index;
    return isUncommitted
      ? makeDecision('configuration', 'at-once', fact, { index: fact.index })
      : null;
  }
  if (request === undefined || fact === undefined) return null;
  if (fact.kind === 'catch-up-started')
    return makeDecision('join', 'learns-first', fact, { learners: fact.learners });
  const reason = 'reason' in fact ? fact.reason : 'accepts';
  const outcome = CAPABILITY_PREDICTION_OPTIONS.change.find((one) => one === reason);
  return outcome === undefined
    ? null
    : makeDecision('change', outcome, fact, { voters: request.voters });
}

/** Names the majorities of a joint configuration that these servers fall short of. */
function missingMajorityOutcome(node: RaftNode, ids: readonly NodeId[]) {
  const [lacksOld, lacksNew] = tallyPerVoterSet(node, ids).map(isShortOfMajority);
  if (lacksOld === lacksNew) return 'lacks-both';
  return lacksOld ? 'lacks-old' : 'lacks-new';
}

function jointVoteDecision(world: World, nodeAfter: RaftNode) {
  const vote = findFact(world, 'vote-counted');
  if (vote?.old === undefined) return null;
  const won = findFact(world, 'became-leader');
  const outcome = won
    ? 'leads'
    : missingMajorityOutcome(nodeAfter, nodeAfter.candidacy?.granted ?? []);
  return makeDecision('jointVote', outcome, won ?? vote, {
    voter: vote.voter,
    granted: vote.granted,
  });
}

function commitDecision(world: World, nodeBefore: RaftNode, nodeAfter: RaftNode) {
  const reply = findFact(world, 'append-acknowledged');
  if (reply === undefined || reply.matchIndex <= Math.max(reply.before, nodeBefore.commitIndex))
    return null;
  const { follower, matchIndex: index } = reply;
  const commit = findFact(world, 'committed');
  if (commit !== undefined && commit.to < index) return null;
  const [fact, given] = [commit ?? reply, { follower, index }];
  if (hasFixedMembers(nodeBefore)) {
    const isNoOpAfterOldEntries =
      entryOrNullAt(nodeBefore.log, index)?.command === '' && index > nodeBefore.commitIndex + 1;
    if (!isNoOpAfterOldEntries || (commit?.to ?? index) !== index) return null;
    return makeDecision('noOp', commit ? 'commits-all' : 'commits-nothing', fact, {
      ...given,
      commitIndex: nodeBefore.commitIndex,
    });
  }
  const configuration = configurationOf(nodeBefore);
  if (!isVoter(configuration, follower))
    return makeDecision('learnerCopy', commit ? 'commits' : 'not-a-voter', fact, given);
  const holders = nodesWithEntry(nodeAfter, index);
  if (!commit && !tallyPerVoterSet(nodeBefore, holders).some(isShortOfMajority)) return null;
  if (!isJointConfiguration(configuration))
    return makeDecision('voterCopy', commit ? 'commits' : 'too-few-voters', fact, given);
  const outcome = commit ? 'commits' : missingMajorityOutcome(nodeBefore, holders);
  return makeDecision('jointCopy', outcome, fact, given);
}

function rejectionDecision(world: World, exchange: Exchange | null, { log }: RaftNode) {
  const { capabilities } = world;
  if (exchange?.path !== '/append_entries') return null;
  const {
    to: follower,
    request: { prevLogIndex },
    reply,
  } = exchange;
  if (reply?.body?.success !== false) return null;
  const given = { follower, prevLogIndex, snapshot: log.start };
  const sent = findFact(world, 'snapshot-sent');
  if (sent !== undefined) return makeDecision('compacted', 'sends-snapshot', sent, given);
  const fact = findFact(world, 'next-index-lowered');
  if (fact === undefined || fact.snapshot !== undefined) return null;
  if (!capabilities.includes('fast-backup'))
    return log.start > 0 ? makeDecision('compacted', 'tries-again', fact, given) : null;
  const { lastLogIndex = 0, conflictTerm = 0, conflictIndex = 0 } = reply.body;
  if (reply.body.lastLogIndex === undefined && conflictIndex === 0) return null;
  if (fact.nextIndex > fact.before) return null;
  const outcome = fact.nextIndex === fact.before - 1 ? 'one-back' : 'skips-back';
  const hint = { lastLogIndex, conflictTerm, conflictIndex };
  return makeDecision('backup', outcome, fact, { ...given, ...hint });
}

function timeoutNowDecision(world: World, exchange: Exchange | null) {
  const fact = findFact(world, 'election-started', 'timeout-now-ignored');
  if (fact === undefined || exchange?.path !== '/timeout_now') return null;
  const outcome = fact.kind === 'election-started' ? 'starts-election' : 'ignores';
  return makeDecision('takeOver', outcome, fact, exchange.request);
}

/** Returns the leader's CheckQuorum decision when it steps down, or when another voter has just become overdue. */
function checkQuorumDecision(world: World, nodeBefore: RaftNode, skippedMs: number) {
  const { capabilities, seed, settings, time, oddities } = world;
  const fact = findFact(world, 'stepped-down', 'heartbeat-sent');
  const { beyond, heartbeatTimer } = nodeBefore.leadership ?? {};
  if (!capabilities.includes('check-quorum') || beyond == null) return null;
  if (fact === undefined || fact.rule === 'members') return null;
  const [, maxTimeout = 0] =
    stepClockAndTimeoutsFor(seed, settings, 0, time, oddities.clocks[nodeBefore.id] ?? 1)
      .electionTimeouts ?? [];
  const stepsDown = fact.kind === 'stepped-down';
  const ms = stepsDown ? fact.within : maxTimeout;
  const overdueMs = (id: NodeId) =>
    time + skippedMs - ms - Math.max(beyond.since, beyond.heardAt[id] ?? beyond.since);
  const silent = otherVotersOf(nodeBefore).filter((id) => overdueMs(id) >= 0);
  // Ask no question if the decision contradicts the elapsed time and no bug explains it. This happens with etcd after a
  // pause, because etcd counts ticks instead of ms.
  const hasMajority = hasQuorum(voterSetsOf(nodeBefore), votersExcept(nodeBefore, silent));
  const contradictsSilence = hasMajority === stepsDown;
  if (contradictsSilence && oddities.mistakes[nodeBefore.id] === undefined) return null;
  if (stepsDown) return makeDecision('quorum', 'steps-down', fact, { silent, ms });
  const isNewlySilent = silent.some((id) => overdueMs(id) < (heartbeatTimer?.duration ?? 0));
  return isNewlySilent ? makeDecision('quorum', 'keeps-leading', fact, { silent, ms }) : null;
}
