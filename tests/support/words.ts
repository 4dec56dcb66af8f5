import { enFeed } from '../../src/i18n/en/feed.js';
import { enOperations } from '../../src/i18n/en/operations.js';
import { enMembers } from '../../src/i18n/en/members.js';
import { enLog } from '../../src/i18n/en/log.js';
import { enInspector } from '../../src/i18n/en/inspector.js';
import { enClients } from '../../src/i18n/en/clients.js';
import { readFileSync } from 'node:fs';
import { enBranches } from '../../src/i18n/en/branches.js';
import { enCauses } from '../../src/i18n/en/causes.js';
import { enClaims } from '../../src/i18n/en/claims.js';
import { enCode } from '../../src/i18n/en/code.js';
import { enFaults } from '../../src/i18n/en/faults.js';
import { enFields } from '../../src/i18n/en/fields.js';
import { enGoTo } from '../../src/i18n/en/go-to.js';
import { enGuide } from '../../src/i18n/en/guide.js';
import { enJudge } from '../../src/i18n/en/judge.js';
import { enLab } from '../../src/i18n/en/lab.js';
import { enLesson } from '../../src/i18n/en/lesson.js';
import { enLive } from '../../src/i18n/en/live.js';
import { en } from '../../src/i18n/en/messages.js';
import { enPicture } from '../../src/i18n/en/picture.js';
import { enPredict } from '../../src/i18n/en/predict.js';
import { enPresenting } from '../../src/i18n/en/presenting.js';
import { enProblems } from '../../src/i18n/en/problems.js';
import { enProof } from '../../src/i18n/en/proof.js';
import { enRecorded } from '../../src/i18n/en/recorded.js';
import { enScenarios } from '../../src/i18n/en/scenarios.js';
import { enSettings } from '../../src/i18n/en/settings.js';
import { enShare } from '../../src/i18n/en/share.js';
import { enSight } from '../../src/i18n/en/sight.js';
import { enSpaceTime } from '../../src/i18n/en/space-time.js';
import { enVerbs } from '../../src/i18n/en/verbs.js';
import { enWhy } from '../../src/i18n/en/why.js';
import type { FactSaying, SituationSaying, ViolationSaying } from '../../src/i18n/facts.js';
import type { GreetingSaying } from '../../src/i18n/describe/greeting.js';
import { inWords, type Texts } from '../../src/i18n/texts.js';
import { ANY, like } from './like.js';

/**
 * The English text of the page, for tests. A test names a text by its place in the language files, so rewording a text changes no
 * test:
 *
 *     page.getByRole('button', { name: words.page.actions.names.crash })     // "Crash"
 *     page.getByText(words.page.actions.crashLeader('S1'))             // "Crash S1, the leader"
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
  operations: enOperations,
  members: enMembers,
  log: enLog,
  inspector: enInspector,
  feed: enFeed,
  clients: enClients,
  verbs: enVerbs,
  page: en,
  branches: enBranches,
  causes: enCauses,
  claims: enClaims,
  code: enCode,
  faults: enFaults,
  fields: enFields,
  goTo: enGoTo,
  guide: enGuide,
  judge: enJudge,
  lab: enLab,
  lesson: enLesson,
  live: enLive,
  picture: enPicture,
  predict: enPredict,
  presenting: enPresenting,
  problems: enProblems,
  proof: enProof,
  recorded: enRecorded,
  scenarios: enScenarios,
  settings: enSettings,
  share: enShare,
  sight: enSight,
  spaceTime: enSpaceTime,
  why: enWhy,
};

interface LessonFile {
  readonly title: { readonly en: string };
  readonly steps: readonly { readonly do?: { readonly en: string } }[];
}

const lessonIn = (name: string) =>
  JSON.parse(readFileSync(`src/teaching/scenarios/lessons/${name}.json`, 'utf8')) as LessonFile;

/** The English title of a lesson in the course. */
export const titleOfLesson = (name: string): string => lessonIn(name).title.en;

/** The English text on a step's button in the lesson's first run. Steps count from 1. */
export const deedOfLesson = (name: string, step: number): string =>
  lessonIn(name).steps[step - 1]?.do?.en ?? '';

/** The English text for a key, as a pattern. */
function patternOf(
  language: Texts,
  key: string,
  values: Readonly<Record<string, string | number>>,
): RegExp {
  const all = new Proxy(values, { get: (given, name: string) => given[name] ?? ANY });
  return like(inWords(language, { text: key, values: all }));
}

/** The text of a fact. */
export const caption = (key: (FactSaying | ViolationSaying)['text'], values = {}): RegExp =>
  patternOf(en.facts, key, values);

/** The text of a situation. */
export const situation = (key: SituationSaying['text'], values = {}): RegExp =>
  patternOf(en.facts, key, values);

/** A text for newcomers. */
export const greeting = (key: GreetingSaying['text'], values = {}): RegExp =>
  patternOf(en.greeting.now, key, values);
