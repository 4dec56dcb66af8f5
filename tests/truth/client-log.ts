import type { World } from '../../src/core/simulation/world.js';
import { leaderIn } from './client-calls.js';
import { entryIn } from './paper-rules.js';
import { eventExchange } from './received-message.js';

/** A request as its client would note it, with a stopwatch. */
export interface LoggedRequest {
  /** The id of its exchange, or null if there was no leader to call. */
  readonly id: number | null;
  readonly command: string;
  readonly isAutomatic: boolean;
  readonly sent: World;
  ended: World | null;
  status: 'answered' | 'refused' | 'unanswered' | 'open';
  /** The first entry that a leader made of it. */
  entry: { readonly index: number; readonly term: number } | null;
  /** When a server first marked that entry as committed, or one that rules it out. */
  decided: { readonly world: World; readonly isCommitted: boolean } | null;
}

/** After these replies, a client cannot tell whether its command is carried out. */
const DOUBTFUL = /timed-out|connection-reset|outcome-unknown|unreachable/;

const isWrite = ({ command }: LoggedRequest): boolean => !command.startsWith('GET ');

/** The clients' requests, from the exchanges, the replies and the servers' logs. It does not read the run's record. */
export class ClientLog {
  readonly requests: LoggedRequest[] = [];
  /** The numbers of the events in which the user delivered a message. */
  readonly #deliveries: number[] = [];
  readonly #markedTerms = new Map<number, number>();

  record(before: World, after: World): void {
    const { event } = after;
    if (event.kind === 'command' && event.by === 'you' && event.command.do === 'deliver')
      if (event.facts[0]?.kind !== 'command-refused') this.#deliveries.push(after.events);
    const sent = this.#noteRequest(before, after);
    const message = eventExchange(before, after);
    const id = message?.path === '/request' ? (message.onBehalfOf ?? message.id) : -1;
    const request = sent ?? this.requests.findLast((one) => one.id === id);
    if (request !== undefined) request.entry ??= appendedEntry(before, after, request.command);
    this.#noteEnds(after);
    this.#noteCommits(after);
  }

  /** The ms between two worlds, or null if the user has delivered a message between them. */
  msBetween(from: World, to: World): number | null {
    const isByHand = this.#deliveries.some((event) => from.events < event && event <= to.events);
    return isByHand ? null : to.time - from.time;
  }

  /** The times between two answered writes, each with the writes that were refused in it. */
  gaps(): readonly { from: World; to: World; ms: number; refused: number }[] {
    const ends = (status: string) =>
      this.requests
        .filter((one) => isWrite(one) && one.status === status)
        .map(({ ended }) => ended!)
        .toSorted((a, b) => a.events - b.events);
    const [answers, refusals] = [ends('answered'), ends('refused')];
    return answers.slice(1).map((to, i) => {
      const from = answers[i]!;
      const refused = refusals.filter(({ events }) => from.events < events && events <= to.events);
      return { from, to, ms: to.time - from.time, refused: refused.length };
    });
  }

  /** The writes without an answer that are committed, or lost, and whose client or entry was still undecided at an event. */
  unansweredSince(event: number, isCommitted: boolean): readonly LoggedRequest[] {
    return this.requests.filter(
      (one) =>
        isWrite(one) &&
        one.status === 'unanswered' &&
        one.decided?.isCommitted === isCommitted &&
        Math.max(one.ended!.events, one.decided.world.events) > event,
    );
  }

  #noteRequest(before: World, after: World): LoggedRequest | undefined {
    const { event } = after;
    if (event.kind !== 'command' || event.command.do !== 'request') return undefined;
    const isSent = after.nextExchangeId > before.nextExchangeId;
    const lacksLeader = event.command.to === 'leader' && leaderIn(before) === undefined;
    const isInvalid = event.facts.some((one) => 'reason' in one && one.reason === 'not-a-command');
    if (!isSent && (!lacksLeader || isInvalid)) return undefined;
    this.requests.push({
      id: isSent ? before.nextExchangeId : null,
      command: event.command.command,
      isAutomatic: event.by !== 'you' && (after.stream !== null || event.by === 'weather'),
      sent: after,
      ended: isSent ? null : after,
      status: isSent ? 'open' : 'refused',
      entry: null,
      decided: null,
    });
    return this.requests.at(-1);
  }

  /** A call ends when its exchange does. The body of its reply is only in a fact, which has claims of its own. */
  #noteEnds(after: World): void {
    for (const request of this.requests.filter(({ status }) => status === 'open')) {
      if (after.exchanges.some(({ id, abandoned }) => id === request.id && !abandoned)) continue;
      const reply = after.event.facts.find((one) => 'answer' in one && one.call === request.id);
      const body = JSON.stringify(reply && 'answer' in reply && reply.answer);
      request.ended = after;
      if (body.includes('"index"')) request.status = 'answered';
      else request.status = DOUBTFUL.test(body) ? 'unanswered' : 'refused';
    }
  }

  #noteCommits(world: World): void {
    for (const { node } of world.servers) {
      const { log, commitIndex } = node;
      if (log.snapshot) this.#mark(log.start, log.snapshot.lastIncludedTerm);
      for (let i = commitIndex; i > log.start && !this.#markedTerms.has(i); i--)
        this.#mark(i, entryIn(log, i)?.term);
    }
    const lastTerm = Math.max(0, ...this.#markedTerms.values());
    for (const request of this.requests) {
      if (request.entry === null || request.decided !== null) continue;
      const term = this.#markedTerms.get(request.entry.index);
      if (term !== undefined || request.entry.term < lastTerm)
        request.decided = { world, isCommitted: term === request.entry.term };
    }
  }

  #mark(index: number, term: number | undefined): void {
    if (term !== undefined && !this.#markedTerms.has(index)) this.#markedTerms.set(index, term);
  }
}

function appendedEntry(before: World, after: World, command: string): LoggedRequest['entry'] {
  const { log } =
    after.servers.find(({ node }, i) => node.log.length > (before.servers[i]?.node.log.length ?? 0))
      ?.node ?? {};
  const entry = log?.last();
  return entry?.command === command ? { index: log!.length, term: entry.term } : null;
}
