import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import {
  findIneffectiveSettings,
  validateLesson,
  type LessonStepProblem,
} from '../../../../teaching/scenarios/validate-lesson.js';
import type { Raftarium } from '../../../store/store.js';
import { countLessonSteps, cachedStepRanges } from '../progress/step-lookup.js';
import { loadLessonProgress, savedAnswerIndex } from '../progress/progress-storage.js';
import {
  activeStepAtPlayhead,
  answerLessonQuestion,
  openLessonStep,
  seekOnBranch,
} from './lesson-runner.js';

/** Continues a lesson where the learner stopped. A finished one starts over. */
export function continueOrRestartLesson(
  raftarium: Raftarium,
  runDescription: RunDescription,
): void {
  const { step } = loadLessonProgress(runDescription);
  const isFinished =
    runDescription.lesson !== undefined && step >= countLessonSteps(runDescription.lesson) - 1;
  if (isFinished) openLessonStep(raftarium, runDescription, 0);
  else resumeLessonStep(raftarium, runDescription);
}

/** All problems with a lesson that was opened from a file. */
export const findCustomLessonProblems = ({
  lesson,
}: RunDescription): readonly LessonStepProblem[] =>
  lesson === undefined ? [] : validateLesson(lesson, cachedStepRanges);

/** The problems with a lesson from a file, and then its settings that have no effect. */
export const findLessonFileNotes = (
  runDescription: RunDescription,
): readonly LessonStepProblem[] => [
  ...findCustomLessonProblems(runDescription),
  ...(runDescription.lesson === undefined ? [] : findIneffectiveSettings(runDescription.lesson)),
];

/** Returns to the step at which the learner left a lesson, with its answer. A finished lesson opens at its result. */
export function resumeLessonStep(raftarium: Raftarium, runDescription: RunDescription): void {
  const { step, sawResult = false } = loadLessonProgress(runDescription);
  openLessonStep(raftarium, runDescription, step);
  const current = activeStepAtPlayhead(raftarium);
  // Do not restore saved answers in presenter mode, because the class would see the answers from the lecturer's
  // rehearsal.
  if (current === null || raftarium.store.getState().presenting) return;
  const { lesson, progress, range, phase } = current;
  const isLastStep = step === countLessonSteps(lesson) - 1;
  // Do not resubmit a saved answer in the middle of a test. The learner can still change it, and the question only
  // highlights it.
  if (lesson.test && !isLastStep) return;
  const hasQuestion = phase === 'awaiting-answer';
  if (hasQuestion) {
    const answer = savedAnswerIndex(runDescription, step);
    if (answer === undefined) return;
    answerLessonQuestion(raftarium, answer);
  }
  if ((hasQuestion && range.acts === null) || (isLastStep && sawResult))
    seekOnBranch(raftarium, progress.path, range.ends);
}
