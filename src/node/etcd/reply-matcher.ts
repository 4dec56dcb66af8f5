import { epochNowMs } from '../transport/clock-and-timer.js';
import type { TraceRpcReply, TraceRpcRequest } from '../../external/traces/trace.js';
import type { NodeId } from '../../core/raft/node.js';
import { lastIndexOfEtcdMessage, type EtcdMessage } from './decode-messages.js';

/** A request that awaits its reply. */
export interface PendingEtcdRpc {
  /** The ID that identifies this RPC in the events of both members. */
  readonly exchange: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: EtcdMessage;
  readonly request: TraceRpcRequest;
  /** The time at which the request arrived, or Infinity while it is in flight. */
  arrivedAt: number;
  /** The reply, once it is known. */
  reply: TraceRpcReply | null;
}

/** Time in ms after which a request without a reply is forgotten. */
const MAX_CALL_AGE_MS = 10_000;

/**
 * The window in ms for matching a reply when several requests fit. A request is ruled out if it arrived at least this
 * long before the latest fitting request.
 */
const BATCH_WINDOW_MS = 50;

/**
 * Matches replies to their requests. etcd's replies do not identify a request, and under load, one reply can confirm
 * several requests.
 */
export class EtcdReplyMatcher {
  #open: PendingEtcdRpc[] = [];
  readonly #byReply = new Map<EtcdMessage, PendingEtcdRpc>();

  add(call: PendingEtcdRpc): void {
    const since = epochNowMs() - MAX_CALL_AGE_MS;
    this.#open = [...this.#open.filter(({ arrivedAt }) => arrivedAt > since), call];
  }

  /** Removes and returns the requests that a reply covers, in order. The reply is attributed to the last of them. */
  matchReply(reply: EtcdMessage): readonly PendingEtcdRpc[] {
    const between = this.#open.filter(
      ({ from, to, arrivedAt }) => arrivedAt < Infinity && from === reply.to && to === reply.from,
    );
    const matching = between.filter((call) => matchesReply(call, reply));
    const latest = matching.at(-1);
    // A successful append reply confirms all earlier appends. Any other reply answers a single request, but etcd leaves
    // some requests unanswered.
    const confirms = reply.type === 'AppResp' && !reply.reject && reply.index > 0;
    const covered = confirms
      ? matching.filter(({ message }) => message.term === reply.term)
      : matching
          .filter(({ arrivedAt }) => arrivedAt > (latest?.arrivedAt ?? 0) - BATCH_WINDOW_MS)
          .slice(0, 1);
    const last = covered.at(-1);
    const finished = matching.slice(0, matching.findLastIndex((call) => call === last) + 1);
    this.#open = this.#open.filter((call) => !finished.includes(call));
    if (last !== undefined) this.#byReply.set(reply, last);
    return covered;
  }

  /** Returns and forgets the request that was matched to a reply. Call it when the reply arrives or is lost. */
  takeCallOfReply(reply: EtcdMessage): PendingEtcdRpc | undefined {
    const call = this.#byReply.get(reply);
    this.#byReply.delete(reply);
    return call;
  }

  /** Records that a request has reached its receiver. */
  markDelivered(message: EtcdMessage): PendingEtcdRpc | undefined {
    const call = this.#open.find((candidate) => candidate.message === message);
    if (call !== undefined) call.arrivedAt = epochNowMs();
    return call;
  }

  /** The requests that reached a member before a time and have no reply, in the order in which they were sent. */
  awaitingReply(member: NodeId, before: number): readonly PendingEtcdRpc[] {
    return this.#open.filter(({ to, arrivedAt }) => to === member && arrivedAt < before);
  }

  /** Removes a request that is lost, or that will get no reply. */
  removeRequest(message: EtcdMessage): void {
    this.#open = this.#open.filter((call) => call.message !== message);
  }

  /** Removes the requests that a member had received when it ended. */
  removeReceivedBy(member: NodeId): void {
    this.#open = this.#open.filter(({ to, arrivedAt }) => to !== member || arrivedAt === Infinity);
  }
}

function matchesReply({ message: request }: PendingEtcdRpc, reply: EtcdMessage): boolean {
  switch (reply.type) {
    case 'VoteResp':
      return request.type === 'Vote' && request.term === reply.term;
    case 'PreVoteResp':
      return request.type === 'PreVote' && (reply.reject || request.term === reply.term);
    case 'HeartbeatResp':
      return request.type === 'Heartbeat' && request.term === reply.term;
    case 'AppResp':
      // etcd answers both appends and heartbeats from an outdated leader with an AppResp of index 0.
      if (reply.term !== request.term) {
        const isFromLeader = request.type === 'App' || request.type === 'Heartbeat';
        return isFromLeader && reply.term > request.term && reply.index === 0;
      }
      if (request.type !== 'App' && request.type !== 'Snap') return false;
      return reply.reject
        ? request.index === reply.index
        : lastIndexOfEtcdMessage(request) <= reply.index;
    default:
      return false;
  }
}
