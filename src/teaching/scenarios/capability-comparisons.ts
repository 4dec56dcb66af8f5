import { CAPABILITY_NAMES, type CapabilityName } from '../../core/raft/capabilities.js';
import type { Origin } from '../../core/simulation/world.js';
import { expectationDeadline } from './expectation.js';
import { loadScenario } from './load-scenario.js';
import type { LocalizedText } from './localized-text.js';
import type { ScenarioDocument } from './scenario-document.js';
import type { ScenarioName } from './scenario-names.js';

/** One seed, played without a capability and with it. The difference shows between `from` and `to`, in ms. */
export interface CapabilityComparisonRuns {
  readonly without: Origin;
  readonly with: Origin;
  readonly from: number;
  readonly to: number;
  /** The stops of the two scenarios that lie between these times. */
  readonly stops: Readonly<Record<'without' | 'with', readonly ComparisonStop[]>>;
}

export interface ComparisonStop {
  readonly at: number;
  readonly title: LocalizedText;
  readonly why: LocalizedText;
}

function stopsBetween(
  from: number,
  to: number,
  { runDescription }: ScenarioDocument,
): readonly ComparisonStop[] {
  const { stops = [], end } = runDescription ?? {};
  return [...stops, ...(end ? [end] : [])]
    .filter(({ at }) => from < at && at < to)
    .map(({ at, title = '', why = '' }) => ({ at, title, why }));
}

export function comparisonForCapability(capability: CapabilityName): CapabilityComparisonRuns {
  const withoutIt = loadScenario(`without-${capability}`);
  const withIt = loadScenario(`with-${capability}`);
  const expected = [withoutIt, withIt].flatMap(
    ({ runDescription }) => runDescription?.expect ?? [],
  );
  const [from, to] = [withoutIt.from ?? 0, Math.max(...expected.map(expectationDeadline))];
  return {
    without: withoutIt.run.origin,
    with: withIt.run.origin,
    from,
    to,
    stops: { without: stopsBetween(from, to, withoutIt), with: stopsBetween(from, to, withIt) },
  };
}

/** The capability whose comparison has this scenario as one half; null if there is none. */
export function comparedCapabilityOf(name: ScenarioName | null): CapabilityName | null {
  return (
    CAPABILITY_NAMES.find((one) => name === `without-${one}` || name === `with-${one}`) ?? null
  );
}
