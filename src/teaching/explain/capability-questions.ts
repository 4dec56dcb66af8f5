import { isJoint, isVoter } from '../../core/raft/configuration.js';
import {
  configurationOf,
  hasFixedMembers,
  type NodeId,
  type RaftNode,
} from '../../core/raft/node.js';
import {
  hasQuorum,
  holdersOf,
  otherVotersOf,
  votersBut,
  votersOf,
} from '../../core/raft/quorum.js';
import type { Fact } from '../../core/simulation/facts.js';
import { serverOf, timing, type World } from '../../core/simulation/world.js';
import { countsOf, isShort } from './counts.js';
import { entryAt } from './entries.js';
import type { Of } from './origins.js';

const LACKS = ['lacks-old', 'lacks-new', 'lacks-both'] as const;

/** The decisions that capabilities add. Some outcomes never happen in correct Raft, but people expect them. */
export const BEYOND_OUTCOMES = {
  noOp: ['commits-no-op', 'commits-all', 'commits-nothing'],
  backup: ['one-back', 'skips-back'],
  quorum: ['keeps-leading', 'resigns', 'starts-election'],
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
  jointCopy: ['commits', ...LACKS],
  jointVote: ['leads', ...LACKS],
} as const;

type Outcomes = typeof BEYOND_OUTCOMES;

/** `fact` shows the outcome, and `given` has the values that the question's text mentions. */
const decided = <D extends keyof Outcomes, Given extends object>(
  decision: D,
  outcome: Outcomes[D][number],
  fact: Fact & { readonly node: NodeId },
  given: Given,
) => ({ decision, outcome, fact, node: fact.node, given: { ...given, node: fact.node } });

export type BeyondDecided = NonNullable<ReturnType<typeof decidedBeyond>>;

const told = <K extends Fact['kind']>({ event }: World, ...kinds: readonly K[]) =>
  event.facts.find((fact): fact is Of<K> => kinds.includes(fact.kind as K));

/** The most important decision of a capability in an event; null if there is none. */
export function decidedBeyond(before: World, after: World) {
  const id = after.event.facts.find((fact) => 'rule' in fact)?.node ?? '';
  const [was, is] = [before, after].map((world) => serverOf(world, id)?.node);
  if (after.capabilities.length === 0 || was === undefined || is === undefined) return null;
  return (
    onSnapshot(after, was) ??
    onSession(after, is) ??
    onRead(after, was, is) ??
    onChange(after, was) ??
    onJointVote(after, is) ??
    onCopy(after, was, is) ??
    onRejection(after, was) ??
    onTimeoutNow(after) ??
    onHeartbeat(after, was)
  );
}

function onSnapshot(world: World, { commitIndex }: RaftNode) {
  const fact = told(world, 'snapshot-installed', 'snapshot-ignored', 'snapshot-refused');
  if (fact === undefined) return null;
  const { leader, term, lastIncludedIndex } = fact;
  const given = { leader, term, lastIncludedIndex, commitIndex };
  if (fact.kind === 'snapshot-installed')
    return decided('snapshot', fact.kept > 0 ? 'keeps-newer' : 'replaces-log', fact, given);
  return decided(
    'snapshot',
    fact.kind === 'snapshot-ignored' ? 'ignores' : 'stale-term',
    fact,
    given,
  );
}

/** Every server decides the same, so the question is only asked for the leader. */
function onSession(world: World, { log }: RaftNode) {
  const commit = told(world, 'committed');
  const { session, command = '' } = entryAt(log, commit?.to ?? 0) ?? {};
  if (commit === undefined || session === undefined) return null;
  const skipped = world.event.facts.findLast((fact) => fact.kind === 'duplicate-skipped');
  const given = { ...session, command, index: commit.to };
  return skipped?.index === commit.to
    ? decided('session', 'skips', skipped, given)
    : decided('session', 'executes', commit, given);
}

const READS = {
  'read-by-lease': 'answers',
  'read-confirmed': 'answers',
  'read-taken': 'confirms-first',
  'read-waits': 'commits-first',
} as const;

function onRead(world: World, was: RaftNode, is: RaftNode) {
  const confirmed = told(world, 'read-confirmed');
  const taken = told(world, 'read-by-lease', 'read-taken', 'read-waits');
  if (taken !== undefined) {
    const fact = confirmed ?? taken;
    return decided('read', READS[fact.kind], fact, { command: taken.command });
  }
  const [read] = was.leadership?.beyond?.reads ?? [];
  const reply = told(world, 'append-acknowledged');
  if (
    read === undefined ||
    reply === undefined ||
    world.event.kind !== 'message' ||
    is.leadership === null
  )
    return null;
  const { follower } = reply;
  // Further replies from one follower change nothing.
  if (!confirmed && (was.leadership?.beyond?.heardAt[follower] ?? -1) >= read.askedAt) return null;
  const given = {
    follower,
    command: read.command,
    askedAt: read.askedAt,
    sentAt: world.event.exchange.sentAt,
  };
  return decided('confirmation', confirmed ? 'answers' : 'read-waits', confirmed ?? reply, given);
}

