import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import {
  findIneffectiveSettings,
  validateLesson,
  type LessonStepProblem,
} from '../../../../teaching/scenarios/validate-lesson.js';
import type { Raftarium } from '../../../store/store.js';
import { countLessonSteps, cachedStepRanges } from '../progress/step-lookup.js';
import { loadLessonProgress } from '../progress/load-progress.js';
import { savedAnswerIndex } from '../progress/progress-storage.js';
import {
  activeStepAtPlayhead,
  answerLessonQuestion,
  openLessonStep,
  seekOnBranch,
} from './lesson-runner.js';

/** Continues a lesson where the learner stopped, or at its first step if they reached its last. */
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

/** Continues a lesson that the user has chosen. A finished one opens at its result, except for an audience. */
export function openChosenLesson(raftarium: Raftarium, runDescription: RunDescription): void {
  if (raftarium.store.getState().presenting) continueOrRestartLesson(raftarium, runDescription);
  else if (loadLessonProgress(runDescription).sawResult)
    openLessonResult(raftarium, runDescription);
  else resumeLessonStep(raftarium, runDescription);
}

export function openLessonResult(raftarium: Raftarium, runDescription: RunDescription): void {
  const { lesson } = runDescription;
  if (lesson !== undefined)
    resumeLessonStep(raftarium, runDescription, countLessonSteps(lesson) - 1);
}

/** Opens a step with its saved answer. By default, that is the step at which the learner left the lesson. */
export function resumeLessonStep(
  raftarium: Raftarium,
  runDescription: RunDescription,
  requestedStep: number = loadLessonProgress(runDescription).step,
): void {
  const { sawResult = false } = loadLessonProgress(runDescription);
  openLessonStep(raftarium, runDescription, requestedStep);
  const current = activeStepAtPlayhead(raftarium);
  // Do not restore saved answers in presenter mode, because the class would see the answers from the lecturer's
  // rehearsal.
  if (current === null || raftarium.store.getState().presenting) return;
  const { lesson, progress, range, phase } = current;
  const isLastStep = progress.step === countLessonSteps(lesson) - 1;
  // Do not resubmit a saved answer in the middle of a test. The learner can still change it, and the question only
  // highlights it.
  if (lesson.test && !isLastStep) return;
  const answer = savedAnswerIndex(runDescription, progress.step);
  if (phase === 'awaiting-answer') {
    if (answer === undefined) return;
    answerLessonQuestion(raftarium, answer);
  }
  if ((answer !== undefined && range.acts === null) || (isLastStep && sawResult))
    seekOnBranch(raftarium, progress.path, range.ends);
}
