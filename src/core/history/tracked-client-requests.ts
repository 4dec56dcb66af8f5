import type { ClientIdAndSequence } from '../raft/log.js';
import type { NodeId } from '../raft/node.js';
import { chooseReadMode } from '../server/read-modes.js';
import { findClientSession } from '../server/state-machine-state.js';
import type { ClientReply, ClientRequest } from '../server/raft-server.js';
import {
  EXCHANGE_TIMEOUT_MS,
  CLIENT_SENDER_ID,
  type ExchangeFailure,
} from '../simulation/exchange.js';
import { rulesOf } from '../simulation/world.js';
import { ageOf } from './event-age.js';
import type { Moment, TimedFact } from './moment.js';
import { isStaleRead } from './stale-reads.js';

/** A client of the cluster, with its request and the result so far. */
export interface TrackedClientRequest {
  /** The request's position in order of arrival, counted from 0. */
  readonly number: number;
  readonly call: number;
  readonly node: NodeId;
  readonly command: string;
  readonly askedAt: number;
  /** Number of attempts at this request. */
  readonly tries: number;
  /** The client's name, if it sent one. */
  readonly name?: string;
  /** The client's name and sequence number, in a cluster with sessions. */
  readonly session?: ClientIdAndSequence;
  /** The request's fields other than the command. A retry sends the same fields. */
  readonly options?: Omit<ClientRequest, 'command'>;
  /** Set for a read that needs no log entry. */
  readonly skipsLog?: true;
  /** The request's result, or null while the client is waiting. */
  readonly end: TrackedClientResult | null;
}

/** The end of a call, with its time in ms and the number of its event. */
export interface TrackedClientResult {
  readonly at: number;
  readonly event: number;
  readonly answer: 'done' | ErrorReply | { readonly failure: ExchangeFailure };
  /** The state machine's result, after a success. */
  readonly result?: string | null;
  /** Set for a read that missed a confirmed write. */
  readonly isStale?: true;
}

type ErrorReply = Exclude<ClientReply, { index: number }>;

/** How long a client stays visible after its reply, in simulated ms. Playback is usually much slower than real time. */
const VISIBLE_AFTER_REPLY_MS = 150;
/** If a failed request is repeated within this many ms, it counts as a retry by the same client. */
export const RETRY_WINDOW_MS = 1500;
/**
 * The number of extra facts to read from before the window of recent requests. An unanswered request stays visible, so
 * it can be older than that window.
 */
const OLDER_FACTS = 40;

/**
 * Returns the requests to display, in order of arrival: pending requests, requests that finished in the last
 * `visibleMs`, and the latest request if it got no answer. The result depends on no other state, so revisiting a moment
 * shows the same clients.
 */
export function visibleClientRequests(
  moment: Moment,
  visibleMs: number = VISIBLE_AFTER_REPLY_MS,
): readonly TrackedClientRequest[] {
  const { world, clientFacts, requestCount } = moment;
  const calls = world.exchanges.filter(({ from }) => from === CLIENT_SENDER_ID);
  const open = new Set(calls.map(({ id }) => id));
  const since = calls.reduce(
    (first, { sentAt }) => Math.min(first, sentAt),
    world.time - EXCHANGE_TIMEOUT_MS - RETRY_WINDOW_MS,
  );
  const facts = factsSince(clientFacts, since, OLDER_FACTS);
  const recentRequests = facts.filter(({ fact }) => fact.kind === 'client-asked').length;
  const clients = buildClientCalls(facts, requestCount - recentRequests, moment).map((client) => ({
    ...client,
    end: open.has(client.call) ? null : resultOf(client),
  }));
  return clients.filter(
    (client) =>
      client.end === null ||
      ageOf(client.end, moment) < visibleMs ||
      (client === clients.at(-1) && isUnanswered(client)),
  );
}

/** Returns the client name and sequence number of the latest request, if it has this command and got no answer. */
export function findUnansweredSession(
  moment: Moment,
  command: string,
): ClientIdAndSequence | undefined {
  const latest = visibleClientRequests(moment, 0).at(-1);
  return latest?.command === command && isUnanswered(latest) ? latest.session : undefined;
}

/** The facts since a time, with some older ones before them, oldest first. */
function factsSince(facts: Moment['clientFacts'], since: number, older = 0): readonly TimedFact[] {
  let first = facts.length + 1;
  while (first > 1 && facts.at(first - 1).at >= since) first--;
  return facts.slice(Math.max(1, first - older));
}

/** True if the call ended without the client learning whether the command took effect. */
function isUnanswered({ end }: TrackedClientRequest): boolean {
  if (end === null || end.answer === 'done') return false;
  return 'failure' in end.answer || ['outcome-unknown', 'unreachable'].includes(end.answer.error);
}

