import { isPreCandidate, type NodeId, type RaftNode } from '../../../core/raft/node.js';
import { otherVotersOf } from '../../../core/raft/quorum.js';
import type { CommandFactFields, Fact, FactOfKind } from '../../../core/simulation/facts.js';
import { linkName, findServer } from '../../../core/simulation/world.js';
import { hasFactPurpose } from '../../../core/history/fact-traits.js';
import {
  CAPABILITY_CAUSE_FINDERS,
  findTransferCause,
  findMembershipStepCause,
} from './capability-causes.js';
import { CauseSearcher, type EventCause } from './cause-searcher.js';
import {
  findCommitInSameEvent,
  findConfigurationCause,
  findTermCause,
  findVoteRejectionCause,
  findSenderLeadershipCause,
  findStoredEntryCause,
  type OptionalCauses,
  type CauseFinder,
} from './cause-finders.js';
import type { BranchWorldCache } from '../branch-world-cache.js';

/**
 * Returns the direct causes of a fact: the message or timer that triggered its event, and the events that set the
 * values that its rule compared. A cause can also be another fact of the same event.
 */
export function findDirectCauses(
  history: BranchWorldCache,
  event: number,
  fact: Fact,
): readonly EventCause[] {
  const search = new CauseSearcher(history, event);
  const finder = 'by' in fact ? null : (CAUSE_FINDERS[fact.kind] as CauseFinder<Fact> | null);
  const { trigger, userActionCause } = search;
  // Skip causes from the triggering event, because the trigger already links to that event.
  const isExplained = ({ event: at }: EventCause) => at !== null && at === trigger?.event;
  const others = [userActionCause, ...(finder?.(fact, search) ?? [])].filter(
    (cause) => cause !== null && !isExplained(cause),
  );
  return [trigger, ...others].filter((cause) => cause !== null);
}

/**
 * Maps each kind of fact to the function that finds its causes other than the triggering message or timer, or to null
 * if it has none. Facts about a command need no further causes.
 */
