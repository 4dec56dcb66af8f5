/*
 * Pairs each client's request with what became of it. It is a part of the run's record. The safety check keeps its own list, so
 * that a mistake here cannot hide a violation.
 */
import { parseKvCommand } from '../../kv/command.js';
import type { NodeId } from '../../raft/node.js';
import type { Fact, FactOfKind } from '../../simulation/facts.js';
import { PersistentList } from '../../util/persistent-list.js';
import { binarySearch } from '../../util/binary-search.js';
import { CLIENT_SENDER_ID, EXCHANGE_TIMEOUT_MS } from '../../simulation/exchange.js';
import { keyReadBy } from '../read-results.js';
import { ageOf, type EventTime, type Present } from '../event-age.js';
import { rulesOf, type World } from '../../simulation/world.js';
import { exchangeIdOfEvent } from '../event-exchange-id.js';

/** One attempt by a client, with the time at which it was sent. */
export interface ClientCall extends EventTime {
  /** Its position among the run's requests, from 0. A retry has the number of the first attempt. */
  readonly number: number;
  readonly request: FactOfKind<'client-asked'>;
  readonly isAutomatic: boolean;
  /** The attempt that this one repeats, as it was at that time. */
  readonly retryOf: ClientCall | null;
  readonly forwardedTo: NodeId | null;
  /** Where a leader has stored it, if that happened while the call was open. */
  readonly entry: EntryPlace | null;
  readonly end: ClientCallEnd | null;
}

export interface EntryPlace {
  readonly index: number;
  readonly term: number;
}

export type ClientAnswer = FactOfKind<'client-answered'>['answer'];

interface ClientCallEnd extends EventTime {
  readonly answer: ClientAnswer;
  /** True for a read that missed a write of another value, confirmed before the read was sent (dissertation §6.4). */
  readonly isStale: boolean;
  /** The highest index in any answer so far. Answers do not arrive in the order of the log. */
  readonly highestIndex: number;
}

export type EndedCall = ClientCall & { readonly end: ClientCallEnd };

/** A request for "the leader" at a time when there was none, so that no server was called. */
export interface UnsentRequest extends EventTime {
  readonly command: string;
  readonly isAutomatic: boolean;
}

/** The requests of a run. Open calls are kept apart, so that the long lists only ever grow. */
export interface ClientCalls {
  readonly open: readonly ClientCall[];
  /** The calls in the order in which they ended. */
  readonly ended: PersistentList<EndedCall>;
  /** The position in `ended` at which the calls to the current cluster begin. */
  readonly clusterStart: number;
  readonly unsent: PersistentList<UnsentRequest>;
  /** The number of calls in the run. */
  readonly count: number;
  /** The position in `ended` of the latest call that failed. It spares most requests the search for an earlier attempt. */
  readonly lastFailure: number;
}

export const NO_CLIENT_CALLS: ClientCalls = {
  open: [],
  ended: PersistentList.empty,
  clusterStart: 1,
  unsent: PersistentList.empty,
  count: 0,
  lastFailure: -Infinity,
};

/** If a failed request is repeated within this many ms, it counts as a retry. */
const RETRY_WINDOW_MS = 1500;
/** Keeps the cost of a request or a headline independent of the length of the run. */
const RECENT_CALLS = 100;

/** Lists the current cluster's open calls and the last ones that ended, in the order of their sending. */
export const recentCalls = (
  { open, ended, clusterStart }: ClientCalls,
  count = RECENT_CALLS,
): readonly ClientCall[] =>
  [...ended.slice(Math.max(clusterStart, ended.length - count + 1)), ...open].toSorted(
    (a, b) => a.event - b.event,
  );

/** Lists the calls whose clients still wait. The answer of a real server can go unobserved, and its call then stays open. */
export function listWaitingCalls(
  { open }: ClientCalls,
  { exchanges }: World,
): readonly ClientCall[] {
  const waiting = new Set(exchanges.map(({ id }) => id));
  return open.filter(({ request }) => waiting.has(request.call));
}

/** Returns the call that a client began in an event. */
export function findCallSentIn(
  { open, ended }: ClientCalls,
  event: number,
): ClientCall | undefined {
  const waiting = open[binarySearch(0, open.length, (i) => open[i]!.event >= event)];
  if (waiting?.event === event) return waiting;
  let i = binarySearch(1, ended.length + 1, (position) => ended.at(position).end.event >= event);
  // A client waits for a limited time, so the search ends soon.
  for (const first = i; i <= ended.length; i++) {
    if (ended.at(i).event === event) return ended.at(i);
    if (ended.at(i).end.at > ended.at(first).end.at + EXCHANGE_TIMEOUT_MS) break;
  }
  return undefined;
}

/** Returns the latest call with a command that is open, or has ended in the present event. */
export function findCallWith(
  { open, ended }: ClientCalls,
  command: string,
  now: EventTime,
): ClientCall | undefined {
  const hasCommand = ({ request }: ClientCall): boolean => request.command === command;
  for (let i = ended.length; i > 0 && ended.at(i).end.event === now.event; i--)
    if (hasCommand(ended.at(i))) return ended.at(i);
  return open.findLast(hasCommand);
}

export const hasFailed = ({ end }: ClientCall): boolean => end !== null && !('index' in end.answer);

/**
 * What a client knows of its request:
 * - `answered`: it has the result.
 * - `refused`: it was told that this attempt is not carried out.
 * - `unanswered`: it has stopped waiting, and does not know. The command may take effect, even much later.
 * - `open`: it still waits.
 */
export const REQUEST_STATUSES = ['answered', 'refused', 'unanswered', 'open'] as const;

export type RequestStatus = (typeof REQUEST_STATUSES)[number];

export function statusOfAnswer(answer: ClientAnswer | undefined): RequestStatus {
  if (answer === undefined) return 'open';
  if ('index' in answer) return 'answered';
  if ('failure' in answer)
    return answer.failure === 'connection-refused' ? 'refused' : 'unanswered';
  return ['outcome-unknown', 'unreachable'].includes(answer.error) ? 'unanswered' : 'refused';
}

export const statusOfCall = ({ end }: ClientCall): RequestStatus => statusOfAnswer(end?.answer);

export const isWriteCall = ({ request }: ClientCall): boolean =>
  keyReadBy(request.command) === null;

/** True if a client has not learned anything from the cluster, so that it would send the same request again. */
export const needsRetry = (call: ClientCall): boolean =>
  statusOfCall(call) === 'unanswered' || (call.end !== null && 'failure' in call.end.answer);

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

/** A leader has stored the command of the call with the id `call`, which was sent to it at `sentAt`. */
interface StoredCommand {
  readonly call: number;
  readonly sentAt: number;
  readonly entry: EntryPlace;
}

/** Returns the client's command that a leader stores in an event. Of a real server's forwarded one, the call is unknown. */
export function findStoredCommand(before: World, { event, time }: World): StoredCommand | null {
  const fact = event.facts.find((one) => one.kind === 'entry-stored');
  if (fact?.rule !== 'leaders-2') return null;
  const entry = { index: fact.index, term: fact.term };
  const asked = event.facts.find((one) => one.kind === 'client-asked');
  if (asked !== undefined) return { call: asked.call, sentAt: time, entry };
  const id = exchangeIdOfEvent(event);
  const exchange = before.exchanges.find((one) => one.id === id);
  const call = exchange?.from === CLIENT_SENDER_ID ? id : exchange?.onBehalfOf;
  return exchange === undefined || call == null ? null : { call, sentAt: exchange.sentAt, entry };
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
