import { use } from 'react';
import type { LessonResult } from '../../../../formats/lesson-result.js';
import { formatExerciseTitle, logExerciseWords } from '../../../../i18n/catalogs/log-exercise.js';
import { scenarioTitle, scenarioWords } from '../../../../i18n/catalogs/scenarios.js';
import { parseAssignment } from '../../../../teaching/log-questions/exercises/exercise-assignment.js';
import { SCENARIO_NAMES } from '../../../../teaching/scenarios/scenario-names.js';
import { useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import {
  numberSubmissions,
  findChallengeMismatches,
  findLessonOfResult,
  describeAnswers,
  findStudentWithSameRun,
  type NumberedSubmission,
  type QuestionAndAnswerText,
} from './analyze-student-results.js';
import { withCorrectAnswerTexts } from './class-summary.js';
import { describeExerciseAnswers } from './describe-exercise-answers.js';
import type { ParsedResults } from './parse-results.js';
import { loadBuiltInLessons, loadCourseTests } from '../../course/progress/syllabus.js';
import { useLessonWords, useLocalizer } from '../../../ui/use-lesson-words.js';

/**
 * Matches the generated name of an untitled lesson. The results table shows such a lesson's first question as the
 * title.
 */
const UNTITLED_LESSON = /^(untitled-\w+)?$/;

/** A submitted result, ready to be shown. */
export interface ResultRow extends NumberedSubmission {
  /** The assignment's name as students saw it. */
  readonly heading: string;
  /** The assignment's name and version in the CSV file. */
  readonly title: string;
  readonly answers: readonly QuestionAndAnswerText[];
  readonly note: string | null;
}

export function useResultRows({ submissions, original }: ParsedResults): readonly ResultRow[] {
  const words = useLessonWords().check;
  const exerciseWords = useLocalizedCatalog(logExerciseWords);
  const scenarios = useLocalizedCatalog(scenarioWords);
  const localize = useLocalizer();
  // Also look up texts in the custom lesson that is open, because results in the oldest format contain no texts.
  const openDescription = useAppState(({ runDescription }) => runDescription);
  const runDescriptions = [
    ...use(loadBuiltInLessons()),
    ...use(loadCourseTests()),
    ...(openDescription === null ? [] : [openDescription]),
  ];
  function headingOf({ about, exercise, run, version = '' }: LessonResult, title: string): string {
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
    if (!UNTITLED_LESSON.test(about)) return title;
    const { untitledLesson } = scenarios.card;
    return title === about ? untitledLesson : words.withFirstQuestion(untitledLesson, title);
  }
  const mismatches = findChallengeMismatches(submissions, original);
  const rows = numberSubmissions(submissions).map((submission) => {
    const { result, solution, line, number, countWithName, ownership = 'own' } = submission;
    const { about, run, version, restarts, exercise } = result;
    const runDescription = findLessonOfResult(result, runDescriptions);
    const title =
      exercise === undefined
        ? localize(runDescription?.title ?? result.title ?? about)
        : exerciseWords.title;
    const copiedFrom = findStudentWithSameRun(submission, submissions);
    const mismatch = mismatches.get(line);
    const notes = [
      restarts !== undefined && words.restarted(restarts),
      countWithName > 1 && words.sameName(number, countWithName),
      run !== null && solution?.steps == null && words.notDone,
      solution?.steps === null &&
        (solution.voidedBy ? scenarios.card.voidReasons[solution.voidedBy] : words.goalMissed),
      copiedFrom !== null && words.copied(copiedFrom),
      mismatch !== undefined && words[mismatch],
      ownership !== 'own' && exerciseWords.check[ownership],
    ].filter((note) => note !== false);
    return {
      ...submission,
      heading: headingOf(result, title),
      title: version === undefined ? title : words.version(title, version),
      answers:
        exercise === undefined
          ? describeAnswers(result, runDescription, localize, words)
          : describeExerciseAnswers(result, exerciseWords),
      note: notes.length === 0 ? null : notes.join(', '),
    };
  });
  return withCorrectAnswerTexts(rows);
}
