import type { RaftFact } from '../../core/raft/facts.js';
import type { NodeId, RaftNode } from '../../core/raft/node.js';
import { followersOf } from '../../core/raft/quorum.js';
import { replayRecordedStep } from '../../external/trace-replay/replay-step.js';
import { markLogCheckSkipped } from '../../external/trace-replay/etcd-heartbeats.js';
import {
  UNKNOWN_TRACE_NODE_STATE,
  type TraceEventName,
  type TraceRpcReply,
  type TraceRpcRequest,
  type TraceNodeState,
} from '../../external/traces/trace.js';

/** The observed parts of a member's step. Anything omitted is assumed to follow the paper. */
export interface ObservedMemberStep {
  readonly event: TraceEventName;
  readonly peer?: NodeId;
  readonly request?: TraceRpcRequest;
  readonly reply?: TraceRpcReply | null;
  readonly isHeartbeat?: boolean;
  /** Facts that only etcd's own behaviour explains. */
  readonly facts?: readonly RaftFact[];
  readonly state?: Partial<TraceNodeState>;
}

/**
 * Returns a member's state after a step, and the facts to report. Our own Raft node replays the step with the member's
 * decisions, so that the same code explains real and simulated servers. `waitedMs` is how long the election timer has
 * run.
 */
export function replayMemberStep(
  before: RaftNode,
  { event, peer, request, reply, state, isHeartbeat, facts: ownFacts }: ObservedMemberStep,
  at: number,
  waitedMs: number,
): { readonly node: RaftNode; readonly facts: readonly RaftFact[] } {
  const step = {
    place: { file: 1, line: 1 },
    at,
    node: before.id,
    incarnation: '',
    isAfterGap: false,
    event,
    peer: peer ?? null,
    request: request ?? null,
    reply: reply ?? null,
    command: null,
    state: { ...UNKNOWN_TRACE_NODE_STATE, nextIndex: before.leadership?.nextIndex, ...state },
  };
  const { node, facts } = replayRecordedStep(before, step, waitedMs);
  const replayedFacts = isHeartbeat === true ? facts.map(markLogCheckSkipped) : facts;
  return { node: withFollowerIndexes(node), facts: ownFacts ?? replayedFacts };
}

/**
 * Gives a leader a nextIndex and matchIndex for exactly its current followers. As in the paper, nextIndex rises when
 * entries are confirmed.
 */
function withFollowerIndexes(node: RaftNode): RaftNode {
  const { leadership, log } = node;
  if (leadership === null) return node;
  const forEachFollower = (indexOf: (id: NodeId) => number) =>
    Object.fromEntries(followersOf(node).map((id) => [id, indexOf(id)]));
  const matchOf = (id: NodeId) => leadership.matchIndex[id] ?? 0;
  const nextIndex = forEachFollower((id) =>
    Math.max(matchOf(id) + 1, leadership.nextIndex[id] ?? log.length + 1),
  );
  return {
    ...node,
    leadership: { ...leadership, nextIndex, matchIndex: forEachFollower(matchOf) },
  };
}
