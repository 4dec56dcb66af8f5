import { formatUntrustedName, findSimilarName } from '../../../core/history/did-you-mean.js';
import type { RunDescription } from '../../../teaching/scenarios/run-description.js';
import {
  validateLesson,
  type LessonStepProblem,
} from '../../../teaching/scenarios/validate-lesson.js';
import {
  LESSON_LOADERS,
  QUESTION_SET_LOADERS,
  COURSE_EXAM_LOADERS,
} from '../../../teaching/scenarios/lesson-loaders.js';
import type { Raftarium } from '../../store/store.js';
import { goalOfferedBy, openGoalWhenLoaded } from './goal-loader.js';
import { loadGoalAttempt } from './goal-storage.js';
import { countLessonSteps, cachedStepRanges } from './step-lookup.js';
import { loadLessonProgress, savedAnswerIndex } from './progress-storage.js';
import { loadLessonFile } from './syllabus.js';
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

/** Returns to where the learner left a lesson: the attempt at its goal if one was open in this tab, or else the step. */
export function resumeLesson(raftarium: Raftarium, runDescription: RunDescription): void {
  const goal = goalOfferedBy(raftarium.store.getState(), runDescription);
  const attempt = goal && loadGoalAttempt(goal);
  resumeLessonStep(raftarium, runDescription);
  if (goal && attempt) void openGoalWhenLoaded(raftarium, goal, attempt);
}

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

/**
 * Resumes a built-in lesson. In presenter mode, a finished lesson starts over instead. For an unknown name, it shows an
 * error and returns false.
 */
export async function openLessonByName(raftarium: Raftarium, name: string): Promise<boolean> {
  const loaders = { ...LESSON_LOADERS, ...COURSE_EXAM_LOADERS, ...QUESTION_SET_LOADERS };
  const entry = Object.entries(loaders).find(([one]) => one === name);
  const nearest = findSimilarName(name, Object.keys(loaders));
  const open = raftarium.store.getState().presenting ? continueOrRestartLesson : resumeLesson;
  if (entry === undefined)
    raftarium.showProblems([{ kind: 'unknown', path: formatUntrustedName(name), nearest }]);
  else open(raftarium, await loadLessonFile(entry[1]));
  return entry !== undefined;
}
