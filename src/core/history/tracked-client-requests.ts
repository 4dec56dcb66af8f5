import type { ClientIdAndSequence } from '../raft/log.js';
import type { NodeId } from '../raft/node.js';
import { chooseReadMode } from '../server/read-modes.js';
import { findClientSession } from '../server/state-machine-state.js';
import type { ClientReply, ClientRequest } from '../server/raft-server.js';
import type { ExchangeFailure } from '../simulation/exchange.js';
import { rulesOf } from '../simulation/world.js';
import { ageOf, durationBetween } from './event-age.js';
import type { Moment } from './moment.js';
import {
  needsRetry,
  recentCalls,
  listWaitingCalls,
  type ClientCall,
} from './record/client-calls.js';
import { binarySearch } from '../util/binary-search.js';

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
  /** How long the client has waited for its result, if that is known. */
  readonly ms?: number;
  /** Set for a read that missed a confirmed write. */
  readonly isStale?: true;
}

type ErrorReply = Exclude<ClientReply, { index: number }>;

/** How long a client stays visible after its reply, in simulated ms. Playback is usually much slower than real time. */
export const VISIBLE_AFTER_REPLY_MS = 150;

/**
 * Returns the requests to display, in order of arrival: pending requests, requests that finished in the last
 * `visibleMs`, and the latest request if it got no answer. The result depends on no other state, so revisiting a moment
 * shows the same clients.
 */
export function visibleClientRequests(
  moment: Moment,
  visibleMs: number = VISIBLE_AFTER_REPLY_MS,
): readonly TrackedClientRequest[] {
  const {
    world,
    record: { calls },
  } = moment;
  const waiting = new Set(listWaitingCalls(calls, world).map(({ request }) => request.call));
  const latest = recentCalls(calls).at(-1);
  const shown = callsEndedSince(moment, Math.min(world.time - visibleMs, latest?.at ?? 0));
  const retried = new Set(shown.map(({ retryOf }) => retryOf?.request.call));
  const lastSentByName = new Map(shown.map(({ request, event }) => [request.client, event]));
  function isVisible(call: ClientCall): boolean {
    const { request, end } = call;
    if (retried.has(request.call)) return false;
    if (end === null) return waiting.has(request.call) || ageOf(call, moment) < visibleMs;
    // A client with a name is drawn only once, so its next request replaces a finished one.
    if (request.client !== undefined && lastSentByName.get(request.client)! > end.event)
      return false;
    return ageOf(end, moment) < visibleMs || (call === latest && needsRetry(call));
  }
  return shown
    .filter(isVisible)
    .map((call) => toTrackedRequest(call, moment, waiting.has(call.request.call)));
}

/** Returns the latest request to each of these servers that has had one. */
export function latestRequestsAt(
  moment: Moment,
  nodes: readonly NodeId[],
): readonly TrackedClientRequest[] {
  return [...new Set(nodes)].flatMap((node) => {
    const call = recentCalls(moment.record.calls).findLast(({ request }) => request.node === node);
    return call === undefined ? [] : toTrackedRequest(call, moment, call.end === null);
  });
}

/** Returns the client name and sequence number of the latest request, if it has this command and got no answer. */
export function findUnansweredSession(
  moment: Moment,
  command: string,
): ClientIdAndSequence | undefined {
  const latest = recentCalls(moment.record.calls).at(-1);
  if (latest?.request.command !== command || !needsRetry(latest)) return undefined;
  return toTrackedRequest(latest, moment, false).session;
}

/** Lists the calls that are open, or have ended since a time in ms. */
function callsEndedSince({ record: { calls } }: Moment, since: number): readonly ClientCall[] {
  const { ended } = calls;
  const older = binarySearch(0, ended.length, (i) => ended.at(i + 1).end.at >= since);
  return recentCalls(calls, ended.length - older);
}

function toTrackedRequest(
  attempt: ClientCall,
  { world, deliveries }: Moment,
  isWaiting: boolean,
): TrackedClientRequest {
  const { number, at, request } = attempt;
  const { call, node, command, read, sequence, client: name } = request;
  const rules = rulesOf(world);
  const session = rules.hasSessions() ? sessionIn(request) : null;
  let tries = 1;
  for (let earlier = attempt.retryOf; earlier !== null; earlier = earlier.retryOf) tries++;
  return {
    number,
    call,
    node,
    command,
    askedAt: at,
    tries,
    end: isWaiting ? null : resultOf(attempt, deliveries),
    options: {
      ...(read && { read }),
      ...(name !== undefined && { client: name }),
      ...(sequence !== undefined && { sequence }),
    },
    ...(name !== undefined && { name }),
    ...(session && { session }),
    ...(chooseReadMode(command, read, rules) !== 'log' && { skipsLog: true }),
  };
}

const sessionIn = ({ client, sequence }: ClientRequest): ClientIdAndSequence | null =>
  client === undefined || sequence === undefined ? null : { client, sequence };

/** Returns the current cluster's requests that have a sequence number, since a time in ms, oldest first. */
export function sessionRequestsSince(
  moment: Moment,
  since: number,
): readonly (ClientIdAndSequence & { readonly command: string })[] {
  return callsEndedSince(moment, since).flatMap(({ at, request }) => {
    const session = sessionIn(request);
    return session === null || at < since ? [] : { ...session, command: request.command };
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

function resultOf(call: ClientCall, deliveries: Moment['deliveries']): TrackedClientResult {
  // The page has seen no answer of a real server, for example because that server has crashed.
  if (call.end === null) return { at: call.at, event: 0, answer: { error: 'outcome-unknown' } };
  const { at, event, answer, isStale } = call.end;
  if (!('index' in answer)) return { at, event, answer };
  const ms = durationBetween(call, call.end, deliveries);
  const details = { ...(ms !== null && { ms }), ...(isStale && { isStale }) };
  return { at, event, answer: 'done', result: answer.result, ...details };
}