function onChange(world: World, was: RaftNode) {
  const wanted = told(world, 'reconfigure-by-hand');
  const fact = told(world, 'configuration-refused', 'catch-up-started', 'configured');
  if (fact?.kind === 'configured' && fact.how === 'received') {
    const isOpen = (serverOf(world, was.id)?.node.commitIndex ?? 0) < fact.index;
    return isOpen ? decided('configuration', 'at-once', fact, { index: fact.index }) : null;
  }
  if (wanted === undefined || fact === undefined) return null;
  if (fact.kind === 'catch-up-started')
    return decided('join', 'learns-first', fact, { learners: fact.learners });
  const reason = 'reason' in fact ? fact.reason : 'accepts';
  const outcome = BEYOND_OUTCOMES.change.find((one) => one === reason);
  return outcome === undefined ? null : decided('change', outcome, fact, { voters: wanted.voters });
}

/** Names the majorities of a joint configuration that these servers fall short of. */
function lacksOf(node: RaftNode, ids: readonly NodeId[]) {
  const [old, next] = countsOf(node, ids).map(isShort);
  return old === next ? 'lacks-both' : old === true ? 'lacks-old' : 'lacks-new';
}

function onJointVote(world: World, is: RaftNode) {
  const vote = told(world, 'vote-counted');
  if (vote?.old === undefined) return null;
  const won = told(world, 'became-leader');
  const outcome = won ? 'leads' : lacksOf(is, is.candidacy?.granted ?? []);
  return decided('jointVote', outcome, won ?? vote, { voter: vote.voter, granted: vote.granted });
}

function onCopy(world: World, was: RaftNode, is: RaftNode) {
  const reply = told(world, 'append-acknowledged');
  if (reply === undefined || reply.matchIndex <= Math.max(reply.before, was.commitIndex))
    return null;
  const { follower, matchIndex: index } = reply;
  const commit = told(world, 'committed');
  const [fact, given] = [commit ?? reply, { follower, index }];
  if (hasFixedMembers(was)) {
    const isFirst = entryAt(was.log, index)?.command === '' && index > was.commitIndex + 1;
    if (!isFirst || (commit?.to ?? index) !== index) return null;
    return decided('noOp', commit ? 'commits-all' : 'commits-nothing', fact, {
      ...given,
      commitIndex: was.commitIndex,
    });
  }
  const configuration = configurationOf(was);
  if (!isVoter(configuration, follower))
    return decided('learnerCopy', commit ? 'commits' : 'not-a-voter', fact, given);
  const holders = holdersOf(is, index);
  if (!commit && !countsOf(was, holders).some(isShort)) return null;
  return isJoint(configuration)
    ? decided('jointCopy', commit ? 'commits' : lacksOf(was, holders), fact, given)
    : decided('voterCopy', commit ? 'commits' : 'too-few-voters', fact, given);
}

function onRejection(world: World, { log }: RaftNode) {
  const { event, capabilities } = world;
  if (event.kind !== 'message' || event.exchange.path !== '/append_entries') return null;
  const {
    to: follower,
    request: { prevLogIndex },
    reply,
  } = event.exchange;
  if (reply?.body?.success !== false) return null;
  const given = { follower, prevLogIndex, snapshot: log.start };
  const sent = told(world, 'snapshot-sent');
  if (sent !== undefined) return decided('compacted', 'sends-snapshot', sent, given);
  const fact = told(world, 'next-index-lowered');
  if (fact === undefined || fact.snapshot !== undefined) return null;
  if (!capabilities.includes('fast-backup'))
    return log.start > 0 ? decided('compacted', 'tries-again', fact, given) : null;
  const { lastLogIndex = 0, conflictTerm = 0, conflictIndex = 0 } = reply.body;
  if (reply.body.lastLogIndex === undefined && conflictIndex === 0) return null;
  const outcome = fact.nextIndex === fact.before - 1 ? 'one-back' : 'skips-back';
  return fact.nextIndex > fact.before
    ? null
    : decided('backup', outcome, fact, { ...given, lastLogIndex, conflictTerm, conflictIndex });
}

function onTimeoutNow(world: World) {
  const { event } = world;
  const fact = told(world, 'election-started', 'timeout-now-ignored');
  if (fact === undefined || event.kind !== 'message' || event.exchange.path !== '/timeout_now')
    return null;
  return decided(
    'takeOver',
    fact.kind === 'election-started' ? 'starts-election' : 'ignores',
    fact,
    event.exchange.request,
  );
}

/** Asks once for each voter that falls silent. */
function onHeartbeat(world: World, was: RaftNode) {
  const { capabilities, seed, settings, time, oddities } = world;
  const fact = told(world, 'stepped-down', 'heartbeat-sent');
  const { beyond, heartbeatTimer } = was.leadership ?? {};
  if (
    !capabilities.includes('check-quorum') ||
    beyond == null ||
    fact === undefined ||
    fact.rule === 'members'
  )
    return null;
  const [, longest = 0] =
    timing(seed, settings, 0, time, oddities.clocks[was.id] ?? 1).electionTimeouts ?? [];
  const resigns = fact.kind === 'stepped-down';
  const ms = resigns ? fact.within : longest;
  const overdue = (id: NodeId) => time - ms - Math.max(beyond.since, beyond.heardAt[id] ?? 0);
  const silent = otherVotersOf(was).filter((id) => overdue(id) >= 0);
  // etcd counts ticks instead of ms, so after a pause it can decide otherwise than the silence suggests.
  const hasMajority = hasQuorum(votersOf(was), votersBut(was, silent));
  if (hasMajority === resigns && oddities.mistakes[was.id] === undefined) return null;
  if (resigns) return decided('quorum', 'resigns', fact, { silent, ms });
  const isNews = silent.some((id) => overdue(id) < (heartbeatTimer?.duration ?? 0));
  return isNews ? decided('quorum', 'keeps-leading', fact, { silent, ms }) : null;
}
