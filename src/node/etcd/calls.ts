import { now } from '../http/clock.js';
import type { RecordedReply, RecordedRequest } from '../../external/traces/trace.js';
import type { NodeId } from '../../core/raft/node.js';
import { lastIndexOf, type Message } from './messages.js';

/** A request that awaits its reply. */
export interface Call {
  /** Its name in the events of both members. */
  readonly exchange: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
  readonly request: RecordedRequest;
  /** When the receiver got it; Infinity until then. */
  arrivedAt: number;
  /** The reply, once it is known. */
  reply: RecordedReply | null;
}

/** Time in ms after which a request without a reply is forgotten. */
const FORGOTTEN = 10_000;

/** A reply belongs to none of several equal requests that arrived this many ms before the latest. */
const TOGETHER = 50;

/**
 * Finds the request of each reply. The messages of etcd do not name it, and under load, one reply can confirm several
 * requests.
 */
export class Calls {
  #open: Call[] = [];
  readonly #byReply = new Map<Message, Call>();

  add(call: Call): void {
    const since = now() - FORGOTTEN;
    this.#open = [...this.#open.filter(({ arrivedAt }) => arrivedAt > since), call];
  }

  /** The requests that a reply covers, in their order. It belongs to the last one. */
  covered(reply: Message): readonly Call[] {
    const between = this.#open.filter(
      ({ from, to, arrivedAt }) => arrivedAt < Infinity && from === reply.to && to === reply.from,
    );
    const answered = between.filter((call) => isAnsweredBy(call, reply));
    const latest = answered.at(-1);
    // One reply confirms all earlier requests with entries. Any other has one request, but etcd ignores some.
    const confirms = reply.type === 'AppResp' && !reply.reject && reply.index > 0;
    const covered = confirms
      ? answered.filter(({ message }) => message.term === reply.term)
      : answered
          .filter(({ arrivedAt }) => arrivedAt > (latest?.arrivedAt ?? 0) - TOGETHER)
          .slice(0, 1);
    const last = covered.at(-1);
    const over = answered.slice(0, answered.findLastIndex((call) => call === last) + 1);
    this.#open = this.#open.filter((call) => !over.includes(call));
    if (last !== undefined) this.#byReply.set(reply, last);
    return covered;
  }

  /** The request of a reply that has arrived or is lost. */
  close(reply: Message): Call | undefined {
    const call = this.#byReply.get(reply);
    this.#byReply.delete(reply);
    return call;
  }

  /** Records that a request has reached its receiver. */
  deliver(message: Message): Call | undefined {
    const call = this.#open.find((one) => one.message === message);
    if (call !== undefined) call.arrivedAt = now();
    return call;
  }

  /** The requests that reached a member before a time and have no reply, in the order in which they were sent. */
  unanswered(member: NodeId, before: number): readonly Call[] {
    return this.#open.filter(({ to, arrivedAt }) => to === member && arrivedAt < before);
  }

  /** Removes a request that is lost, or that will get no reply. */
  lose(message: Message): void {
    this.#open = this.#open.filter((call) => call.message !== message);
  }

  /** Removes the requests that a member had received when it ended. */
  end(member: NodeId): void {
    this.#open = this.#open.filter(({ to, arrivedAt }) => to !== member || arrivedAt === Infinity);
  }
}

function isAnsweredBy({ message: request }: Call, reply: Message): boolean {
  switch (reply.type) {
    case 'VoteResp':
      return request.type === 'Vote' && request.term === reply.term;
    case 'PreVoteResp':
      return request.type === 'PreVote' && (reply.reject || request.term === reply.term);
    case 'HeartbeatResp':
      return request.type === 'Heartbeat' && request.term === reply.term;
    case 'AppResp':
      // The reply to any message from a leader whose term is over.
      if (reply.term !== request.term) {
        return (
          reply.index === 0 &&
          reply.term > request.term &&
          ['App', 'Heartbeat'].includes(request.type)
        );
      }
      if (request.type !== 'App' && request.type !== 'Snap') return false;
      return reply.reject ? request.index === reply.index : lastIndexOf(request) <= reply.index;
    default:
      return false;
  }
}
