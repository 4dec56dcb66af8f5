/* Extends the clients' calls by the facts of one event. */
import { parseKvCommand } from '../../kv/command.js';
import type { Fact, FactOfKind } from '../../simulation/facts.js';
import { CLIENT_SENDER_ID } from '../../simulation/exchange.js';
import { keyReadBy } from '../read-results.js';
import { ageOf, type EventTime, type Present } from '../event-age.js';
import { rulesOf, type World } from '../../simulation/world.js';
import { exchangeIdOfEvent } from '../event-exchange-id.js';
import {
  hasFailed,
  needsRetry,
  recentCalls,
  RECENT_CALLS,
  type ClientCall,
  type ClientCalls,
  type EntryPlace,
} from './client-calls.js';

/** If a failed request is repeated within this many ms, it counts as a retry. */
const RETRY_WINDOW_MS = 1500;

/** Updates the calls with a fact of the present event. */
export function withClientFact(
  calls: ClientCalls,
  fact: Fact,
  now: Present,
  isAutomatic: boolean,
): ClientCalls {
  const { time: at, events: event } = now.world;
  if (fact.kind === 'client-forwarded')
    return withOpenCall(calls, fact.call, (call) => ({ ...call, forwardedTo: fact.leader }));
  const command = unsentCommandOf(fact, now.world);
  if (command !== null)
    return { ...calls, unsent: calls.unsent.append({ at, event, command, isAutomatic }) };
  if (fact.kind === 'client-answered') return withCallEnded(calls, fact, { at, event });
  if (fact.kind !== 'client-asked') return calls;
  const retryOf = isAutomatic && fact.client === undefined ? null : findRetried(calls, fact, now);
  const number = retryOf?.number ?? calls.count;
  const call = {
    at,
    event,
    number,
    request: fact,
    isAutomatic,
    retryOf,
    forwardedTo: null,
    entry: null,
    end: null,
  };
  return { ...calls, open: [...calls.open, call], count: calls.count + 1 };
}

/**
 * With sessions, a retry has the sequence number of an earlier attempt. Otherwise it is the same client's same command
 * after a failure. It must follow soon, unless the client is still in doubt and nothing else has been written since.
 */
function findRetried(
  calls: ClientCalls,
  { client, sequence, command }: ClientCall['request'],
  now: Present,
): ClientCall | null {
  const hasSession =
    client !== undefined && sequence !== undefined && rulesOf(now.world).hasSessions();
  if (!hasSession && calls.lastFailure <= calls.ended.length - RECENT_CALLS) return null;
  const recent = recentCalls({ ...calls, open: calls.open.slice(-RECENT_CALLS) });
  const own = recent.filter(({ request }) => request.client === client);
  if (hasSession) return own.findLast(({ request }) => request.sequence === sequence) ?? null;
  const same = own.findLast(({ request }) => request.command === command);
  if (same?.end == null || !hasFailed(same)) return null;
  const isInDoubt =
    (needsRetry(same) || same.retryOf !== null) &&
    own.every(
      (one) =>
        one.event <= same.event || one.isAutomatic || keyReadBy(one.request.command) !== null,
    );
  return isInDoubt || ageOf(same.end, now) <= RETRY_WINDOW_MS ? same : null;
}

/** Returns the client's command if a fact says that there is no leader to send it to. */
export const unsentCommandOf = (fact: Fact, { event }: World): string | null =>
  fact.kind === 'command-refused' &&
  fact.reason === 'no-leader' &&
  event.kind === 'command' &&
  event.command.do === 'request'
    ? event.command.command
    : null;

/** A leader has stored the command of the call with the id `call`. */
export interface StoredCommand {
  readonly call: number;
  readonly entry: EntryPlace;
}

/** Returns the client's command that a leader stores in an event. Of a real server's forwarded one, the call is unknown. */
export function findStoredCommand(before: World, { event }: World): StoredCommand | null {
  const fact = event.facts.find((one) => one.kind === 'entry-stored');
  if (fact?.rule !== 'leaders-2') return null;
  const entry = { index: fact.index, term: fact.term };
  const asked = event.facts.find((one) => one.kind === 'client-asked');
  if (asked !== undefined) return { call: asked.call, entry };
  const id = exchangeIdOfEvent(event);
  const exchange = before.exchanges.find((one) => one.id === id);
  const call = exchange?.from === CLIENT_SENDER_ID ? id : exchange?.onBehalfOf;
  return call == null ? null : { call, entry };
}

/** Notes a call's entry. If the network duplicates the request, the first entry counts. */
export const withStoredCommand = (calls: ClientCalls, stored: StoredCommand | null): ClientCalls =>
  stored === null
    ? calls
    : withOpenCall(calls, stored.call, (call) => ({ ...call, entry: call.entry ?? stored.entry }));

function withOpenCall(
  calls: ClientCalls,
  id: number,
  change: (call: ClientCall) => ClientCall,
): ClientCalls {
  const i = calls.open.findLastIndex(({ request }) => request.call === id);
  const call = calls.open[i];
  return call ? { ...calls, open: calls.open.with(i, change(call)) } : calls;
}

/** Begins the calls of a new cluster. Those that the old one has not ended are dropped. */
export const callsOfNewCluster = (calls: ClientCalls): ClientCalls => ({
  ...calls,
  open: [],
  clusterStart: calls.ended.length + 1,
  lastFailure: -Infinity,
});

function withCallEnded(
  calls: ClientCalls,
  { call: id, answer }: FactOfKind<'client-answered'>,
  { at, event }: EventTime,
): ClientCalls {
  const { open, ended, clusterStart } = calls;
  const i = open.findIndex(({ request }) => request.call === id);
  const call = open[i];
  if (call === undefined) return calls;
  const isStale = 'index' in answer && missesWrite(call, answer, calls);
  const highestIndex = Math.max(
    ended.length < clusterStart ? 0 : ended.last()!.end.highestIndex,
    'index' in answer ? answer.index : 0,
  );
  return {
    ...calls,
    open: open.toSpliced(i, 1),
    ended: ended.append({ ...call, end: { at, event, answer, isStale, highestIndex } }),
    lastFailure: 'index' in answer ? calls.lastFailure : ended.length + 1,
  };
}

/** True if a read's result differs from that of a newer write, the last in the log that was confirmed before the read. */
function missesWrite(
  read: ClientCall,
  returned: { readonly index: number; readonly result: string | null },
  { ended, clusterStart }: ClientCalls,
): boolean {
  const key = keyReadBy(read.request.command);
  if (key === null) return false;
  let newest = returned;
  for (
    let i = ended.length;
    i >= clusterStart && ended.at(i).end.highestIndex > newest.index;
    i--
  ) {
    const {
      request,
      end: { event, answer },
    } = ended.at(i);
    if (event >= read.event || !('index' in answer) || answer.index <= newest.index) continue;
    const parsed = parseKvCommand(request.command);
    if (!parsed.ok || parsed.command.key !== key || parsed.command.do === 'GET') continue;
    if (parsed.command.do === 'DEL') newest = { index: answer.index, result: null };
    // An ADD without a result has changed nothing.
    else if (answer.result !== null) newest = answer;
  }
  return newest.result !== returned.result;
}
