import type { CapabilityName } from '../core/raft/capabilities.js';
import type { Half, HalfName } from '../teaching/scenarios/names.js';

/** The name of a scenario, a sentence for the list, and what to watch for. */
export interface Story {
  readonly title: string;
  readonly about: string;
  readonly watch: string;
  /** Where etcd or hashicorp/raft differ from what the run shows. */
  readonly products?: string;
}

/** A half of a comparison: its short name, its result as a headline, and the reason. */
interface Outcome {
  readonly name: string;
  readonly title: string;
  readonly why: string;
}

/** For each capability, the setup that both runs share, and the outcome of each. */
export type DifferenceWords = Readonly<
  Record<
    CapabilityName,
    { readonly setup: string } & Pick<Story, 'products'> & Record<Half, Outcome>
  >
>;

/** The halves of all comparisons as scenarios. `space` separates two sentences. */
export function storiesOf(
  words: DifferenceWords,
  space: string,
): Readonly<Record<HalfName, Story>> {
  const stories = Object.entries(words).flatMap(
    ([name, { setup, products, without: harm, with: fix }]) => {
      const story = ({ name: title, why }: Outcome, about: string): Story => ({
        title,
        about,
        watch: `${setup}${space}${why}`,
      });
      return [
        [`without-${name}`, story(harm, setup)],
        [`with-${name}`, { ...story(fix, fix.why), products }],
      ];
    },
  );
  return Object.fromEntries(stories) as Record<HalfName, Story>;
}
