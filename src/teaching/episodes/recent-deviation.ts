import type { BugName } from '../../core/edits/bugs.js';
import { repetitionKey } from '../../core/history/deviations.js';
import type { Moment } from '../../core/history/moment.js';
import type { DeviationFact } from '../../core/simulation/deviation-fact.js';
import type { World } from '../../core/simulation/world.js';
import { recentFacts } from '../explain/recent-facts.js';
import type { LatestAction } from './latest-action.js';

/** A step that correct Raft would not have taken. */
export interface RecentDeviation {
  readonly event: number;
  readonly deviation: DeviationFact;
  /** The world after its event. It can be null for a repeated deviation. */
  readonly world: World | null;
}

/**
 * Returns the latest deviation, if it has followed the latest action. If several servers have made the same mistake
 * with no outcome in between, the first of them stands for all.
 */
export function findRecentDeviation(
  moment: Moment,
  action: LatestAction | null,
): RecentDeviation | null {
  if (moment.deviations.lines.length === 0) return null;
  const lastOutcome = moment.record.outcomes.last()?.event ?? 0;
  let found: { readonly event: number; readonly fact: DeviationFact } | null = null;
  for (const { event, fact } of recentFacts(moment, (action?.event ?? 1) - 1)) {
    if (fact.kind !== 'deviated') continue;
    if (found !== null && repetitionKey(fact) !== repetitionKey(found.fact)) break;
    if (found !== null && event < lastOutcome && lastOutcome <= found.event) break;
    found = { event, fact };
  }
  if (found === null) return null;
  const { event, fact } = found;
  const world = moment.deviations.worlds[fact.node];
  return { event, deviation: fact, world: world?.events === event ? world : null };
}

/** Returns a bug that has made a server deviate, and that this server still has. */
export const findActiveDeviatingBug = ({ deviations, world }: Moment): BugName | null =>
  Object.values(deviations.latest).find(({ node, bug }) => bug === world.oddities.mistakes[node])
    ?.bug ?? null;
