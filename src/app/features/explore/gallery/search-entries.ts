import type { ScenarioDescription } from '../../../../i18n/comparison-descriptions.js';
import { BUG_EDITS, type BugName } from '../../../../core/edits/bugs.js';
import { CAPABILITY_NAMES } from '../../../../core/raft/capabilities.js';
import { capabilityWords } from '../../../../i18n/catalogs/capabilities.js';
import { glossaryWords } from '../../../../i18n/catalogs/glossary.js';
import { questionWords } from '../../../../i18n/catalogs/questions.js';
import { roleWords } from '../../../../i18n/catalogs/roles.js';
import { scenarioWords } from '../../../../i18n/catalogs/scenarios.js';
import type { GlossaryId } from '../../../../i18n/glossary-paper-references.js';
import { loadedWords, type Language } from '../../../../i18n/languages.js';
import { localizeText } from '../../../../i18n/localized-text.js';
import type { SearchItemTexts } from '../../../../i18n/search/entry-texts.js';
import { comparedCapabilityOf } from '../../../../teaching/scenarios/capability-comparisons.js';
import {
  SCENARIO_STOP_BY_QUESTION,
  QUESTION_NAMES,
} from '../../../../teaching/scenarios/learner-questions.js';
import { LESSON_NAMES } from '../../../../teaching/scenarios/lesson-names.js';
import type { LocalizedText } from '../../../../teaching/scenarios/localized-text.js';
import { loadScenario } from '../../../../teaching/scenarios/load-scenario.js';
import {
  stepsOfLesson,
  type RunDescription,
} from '../../../../teaching/scenarios/run-description.js';
import { SCENARIOS_BY_TOPIC } from '../../../../teaching/scenarios/scenario-names.js';
import { capitalizeName } from '../../../ui/formatting.js';
import { bugSearchTexts, challengeSearchTexts } from './break-it-search-texts.js';
import { LISTED_CHALLENGES } from '../../course/scenarios/challenge-groups.js';
import type { NonChallengeScenarioName } from '../../course/scenarios/scenario-order.js';
import type { SearchDestination } from './open-search-destination.js';

/** Something that the search can find. */
export interface SearchEntry {
  readonly kind:
    | 'question'
    | 'scenario'
    | 'stop'
    | 'comparison'
    | 'lesson'
    | 'bug'
    | 'challenge'
    | 'diagram'
    | 'definition';
  /**
   * The key that groups results, such as `question/paxos`. A scenario, its stops and its comparison all have the same
   * key. Only the best match of each group is shown.
   */
  readonly runDescription: string;
  /** Where the result leads, or null if its text is the whole answer. */
  readonly place: SearchDestination | null;
  readonly textsIn: (language: Language) => SearchItemTexts;
}

/**
 * Lists everything that the search can find. `lessons` must be in the order of `LESSON_NAMES`, and all languages must
 * be loaded.
 */
export const searchEntriesOf = (lessons: readonly RunDescription[]): readonly SearchEntry[] => [
  ...questionEntries(),
  ...Object.values(SCENARIOS_BY_TOPIC).flat().flatMap(scenarioEntries),
  recordingEntry(),
  ...comparisonEntries(),
  ...lessonEntries(lessons),
  ...bugEntries(),
  ...challengeEntries(),
  roleDiagramEntry(),
  ...definitionEntries(),
];

const joinIn = (language: Language, texts: readonly (LocalizedText | null | undefined)[]): string =>
  texts.map((text) => localizeText(text ?? '', language)).join(' ');

function questionEntries(): readonly SearchEntry[] {
  return QUESTION_NAMES.map((name) => ({
    kind: 'question',
    runDescription: `question/${name}`,
    place: SCENARIO_STOP_BY_QUESTION[name] && { question: name },
    textsIn(language) {
      const { question, answer, keywords } = questionWords[language].questions[name];
      return { title: question, text: answer, keywords };
    },
  }));
}

function scenarioEntries(scenario: NonChallengeScenarioName): readonly SearchEntry[] {
  const capability = comparedCapabilityOf(scenario);
  const runDescription = capability === null ? `scenario/${scenario}` : `comparison/${capability}`;
  const { stops = [], end } = loadScenario(scenario).runDescription ?? {};
  const descriptionIn = (language: Language) => scenarioWords[language].descriptions[scenario];
  const start: SearchEntry = {
    kind: 'scenario',
    runDescription,
    place: { scenario, stop: 0 },
    textsIn(language) {
      const {
        title,
        about,
        watch,
        alias,
        keywords = '',
      }: ScenarioDescription = descriptionIn(language);
      return {
        title,
        alias,
        text: about,
        keywords,
        details: joinIn(language, [watch, end?.title, end?.why]),
      };
    },
  };
  const stopEntries = [...stops, ...(end === undefined ? [] : [end])].map(
    ({ title, why }, i): SearchEntry => ({
      kind: 'stop',
      runDescription,
      place: { scenario, stop: i + 1 },
      textsIn: (language) => ({
        title: joinIn(language, [title]),
        text: joinIn(language, [why]),
        within: descriptionIn(language).title,
      }),
    }),
  );
  return [start, ...stopEntries];
}

