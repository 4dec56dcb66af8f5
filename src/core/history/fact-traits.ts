import type { Candidacy, LeaderVolatileState, NodeId, RaftNode } from '../raft/node.js';
import type { Exchange } from '../simulation/exchange.js';
import type { Fact, FactOfKind } from '../simulation/facts.js';

/** Everything that the timeline, the list of events and the explanations need to know about a fact. */
interface FactTraits {
  /**
   * Its importance for a viewer. 0 if it changes nothing or follows from another fact of the event. Null if it is
   * routine: every heartbeat causes it, and it is not recorded.
   */
  readonly priority: number | null;
  readonly topic: FactTopic;
  /** Its mark on the timeline. */
  readonly mark: TimelineMarkKind | null;
  /** The entries that it is about. For a rejection, that is the index of the missing or conflicting entry. */
  readonly entries: NodeEntryRange | null;
  /** Its purposes in an explanation. */
  readonly does: readonly FactPurpose[];
}

/** The category by which the list of events is filtered. */
export type FactTopic = 'elections' | 'log' | 'clients' | 'faults';

export const TIMELINE_MARK_KINDS = [
  'request',
  'commit',
  'election',
  'crash',
  'restart',
  'cut',
] as const;
export type TimelineMarkKind = (typeof TIMELINE_MARK_KINDS)[number];

/** Entries in a node's log, by their first and last index. */
export interface NodeEntryRange {
  readonly node: NodeId;
  readonly from: number;
  readonly to: number;
}

export type FactPurpose =
  /** Decides about a request. An event has at most one such fact. */
  | 'decides'
  /** Shows the reaction to a reply, or its consequences. */
  | 'reacts'
  /** Leads to the reply to a client's request that another node forwarded. */
  | 'answers'
  /** Causes requests. */
  | `sends ${Exchange['path']}`
  /** Explains the value of this field. If several facts of an event do, the last one counts. */
  | `sets ${ExplainableField}`
  /** Has a sentence, but is too frequent for a step to stop at it. */
  | 'passes'
  /** Happens again with each heartbeat or retry, as long as nothing else changes. The list of events then counts it. */
  | 'recurs';

export type ExplainableField =
  | 'cuts'
  | 'status'
  | 'configuration'
  | 'snapshot'
  | keyof RaftNode
  | keyof Candidacy
  | keyof LeaderVolatileState;

type Kind = Fact['kind'];

/** All traits but `does` can depend on the fact itself. */
type Row<F extends Fact> = Pick<FactTraits, 'does'> & {
  readonly [T in Exclude<keyof FactTraits, 'does'>]: FactTraits[T] | ((fact: F) => FactTraits[T]);
};

/** Most facts have no mark, no entries and no purpose in an explanation. */
const defaults = { mark: null, entries: null, does: [] } as const;
const election = { ...defaults, topic: 'elections' } as const;
const log = { ...defaults, topic: 'log' } as const;
const client = { ...defaults, topic: 'clients' } as const;
const fault = { ...defaults, topic: 'faults' } as const;
/** A change of the network or of a setting. */
const minorFault = { ...fault, priority: 2 } as const;
/** A change that affects a whole process or the cluster. */
const majorFault = { ...fault, priority: 11 } as const;

const FAULT_MARKS = {
  pause: null,
  resume: null,
  cut: 'cut',
  heal: null,
  stop: 'crash',
  start: 'restart',
} as const;

