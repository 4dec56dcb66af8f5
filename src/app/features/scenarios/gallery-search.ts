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

/** A card's texts, with its title first. */
type CardTexts<Name> = (name: Name, language: Language) => readonly (string | undefined)[];

export const FEATURED_SECTIONS = ['start', 'comparisons', 'real'] as const;

/** The sections that have results. Those with a matching title come first. */
export function sectionsFound(query: string): readonly (keyof GalleryCards)[] {
  const sectionsOf = (cards: GalleryCards) =>
    [...FEATURED_SECTIONS, ...LISTED_TOPICS].filter((name) => cards[name].length > 0);
  return [
    ...new Set([
      ...sectionsOf(searchGallery(query, 'titles')),
      ...sectionsOf(searchGallery(query)),
    ]),
  ];
}

/** The cards whose texts contain every word of the query, in any language, with matching titles first. An empty query finds all of them. */
export function searchGallery(query: string, scope: 'titles' | 'all' = 'all'): GalleryCards {
  const terms = normalize(query).split(/\s+/).filter(Boolean);
  function matches(textsIn: (language: Language) => readonly (string | undefined)[]): boolean {
    const text = normalize((Object.keys(scenarioWords) as Language[]).flatMap(textsIn).join(' '));
    return terms.every((term) => text.includes(term));
  }
  function find<Name>(names: readonly Name[], textsOf: CardTexts<Name>): readonly Name[] {
    const byTitle = names.filter((name) =>
      matches((language) => textsOf(name, language).slice(0, 1)),
    );
    if (scope === 'titles') return byTitle;
    const byText = names.filter((name) => matches((language) => textsOf(name, language)));
    return [...new Set([...byTitle, ...byText])];
  }
  const storiesIn = (topic: ListedTopic) =>
    find<NonChallengeScenarioName>(SCENARIOS_BY_TOPIC[topic], (name, language) => [
      ...storyTexts(name, language),
      scenarioWords[language].topics[topic],
    ]);
  return {
    // Each of these also has a card under its topic.
    start: terms.length === 0 ? STARTER_SCENARIOS : [],
    comparisons: find(CAPABILITY_NAMES, (name, language) => [
      capabilityWords[language].names[name],
      scenarioWords[language].gallery.sections.comparisons,
      capabilityWords[language].does[name],
      ...storyTexts(`without-${name}`, language),
      ...storyTexts(`with-${name}`, language),
    ]),
    real: find(REAL_SYSTEMS, (name, language) => {
      const { gallery, recorded } = scenarioWords[language];
      const { title, about } = { ...gallery.real, ...recorded.descriptions }[name];
      return [title, about, gallery.sections.real];
    }),
    ...(Object.fromEntries(LISTED_TOPICS.map((topic) => [topic, storiesIn(topic)])) as Record<
      ListedTopic,
      readonly NonChallengeScenarioName[]
    >),
  };
}

function storyTexts(name: NonChallengeScenarioName, language: Language): readonly string[] {
  const { title, about, watch } = scenarioWords[language].descriptions[name];
  return [title, name, about, watch];
}
