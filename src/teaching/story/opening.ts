/* Most runs open with an election and a write that only prepare their point. A class shows each of these once. */
import type { Moment } from '../../core/history/moment.js';
import type { Run } from '../../core/history/run.js';
import { findLeader, type World } from '../../core/simulation/world.js';
import { recentFacts } from '../explain/recent-facts.js';
import { decisionKindOf, decisionKindsAt } from './decision-kinds.js';
import { isAtFault } from './faults.js';

/** Lists the kinds of decision after one moment of a run, up to another. */
export const listDecisionKinds = (first: Moment, last: Moment): readonly string[] =>
  [...recentFacts(last, first.world.events)].flatMap(({ fact }) => decisionKindOf(fact) ?? []);

/** True if a leader has committed its whole log, and knows that every follower has it. */
function isQuiet(world: World): boolean {
  const { log, commitIndex, leadership } = findLeader(world)?.node ?? {};
  return (
    commitIndex === log?.length &&
    leadership != null &&
    Object.values(leadership.matchIndex).every((index) => index === commitIndex)
  );
}

/**
 * Returns the moment at which a branch becomes worth showing, from `from` on. In its last cluster, that is the last
 * quiet moment before the first fault, the first kind of decision that is not `shown`, and the last action.
 */
export function findEndOfOpening(
  run: Run,
  branchId: number,
  from: Moment,
  shown: ReadonlySet<string>,
): Moment {
  const actions = run
    .branch(branchId)
    .actions.filter(({ timed }) => timed.command.do !== 'deliver');
  const cluster = actions.findLast(({ timed }) => timed.command.do === 'cluster');
  const isAbandoned = cluster !== undefined && cluster.after >= from.world.events;
  let moment = isAbandoned ? run.at(branchId, cluster.after + 1) : from;
  let end = moment;
  while (moment.world.events < (actions.at(-1)?.after ?? 0)) {
    const before = moment.world;
    moment = run.peek(branchId, moment);
    if (isAtFault(moment) || !decisionKindsAt(before, moment).every((kind) => shown.has(kind)))
      break;
    if (isQuiet(moment.world)) end = moment;
  }
  return end;
}
