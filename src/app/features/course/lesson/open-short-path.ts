import { SHORT_PATH } from '../../../../teaching/scenarios/short-path.js';
import { lessonProgressOf } from '../../../store/state/app-state.js';
import type { Raftarium } from '../../../store/store.js';
import {
  countEssentialSteps,
  findShortPathPosition,
  loadShortPathLessons,
  shortPathIndexOf,
} from '../progress/short-path-progress.js';
import { continueShortPath, openLessonStep } from './lesson-runner.js';
import { resumeLessonStep } from './open-lesson.js';

/**
 * Continues the short path where the learner stopped. A finished path opens at its summary, except in presenter mode,
 * where it starts over.
 */
export async function openShortPath(raftarium: Raftarium): Promise<void> {
  const lessons = await loadShortPathLessons();
  const position = findShortPathPosition(lessons);
  const last = lessons.at(-1);
  if (position !== undefined) resumeLessonStep(raftarium, position.runDescription);
  else if (raftarium.store.getState().presenting) await restartShortPath(raftarium);
  else if (last !== undefined) {
    // Exit leads from the summary to this step, whose menu has all the others.
    openLessonStep(raftarium, last, countEssentialSteps(last) - 1);
    await continueShortPath(raftarium, last);
  }
}

/** Opens the first step of the short path. The saved answers stay. */
export async function restartShortPath(raftarium: Raftarium): Promise<void> {
  const [first] = await loadShortPathLessons();
  if (first !== undefined) openLessonStep(raftarium, first, 0);
}

/** Puts a lesson that was restored after a reload back on the short path, which its saved file does not mention. */
export function rejoinShortPath(raftarium: Raftarium): void {
  const { runDescription: restored, tool } = raftarium.store.getState();
  const runDescription = restored && { ...restored, isOnShortPath: true };
  if (runDescription === null || shortPathIndexOf(runDescription) === -1) return;
  raftarium.setRunDescription(runDescription);
  // This is the step that was saved when the summary opened.
  const isAtSummary =
    shortPathIndexOf(runDescription) === SHORT_PATH.length - 1 &&
    lessonProgressOf(tool)?.step === countEssentialSteps(runDescription);
  if (isAtSummary) raftarium.toggleSheet('summary');
}