const CAUSE_FINDERS: {
  readonly [K in Exclude<Fact, CommandFactFields>['kind']]: CauseFinder<FactOfKind<K>> | null;
} = {
  ...CAPABILITY_CAUSE_FINDERS,
  'election-started': (f, search) => [
    ...(f.rule === 'pre-vote' ? findVoteCauses('support', f, search) : []),
    findConfigurationCause(f.node, search),
  ],
  'votes-requested-again': (f, search) => [findCandidacyCause(f, search)],
  'vote-granted': null,
  'vote-refused': (f, search) => [findVoteRejectionCause(f, search)],
  'vote-counted': (f, search) => [
    f.old === undefined ? null : findConfigurationCause(f.node, search),
  ],
  'became-leader': (f, search) => [
    search.causeInSameEvent('candidacy', 'election-started', f.node),
    ...findVoteCauses('vote', f, search),
    findConfigurationCause(f.node, search),
  ],
  'term-adopted': null,
  'leader-recognised': (f, search) => [findSenderLeadershipCause(f.leader, f.term, search)],
  'append-refused': (f, search) => [
    findAppendRejectionCause(f, search),
    findNextIndexCause(f, search),
  ],
  'entries-deleted': (f, search) => [
    findStoredEntryCause(
      'entry-in-the-way',
      f.node,
      f.from,
      f.ownTerm,
      search,
      search.before.events,
    ),
  ],
  'append-accepted': (f, search) => [findAppendedEntriesCause(f, search)],
  'append-acknowledged': (f, search) => [findHeldEntriesCause(f, search)],
  'next-index-lowered': null,
  'rejection-ignored': null,
  'heartbeat-sent': (f, search) => [findSenderLeadershipCause(f.node, f.term, search)],
  'entry-stored': (f, search) => [
    search.causeInSameEvent('act', 'client-asked') ??
      (f.rule === 'no-op' ? findSenderLeadershipCause(f.node, f.term, search) : null),
    f.rule === 'members' ? findMembershipStepCause(f.node, search) : null,
  ],
  'client-asked': null,
  'client-forwarded': (_, search) => [search.causeInSameEvent('act', 'client-asked')],
  committed: (f, search) => [
    ...findReplicaCauses(f, search),
    findStoredEntryCause('entry', f.node, f.to, null, search),
    findConfigurationCause(f.node, search),
  ],
  'commit-withheld': null,
  'commit-learned': (f, search) => [findLeaderCommitCause(f, search)],
  applied: (f, search) => [findCommitInSameEvent(f.node, search)],
  'client-answered': (f, search) => [
    search.causeInSameEvent('read', 'read-confirmed') ??
      search.causeInSameEvent('act', 'stepped-down') ??
      search.causeInSameEvent('snapshot', 'snapshot-installed') ??
      findCommitInSameEvent(f.node, search) ??
      search.causeInSameEvent('act', 'client-asked'),
  ],
  'not-leader': (f, search) => [
    f.successor === undefined ? null : findTransferCause(f.node, search),
  ],
  'reply-ignored': (f, search) => {
    if (f.reason === 'older-term') return [findTermCause(f.node, f.currentTerm, search)];
    const wasPreVote = f.reason === 'asked-already';
    const hasStoppedAsking = (node: RaftNode) =>
      node.candidacy?.term !== f.requestTerm || isPreCandidate(node) !== wasPreVote;
    return [
      search.causeOfNodeState({
        kind: 'election-over',
        node: f.node,
        holds: hasStoppedAsking,
        field: 'leaderId',
      }),
    ];
  },
  'message-lost': (f, search) => [findLossCause(f, search)],
  'message-held': (f, search) => [
    findProcessStatusCause('paused', f.leg === 'reply' ? f.from : f.to, search),
  ],
  'call-refused': (f, search) => [findProcessStatusCause('down', f.to, search)],
  'timer-reset': null,
  'call-failed': null,
  panicked: null,
  deviated: null,
  'command-refused': null,
  logged: null,
  'node-seen': null,
  'node-out-of-reach': null,
  'fault-used': null,
};

// Elections

function findCandidacyCause(
  { node, term, isPreVote }: FactOfKind<'votes-requested-again'>,
  search: CauseSearcher,
): EventCause | null {
  const isCandidate = (other: RaftNode) =>
    other.candidacy?.term === term && isPreCandidate(other) === (isPreVote === true);
  return search.causeOfNodeState({
    kind: 'candidacy',
    node,
    holds: isCandidate,
    field: 'candidacy',
  });
}

/** Finds the events in which the candidate counted its earlier votes. */
function findVoteCauses(
  stateKind: 'vote' | 'support',
  { node, term }: FactOfKind<'became-leader' | 'election-started'>,
  search: CauseSearcher,
): OptionalCauses {
  const granted = findServer(search.before, node)?.node.candidacy?.granted ?? [];
  return granted
    .filter((voter) => voter !== node)
    .map((voter) => {
      const hasVote = ({ candidacy }: RaftNode) =>
        candidacy?.term === term && candidacy.granted.includes(voter);
      return search.causeOfNodeState({
        kind: stateKind,
        node,
        holds: hasVote,
        field: 'granted',
        atEvent: search.before.events,
      });
    });
}

// Replication

/** The step that added the new entries to the leader's log. */
function findAppendedEntriesCause(
  f: FactOfKind<'append-accepted'>,
  search: CauseSearcher,
): EventCause | null {
  const last = f.prevLogIndex + f.entries;
  return f.stored === 0
    ? null
    : findStoredEntryCause('entry', f.leader, last, null, search, search.sendEvent);
}

/**
 * Finds the step in which a follower first stored the entries that it now confirms. Returns null unless the follower
 * already had them before this request.
 */
function findHeldEntriesCause(
  f: FactOfKind<'append-acknowledged'>,
  search: CauseSearcher,
): EventCause | null {
  const accepted = search.trigger?.fact;
  return accepted?.kind === 'append-accepted' && accepted.stored === 0
    ? findStoredEntryCause('entry', f.follower, f.matchIndex, null, search, search.sendEvent)
    : null;
}