/** Builds the client requests from these facts, numbering them from `earlierRequests`. */
function buildClientCalls(
  facts: readonly TimedFact[],
  earlierRequests: number,
  moment: Moment,
): readonly TrackedClientRequest[] {
  const rules = rulesOf(moment.world);
  const clients = new Map<number, TrackedClientRequest>();
  /** The latest attempt for each client name and sequence number. */
  const bySession = new Map<string, TrackedClientRequest>();
  /** The client that failed last with each command. */
  const lastFailedByCommand = new Map<string, TrackedClientRequest>();
  /** The latest call of each client that has a name. */
  const callByName = new Map<string, number>();
  const eventByCall = new Map<number, number>();
  let latestCall: number | undefined;
  let number = earlierRequests;
  for (const { at, event, fact } of facts) {
    if (fact.kind === 'client-asked') {
      const { call, node, command, read, sequence, client: name } = fact;
      const session = rules.hasSessions() ? sessionIn(fact) : null;
      const key = session && `${session.sequence} ${session.client}`;
      const lastFailed = lastFailedByCommand.get(command);
      const isRetry =
        lastFailed?.end &&
        (ageOf(lastFailed.end, moment) - ageOf({ at, event }, moment) <= RETRY_WINDOW_MS ||
          (lastFailed.call === latestCall && isUnanswered(lastFailed)));
      const retried = isRetry ? lastFailed : undefined;
      const previous = key === null ? retried : bySession.get(key);
      if (previous !== undefined) clients.delete(previous.call);
      lastFailedByCommand.delete(command);
      if (name !== undefined) {
        // Remove the client's finished request when it sends a new request, so that the client is drawn only once.
        const finished = clients.get(callByName.get(name) ?? -1);
        if (finished?.end) clients.delete(finished.call);
        callByName.set(name, call);
      }
      eventByCall.set(call, event);
      const client: TrackedClientRequest = {
        number: previous?.number ?? number,
        call,
        node,
        command,
        askedAt: at,
        tries: 1 + (previous?.tries ?? 0),
        end: null,
        options: {
          ...(read && { read }),
          ...(name !== undefined && { client: name }),
          ...(sequence !== undefined && { sequence }),
        },
        ...(name !== undefined && { name }),
        ...(session && { session }),
        ...(chooseReadMode(command, read, rules) !== 'log' && { skipsLog: true }),
      };
      clients.set(call, client);
      if (key !== null) bySession.set(key, client);
      latestCall = call;
      number++;
    } else if (fact.kind === 'client-answered') {
      const { call, answer } = fact;
      const client = clients.get(call);
      if (client?.end !== null) continue;
      const read = { command: client.command, askedInEvent: eventByCall.get(call) ?? 0 };
      const isStale =
        client.skipsLog && 'index' in answer && isStaleRead(moment, { ...read, ...answer });
      const end: TrackedClientResult =
        'index' in answer
          ? { at, event, answer: 'done', result: answer.result, ...(isStale && { isStale }) }
          : { at, event, answer };
      clients.set(call, { ...client, end });
      if (end.answer !== 'done') lastFailedByCommand.set(client.command, { ...client, end });
    }
  }
  return [...clients.values()];
}

const sessionIn = ({ client, sequence }: ClientRequest): ClientIdAndSequence | null =>
  client === undefined || sequence === undefined ? null : { client, sequence };

/** Returns the current cluster's requests that have a sequence number, since a time in ms, oldest first. */
export function sessionRequestsSince(
  { clientFacts }: Moment,
  since: number,
): readonly (ClientIdAndSequence & { readonly command: string })[] {
  return factsSince(clientFacts, since).flatMap(({ fact }) => {
    if (fact.kind !== 'client-asked') return [];
    const session = sessionIn(fact);
    return session === null ? [] : { ...session, command: fact.command };
  });
}

/**
 * Returns the client name and sequence number for the user's next command. A client may have only one pending command
 * (dissertation §6.3), so this picks the first client with no pending or scripted requests.
 */
export function nextClientSequence(moment: Moment): ClientIdAndSequence {
  const { agenda, servers } = moment.world;
  const busy = new Set([
    ...visibleClientRequests(moment)
      .filter(({ end }) => end === null)
      .map(({ session }) => session?.client),
    ...agenda.map(({ command }) => (command.do === 'request' ? command.client : undefined)),
  ]);
  let free = 1;
  while (busy.has(`C${free}`)) free++;
  const client = `C${free}`;
  // Also avoid the numbers in the servers' sessions, because real servers remember requests from before the page was
  // attached.
  const used = [
    ...sessionRequestsSince(moment, 0).filter((request) => request.client === client),
    ...servers.flatMap(({ sessions }) => findClientSession(sessions, client) ?? []),
  ];
  return { client, sequence: 1 + used.reduce((max, { sequence }) => Math.max(max, sequence), 0) };
}

const resultOf = ({ end, askedAt }: TrackedClientRequest): TrackedClientResult =>
  end ?? { at: askedAt, event: 0, answer: 'done' };
