import type { Answered, Call as ObservedCall, Sent, Way } from '../observed/messages.js';
import type { Traffic } from '../observed/observed-event.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Step } from '../traces/trace.js';
import { delaysIn, type Call, type Calls } from './calls.js';
import type { Episode } from './episodes.js';
import { median } from './settings.js';

/** A missing message counts as lost after this many median latencies. */
const PATIENCE = 5;

/**
 * The messages between the servers of a recording. A message that no later line receives was lost, if its receiver
 * records what it receives.
 */
export class Post {
  readonly #calls: Calls;
  readonly #place: (at: number) => number;
  /** Servers that record requests, and those that record replies. */
  readonly #writes = { request: new Set<NodeId>(), reply: new Set<NodeId>() };
  /** Won elections, and whether votes that arrive later are ever recorded. */
  readonly #won = new Set<string>();
  readonly #writesLateVotes: boolean;
  readonly #usual: number;
  readonly #end: number;

  constructor(steps: readonly Step[], calls: Calls, place: (at: number) => number) {
    this.#calls = calls;
    this.#place = place;
    this.#usual = median(delaysIn(calls)) ?? 1;
    this.#end = place(steps.at(-1)?.at ?? 0);
    let writesLateVotes = false;
    for (const { event, node, request, state } of steps) {
      if (event === 'request' || event === 'reply') this.#writes[event].add(node);
      const isVote = event === 'reply' && request?.path === '/request_vote';
      if (isVote && this.#won.has(`${node} ${request.body.term}`)) writesLateVotes = true;
      if (state.role === 'leader') this.#won.add(`${node} ${state.currentTerm}`);
    }
    this.#writesLateVotes = writesLateVotes;
  }

  /** A message sent in this step that will be lost, and when it should have arrived; null if there is none. */
  lostBy(step: Step, now: number): { readonly at: number; readonly call: ObservedCall } | null {
    const call = this.#calls.get(step);
    if (call === undefined || !this.#isMissed(call, step)) return null;
    const { arrivesAt: at, lost } = this.#missed(now);
    return lost === null ? null : { at, call: observed(call) };
  }

  /** The messages that a step receives and sends. */
  trafficOf(episode: Episode, now: number): Traffic {
    const [step] = episode;
    const { event, node } = step;
    const sends: Sent[] = [];
    for (const one of episode) {
      const sent = one.event === 'send' ? this.#send(one, now) : null;
      if (sent !== null) sends.push(sent);
    }
    const recorded = this.#calls.get(step);
    if (recorded === undefined || (event !== 'request' && event !== 'reply')) {
      const isAlone = event === 'timeout' || event === 'snapshot' || event === 'send';
      return { input: isAlone ? { kind: 'timer', node } : { kind: 'start' }, sends };
    }
    const call = observed(recorded);
    if (event === 'reply') {
      const { reply: body } = recorded;
      return { input: { kind: 'reply', call, status: 200, body, failure: null }, sends };
    }
    const input = { kind: 'request', call } as const;
    const answer = this.#answer(recorded, step, now);
    return answer === null
      ? { input, sends, ends: [call.id] }
      : { input, sends, answers: [answer] };
  }

  /** A request, when it is sent; null if nothing more is known of it. */
  #send(step: Step, now: number): Sent | null {
    const known = this.#calls.get(step);
    if (known === undefined) return null;
    const { arrivedAt, heardAt } = known;
    const call = observed(known);
    if (arrivedAt !== null) {
      const arrivesAt = Math.max(now, this.#place(arrivedAt));
      return { call, arrivesAt, lost: null, isUnseen: false };
    }
    if (this.#isMissed(known, step)) {
      const { arrivesAt, lost } = this.#missed(now);
      return { call, arrivesAt, lost, isUnseen: false };
    }
    // If the receiver logs nothing, we cannot know what arrived.
    return heardAt === null ? null : { call, arrivesAt: now, lost: null, isUnseen: true };
  }

  /** The reply to a request that has arrived; null if none is known. */
  #answer(call: Call, step: Step, now: number): Answered | null {
    const { reply: body, heardAt } = call;
    const isMissed = this.#isMissed(call, step);
    if (body === null || (heardAt === null && !isMissed)) return null;
    const way = isMissed
      ? this.#missed(now)
      : { arrivesAt: Math.max(now, this.#place(heardAt ?? now)), lost: null };
    return { call: observed(call), status: 200, body, ...way };
  }

  /** True if a message sent in this step never arrives, although its receiver would have recorded it. */
  #isMissed({ from, to, request, arrivedAt, reply, heardAt }: Call, { event }: Step): boolean {
    if (event === 'send') return arrivedAt === null && this.#writes.request.has(to);
    const isUnheard = event === 'request' && reply !== null && heardAt === null;
    if (!isUnheard || !this.#writes.reply.has(from)) return false;
    const mayBeLate =
      request.path === '/request_vote' && this.#won.has(`${from} ${request.body.term}`);
    return this.#writesLateVotes || !mayBeLate;
  }

  /** The delivery of a message that no line receives. At the end of the file, it may still be in flight. */
  #missed(now: number): Way {
    const isLost = now + PATIENCE * this.#usual <= this.#end;
    return { arrivesAt: now + this.#usual, lost: isLost ? 'chance' : null };
  }
}

const observed = ({ id, from, to, request }: Call): ObservedCall => ({
  id,
  from,
  to,
  path: request.path,
  request: request.body,
  onBehalfOf: null,
});
