import { CAPABILITIES, type CapabilityName } from '../../core/raft/capabilities.js';
import type { Origin } from '../../core/simulation/world.js';
import { dueAt } from './expectation.js';
import { scenarioCalled } from './library.js';
import type { HalfName, ScenarioName } from './names.js';

/** One seed, played without a capability and with it. The difference shows between `from` and `to`, in ms. */
export interface Difference {
  readonly without: Origin;
  readonly with: Origin;
  readonly from: number;
  readonly to: number;
}

export function differenceOf(capability: CapabilityName): Difference {
  const harm = scenarioCalled(`without-${capability}`);
  const fix = scenarioCalled(`with-${capability}`);
  const expected = [harm, fix].flatMap(({ subject }) => subject?.expect ?? []);
  return {
    without: harm.run.origin,
    with: fix.run.origin,
    from: harm.from ?? 0,
    to: Math.max(...expected.map(dueAt)),
  };
}

/** The scenario with which this one is compared; null if there is none. */
export function otherHalfOf(name: ScenarioName | null): HalfName | null {
  for (const capability of CAPABILITIES) {
    if (name === `without-${capability}`) return `with-${capability}`;
    if (name === `with-${capability}`) return `without-${capability}`;
  }
  return null;
}
