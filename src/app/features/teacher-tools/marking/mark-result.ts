import { emptyProgress } from '../../../../formats/lesson-progress.js';
import type { LessonResult } from '../../../../formats/lesson-result.js';
import { formatExerciseTitle } from '../../../../i18n/catalogs/log-exercise.js';
import { scenarioTitle } from '../../../../i18n/catalogs/scenarios.js';
import type { LessonWords } from '../../../../i18n/en/lesson-ui.js';
import type { LogExerciseWords } from '../../../../i18n/en/log-exercise.js';
import type { ScenarioWords } from '../../../../i18n/en/scenarios.js';
import type { Language } from '../../../../i18n/languages.js';
import { localizeText } from '../../../../i18n/localized-text.js';
import {
  normalizeName,
  parseAssignment,
} from '../../../../teaching/log-questions/exercises/exercise-assignment.js';
import type { LocalizedText } from '../../../../teaching/scenarios/localized-text.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { SCENARIO_NAMES } from '../../../../teaching/scenarios/scenario-names.js';
import { buildLessonResult } from '../../course/submit-result/build-result.js';
import {
  describeAnswers,
  findLessonOfResult,
  isWordingUnknown,
  type CheckedSubmission,
  type QuestionAndAnswerText,
} from './analyze-student-results.js';
import { describeExerciseAnswers } from './describe-exercise-answers.js';

/** The texts and lessons of the teacher's page. */
export interface MarkingContext {
  readonly language: Language;
  readonly words: LessonWords['check'];
  readonly exerciseWords: LogExerciseWords;
  readonly scenarios: ScenarioWords;
  readonly lessons: readonly RunDescription[];
}

/** All that can be said about a submission without looking at the others. */
export interface MarkedResult extends CheckedSubmission {
  /** The assignment's name as students saw it. */
  readonly heading: string;
  /** The assignment's name in the CSV file. */
  readonly title: string;
  /** The version as the page names it, unless it tells the teacher nothing. */
  readonly versionLabel: string | undefined;
  readonly answers: readonly QuestionAndAnswerText[];
  readonly isWordingUnknown: boolean;
  readonly notes: readonly string[];
  readonly answerKey: string;
  readonly assignmentKey: string;
}

/** Identifies a lesson, challenge or exercise, with the questions that count and their correct answers. */
const keyIdsOf = ({ about, run, choices }: LessonResult): string =>
  JSON.stringify([
    normalizeName(about),
    // A challenge may have the name of a lesson.
    run === null,
    choices
      .map(({ id, correct }) => `${id}:${correct.toSorted((a, b) => a - b).join()}`)
      .toSorted(),
  ]);

/** Adds the version to the answer key. Versions of a built-in lesson that ask the same questions count as one. */
export const assignmentKeyOf = (result: LessonResult, answerKey = keyIdsOf(result)): string =>
  `${answerKey} ${normalizeName(result.sameAsVersion ?? result.version ?? '')}`;

function headingOf(
  { about, exercise, run, isUntitled, version = '' }: LessonResult,
  title: string,
  { words, exerciseWords, scenarios }: MarkingContext,
): string {
  if (exercise !== undefined) {
    const assignment = parseAssignment(version);
    return assignment === null
      ? words.version(title, version)
      : formatExerciseTitle(exerciseWords, assignment);
  }
  if (run !== null) {
    const challenge = SCENARIO_NAMES.find((name) => name === about);
    return challenge === undefined ? title : scenarioTitle(challenge, scenarios);
  }
  if (!isUntitled) return title;
  const { untitledLesson } = scenarios.card;
  return title === about ? untitledLesson : words.withFirstQuestion(untitledLesson, title);
}

function markResult(submission: CheckedSubmission, context: MarkingContext): MarkedResult {
  const { language, words, exerciseWords, scenarios, lessons } = context;
  const localize = (wording: LocalizedText) => localizeText(wording, language);
  const { result, solution, ownership = 'own' } = submission;
  const { about, run, version, restarts, exercise } = result;
  const lesson = findLessonOfResult(result, lessons);
  const title =
    exercise === undefined ? localize(lesson?.title ?? result.title ?? about) : exerciseWords.title;
  // A lesson's first version has no label of its own.
  const versionLabel = version ?? (lesson?.version === undefined ? undefined : '1');
  // An exercise's heading already identifies its version, and the editor labels every new lesson as version 1.
  const isLabelled = exercise === undefined && (result.title === undefined || version !== '1');
  const answerKey = keyIdsOf(result);
  return {
    ...submission,
    heading: headingOf(result, title, context),
    title,
    versionLabel: isLabelled ? versionLabel : undefined,
    answers:
      exercise === undefined
        ? describeAnswers(result, lesson, localize, words)
        : describeExerciseAnswers(result, exerciseWords),
    isWordingUnknown: isWordingUnknown(result, lesson),
    notes: [
      restarts !== undefined && words.restarted(restarts),
      run !== null && solution?.steps == null && words.notDone,
      solution?.steps === null &&
        (solution.voidedBy ? scenarios.card.voidReasons[solution.voidedBy] : words.goalMissed),
      ownership !== 'own' && exerciseWords.check[ownership],
    ].filter((note) => note !== false),
    answerKey,
    assignmentKey: assignmentKeyOf(result, answerKey),
  };
}

/** Returns a function that marks each submission only once. */
export function createResultMarker(
  context: MarkingContext,
): (submission: CheckedSubmission) => MarkedResult {
  const cache = new WeakMap<CheckedSubmission, MarkedResult>();
  return (submission) => {
    const marked = cache.get(submission) ?? markResult(submission, context);
    cache.set(submission, marked);
    return marked;
  };
}

/** Marks a blank result of the lesson that the teacher has open, which gives its answer key. */
export function markOpenLesson(
  open: RunDescription | null | undefined,
  language: Language,
  mark: (submission: CheckedSubmission) => MarkedResult,
): MarkedResult | undefined {
  if (open?.lesson === undefined) return undefined;
  const blank = buildLessonResult(open, (text) => localizeText(text, language), emptyProgress());
  return mark({ line: '', result: { ...blank, studentName: '' }, solution: null });
}