function recordingEntry(): SearchEntry {
  const recording = 'real-etcd';
  return {
    kind: 'scenario',
    runDescription: `scenario/${recording}`,
    place: { recording },
    textsIn(language) {
      const { title, about } = scenarioWords[language].recorded.descriptions[recording];
      return { title, text: about };
    },
  };
}

function roleDiagramEntry(): SearchEntry {
  return {
    kind: 'diagram',
    runDescription: 'diagram/roles',
    place: { diagram: 'roles' },
    textsIn(language) {
      const { title, about, keywords } = roleWords[language];
      return { title, text: about, keywords };
    },
  };
}

function comparisonEntries(): readonly SearchEntry[] {
  return CAPABILITY_NAMES.map((comparison) => ({
    kind: 'comparison',
    runDescription: `comparison/${comparison}`,
    place: { comparison },
    textsIn(language) {
      const { names, does } = capabilityWords[language];
      return { title: capitalizeName(names[comparison]), text: does[comparison] };
    },
  }));
}

/**
 * Returns the search entries for lessons. A lesson is found by its title, and by the free-text question that sums it
 * up.
 */
function lessonEntries(lessons: readonly RunDescription[]): readonly SearchEntry[] {
  return LESSON_NAMES.flatMap((name, i) => {
    const { title, watch, lesson } = lessons[i] ?? {};
    const steps = lesson === undefined ? [] : stepsOfLesson(lesson);
    const entry = (textsIn: SearchEntry['textsIn']): SearchEntry => ({
      kind: 'lesson',
      runDescription: `lesson/${name}`,
      place: { lesson: name },
      textsIn,
    });
    const stepTexts = steps.flatMap(({ say, ask, seen }) => [say, ask, seen]);
    const openQuestions = steps.filter(({ points }) => points !== undefined);
    return [
      entry((language) => ({
        title: joinIn(language, [title]),
        text: joinIn(language, [watch]),
        details: joinIn(language, stepTexts),
      })),
      ...openQuestions.map(({ ask, points = [] }) =>
        entry((language) => ({ title: joinIn(language, [ask]), text: joinIn(language, points) })),
      ),
    ];
  });
}

function bugEntries(): readonly SearchEntry[] {
  return (Object.keys(BUG_EDITS) as BugName[]).map((bug) => ({
    kind: 'bug',
    runDescription: `bug/${bug}`,
    place: { bug },
    textsIn: (language) => bugSearchTexts(bug, language),
  }));
}

function challengeEntries(): readonly SearchEntry[] {
  return LISTED_CHALLENGES.map((scenario) => ({
    kind: 'challenge',
    runDescription: `scenario/${scenario}`,
    place: { scenario, stop: 0 },
    textsIn: (language) => challengeSearchTexts(scenario, language),
  }));
}

/**
 * The glossary entries that the search can find, which are the terms from the paper. Entries about the page's own
 * controls and replies are left out.
 */
const DEFINED_FIELDS: readonly GlossaryId[] = [
  'currentTerm',
  'votedFor',
  'log',
  'commitIndex',
  'lastApplied',
  'nextIndex',
  'matchIndex',
  'electionTimeout',
  'heartbeat',
  'candidateId',
  'lastLogIndex',
  'lastLogTerm',
  'voteGranted',
  'leaderId',
  'prevLogIndex',
  'prevLogTerm',
  'leaderCommit',
  'conflictTerm',
  'conflictIndex',
  'lastIncludedIndex',
  'lastIncludedTerm',
];

const titlesIn = (language: Language): Readonly<Partial<Record<GlossaryId, string>>> => ({
  ...loadedWords(language).safety.properties,
  machine: questionWords[language].stateMachine,
});

function definitionEntries(): readonly SearchEntry[] {
  const titled = Object.keys(titlesIn('en')) as GlossaryId[];
  return [...DEFINED_FIELDS, ...titled].map((id) => ({
    kind: 'definition',
    runDescription: `definition/${id}`,
    place: null,
    textsIn: (language) => ({
      title: titlesIn(language)[id] ?? id,
      text: glossaryWords[language].meanings[id],
      keywords: id.replaceAll(/[A-Z]/g, ' $&'),
    }),
  }));
}