/** Finds the events in which the leader learned that each follower has the committed entries. */
function findReplicaCauses(
  { node, to }: FactOfKind<'committed'>,
  search: CauseSearcher,
): OptionalCauses {
  // Use the state before the event, because the commit can remove followers or the leader itself.
  const leader = findServer(search.before, node)?.node;
  if (leader === undefined) return [];
  const last = search.causeInSameEvent('copy', 'append-acknowledged', node);
  return otherVotersOf(leader).map((follower) => {
    const holds = ({ leadership, currentTerm }: RaftNode) =>
      currentTerm === leader.currentTerm && (leadership?.matchIndex[follower] ?? 0) >= to;
    const isLast = last?.fact?.kind === 'append-acknowledged' && last.fact.follower === follower;
    return (
      search.causeOfNodeState({
        kind: 'copy',
        node,
        holds,
        field: 'matchIndex',
        atEvent: search.before.events,
      }) ?? (isLast ? last : null)
    );
  });
}

function findLeaderCommitCause(
  { node, to }: FactOfKind<'commit-learned'>,
  search: CauseSearcher,
): EventCause | null {
  const { trigger } = search;
  if (trigger?.way.by !== 'message') return null;
  const { from } = trigger.way.flight;
  if (from === node) return null;
  const holds = ({ commitIndex }: RaftNode) => commitIndex >= to;
  return search.causeOfNodeState({
    kind: 'commit',
    node: from,
    holds,
    field: 'commitIndex',
    atEvent: search.sendEvent,
  });
}

function findAppendRejectionCause(
  f: FactOfKind<'append-refused'>,
  search: CauseSearcher,
): EventCause | null {
  switch (f.reason) {
    case 'stale-term':
      return findTermCause(f.node, f.currentTerm, search);
    case 'other-term':
      return findStoredEntryCause('entry-in-the-way', f.node, f.prevLogIndex, f.ownTerm, search);
    case 'no-entry':
      return null;
  }
}

/** The step that set nextIndex, and with it prevLogIndex. */
function findNextIndexCause(
  f: FactOfKind<'append-refused'>,
  search: CauseSearcher,
): EventCause | null {
  if (f.reason === 'stale-term') return null;
  const holds = ({ leadership, currentTerm }: RaftNode) =>
    currentTerm === f.term && leadership?.nextIndex[f.node] === f.prevLogIndex + 1;
  return search.causeOfNodeState({
    kind: 'next-index',
    node: f.leader,
    holds,
    field: 'nextIndex',
    atEvent: search.sendEvent,
  });
}

// The network

/** Finds the command that dropped a message or cut its link. Returns null if the message was lost at random. */
function findLossCause(
  { exchange, from, to, leg }: FactOfKind<'message-lost'>,
  search: CauseSearcher,
): EventCause | null {
  const ends = leg === 'reply' ? ([to, from] as const) : ([from, to] as const);
  const link = linkName(...ends);
  const cut = search.causeOfWorldState(
    'loss',
    ({ cuts }) => cuts.includes(link),
    ({ event }) => event.facts[0] ?? null,
    search.sendEvent,
  );
  if (cut !== null) return cut;
  const lost = search.causeOfWorldState(
    'loss',
    ({ exchanges }) => exchanges.some(({ id, lost: gone }) => id === exchange && gone !== null),
    ({ event }) => event.facts[0] ?? null,
    search.before.events,
  );
  return lost?.event === search.sendEvent ? null : lost;
}

function findProcessStatusCause(
  status: 'down' | 'paused',
  node: NodeId,
  search: CauseSearcher,
): EventCause | null {
  return search.causeOfWorldState(
    status,
    (world) => findServer(world, node)?.status === status,
    ({ event }) => event.facts.findLast((fact) => hasFactPurpose(fact, 'sets status')) ?? null,
  );
}