/** The traits of each kind of fact. A missing kind fails the type check. */
const TRAITS = {
  'election-started': {
    ...election,
    priority: 8,
    mark: 'election',
    does: [
      'sends /request_vote',
      'sets currentTerm',
      'sets votedFor',
      'sets candidacy',
      'sets electionTimer',
    ],
  },
  'votes-requested-again': {
    ...election,
    priority: 4,
    does: ['sends /request_vote', 'sends /pre_vote', 'recurs'],
  },
  'vote-granted': {
    ...election,
    priority: 6,
    does: ['decides', 'sets votedFor', 'sets electionTimer'],
  },
  'vote-refused': {
    ...election,
    priority: 7,
    entries: comparedLastEntry,
    does: ['decides', 'recurs'],
  },
  'vote-counted': { ...election, priority: voteCountPriority, does: ['reacts', 'sets granted'] },
  'became-leader': {
    ...election,
    priority: 11,
    does: [
      'reacts',
      'sends /append_entries',
      'sets leaderId',
      'sets leadership',
      'sets nextIndex',
      'sets matchIndex',
    ],
  },
  'term-adopted': {
    ...election,
    // A leader that steps down matters more than its next step as a follower.
    priority: ({ role }) => ({ follower: 0, candidate: 3, leader: 11 })[role],
    does: ['reacts', 'sets currentTerm', 'sets electionTimer'],
  },
  'leader-recognised': {
    ...election,
    priority: 3,
    does: ['sets leaderId', 'sets electionTimer', 'sets leaderHeardAt'],
  },
  'reply-ignored': {
    ...election,
    priority: ({ reason }) => (reason === 'older-term' ? 3 : 1),
    does: ['reacts', 'passes', 'recurs'],
  },
  'timed-out-by-hand': { ...election, priority: 1 },
  'timers-met': { ...election, priority: 2 },
  'timers-spread': { ...election, priority: 2 },

  // Pre-vote, CheckQuorum and leadership transfer
  'pre-vote-started': {
    ...election,
    priority: 7,
    does: ['sends /pre_vote', 'sets candidacy', 'sets electionTimer'],
  },
  'pre-vote-granted': { ...election, priority: 5, does: ['decides'] },
  'pre-vote-refused': { ...election, priority: 6, entries: comparedLastEntry, does: ['decides'] },
  'pre-vote-counted': {
    ...election,
    priority: voteCountPriority,
    does: ['reacts', 'sets granted'],
  },
  'stepped-down': {
    ...election,
    priority: 11,
    does: ['answers', 'sets leaderId', 'sets electionTimer'],
  },
  'transfer-by-hand': { ...election, priority: 1 },
  'transfer-started': { ...election, priority: 9, does: ['sends /append_entries'] },
  'timeout-now-sent': { ...election, priority: 8, does: ['reacts', 'sends /timeout_now'] },
  'timeout-now-ignored': { ...election, priority: 4, does: ['decides'] },
  'transfer-given-up': { ...election, priority: 8 },

  'append-refused': {
    ...log,
    priority: 7,
    entries: (fact) => ('prevLogIndex' in fact ? singleEntry(fact.node, fact.prevLogIndex) : null),
    does: ['decides', 'sets electionTimer', 'sets leaderHeardAt', 'recurs'],
  },
  'entries-deleted': {
    ...log,
    priority: 7,
    entries: ({ node, from, to }) => ({ node, from, to }),
    does: ['sets log'],
  },
  'append-accepted': {
    ...log,
    // As high as a learned commit, which comes later in the same event.
    priority: ({ stored, despite }) => {
      if (stored > 0) return 6;
      return despite === undefined ? null : 0;
    },
    entries: ({ node, from, stored }) =>
      stored === 0 ? null : { node, from, to: from + stored - 1 },
    does: ['decides', 'sets log', 'sets electionTimer', 'sets leaderHeardAt'],
  },
  'heartbeat-sent': { ...log, priority: null, does: ['sends /append_entries'] },
  'entry-stored': {
    ...log,
    priority: 7,
    entries: entryAtIndex,
    does: ['decides', 'sends /append_entries', 'sets log'],
  },
  'append-acknowledged': {
    ...log,
    priority: null,
    entries: ({ follower, before, matchIndex }) =>
      matchIndex === before ? null : { node: follower, from: before + 1, to: matchIndex },
    does: ['reacts', 'sends /append_entries', 'sets matchIndex', 'sets nextIndex'],
  },
  'next-index-lowered': {
    ...log,
    priority: 4,
    does: ['reacts', 'sends /append_entries', 'sets nextIndex', 'recurs'],
  },
  committed: {
    ...log,
    priority: 9,
    mark: 'commit',
    entries: entriesAfter,
    does: ['reacts', 'answers', 'sets commitIndex'],
  },
  'commit-withheld': { ...log, priority: 9, entries: entryAtIndex },
  'commit-learned': {
    ...log,
    priority: 6,
    entries: entriesAfter,
    does: ['answers', 'sets commitIndex'],
  },
  applied: { ...log, priority: null, entries: entriesAfter },

  'client-asked': { ...client, priority: 1, mark: 'request' },
  'client-forwarded': { ...client, priority: 6, does: ['sends /request'] },
  'client-answered': {
    ...client,
    priority: ({ answer }) => {
      // A success only repeats what the commit said.
      if ('index' in answer) return 0;
      // This follows from stepping down or installing a snapshot.
      return 'error' in answer && answer.error === 'outcome-unknown' ? 8 : 10;
    },
    does: ['reacts'],
  },
  'read-taken': { ...client, priority: 7, does: ['decides', 'sends /append_entries'] },
  'read-waits': { ...client, priority: 7, does: ['decides', 'sends /append_entries'] },
  'read-confirmed': { ...client, priority: 8, does: ['reacts', 'answers'] },
  'read-by-lease': { ...client, priority: 8, does: ['decides', 'answers'] },
  'read-locally': { ...client, priority: 8, does: ['decides', 'answers'] },
  'not-leader': { ...client, priority: 0, does: ['decides'] },
  'stream-set': { ...client, priority: 2 },

  // Snapshots and sessions
  'compact-by-hand': { ...log, priority: 1 },
  'snapshot-taken': { ...log, priority: 8, entries: lastSnapshotEntry, does: ['sets snapshot'] },
  'snapshot-sent': {
    ...log,
    priority: 8,
    entries: lastSnapshotEntry,
    does: ['reacts', 'sends /install_snapshot'],
  },
  'snapshot-refused': { ...log, priority: 7, does: ['decides'] },
  'snapshot-ignored': {
    ...log,
    priority: 7,
    does: ['decides', 'sets electionTimer', 'sets leaderHeardAt'],
  },
  'snapshot-installed': {
    ...log,
    priority: 9,
    entries: lastSnapshotEntry,
    does: [
      'decides',
      'answers',
      'sets log',
      'sets snapshot',
      'sets commitIndex',
      'sets electionTimer',
      'sets leaderHeardAt',
    ],
  },
  'snapshot-acknowledged': {
    ...log,
    priority: 3,
    does: ['reacts', 'sends /append_entries', 'sets matchIndex', 'sets nextIndex'],
  },
  'client-registered': { ...client, priority: 3, entries: entryAtIndex },
  'duplicate-skipped': { ...client, priority: 10, entries: entryAtIndex },

  // Members
  'reconfigure-by-hand': { ...log, priority: 1 },
  configured: {
    ...log,
    priority: ({ how }) => (how === 'received' ? 7 : 10),
    entries: ({ node, index }) => (index > 0 ? singleEntry(node, index) : null),
    does: ['sets configuration'],
  },
  'configuration-refused': { ...log, priority: 11 },
  'catch-up-started': { ...log, priority: 10 },
  'caught-up': { ...log, priority: 11 },
  'catch-up-failed': { ...log, priority: 10 },

  // Processes
  panicked: { ...fault, priority: 12, mark: 'crash', does: ['decides', 'answers', 'sets status'] },
  killed: { ...majorFault, mark: 'crash', does: ['answers', 'sets status'] },
  wiped: { ...majorFault, mark: 'crash', does: ['sets status'] },
  restarted: { ...majorFault, mark: 'restart', does: ['sets status', 'sets electionTimer'] },
  frozen: { ...majorFault, does: ['sets status'] },
  thawed: { ...majorFault, does: ['sets status'] },
  'lines-edited': majorFault,
  'mistake-set': majorFault,
  'cluster-begun': majorFault,
  'command-refused': majorFault,
  'clock-set': minorFault,
  'beat-by-hand': { ...fault, priority: 1 },
  'sent-by-hand': minorFault,

  // The network
  'link-cut': { ...minorFault, mark: 'cut', does: ['sets cuts'] },
  partitioned: { ...minorFault, mark: 'cut', does: ['sets cuts'] },
  'link-healed': { ...minorFault, does: ['sets cuts'] },
  'network-healed': { ...minorFault, does: ['sets cuts'] },
  'link-set': minorFault,
  'settings-changed': minorFault,
  'weather-set': minorFault,
  'message-dropped': minorFault,
  'message-delayed': minorFault,
  'message-duplicated': minorFault,
  'message-delivered': minorFault,
  'message-held': { ...minorFault, does: ['passes', 'recurs'] },
  'message-lost': {
    ...fault,
    // The cut itself was reported. Its lost messages would hide everything else.
    priority: ({ loss }) => (loss === 'cut' ? 0 : 4),
    does: ['decides', 'reacts', 'passes', 'recurs'],
  },
  'call-refused': { ...fault, priority: 4, does: ['decides', 'passes', 'recurs'] },
  'call-failed': { ...fault, priority: 0, does: ['reacts', 'recurs'] },

  // Real processes
  'node-seen': { ...majorFault, mark: ({ how }) => (how === 'restarted' ? 'restart' : null) },
  'node-out-of-reach': majorFault,
  'fault-used': { ...majorFault, mark: (fact) => FAULT_MARKS[fact.fault] },
} as const satisfies { readonly [K in Kind]: Row<FactOfKind<K>> };

