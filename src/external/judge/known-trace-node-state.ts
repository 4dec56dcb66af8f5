import type { Configuration } from '../../core/raft/configuration.js';
import {
  mutableCopyOfNode,
  createEmptyNode,
  isPreCandidate,
  roleOf,
  type LogIndexByNode,
  type LeaderVolatileState,
  type NodeId,
  type RaftNode,
  type Timer,
} from '../../core/raft/node.js';
import { FIGURE_2_RULES } from '../../core/raft/rules.js';
import { Log } from '../../core/raft/log.js';
import { step as stepNode } from '../../core/raft/step.js';
import type { TraceFieldName, TraceNodeState, TraceStep } from '../traces/trace.js';
import type { RaftReply } from '../../core/raft/messages.js';

/** The known state of a server after one of its lines in the trace. */
export interface KnownTraceNodeState {
  /** The recorded node, with unrecorded values filled in from correct Raft. */
  readonly node: RaftNode;
  /** The state as the trace records it. */
  readonly state: TraceNodeState;
  readonly step: TraceStep;
  /** The highest index that the server may commit, whether or not it has done so. */
  readonly maxCommitIndex: number;
  /**
   * The server's term when it first appeared in the trace, or reappeared after a gap. Votes and replies that it
   * received earlier in that term are unknown. The value is null if the trace shows the server from its start.
   */
  readonly firstSeenTerm: number | null;
  /** The latest vote that arrived after its term had ended; null if there is none in this term. */
  readonly lateVote: LateVote | null;
}

interface LateVote {
  readonly voter: NodeId;
  readonly term: number;
}

/** An expired timer. Its time does not matter, because only resets are compared. */
export const EXPIRED_TIMER: Timer = { deadline: -Infinity, duration: 0 };

const NO_INDEXES: LogIndexByNode = {};

/** The initial state of a new leader. Created by a cluster of one node, which elects itself. */
const INITIAL_LEADERSHIP = stepNode(
  { ...createEmptyNode('', []), electionTimer: EXPIRED_TIMER },
  { kind: 'deadline' },
  { now: 0, electionTimeout: 1, heartbeatInterval: 1 },
  FIGURE_2_RULES,
).node.leadership as LeaderVolatileState;

/** The known state after a server's first line since it started. */
export function initialKnownState(step: TraceStep, peers: readonly NodeId[]): KnownTraceNodeState {
  const node = withTraceNodeState(createEmptyNode(step.node, peers), step.state);
  const { event, state } = step;
  // If the first step is a timeout, use the previous term, because the trace shows the new term from its beginning.
  const firstSeenTerm = event === 'start' ? null : node.currentTerm - (event === 'timeout' ? 1 : 0);
  return { node, state, step, firstSeenTerm, maxCommitIndex: node.commitIndex, lateVote: null };
}

const CORE_FIELDS = ['role', 'currentTerm', 'votedFor', 'log', 'commitIndex'] as const;

/**
 * True if the server has a known value for each of the `CORE_FIELDS` that the trace records. This always holds for a
 * server that was seen from its start, because missing fields then have the paper's initial values.
 */
export const isStateFullyKnown = (
  { firstSeenTerm, state }: KnownTraceNodeState,
  recordedFields: ReadonlySet<TraceFieldName>,
): boolean =>
  firstSeenTerm === null ||
  CORE_FIELDS.every((field) => state[field] !== undefined || !recordedFields.has(field));

export const isSuccessOrVoteGranted = (reply: RaftReply) =>
  'success' in reply ? reply.success : 'voteGranted' in reply && reply.voteGranted;

/** Returns the latest vote that arrived after its election had ended, while the server was in `term`, or null. */
export function lastVoteAfterElectionEnded(
  { node, lateVote }: KnownTraceNodeState,
  step: TraceStep,
  term: number,
): LateVote | null {
  const { event, peer, request, reply } = step;
  const isVoteReply = event === 'reply' && request?.path === '/request_vote';
  if (isVoteReply && reply !== null && peer !== null) {
    const requestTerm = request.body.term;
    if (isSuccessOrVoteGranted(reply) && requestTerm < term)
      return { voter: peer, term: requestTerm };
  }
  return node.currentTerm === term ? lateVote : null;
}

