import type { CapabilityName } from '../core/raft/capabilities.js';
import type {
  CapabilityComparisonSide,
  ComparisonScenarioName,
} from '../teaching/scenarios/scenario-names.js';

/** The name of a scenario, a sentence for the list, and what to watch for. */
export interface ScenarioDescription {
  readonly title: string;
  readonly about: string;
  readonly watch: string;
  /** A note on how etcd or hashicorp/raft differ from what the run shows. */
  readonly products?: string;
  /** Phrases that the search should find, separated by commas. They are not displayed. */
  readonly keywords?: string;
  /** Another title under which the search finds the scenario. */
  readonly alias?: string;
}

/** The texts for one of a comparison's two runs: its short name, its result as a headline, and the reason. */
interface HalfOutcome {
  readonly name: string;
  readonly title: string;
  readonly why: string;
}

/**
 * The texts that compare runs with and without each capability: the shared setup, the question shown when either run is
 * opened alone, and each run's outcome.
 */
export type CapabilityComparisonWords = Readonly<
  Record<
    CapabilityName,
    { readonly setup: string; readonly question: string } & Pick<ScenarioDescription, 'products'> &
      Record<CapabilityComparisonSide, HalfOutcome>
  >
>;

/**
 * Builds a scenario description for both runs of every comparison. The outcome is omitted, because the scenario stops
 * describe it.
 */
export function comparisonScenarioDescriptions(
  words: CapabilityComparisonWords,
): Readonly<Record<ComparisonScenarioName, ScenarioDescription>> {
  const descriptions = Object.entries(words).flatMap(
    ([name, { setup, question, products, without: withoutIt, with: withIt }]) => {
      const opening = { about: setup, watch: question };
      return [
        [`without-${name}`, { title: withoutIt.name, ...opening }],
        [`with-${name}`, { title: withIt.name, ...opening, products }],
      ];
    },
  );
  return Object.fromEntries(descriptions) as Record<ComparisonScenarioName, ScenarioDescription>;
}
