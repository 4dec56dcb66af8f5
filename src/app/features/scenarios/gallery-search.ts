import { CAPABILITY_NAMES, type CapabilityName } from '../../../core/raft/capabilities.js';
import { capabilityWords } from '../../../i18n/catalogs/capabilities.js';
import { scenarioWords } from '../../../i18n/catalogs/scenarios.js';
import type { Language } from '../../../i18n/languages.js';
import {
  SCENARIOS_BY_TOPIC,
  type ChallengeName,
  type ScenarioName,
  type ScenarioTopic,
} from '../../../teaching/scenarios/scenario-names.js';

export type NonChallengeScenarioName = Exclude<ScenarioName, ChallengeName>;

/** The scenarios of the topic `beyond` are the halves of the comparisons, and have no cards of their own. */
export type ListedTopic = Exclude<ScenarioTopic, 'beyond'>;

export const LISTED_TOPICS = (Object.keys(SCENARIOS_BY_TOPIC) as ScenarioTopic[]).filter(
  (topic): topic is ListedTopic => topic !== 'beyond',
);

/** In this order, they make a talk. */
export const STARTER_SCENARIOS = [
  'first-election',
  'replication',
  'leader-crash',
  'catch-up',
  'split-vote',
  'figure-8',
] as const;

export type StarterScenarioName = (typeof STARTER_SCENARIOS)[number];

const REAL_SYSTEMS = ['real-etcd', 'own', 'connect'] as const;

export type RealSystem = (typeof REAL_SYSTEMS)[number];

/** The cards of each section of the gallery. */
export interface GalleryCards extends Readonly<
  Record<ListedTopic, readonly NonChallengeScenarioName[]>
> {
  readonly start: readonly StarterScenarioName[];
  readonly comparisons: readonly CapabilityName[];
  readonly real: readonly RealSystem[];
}

/** Case and hyphens do not matter, so "PreVote" finds "pre-vote". */
const normalize = (text: string) => text.normalize('NFKC').toLowerCase().replaceAll('-', '');

/** The cards whose texts contain every word of the query, in any language. An empty query finds all of them. */
export function searchGallery(query: string): GalleryCards {
  const terms = normalize(query).split(/\s+/).filter(Boolean);
  function matches(textsIn: (language: Language) => readonly (string | undefined)[]): boolean {
    const text = normalize((Object.keys(scenarioWords) as Language[]).flatMap(textsIn).join(' '));
    return terms.every((term) => text.includes(term));
  }
  const storiesIn = (topic: ListedTopic) =>
    SCENARIOS_BY_TOPIC[topic].filter((name) =>
      matches((language) => [scenarioWords[language].topics[topic], ...storyTexts(name, language)]),
    );
  return {
    // Each of these also has a card under its topic.
    start: terms.length === 0 ? STARTER_SCENARIOS : [],
    comparisons: CAPABILITY_NAMES.filter((name) =>
      matches((language) => [
        scenarioWords[language].gallery.sections.comparisons,
        capabilityWords[language].names[name],
        capabilityWords[language].does[name],
        ...storyTexts(`without-${name}`, language),
        ...storyTexts(`with-${name}`, language),
      ]),
    ),
    real: REAL_SYSTEMS.filter((name) =>
      matches((language) => {
        const { gallery, recorded } = scenarioWords[language];
        const { title, about } = { ...gallery.real, ...recorded.descriptions }[name];
        return [gallery.sections.real, title, about];
      }),
    ),
    ...(Object.fromEntries(LISTED_TOPICS.map((topic) => [topic, storiesIn(topic)])) as Record<
      ListedTopic,
      NonChallengeScenarioName[]
    >),
  };
}

function storyTexts(name: NonChallengeScenarioName, language: Language): readonly string[] {
  const { title, about, watch } = scenarioWords[language].descriptions[name];
  return [name, title, about, watch];
}
