import type { Moment } from '../../core/history/moment.js';
import { axisOf } from '../../core/history/run-axis.js';
import type { Branch } from '../../core/history/run-source.js';
import { isStaleRead } from '../../core/history/stale-reads.js';
import type { NodeId } from '../../core/raft/node.js';
import { isRead } from '../../core/server/read-modes.js';
import type { Fact } from '../../core/simulation/facts.js';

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

/** The number of a branch's newest facts about clients that are searched. */
const MAX_FACTS = 2000;
/** In a run with more requests than this, only those that the user sent are shown. */
const MAX_UNCROWDED_REQUESTS = 40;

/**
 * Lists the requests of a branch in the order of their sending. The list is empty unless the user has sent a request or
 * a read was stale, because the requests of a script are otherwise not what the run is about.
 */
export function clientIntervalsOf(branch: Branch): readonly ClientInterval[] {
  const { tip } = branch;
  const axis = axisOf(branch);
  const eventsByUser = new Set(
    branch.actions
      .filter(({ timed }) => timed.command.do === 'request')
      .map(({ after }) => after + 1),
  );
  const isCrowded = tip.requestCount > MAX_UNCROWDED_REQUESTS;
  if (isCrowded && eventsByUser.size === 0) return [];
  const end = axis.positionOf(tip.world.time, tip.world.events);
  const asked = new Map<number, { readonly event: number; readonly interval: ClientInterval }>();
  for (const { at, event, fact } of tip.clientFacts.slice(
    Math.max(1, tip.clientFacts.length - MAX_FACTS),
  )) {
    if (fact.kind === 'client-asked' && (!isCrowded || eventsByUser.has(event))) {
      const { call, node, command } = fact;
      const from = axis.positionOf(at, event);
      asked.set(call, {
        event,
        interval: { call, node, command, from, to: end, answer: null, isStale: false },
      });
    }
    const request = fact.kind === 'client-answered' ? asked.get(fact.call) : undefined;
    if (fact.kind !== 'client-answered' || request?.interval.answer !== null) continue;
    const { command, answer } = fact;
    const isStale =
      isRead(command) &&
      'index' in answer &&
      isStaleRead(tip, { command, askedInEvent: request.event, ...answer });
    const to = axis.positionOf(at, event);
    asked.set(fact.call, { ...request, interval: { ...request.interval, to, answer, isStale } });
  }
  const intervals = [...asked.values()]
    .map(({ interval }) => interval)
    .filter(({ call, answer }) => answer !== null || isPending(tip, call));
  return eventsByUser.size > 0 || intervals.some(({ isStale }) => isStale) ? intervals : [];
}

export const isAnsweredAtOnce = ({ from, to, answer }: ClientInterval): boolean =>
  from === to && answer !== null;

/** A request without an answer is no longer pending if a new cluster has replaced its server. */
const isPending = ({ world }: Moment, call: number): boolean =>
  world.exchanges.some(({ id }) => id === call);
