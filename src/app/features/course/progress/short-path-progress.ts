/* The short path stores nothing of its own. Its progress is computed from the progress in its lessons. */
import { sum } from 'd3';
import { LESSON_LOADERS } from '../../../../teaching/scenarios/lesson-loaders.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { SHORT_PATH } from '../../../../teaching/scenarios/short-path.js';
import { furthestStepReached, loadLessonProgress, saveCurrentStep } from './progress-storage.js';
import { isLessonFinished, loadLessonFile } from './syllabus.js';

/** A step of a lesson. `step` counts from 0. */
export interface LessonPosition {
  readonly runDescription: RunDescription;
  readonly step: number;
}

let lessonsPromise: Promise<readonly RunDescription[]> | null = null;

/** The lessons of the short path in order, fetched once. */
export function loadShortPathLessons(): Promise<readonly RunDescription[]> {
  return (lessonsPromise ??= Promise.all(
    SHORT_PATH.map(async ({ lesson }) => ({
      ...(await loadLessonFile(LESSON_LOADERS[lesson])),
      isOnShortPath: true,
    })),
  ));
}

/** Returns a lesson's index in `SHORT_PATH`, or -1 if the learner does not take it as a part of the short path. */
export const shortPathIndexOf = ({ isOnShortPath, lesson }: RunDescription): number =>
  isOnShortPath === true ? SHORT_PATH.findIndex((row) => row.lesson === lesson?.name) : -1;

/** Returns how many of a lesson's first steps are on the short path. This is 0 for a lesson that is taken by itself. */
export const countEssentialSteps = (runDescription: RunDescription): number =>
  SHORT_PATH[shortPathIndexOf(runDescription)]?.lastStep ?? 0;

const countStepsBefore = (lessonIndex: number): number =>
  sum(SHORT_PATH.slice(0, lessonIndex), ({ lastStep }) => lastStep);

export const SHORT_PATH_STEP_COUNT = countStepsBefore(SHORT_PATH.length);

/** Returns the number of a step within the whole short path, from 1. Returns null if the step is not on the path. */
export function shortPathStepNumber({ runDescription, step }: LessonPosition): number | null {
  if (step >= countEssentialSteps(runDescription)) return null;
  return countStepsBefore(shortPathIndexOf(runDescription)) + step + 1;
}

/** Returns the step at which the learner continues the short path, or undefined if they have finished it. */
export function findShortPathPosition(
  lessons: readonly RunDescription[],
): LessonPosition | undefined {
  const runDescription = lessons.find(
    (one) => !isLessonFinished(one) && furthestStepReached(one) < countEssentialSteps(one),
  );
  return runDescription && { runDescription, step: loadLessonProgress(runDescription).step };
}

/** Records that a lesson's essential steps are done, so that the whole lesson continues after the steps taken so far. */
export function saveEssentialStepsDone(runDescription: RunDescription): void {
  const step = Math.max(furthestStepReached(runDescription), countEssentialSteps(runDescription));
  saveCurrentStep(runDescription, step);
}
