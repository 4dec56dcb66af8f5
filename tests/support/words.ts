import { enStory } from '../../src/i18n/en/story.js';
import { enRuleNames } from '../../src/i18n/en/rule-names.js';
import { enCapabilityLabels } from '../../src/i18n/en/capability-labels.js';
import { enMembershipChange } from '../../src/i18n/en/membership-change.js';
import { enLogAnnotations } from '../../src/i18n/en/log-annotations.js';
import { enNodeInspector } from '../../src/i18n/en/node-inspector.js';
import { enClientStatus } from '../../src/i18n/en/client-status.js';
import { readFileSync } from 'node:fs';
import { enBranches } from '../../src/i18n/en/branches.js';
import { enCauses } from '../../src/i18n/en/causes.js';
import { enExpectations } from '../../src/i18n/en/expectations.js';
import { enPseudocode } from '../../src/i18n/en/pseudocode.js';
import { enFaultControls } from '../../src/i18n/en/fault-controls.js';
import { enGlossary } from '../../src/i18n/en/glossary.js';
import { enHelp } from '../../src/i18n/en/help.js';
import { enTraceFindings } from '../../src/i18n/en/trace-findings.js';
import { enBugLab } from '../../src/i18n/en/bug-lab.js';
import { enLessonUi } from '../../src/i18n/en/lesson-ui.js';
import { enLogExercise } from '../../src/i18n/en/log-exercise.js';
import { enLogSheet } from '../../src/i18n/en/log-sheet.js';
import { enLiveCluster } from '../../src/i18n/en/live-cluster.js';
import { en } from '../../src/i18n/en/words.js';
import { enPictureExport } from '../../src/i18n/en/picture-export.js';
import { enPredict } from '../../src/i18n/en/predict.js';
import { enPresenter } from '../../src/i18n/en/presenter.js';
import { enFileProblems } from '../../src/i18n/en/file-problems.js';
import { enViolationProof } from '../../src/i18n/en/violation-proof.js';
import { enTraceReport } from '../../src/i18n/en/trace-report.js';
import { enScenarios } from '../../src/i18n/en/scenarios.js';
import { enClusterSetup } from '../../src/i18n/en/cluster-setup.js';
import { enShare } from '../../src/i18n/en/share.js';
import { enNodeKnowledge } from '../../src/i18n/en/node-knowledge.js';
import { enSpaceTime } from '../../src/i18n/en/space-time.js';
import { enMessageDescriptions } from '../../src/i18n/en/message-descriptions.js';
import { enMessageDetails } from '../../src/i18n/en/message-details.js';
import type { GreetingPhrase } from '../../src/i18n/describe/greeting.js';
import type { HeadlinePhrase } from '../../src/i18n/format-headlines.js';
import { formatPhrase, type PhraseTemplates } from '../../src/i18n/phrases.js';
import { ANY_VALUE, textPattern } from './text-pattern.js';
import { enVotes } from '../../src/i18n/en/votes.js';

/**
 * The English text of the page, for tests. A test names a text by its place in the language files, so rewording a text changes no
 * test:
 *
 *     page.getByRole('button', { name: words.page.actions.names.crash })     // "Crash"
 *     page.getByText(words.page.actions.restart('S1'))                        // "Restart S1"
 *     page.getByText(words.lesson.runs)
 *
 * `factPattern` and `situationPattern` find a headline by its key in `en/headlines`. A value that is left out can be anything:
 *
 *     expect(app.headline).toContainText(factPattern('wins', { node: 'S3', term: 1 }))     // "S3 leads term 1 with 2 of 3 votes."
 *
 * `words.page` is the text of the first screen; the others are named after their files in `src/i18n/en`. A lesson's own text is in its
 * file: `lessonTitle('majority')`.
 */
export const words = {
  capabilityLabels: enCapabilityLabels,
  members: enMembershipChange,
  logSheet: enLogSheet,
  log: enLogAnnotations,
  votes: enVotes,
  inspector: enNodeInspector,
  feed: enStory,
  ruleNames: enRuleNames,
  clients: enClientStatus,
  messageDescriptions: enMessageDescriptions,
  page: en,
  branches: enBranches,
  causes: enCauses,
  expectations: enExpectations,
  pseudocode: enPseudocode,
  faults: enFaultControls,
  glossary: enGlossary,
  help: enHelp,
  judge: enTraceFindings,
  bugLab: enBugLab,
  lesson: enLessonUi,
  exercise: enLogExercise,
  attached: enLiveCluster,
  export: enPictureExport,
  predict: enPredict,
  presenter: enPresenter,
  fileProblems: enFileProblems,
  violationProof: enViolationProof,
  traceReport: enTraceReport,
  scenarios: enScenarios,
  settings: enClusterSetup,
  share: enShare,
  nodeKnowledge: enNodeKnowledge,
  spaceTime: enSpaceTime,
  messageDetails: enMessageDetails,
};

interface LessonFile {
  readonly title: { readonly en: string };
  readonly steps: readonly { readonly do?: { readonly en: string } }[];
}

const readLesson = (name: string) =>
  JSON.parse(readFileSync(`src/teaching/scenarios/lessons/${name}.json`, 'utf8')) as LessonFile;

/** The English title of a lesson in the course. */
export const lessonTitle = (name: string): string => readLesson(name).title.en;

/** The English text on a step's button in the lesson's first run. Steps count from 1. */
export const lessonActionLabel = (name: string, step: number): string =>
  readLesson(name).steps[step - 1]?.do?.en ?? '';

/** The English text for a key, as a pattern. */
function patternOf(
  table: PhraseTemplates,
  key: string,
  values: Readonly<Record<string, string | number>>,
): RegExp {
  // A clause is about one server, unless the test says otherwise.
  const given: typeof values = { servers: 1, ...values };
  const all = new Proxy(given, { get: (known, name: string) => known[name] ?? ANY_VALUE });
  return textPattern(formatPhrase(table, { text: key, values: all }));
}

/** The text of a fact. */
export const factPattern = (key: HeadlinePhrase['text'], values = {}): RegExp =>
  patternOf(en.facts, key, values);

/** The headline of one server's vote. */
export function votePattern({
  node = ANY_VALUE,
  candidate = ANY_VALUE,
  term = ANY_VALUE,
}: { node?: string; candidate?: string; term?: number } = {}): RegExp {
  return factPattern('votes-for', { node, candidate, term });
}

/** A text about several events, or about an obstacle. */
export const spanPattern = (key: HeadlinePhrase['text'], values = {}): RegExp =>
  patternOf(en.facts, key, values);

/** The text of a situation. */
export const situationPattern = (key: HeadlinePhrase['text'], values = {}): RegExp =>
  patternOf(en.facts, key, values);

/** A text that opens an episode. */
export const openingPattern = (key: HeadlinePhrase['text'], values = {}): RegExp =>
  patternOf(en.facts, key, values);
export const actionPattern = (key: HeadlinePhrase['text'], values = {}): RegExp =>
  patternOf(en.facts, key, values);
export const sideEffectPattern = (key: HeadlinePhrase['text'], values = {}): RegExp =>
  patternOf(en.facts, key, values);

/** A text about the result of an election, a fault or a request. */
export const outcomePattern = (key: HeadlinePhrase['text'], values = {}): RegExp =>
  patternOf(en.facts, key, values);

/** A text for newcomers. */
export const greetingPattern = (key: GreetingPhrase['text'], values = {}): RegExp =>
  patternOf(en.greeting.story, key, values);
