import type { Fact } from '../../simulation/facts.js';
import { findWorkingLeader } from '../../simulation/reachable-nodes.js';
import type { World } from '../../simulation/world.js';
import { PersistentList } from '../../util/persistent-list.js';
import type { EventTime } from '../event-age.js';
import { factTrait } from '../fact-traits.js';
import { mostImportantFact } from '../fact-priority.js';
import type { TimedFact } from '../timed-fact.js';

/** A period without a working leader. A leader that is cut off from the majority does not count, although it still leads. */
export interface LeaderlessPeriod {
  /** What cost the cluster its leader, such as a crash. It is null for the time before a run's first leader. */
  readonly start: TimedFact | null;
  /** The win or the repair that ended the period, or null while it lasts. */
  readonly end: TimedFact | null;
}

type Periods = PersistentList<LeaderlessPeriod>;

const hasWorkingLeader = (world: World): boolean => findWorkingLeader(world) !== undefined;

export const firstLeaderlessPeriods = (world: World): Periods =>
  hasWorkingLeader(world) ? PersistentList.empty : PersistentList.of([{ start: null, end: null }]);

/** Requests and their replication are by far the most frequent events, and change nobody's role or reach. */
const mayChangeLeader = (fact: Fact): boolean =>
  fact.kind === 'configured' || ['elections', 'faults'].includes(factTrait(fact, 'topic'));

export function updateLeaderlessPeriods(known: Periods, world: World, now: EventTime): Periods {
  const facts = world.event.facts.filter(mayChangeLeader);
  const last = known.last();
  const wasLeaderless = last?.end === null;
  if (facts.length === 0 || wasLeaderless !== hasWorkingLeader(world)) return known;
  const cause = { ...now, fact: mostImportantFact(facts) ?? facts[0]! };
  return wasLeaderless
    ? known.withLast({ ...last, end: cause })
    : known.append({ start: cause, end: null });
}
