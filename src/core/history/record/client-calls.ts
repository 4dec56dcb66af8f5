/*
 * Pairs each client's request with what became of it. It is a part of the run's record. The safety check keeps its own list, so
 * that a mistake here cannot hide a violation.
 */
import type { NodeId } from '../../raft/node.js';
import type { FactOfKind } from '../../simulation/facts.js';
import { PersistentList } from '../../util/persistent-list.js';
import { binarySearch } from '../../util/binary-search.js';
import { EXCHANGE_TIMEOUT_MS } from '../../simulation/exchange.js';
import { keyReadBy } from '../read-results.js';
import type { EventTime } from '../event-age.js';
import type { World } from '../../simulation/world.js';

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

/** Keeps the cost of a request or a headline independent of the length of the run. */
export const RECENT_CALLS = 100;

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
