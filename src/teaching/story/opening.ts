/* Most runs open with an election and a write that only prepare their point. A class shows each of these once. */
import { factTrait, hasFactPurpose } from '../../core/history/fact-traits.js';
import { lastClusterAction } from '../../core/history/last-cluster-action.js';
import type { Moment } from '../../core/history/moment.js';
import type { Branch } from '../../core/history/run-source.js';
import type { Run } from '../../core/history/run.js';
import { findLeader, type World } from '../../core/simulation/world.js';
import { recentFacts } from '../explain/recent-facts.js';
import { isMajorFact } from '../spans/span-changes.js';
import { isAtFault } from './faults.js';
import { kindOfFact } from './subject-kinds.js';

/** Lists the kinds of decision after one moment of a run, up to another. */
export const listDecisionKinds = (first: Moment, last: Moment): readonly string[] =>
  [...recentFacts(last, first.world.events)]
    .map(({ fact }) => fact)
    .filter(
      (fact) =>
        isMajorFact(fact) &&
        !hasFactPurpose(fact, 'follows up') &&
        factTrait(fact, 'episode') !== 'action',
    )
    .map(kindOfFact);

/** Returns the number of the event that began the cluster of a later event. It is 0 for the run's first cluster. */
export function startOfClusterAt(branch: Branch, event: number): number {
  const start = lastClusterAction(branch, event);
  return start === undefined ? 0 : start.after + 1;
}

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
  const branch = run.branch(branchId);
  const last = branch.actions.findLast(({ timed }) => timed.command.do !== 'deliver')?.after ?? 0;
  let moment = run.at(branchId, Math.max(from.world.events, startOfClusterAt(branch, Infinity)));
  let end = moment;
  while (moment.world.events < last) {
    const before = moment;
    moment = run.peek(branchId, moment);
    if (isAtFault(moment) || !listDecisionKinds(before, moment).every((kind) => shown.has(kind)))
      break;
    if (isQuiet(moment.world)) end = moment;
  }
  return end;
}
