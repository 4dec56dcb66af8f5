import { CAPABILITY_NAMES, type CapabilityName } from '../../core/raft/capabilities.js';
import type { Origin } from '../../core/simulation/world.js';
import { expectationDeadline } from './expectation.js';
import { loadScenario } from './load-scenario.js';
import type { ScenarioName } from './scenario-names.js';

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
  const expected = [withoutIt, withIt].flatMap(
    ({ runDescription }) => runDescription?.expect ?? [],
  );
  return {
    without: withoutIt.run.origin,
    with: withIt.run.origin,
    from: withoutIt.from ?? 0,
    to: Math.max(...expected.map(expectationDeadline)),
  };
}

/** The capability whose comparison has this scenario as one half; null if there is none. */
export function comparedCapabilityOf(name: ScenarioName | null): CapabilityName | null {
  return (
    CAPABILITY_NAMES.find((one) => name === `without-${one}` || name === `with-${one}`) ?? null
  );
}
