import type { Candidacy, LeaderVolatileState, NodeId, RaftNode } from '../raft/node.js';
import type { Exchange } from '../simulation/exchange.js';
import type { Fact, FactOfKind } from '../simulation/facts.js';
import { keyReadBy, readResultOf } from './read-results.js';

/** Everything that the headline, the Story, the timeline and the explanations need to know about a fact. */
interface FactTraits {
  /**
   * How important the fact is to a viewer. It is 0 if the fact changes nothing or follows from another fact of the
   * event. It is null for routine heartbeat facts, which are not recorded.
   */
  readonly priority: number | null;
  readonly topic: FactTopic;
  /** The fact's category in the Story and on the timeline, or null if it is not a main event. */
  readonly story: StoryEventKind | null;
  /**
   * The fact's role in an episode (such as a write or an election) that the headline follows during playback. It is
   * null if the fact neither starts nor advances an episode.
   */
  readonly episode: FactRoleInEpisode | null;
  /** True if the fact ends a round of stepping, and is then its subject. */
  readonly endsRound: boolean;
  /** The log entries that the fact is about. For a rejection, the range is the missing or conflicting entry. */
  readonly entries: NodeEntryRange | null;
  /** The roles that the fact can play in an explanation. */
  readonly does: readonly FactPurpose[];
}

/** The category by which the list of events is filtered. */
export type FactTopic = 'elections' | 'log' | 'clients' | 'faults';

export type StoryEventKind =
  | 'request'
  | 'store'
  | 'catch-up'
  | 'commit'
  /** A client gets the result of a read. */
  | 'read'
  | 'snapshot'
  | 'election'
  | 'elected'
  | 'step-down'
  | 'crash'
  | 'restart'
  | 'freeze'
  | 'resume'
  /** The page has lost contact with a real server, which may still be running. */
  | 'unreachable'
  | 'cut'
  | 'heal'
  | 'other';

export type FactRoleInEpisode =
  /** Something that is done to the cluster. */
  | 'action'
  /** An action is refused, or given up. */
  | 'refusal'
  /** An intermediate event: a leader accepts a client's request, starts a handover, or steps down. */
  | 'progress'
  /** A win, a commit or a served read. */
  | 'result';

/** Entries in a node's log, by their first and last index. */
export interface NodeEntryRange {
  readonly node: NodeId;
  readonly from: number;
  readonly to: number;
}

export type FactPurpose =
  /** The fact is a server's decision about a request. An event has at most one such fact. */
  | 'decides'
  /** The fact shows how a server reacted to a reply, or a consequence of the reaction. */
  | 'reacts'
  /** The fact shows a server acting on a reply's success or rejection. */
  | 'uses reply'
  /** The fact leads to the reply to a forwarded client request. */
  | 'answers'
  /** The fact causes RPC requests to this path. */
  | `sends ${Exchange['path']}`
  /** Explains the value of this field. If several facts of an event do, the last one counts. */
  | `sets ${ExplainableField}`
  /** The fact only says that a message or a timer came early. The event's other facts say what happened then. */
  | 'triggers'
  /** Every client request causes this fact, so playback does not pause for it while requests are automatic. */
  | 'serves clients'
  /** The fact has a description, but is so frequent that stepping does not stop at it. */
  | 'passes'
  /**
   * The fact repeats with each heartbeat or retry until something changes. The event list shows a count of the
   * repetitions.
   */
  | 'recurs'
  /** The fact can come again with every heartbeat, for example if the replies are lost. Only the first one is news. */
  | 'attempts'
  /** The fact says that a message did not reach its receiver. */
  | 'fails delivery'
  /** The fact's text is about the requests that its event sends, and not about the message that caused the event. */
  | 'presents requests'
  /** The fact only carries out an earlier decision, so a drafted class does not stop at it. */
  | 'follows up'
  /** The fact is an action with which a user can prepare a race between timers. */
  | 'prepares race';

