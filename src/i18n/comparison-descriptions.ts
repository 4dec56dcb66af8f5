import type { CapabilityName } from '../core/raft/capabilities.js';
import type {
  WithOrWithout,
  ComparisonScenarioName,
} from '../teaching/scenarios/scenario-names.js';

/** The name of a scenario, a sentence for the list, and what to watch for. */
export interface ScenarioDescription {
  readonly title: string;
  readonly about: string;
  readonly watch: string;
  /** Where etcd or hashicorp/raft differ from what the run shows. */
  readonly products?: string;
}

/** A half of a comparison: its short name, its result as a headline, and the reason. */
interface HalfOutcome {
  readonly name: string;
  readonly title: string;
  readonly why: string;
}

/** For each capability, the setup that both runs share, the question that opens either one alone, and the outcome of each. */
export type CapabilityComparisonWords = Readonly<
  Record<
    CapabilityName,
    { readonly setup: string; readonly question: string } & Pick<ScenarioDescription, 'products'> &
      Record<WithOrWithout, HalfOutcome>
  >
>;

/** The halves of all comparisons as scenarios. Their stops tell the outcome. */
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
