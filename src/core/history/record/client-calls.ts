/*
 * Pairs each client's request with what became of it. It is a part of the run's record. The safety check keeps its own list, so
 * that a mistake here cannot hide a violation.
 */
import { parseKvCommand } from '../../kv/command.js';
import type { NodeId } from '../../raft/node.js';
import type { Fact, FactOfKind } from '../../simulation/facts.js';
import { PersistentList } from '../../util/persistent-list.js';
import { keyReadBy } from '../read-results.js';
import { ageOf, type EventTime, type Present } from '../event-age.js';
import { rulesOf } from '../../simulation/world.js';

/** One attempt by a client, with the time at which it was sent. */
export interface ClientCall extends EventTime {
  /** Its position among the run's requests, from 0. A retry has the number of the first attempt. */
  readonly number: number;
  readonly request: FactOfKind<'client-asked'>;
  readonly isAutomatic: boolean;
  /** The attempt that this one repeats, as it was at that time. */
  readonly retryOf: ClientCall | null;
  readonly forwardedTo: NodeId | null;
  readonly end: ClientCallEnd | null;
}

interface ClientCallEnd extends EventTime {
  readonly answer: FactOfKind<'client-answered'>['answer'];
  /** True for a read that missed a write of another value, confirmed before the read was sent (dissertation §6.4). */
  readonly isStale: boolean;
  /** The highest index in any answer so far. Answers do not arrive in the order of the log. */
  readonly highestIndex: number;
}

type EndedCall = ClientCall & { readonly end: ClientCallEnd };

/** The calls to the current cluster. Open calls are kept apart, so that the long list only ever grows. */
export interface ClientCalls {
  readonly open: readonly ClientCall[];
  /** The calls in the order in which they ended. */
  readonly ended: PersistentList<EndedCall>;
  /** The number of requests in the run, including those to earlier clusters. */
  readonly count: number;
  /** The position in `ended` of the latest call that failed. It spares most requests the search for an earlier attempt. */
  readonly lastFailure: number;
}

export const NO_CLIENT_CALLS: ClientCalls = {
  open: [],
  ended: PersistentList.empty,
  count: 0,
  lastFailure: -Infinity,
};

/** If a failed request is repeated within this many ms, it counts as a retry. */
const RETRY_WINDOW_MS = 1500;
/** Keeps the cost of a request or a headline independent of the length of the run. */
const RECENT_CALLS = 100;

/** Lists the open calls and the last ones that ended, in the order of their sending. */
export const recentCalls = (
  { open, ended }: ClientCalls,
  count = RECENT_CALLS,
): readonly ClientCall[] =>
  [...ended.slice(ended.length - count + 1), ...open].toSorted((a, b) => a.event - b.event);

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

/** True if a call ended without its client learning whether the command took effect. */
export function isUnanswered({ end }: ClientCall): boolean {
  if (end === null || 'index' in end.answer) return false;
  return 'failure' in end.answer || ['outcome-unknown', 'unreachable'].includes(end.answer.error);
}

/** Updates the calls with a fact of the present event. */
export function withClientFact(
  calls: ClientCalls,
  fact: Fact,
  now: Present,
  isAutomatic: boolean,
): ClientCalls {
  const { time: at, events: event } = now.world;
  if (fact.kind === 'client-forwarded') return withCallForwarded(calls, fact);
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
    (isUnanswered(same) || same.retryOf !== null) &&
    own.every(
      (one) =>
        one.event <= same.event || one.isAutomatic || keyReadBy(one.request.command) !== null,
    );
  return isInDoubt || ageOf(same.end, now) <= RETRY_WINDOW_MS ? same : null;
}

function withCallForwarded(calls: ClientCalls, fact: FactOfKind<'client-forwarded'>): ClientCalls {
  const i = calls.open.findIndex(({ request }) => request.call === fact.call);
  const call = calls.open[i];
  return call
    ? { ...calls, open: calls.open.with(i, { ...call, forwardedTo: fact.leader }) }
    : calls;
}

function withCallEnded(
  calls: ClientCalls,
  { call: id, answer }: FactOfKind<'client-answered'>,
  { at, event }: EventTime,
): ClientCalls {
  const { open, ended, count } = calls;
  const i = open.findIndex(({ request }) => request.call === id);
  const call = open[i];
  if (call === undefined) return calls;
  const isStale = 'index' in answer && missesWrite(call, answer, ended);
  const highestIndex = Math.max(
    ended.last()?.end.highestIndex ?? 0,
    'index' in answer ? answer.index : 0,
  );
  return {
    open: open.toSpliced(i, 1),
    ended: ended.append({ ...call, end: { at, event, answer, isStale, highestIndex } }),
    count,
    lastFailure: 'index' in answer ? calls.lastFailure : ended.length + 1,
  };
}

/** True if a read's result differs from that of a newer write, the last in the log that was confirmed before the read. */
function missesWrite(
  read: ClientCall,
  returned: { readonly index: number; readonly result: string | null },
  ended: ClientCalls['ended'],
): boolean {
  const key = keyReadBy(read.request.command);
  if (key === null) return false;
  let newest = returned;
  for (let i = ended.length; i > 0 && ended.at(i).end.highestIndex > newest.index; i--) {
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