export type ExplainableField =
  | 'cuts'
  | 'status'
  | 'configuration'
  | 'snapshot'
  | keyof RaftNode
  | keyof Candidacy
  | keyof LeaderVolatileState;

type Kind = Fact['kind'];

const STORY_BY_LOGGED_ACT: Partial<Record<FactOfKind<'logged'>['act'], StoryEventKind>> = {
  follower: 'other',
  follows: 'other',
  grants: 'other',
  rejects: 'other',
  ignores: 'other',
  'sees-term': 'other',
  starts: 'other',
  stops: 'other',
  candidate: 'election',
  leader: 'elected',
  'loses-quorum': 'step-down',
};

/** A row of the traits table. Each trait except `does` can be a function of the fact. */
type Row<F extends Fact> = Pick<FactTraits, 'does'> & {
  readonly [T in Exclude<keyof FactTraits, 'does'>]: FactTraits[T] | ((fact: F) => FactTraits[T]);
};

/**
 * The default traits. `priority`, `story`, `episode` and `endsRound` have no default, so that they must be chosen for
 * each new kind of fact.
 */
const defaults = { entries: null, does: [] } as const;
const election = { ...defaults, topic: 'elections' } as const;
const log = { ...defaults, topic: 'log' } as const;
const client = { ...defaults, topic: 'clients' } as const;
const fault = { ...defaults, topic: 'faults' } as const;
/** A change of the network or of a setting. */
const minorFault = { ...fault, endsRound: false, priority: 2 } as const;
/** A change that affects a whole process or the cluster. */
const majorFault = { ...fault, endsRound: false, priority: 11 } as const;
/** A delivery by hand or a forced timer. */
const trigger = { story: null, endsRound: false, does: ['triggers'] } as const;

const STORY_BY_LIVE_FAULT = {
  pause: 'freeze',
  resume: 'resume',
  cut: 'cut',
  heal: 'heal',
  stop: 'crash',
  start: 'restart',
} as const;

const STORY_BY_CONTACT = { first: null, again: 'resume', restarted: 'restart' } as const;

