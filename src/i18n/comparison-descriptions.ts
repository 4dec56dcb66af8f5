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

/** For each capability, the setup that both runs share, and the outcome of each. */
export type CapabilityComparisonWords = Readonly<
  Record<
    CapabilityName,
    { readonly setup: string } & Pick<ScenarioDescription, 'products'> &
      Record<WithOrWithout, HalfOutcome>
  >
>;

/** The halves of all comparisons as scenarios. `space` separates two sentences. */
export function comparisonScenarioDescriptions(
  words: CapabilityComparisonWords,
  space: string,
): Readonly<Record<ComparisonScenarioName, ScenarioDescription>> {
  const descriptions = Object.entries(words).flatMap(
    ([name, { setup, products, without: withoutIt, with: withIt }]) => {
      const describe = ({ name: title, title: about, why }: HalfOutcome): ScenarioDescription => ({
        title,
        about,
        watch: `${setup}${space}${why}`,
      });
      return [
        [`without-${name}`, describe(withoutIt)],
        [`with-${name}`, { ...describe(withIt), products }],
      ];
    },
  );
  return Object.fromEntries(descriptions) as Record<ComparisonScenarioName, ScenarioDescription>;
}
