import type { NodeId } from '../../core/raft/node.js';
import type { Episode } from './episodes.js';
import type { RecordedReply, RecordedRequest, Step } from '../traces/trace.js';

/** A request and its reply, with everything that the file says about them. Times in ms. */
export interface Call {
  /** Must increase in the order of the run, because the search for causes relies on that. */
  id: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly request: RecordedRequest;
  readonly sentAt: number;
  /** When the request was handled; null if no line says so. */
  arrivedAt: number | null;
  reply: RecordedReply | null;
  /** When the reply was handled; null if no line says so. */
  heardAt: number | null;
}

/** The calls of a recording, by the steps that send them, receive them and get their reply. */
export type Calls = ReadonlyMap<Step, Call>;

/** Number of recent messages on a link that are searched for a received one. */
const MOST_OPEN = 100;

/**
 * Matches sent and received messages by their content, because traces have no message IDs. A received message is the
 * latest identical one; earlier ones were lost. Yields the progress from 0 to 1.
 */
export function* callsIn(steps: readonly Step[]): Generator<number, Calls> {
  const calls = new Map<Step, Call>();
  const sent = new Links();
  const answered = new Links();
  for (const [i, step] of steps.entries()) {
    yield i / steps.length;
    const { event, node, peer, request, reply, at } = step;
    if (request === null || peer === null) continue;
    if (event === 'send') {
      const call = callOf(node, peer, request, at);
      sent.put(call);
      calls.set(step, call);
    } else if (event === 'request') {
      const call = sent.take(peer, node, request) ?? callOf(peer, node, request, at);
      call.arrivedAt = at;
      call.reply = reply;
      answered.put(call);
      calls.set(step, call);
    } else if (event === 'reply') {
      const call =
        answered.take(node, peer, request) ??
        sent.take(node, peer, request) ??
        callOf(node, peer, request, at);
      call.heardAt = at;
      call.reply ??= reply;
      calls.set(step, call);
    }
  }
  return calls;
}

function callOf(from: NodeId, to: NodeId, request: RecordedRequest, sentAt: number): Call {
  return { id: 0, from, to, request, sentAt, arrivedAt: null, reply: null, heardAt: null };
}

/** Numbers the calls in the order of the run's events, from 1. */
export function numberCalls(calls: Calls, episodes: readonly Episode[]): void {
  let count = 0;
  for (const episode of episodes) {
    for (const step of episode) {
      const call = calls.get(step);
      if (call?.id === 0) call.id = ++count;
    }
  }
}

/** Calls on each link without a known result, the latest last. */
class Links {
  readonly #links = new Map<string, Call[]>();

  put(call: Call): void {
    const link = `${call.from}>${call.to}`;
    const open = this.#links.get(link);
    if (open === undefined) this.#links.set(link, [call]);
    else if (open.push(call) > MOST_OPEN) open.shift();
  }

  take(from: NodeId, to: NodeId, request: RecordedRequest): Call | undefined {
    const open = this.#links.get(`${from}>${to}`) ?? [];
    const at = open.findLastIndex((call) => isSame(call.request, request));
    return at < 0 ? undefined : open.splice(at, 1)[0];
  }
}

function isSame(a: RecordedRequest, b: RecordedRequest): boolean {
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

const SAMPLE = 5000;

/** Travel times of the first messages in ms, the shortest first. */
export function delaysIn(calls: Calls): readonly number[] {
  const delays: number[] = [];
  for (const [{ event }, { sentAt, arrivedAt, heardAt }] of calls) {
    if (event !== 'request' || arrivedAt === null) continue;
    if (arrivedAt > sentAt) delays.push(arrivedAt - sentAt);
    if (heardAt !== null && heardAt > arrivedAt) delays.push(heardAt - arrivedAt);
    if (delays.length > SAMPLE) break;
  }
  return delays.toSorted((a, b) => a - b);
}