/** The traits of each kind of fact. A missing kind fails the type check. */
const TRAITS = {
  'election-started': {
    ...election,
    story: 'election',
    episode: null,
    endsRound: true,
    priority: 8,
    does: [
      'sends /request_vote',
      'sets currentTerm',
      'sets votedFor',
      'sets candidacy',
      'sets electionTimer',
      'presents requests',
    ],
  },
  'votes-requested-again': {
    ...election,
    story: null,
    episode: null,
    endsRound: false,
    priority: 4,
    does: ['sends /request_vote', 'sends /pre_vote', 'recurs', 'follows up'],
  },
  'vote-granted': {
    ...election,
    story: null,
    episode: null,
    endsRound: false,
    priority: 6,
    does: ['decides', 'sets votedFor', 'sets electionTimer'],
  },
  'vote-refused': {
    ...election,
    story: null,
    episode: null,
    endsRound: false,
    priority: 7,
    entries: comparedLastEntry,
    does: ['decides', 'recurs'],
  },
  'vote-counted': {
    ...election,
    story: null,
    episode: null,
    endsRound: false,
    priority: voteCountPriority,
    does: ['reacts', 'uses reply', 'sets granted'],
  },
  'became-leader': {
    ...election,
    story: 'elected',
    episode: 'result',
    endsRound: true,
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
    story: ({ role }) => (role === 'leader' ? 'step-down' : null),
    episode: null,
    endsRound: ({ role }) => role === 'leader',
    // A leader that steps down matters more than its next step as a follower.
    priority: ({ role }) => ({ follower: 0, candidate: 3, leader: 11 })[role],
    does: ['reacts', 'sets currentTerm', 'sets electionTimer'],
  },
  'leader-recognised': {
    ...election,
    story: null,
    episode: null,
    endsRound: false,
    priority: 3,
    does: ['sets leaderId', 'sets electionTimer', 'sets leaderHeardAt'],
  },
  'reply-ignored': {
    ...election,
    story: null,
    episode: null,
    endsRound: false,
    priority: ({ reason }) => (reason === 'older-term' ? 3 : 1),
    does: ['reacts', 'passes', 'recurs'],
  },
  'timed-out-by-hand': { ...election, ...trigger, episode: 'action', priority: 1 },
  'timer-set': {
    ...election,
    story: 'other',
    episode: 'action',
    endsRound: false,
    priority: 2,
    does: ['sets electionTimer', 'prepares race'],
  },
  // The reset is the news of a heartbeat, but the entries of any other message matter more.
  'timer-reset': {
    ...election,
    story: null,
    episode: null,
    endsRound: false,
    priority: ({ isHeartbeat }) => (isHeartbeat ? 7 : 5),
  },
  'timers-met': {
    ...election,
    story: null,
    episode: 'action',
    endsRound: false,
    priority: 2,
  },
  'timers-spread': {
    ...election,
    story: null,
    episode: 'action',
    endsRound: false,
    priority: 2,
  },

  // Pre-vote, CheckQuorum and leadership transfer
  'pre-vote-started': {
    ...election,
    story: null,
    episode: null,
    endsRound: true,
    priority: 7,
    does: ['sends /pre_vote', 'sets candidacy', 'sets electionTimer', 'presents requests'],
  },
  'pre-vote-granted': {
    ...election,
    story: null,
    episode: null,
    endsRound: false,
    priority: 5,
    does: ['decides'],
  },
  'pre-vote-refused': {
    ...election,
    story: null,
    episode: null,
    endsRound: false,
    priority: 6,
    entries: comparedLastEntry,
    does: ['decides'],
  },
  'pre-vote-counted': {
    ...election,
    story: null,
    episode: null,
    endsRound: false,
    priority: voteCountPriority,
    does: ['reacts', 'uses reply', 'sets granted'],
  },
  'stepped-down': {
    ...election,
    story: 'step-down',
    episode: 'progress',
    endsRound: true,
    priority: 11,
    does: ['answers', 'sets leaderId', 'sets electionTimer'],
  },
  'transfer-by-hand': {
    ...election,
    story: null,
    episode: 'action',
    endsRound: false,
    priority: 1,
  },
  'transfer-started': {
    ...election,
    story: 'other',
    episode: 'progress',
    endsRound: false,
    priority: 9,
    does: ['sends /append_entries'],
  },
  'timeout-now-sent': {
    ...election,
    story: null,
    episode: null,
    endsRound: false,
    priority: 8,
    does: ['reacts', 'sends /timeout_now', 'presents requests'],
  },
  'timeout-now-ignored': {
    ...election,
    story: null,
    episode: null,
    endsRound: false,
    priority: 4,
    does: ['decides'],
  },
  'transfer-given-up': {
    ...election,
    story: 'other',
    episode: 'refusal',
    endsRound: false,
    priority: 8,
  },

  'append-refused': {
    ...log,
    story: null,
    episode: null,
    endsRound: false,
    priority: 7,
    entries: (fact) => ('prevLogIndex' in fact ? singleEntry(fact.node, fact.prevLogIndex) : null),
    does: ['decides', 'sets electionTimer', 'sets leaderHeardAt', 'recurs', 'attempts'],
  },
  'entries-deleted': {
    ...log,
    story: 'other',
    episode: null,
    endsRound: true,
    priority: 7,
    entries: ({ node, from, to }) => ({ node, from, to }),
    does: ['sets log'],
  },
  'append-accepted': {
    ...log,
    story: ({ stored }) => (stored > 0 ? 'store' : null),
    episode: null,
    endsRound: false,
    // Storing entries has the same priority as learning of a commit, which comes later in the same event.
    priority: ({ stored, despite }) => {
      if (stored > 0) return 6;
      return despite === undefined ? null : 0;
    },
    entries: ({ node, from, stored }) =>
      stored === 0 ? null : { node, from, to: from + stored - 1 },
    does: ['decides', 'sets log', 'sets electionTimer', 'sets leaderHeardAt', 'serves clients'],
  },
  'heartbeat-sent': {
    ...log,
    story: null,
    episode: null,
    endsRound: false,
    priority: null,
    does: ['sends /append_entries'],
  },
  'entry-stored': {
    ...log,
    story: null,
    episode: 'progress',
    endsRound: false,
    priority: 7,
    entries: entryAtIndex,
    does: ['decides', 'sends /append_entries', 'sets log', 'serves clients', 'presents requests'],
  },
  'append-acknowledged': {
    ...log,
    story: null,
    episode: null,
    endsRound: false,
    priority: null,
    entries: ({ follower, before, matchIndex }) =>
      matchIndex === before ? null : { node: follower, from: before + 1, to: matchIndex },
    does: ['reacts', 'uses reply', 'sends /append_entries', 'sets matchIndex', 'sets nextIndex'],
  },
  'next-index-lowered': {
    ...log,
    story: null,
    episode: null,
    endsRound: false,
    priority: 4,
    does: [
      'reacts',
      'uses reply',
      'sends /append_entries',
      'sets nextIndex',
      'recurs',
      'attempts',
      'presents requests',
    ],
  },
  'rejection-ignored': {
    ...log,
    story: null,
    episode: null,
    endsRound: false,
    priority: 3,
    does: ['reacts', 'passes', 'recurs', 'attempts'],
  },
  committed: {
    ...log,
    story: 'commit',
    episode: 'result',
    endsRound: true,
    priority: 9,
    entries: entriesAfter,
    does: ['reacts', 'answers', 'sets commitIndex', 'serves clients'],
  },
  'commit-withheld': {
    ...log,
    story: null,
    episode: null,
    endsRound: false,
    priority: 9,
    entries: entryAtIndex,
    does: ['attempts'],
  },
  'commit-learned': {
    ...log,
    story: null,
    episode: null,
    endsRound: false,
    priority: 6,
    entries: entriesAfter,
    does: ['answers', 'sets commitIndex', 'serves clients', 'follows up'],
  },
  applied: {
    ...log,
    story: null,
    episode: null,
    endsRound: false,
    priority: null,
    entries: entriesAfter,
  },

  'client-asked': {
    ...client,
    story: 'request',
    episode: 'action',
    endsRound: false,
    priority: 1,
    does: ['serves clients'],
  },
  'client-forwarded': {
    ...client,
    story: null,
    episode: null,
    endsRound: false,
    priority: 6,
    does: ['sends /request', 'serves clients'],
  },
  'client-answered': {
    ...client,
    story: (fact) => (readResultOf(fact) === null ? null : 'read'),
    episode: null,
    endsRound: false,
    priority: ({ answer, command }) => {
      // Give a successful write no priority, because its commit already covers it. Only the reply has a read's result.
      if ('index' in answer) return keyReadBy(command) === null ? 0 : 1;
      // Rank an unknown outcome lower, because it is only a consequence of stepping down or installing a snapshot.
      return 'error' in answer && answer.error === 'outcome-unknown' ? 8 : 10;
    },
    does: ['reacts', 'serves clients'],
  },
  'read-taken': {
    ...client,
    story: null,
    episode: 'progress',
    endsRound: false,
    priority: 7,
    does: ['decides', 'sends /append_entries'],
  },
  'read-waits': {
    ...client,
    story: null,
    episode: 'progress',
    endsRound: false,
    priority: 7,
    does: ['decides', 'sends /append_entries'],
  },
  'read-confirmed': {
    ...client,
    story: null,
    episode: 'result',
    endsRound: false,
    priority: 8,
    does: ['reacts', 'answers'],
  },
  'read-by-lease': {
    ...client,
    story: null,
    episode: 'result',
    endsRound: false,
    priority: 8,
    does: ['decides', 'answers'],
  },
  'read-locally': {
    ...client,
    story: null,
    episode: 'result',
    endsRound: false,
    priority: 8,
    does: ['decides', 'answers'],
  },
  'not-leader': {
    ...client,
    story: null,
    episode: null,
    endsRound: false,
    priority: 0,
    does: ['decides'],
  },
  'stream-set': { ...client, story: 'other', episode: 'action', endsRound: false, priority: 2 },

  // Snapshots and sessions
  'compact-by-hand': { ...log, story: null, episode: 'action', endsRound: false, priority: 1 },
  'snapshot-taken': {
    ...log,
    story: 'snapshot',
    episode: null,
    endsRound: false,
    priority: 8,
    entries: lastSnapshotEntry,
    does: ['sets snapshot'],
  },
  'snapshot-sent': {
    ...log,
    story: null,
    episode: null,
    endsRound: false,
    priority: 8,
    entries: lastSnapshotEntry,
    does: ['reacts', 'sends /install_snapshot', 'attempts', 'presents requests'],
  },
  'snapshot-refused': {
    ...log,
    story: null,
    episode: null,
    endsRound: false,
    priority: 7,
    does: ['decides', 'attempts'],
  },
  'snapshot-ignored': {
    ...log,
    story: null,
    episode: null,
    endsRound: false,
    priority: 7,
    does: ['decides', 'sets electionTimer', 'sets leaderHeardAt', 'attempts'],
  },
  'snapshot-installed': {
    ...log,
    story: 'other',
    episode: null,
    endsRound: false,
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
    story: null,
    episode: null,
    endsRound: false,
    priority: 3,
    does: ['reacts', 'sends /append_entries', 'sets matchIndex', 'sets nextIndex', 'follows up'],
  },
  'client-registered': {
    ...client,
    story: null,
    episode: null,
    endsRound: false,
    priority: 3,
    entries: entryAtIndex,
  },
  'duplicate-skipped': {
    ...client,
    story: 'other',
    episode: null,
    endsRound: false,
    priority: 10,
    entries: entryAtIndex,
  },

  // Members
  'reconfigure-by-hand': { ...log, story: null, episode: 'action', endsRound: false, priority: 1 },
  configured: {
    ...log,
    story: ({ how }) => (how === 'received' ? null : 'other'),
    episode: null,
    endsRound: false,
    priority: ({ how }) => (how === 'received' ? 7 : 10),
    entries: ({ node, index }) => (index > 0 ? singleEntry(node, index) : null),
    does: ['sets configuration'],
  },
  'configuration-refused': {
    ...log,
    story: 'other',
    episode: 'refusal',
    endsRound: false,
    priority: 11,
  },
  'catch-up-started': { ...log, story: 'other', episode: null, endsRound: false, priority: 10 },
  'caught-up': { ...log, story: 'other', episode: null, endsRound: false, priority: 11 },
  'catch-up-failed': { ...log, story: 'other', episode: 'refusal', endsRound: false, priority: 10 },

  // Processes
  panicked: {
    ...fault,
    story: 'crash',
    episode: 'action',
    endsRound: true,
    priority: 12,
    does: ['decides', 'answers', 'sets status'],
  },
  killed: {
    ...majorFault,
    story: 'crash',
    episode: 'action',
    does: ['answers', 'sets status', 'prepares race'],
  },
  wiped: { ...majorFault, story: 'crash', episode: 'action', does: ['sets status'] },
  restarted: {
    ...majorFault,
    story: 'restart',
    episode: 'action',
    does: ['sets status', 'sets electionTimer'],
  },
  frozen: {
    ...majorFault,
    story: 'freeze',
    episode: 'action',
    does: ['sets status', 'prepares race'],
  },
  thawed: { ...majorFault, story: 'resume', episode: 'action', does: ['sets status'] },
  'lines-edited': { ...majorFault, story: 'other', episode: 'action' },
  'mistake-set': { ...majorFault, story: 'other', episode: 'action' },
  deviated: { ...minorFault, story: 'other', episode: null },
  'cluster-begun': { ...majorFault, story: 'other', episode: 'action' },
  'command-refused': { ...majorFault, story: null, episode: 'refusal', does: ['serves clients'] },
  'clock-set': { ...minorFault, story: 'other', episode: 'action' },
  'beat-by-hand': { ...fault, ...trigger, episode: 'action', priority: 1 },
  'sent-by-hand': { ...minorFault, story: null, episode: 'action' },

  // The network
  'link-cut': { ...minorFault, story: 'cut', episode: 'action', does: ['sets cuts'] },
  partitioned: {
    ...minorFault,
    story: ({ groups }) => (groups.length > 1 ? 'cut' : 'heal'),
    episode: 'action',
    does: ['sets cuts'],
  },
  isolated: { ...minorFault, story: 'cut', episode: 'action', does: ['sets cuts'] },
  reconnected: { ...minorFault, story: 'heal', episode: 'action', does: ['sets cuts'] },
  'link-healed': { ...minorFault, story: 'heal', episode: 'action', does: ['sets cuts'] },
  'network-healed': { ...minorFault, story: 'heal', episode: 'action', does: ['sets cuts'] },
  'latency-set': { ...minorFault, story: 'other', episode: 'action', does: ['prepares race'] },
  'link-set': { ...minorFault, story: 'other', episode: 'action', does: ['prepares race'] },
  'settings-changed': { ...minorFault, story: 'other', episode: 'action' },
  'weather-set': { ...minorFault, story: 'other', episode: 'action' },
  'message-dropped': { ...minorFault, story: 'other', episode: 'action', does: ['prepares race'] },
  'message-delayed': { ...minorFault, story: 'other', episode: 'action' },
  'message-duplicated': { ...minorFault, story: 'other', episode: 'action' },
  // A delivery by hand starts no episode, because it only advances the current one, as any arrival does.
  'message-delivered': { ...minorFault, ...trigger, episode: null },
  'message-held': {
    ...minorFault,
    story: null,
    episode: null,
    does: ['passes', 'recurs', 'fails delivery'],
  },
  'message-lost': {
    ...fault,
    story: null,
    episode: null,
    endsRound: false,
    // The cut link was already reported. Reporting each message that it drops would hide all other facts.
    priority: ({ loss }) => (loss === 'cut' ? 0 : 4),
    does: ['decides', 'reacts', 'passes', 'recurs', 'fails delivery'],
  },
  'call-refused': {
    ...fault,
    story: null,
    episode: null,
    endsRound: false,
    priority: 4,
    does: ['decides', 'passes', 'recurs', 'fails delivery'],
  },
  'call-failed': {
    ...fault,
    story: null,
    episode: null,
    endsRound: false,
    priority: 0,
    does: ['reacts', 'recurs', 'fails delivery'],
  },

  // Real processes
  logged: {
    ...election,
    priority: 7,
    story: ({ act }) => STORY_BY_LOGGED_ACT[act] ?? null,
    episode: null,
    endsRound: false,
  },
  'node-seen': {
    ...majorFault,
    story: ({ how }) => STORY_BY_CONTACT[how],
    episode: ({ how }) => (how === 'first' ? null : 'action'),
  },
  'node-out-of-reach': { ...majorFault, story: 'unreachable', episode: 'action' },
  'fault-used': {
    ...majorFault,
    story: (fact) => STORY_BY_LIVE_FAULT[fact.fault],
    episode: 'action',
  },
} as const satisfies { readonly [K in Kind]: Row<FactOfKind<K>> };

/**
 * Returns the priority of a counted vote. It is worth showing only in joint consensus, when the candidate has exactly
 * one of the two majorities.
 */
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

export const endsRound = (fact: Fact): boolean => factTrait(fact, 'endsRound');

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
