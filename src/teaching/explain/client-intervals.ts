import { axisOf } from '../../core/history/run-axis.js';
import type { Branch } from '../../core/history/run-source.js';
import type { NodeId } from '../../core/raft/node.js';
import {
  recentCalls,
  findCallSentIn,
  listWaitingCalls,
  type ClientAnswer,
} from '../../core/history/record/client-calls.js';
import { durationBetween } from '../../core/history/event-age.js';

/** A client's request, from its sending to its answer. Both are positions on the run's axis. */
export interface ClientInterval {
  readonly call: number;
  readonly node: NodeId;
  readonly command: string;
  readonly from: number;
  /** The position of the answer, or of the end of the branch if the client is still waiting. */
  readonly to: number;
  readonly answer: ClientAnswer | null;
  /** How long the client has waited, or null if it still waits or the time is not known. */
  readonly ms: number | null;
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
  const { record, world, deliveries } = branch.tip;
  const { calls } = record;
  const axis = axisOf(branch);
  const byUser = branch.actions.filter(({ timed }) => timed.command.do === 'request');
  const shown =
    calls.count > MAX_UNCROWDED_REQUESTS
      ? byUser.flatMap(({ after }) => findCallSentIn(calls, after + 1) ?? [])
      : recentCalls(calls);
  if (byUser.length === 0 && !shown.some(({ end }) => end?.isStale)) return [];
  const waiting = listWaitingCalls(calls, world);
  return shown
    .filter((call) => call.end !== null || waiting.includes(call))
    .map(({ at, event, request: { call, node, command }, end }) => ({
      call,
      node,
      command,
      from: axis.positionOf(at, event),
      to: axis.positionOf(end?.at ?? world.time, end?.event ?? world.events),
      answer: end?.answer ?? null,
      ms: end && durationBetween({ at, event }, end, deliveries),
      isStale: end?.isStale ?? false,
    }));
}

export const isAnsweredAtOnce = ({ from, to, answer }: ClientInterval): boolean =>
  from === to && answer !== null;
