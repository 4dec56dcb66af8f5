import { CAPABILITY_NAMES, type CapabilityName } from '../../core/raft/capabilities.js';
import type { Origin } from '../../core/simulation/world.js';
import { expectationDeadline } from './expectation.js';
import { loadScenario } from './library.js';
import type { ComparisonScenarioName, ScenarioName } from './scenario-names.js';

/** One seed, played without a capability and with it. The difference shows between `from` and `to`, in ms. */
export interface CapabilityComparisonRuns {
  readonly without: Origin;
  readonly with: Origin;
  readonly from: number;
  readonly to: number;
}

export function comparisonForCapability(capability: CapabilityName): CapabilityComparisonRuns {
  const withoutIt = loadScenario(`without-${capability}`);
  const withIt = loadScenario(`with-${capability}`);
  const expected = [withoutIt, withIt].flatMap(({ subject }) => subject?.expect ?? []);
  return {
    without: withoutIt.run.origin,
    with: withIt.run.origin,
    from: withoutIt.from ?? 0,
    to: Math.max(...expected.map(expectationDeadline)),
  };
}

/** The scenario with which this one is compared; null if there is none. */
export function pairedScenarioOf(name: ScenarioName | null): ComparisonScenarioName | null {
  for (const capability of CAPABILITY_NAMES) {
    if (name === `without-${capability}`) return `with-${capability}`;
    if (name === `with-${capability}`) return `without-${capability}`;
  }
  return null;
}
