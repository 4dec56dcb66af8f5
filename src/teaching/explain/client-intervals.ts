import { axisOf } from '../../core/history/run-axis.js';
import type { Branch, UserCommandAtEvent } from '../../core/history/run-source.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Fact } from '../../core/simulation/facts.js';
import {
  recentCalls,
  type ClientCall,
  type ClientCalls,
} from '../../core/history/record/client-calls.js';
import { binarySearch } from '../../core/util/binary-search.js';
import { EXCHANGE_TIMEOUT_MS } from '../../core/simulation/exchange.js';

/** A client's request, from its sending to its answer. Both are positions on the run's axis. */
export interface ClientInterval {
  readonly call: number;
  readonly node: NodeId;
  readonly command: string;
  readonly from: number;
  /** The position of the answer, or of the end of the branch if the client is still waiting. */
  readonly to: number;
  readonly answer: Extract<Fact, { kind: 'client-answered' }>['answer'] | null;
  readonly isStale: boolean;
}

/** In a run with more requests than this, only those that the user sent are shown. */
const MAX_UNCROWDED_REQUESTS = 40;

/**
 * Lists the requests of a branch in the order of their sending. The list is empty unless the user has sent a request or
 * a read was stale, because the requests of a script are otherwise not what the run is about.
 *
 * It covers the whole branch, so that the number of lanes in Space-time does not change while the user pans.
 */
export function clientIntervalsOf(branch: Branch): readonly ClientInterval[] {
  const {
    record: { calls },
    world,
  } = branch.tip;
  const axis = axisOf(branch);
  const byUser = branch.actions.filter(({ timed }) => timed.command.do === 'request');
  const shown =
    calls.count > MAX_UNCROWDED_REQUESTS
      ? byUser.flatMap((action) => findCallOf(action, calls) ?? [])
      : recentCalls(calls);
  if (byUser.length === 0 && !shown.some(({ end }) => end?.isStale)) return [];
  // The answer to a real server's client can go unobserved.
  return shown
    .filter(
      ({ request, end }) => end !== null || world.exchanges.some(({ id }) => id === request.call),
    )
    .map(({ at, event, request: { call, node, command }, end }) => ({
      call,
      node,
      command,
      from: axis.positionOf(at, event),
      to: axis.positionOf(end?.at ?? world.time, end?.event ?? world.events),
      answer: end?.answer ?? null,
      isStale: end?.isStale ?? false,
    }));
}

function findCallOf(
  { after, timed }: UserCommandAtEvent,
  { open, ended }: ClientCalls,
): ClientCall | undefined {
  let i = binarySearch(1, ended.length + 1, (position) => ended.at(position).end.event > after);
  for (; i <= ended.length && ended.at(i).end.at <= timed.at + EXCHANGE_TIMEOUT_MS; i++)
    if (ended.at(i).event === after + 1) return ended.at(i);
  return open.find(({ event }) => event === after + 1);
}

export const isAnsweredAtOnce = ({ from, to, answer }: ClientInterval): boolean =>
  from === to && answer !== null;