/** A node with the recorded values in place of the expected ones. `fallbackLog` is used if the trace has no log. */
export function withTraceNodeState(
  expected: RaftNode,
  state: TraceNodeState,
  fallbackLog = Log.empty,
): RaftNode {
  const node = mutableCopyOfNode(expected);
  node.currentTerm = state.currentTerm ?? expected.currentTerm;
  node.votedFor = state.votedFor === undefined ? expected.votedFor : state.votedFor;
  node.log = state.log ?? fallbackLog;
  node.firstConfiguration = recordedConfiguration(state, node);
  // Raise commitIndex to the snapshot's last index, because those entries are committed even if a restart reset
  // commitIndex to 0.
  node.commitIndex = Math.max(state.commitIndex ?? expected.commitIndex, node.log.start);
  node.lastApplied = node.commitIndex;
  const isSameTerm = node.currentTerm === expected.currentTerm;
  const role = state.role ?? roleOf(expected);
  const isPreVoting =
    state.role === undefined ? isPreCandidate(expected) : state.isPreCandidate === true;
  const term = node.currentTerm + (isPreVoting ? 1 : 0);
  if (role !== 'candidate' && !isPreVoting) node.candidacy = null;
  else if (!isSameTerm || expected.candidacy?.term !== term)
    node.candidacy = { term, granted: [node.id], refused: [], retryTimer: EXPIRED_TIMER };
  const provenIndexes = isSameTerm ? expected.leadership?.matchIndex : undefined;
  node.leadership =
    role === 'leader'
      ? {
          ...INITIAL_LEADERSHIP,
          nextIndex: state.nextIndex ?? NO_INDEXES,
          matchIndex: maxIndexes(provenIndexes, state.matchIndex),
          heartbeatTimer: EXPIRED_TIMER,
        }
      : null;
  node.electionTimer = role === 'leader' ? null : EXPIRED_TIMER;
  return node;
}

const NO_LEARNERS: readonly NodeId[] = [];

/**
 * Returns the recorded members as a configuration, unless the log has configuration entries. Reuses the existing object
 * if they are unchanged.
 */
function recordedConfiguration(
  { voters, learners = NO_LEARNERS }: TraceNodeState,
  { log, firstConfiguration: known }: RaftNode,
): Configuration | null {
  if (voters === undefined || log.configured !== null) return known;
  return known?.voters === voters && known.learners === learners ? known : { voters, learners };
}

/**
 * Gives a leader a default nextIndex and matchIndex for a replying peer. Many traces omit them, and without them the
 * leader would ignore the reply.
 */
export function withDefaultNextAndMatchIndex(node: RaftNode, { event, peer }: TraceStep): RaftNode {
  const { leadership } = node;
  if (event !== 'reply' || peer === null || leadership === null) return node;
  if (peer in leadership.nextIndex && peer in leadership.matchIndex) return node;
  const leader = mutableCopyOfNode(node);
  leader.leadership = {
    ...leadership,
    nextIndex: { [peer]: 1, ...leadership.nextIndex },
    matchIndex: { [peer]: 0, ...leadership.matchIndex },
  };
  return leader;
}

/**
 * Merges two maps of log indexes by taking the higher value for each follower. `proven` comes from the followers'
 * replies, and `recordedIndexes` from the leader's recorded state.
 */
function maxIndexes(
  proven: LogIndexByNode = NO_INDEXES,
  recordedIndexes: LogIndexByNode = NO_INDEXES,
): LogIndexByNode {
  if (recordedIndexes === NO_INDEXES) return proven;
  if (proven === NO_INDEXES) return recordedIndexes;
  const merged: Record<NodeId, number> = { ...recordedIndexes };
  for (const [id, index] of Object.entries(proven)) merged[id] = Math.max(index, merged[id] ?? 0);
  return merged;
}