/** A counted vote is only worth showing if it leaves the candidate with one of two majorities. */
function voteCountPriority(fact: FactOfKind<'vote-counted' | 'pre-vote-counted'>): number {
  if (fact.old === undefined) return 0;
  const hasOldMajority = fact.old.count >= fact.old.needed;
  const hasNewMajority = fact.votes >= fact.needed;
  return hasOldMajority === hasNewMajority ? 0 : 9;
}

function singleEntry(node: NodeId, index: number): NodeEntryRange {
  return { node, from: index, to: index };
}

function entryAtIndex({ node, index }: { node: NodeId; index: number }): NodeEntryRange {
  return singleEntry(node, index);
}

/** The voter's last entry, if the candidate's log is behind it. */
function comparedLastEntry(
  fact: FactOfKind<'vote-refused' | 'pre-vote-refused'>,
): NodeEntryRange | null {
  if (fact.reason !== 'log-behind' || fact.ownLastLogIndex <= 0) return null;
  return singleEntry(fact.node, fact.ownLastLogIndex);
}

function lastSnapshotEntry(fact: { node: NodeId; lastIncludedIndex: number }): NodeEntryRange {
  return singleEntry(fact.node, fact.lastIncludedIndex);
}

/** The entries after `from`, up to `to`. */
function entriesAfter({ node, from, to }: NodeEntryRange): NodeEntryRange {
  return { node, from: from + 1, to };
}

const traitsOf = ({ kind }: Fact): Row<Fact> => TRAITS[kind] as Row<Fact>;

export function factTrait<T extends Exclude<keyof FactTraits, 'does'>>(
  fact: Fact,
  trait: T,
): FactTraits[T] {
  const value = traitsOf(fact)[trait];
  return (typeof value === 'function' ? value(fact) : value) as FactTraits[T];
}

type Table = typeof TRAITS;

/** The kinds of facts that have a purpose, for a `switch` that must handle all of them. */
export type FactKindWithPurpose<D extends FactPurpose> = {
  [K in keyof Table]: D extends Table[K]['does'][number] ? K : never;
}[keyof Table];

export function hasFactPurpose<D extends FactPurpose>(
  fact: Fact,
  purpose: D,
): fact is FactOfKind<FactKindWithPurpose<D>> {
  return traitsOf(fact).does.includes(purpose);
}
