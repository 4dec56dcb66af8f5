import type { NodeId } from '../../core/raft/node.js';
import type { StepWithSends } from './group-steps.js';
import type { TraceRpcReply, TraceRpcRequest, TraceStep } from '../traces/trace.js';

/** A request and its reply, with everything that the file says about them. Times in ms. */
export interface TraceRpc {
  /** The call's id. Ids must increase in the order of the run, because the search for causes relies on that. */
  id: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly request: TraceRpcRequest;
  readonly sentAt: number;
  /** When the request was handled; null if no line says so. */
  arrivedAt: number | null;
  reply: TraceRpcReply | null;
  /** When the reply was handled; null if no line says so. */
  replyArrivedAt: number | null;
}

/** Maps each step that sends a request, receives a request or receives a reply to the call that it belongs to. */
export type RpcsByTraceStep = ReadonlyMap<TraceStep, TraceRpc>;

/** Number of recent messages on a link that are searched for a received one. */
const MAX_OPEN_CALLS = 100;

/**
 * Matches sent and received messages by their content, because traces have no message IDs. If several identical
 * messages were sent, the latest is assumed to have arrived. Yields the progress from 0 to 1.
 */
export function* matchTraceRpcs(steps: readonly TraceStep[]): Generator<number, RpcsByTraceStep> {
  const calls = new Map<TraceStep, TraceRpc>();
  const sent = new OpenCalls();
  const replied = new OpenCalls();
  for (const [i, step] of steps.entries()) {
    yield i / steps.length;
    const { event, node, peer, request, reply, at } = step;
    if (request === null || peer === null) continue;
    if (event === 'send') {
      const call = newCall(node, peer, request, at);
      sent.put(call);
      calls.set(step, call);
    } else if (event === 'request') {
      const call = sent.take(peer, node, request) ?? newCall(peer, node, request, at);
      call.arrivedAt = at;
      call.reply = reply;
      replied.put(call);
      calls.set(step, call);
    } else if (event === 'reply') {
      const call =
        replied.take(node, peer, request) ??
        sent.take(node, peer, request) ??
        newCall(node, peer, request, at);
      call.replyArrivedAt = at;
      call.reply ??= reply;
      calls.set(step, call);
    }
  }
  return calls;
}

function newCall(from: NodeId, to: NodeId, request: TraceRpcRequest, sentAt: number): TraceRpc {
  return { id: 0, from, to, request, sentAt, arrivedAt: null, reply: null, replyArrivedAt: null };
}

/** Numbers the calls in the order of the run's events, from 1. */
export function assignTraceRpcIds(calls: RpcsByTraceStep, groups: readonly StepWithSends[]): void {
  let count = 0;
  for (const group of groups) {
    for (const step of group) {
      const call = calls.get(step);
      if (call?.id === 0) call.id = ++count;
    }
  }
}

/** Calls on each link without a known result, the latest last. */
class OpenCalls {
  readonly #links = new Map<string, TraceRpc[]>();

  put(call: TraceRpc): void {
    const link = `${call.from}>${call.to}`;
    const open = this.#links.get(link);
    if (open === undefined) this.#links.set(link, [call]);
    else if (open.push(call) > MAX_OPEN_CALLS) open.shift();
  }

  take(from: NodeId, to: NodeId, request: TraceRpcRequest): TraceRpc | undefined {
    const open = this.#links.get(`${from}>${to}`) ?? [];
    const at = open.findLastIndex((call) => isSameRequest(call.request, request));
    return at < 0 ? undefined : open.splice(at, 1)[0];
  }
}

function isSameRequest(a: TraceRpcRequest, b: TraceRpcRequest): boolean {
  if (a.body.term !== b.body.term) return false;
  if (a.path === '/timeout_now') return b.path === a.path;
  if (a.path === '/install_snapshot') {
    return b.path === a.path && a.body.lastIncludedIndex === b.body.lastIncludedIndex;
  }
  if (a.path !== '/append_entries') {
    return b.path === a.path && a.body.lastLogIndex === b.body.lastLogIndex;
  }
  return (
    b.path === a.path &&
    a.body.prevLogIndex === b.body.prevLogIndex &&
    a.body.entries.length === b.body.entries.length &&
    a.body.leaderCommit === b.body.leaderCommit
  );
}

const MAX_LATENCY_SAMPLES = 5000;

/** Travel times of the first messages in ms, the shortest first. */
export function sampleLatencies(calls: RpcsByTraceStep): readonly number[] {
  const latencies: number[] = [];
  for (const [{ event }, { sentAt, arrivedAt, replyArrivedAt }] of calls) {
    if (event !== 'request' || arrivedAt === null) continue;
    if (arrivedAt > sentAt) latencies.push(arrivedAt - sentAt);
    if (replyArrivedAt !== null && replyArrivedAt > arrivedAt)
      latencies.push(replyArrivedAt - arrivedAt);
    if (latencies.length > MAX_LATENCY_SAMPLES) break;
  }
  return latencies.toSorted((a, b) => a - b);
}
