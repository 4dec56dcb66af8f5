import { formatUntrustedName, findSimilarName } from '../../../../core/history/did-you-mean.js';
import {
  LESSON_LOADERS,
  QUESTION_SET_LOADERS,
  COURSE_EXAM_LOADERS,
} from '../../../../teaching/scenarios/lesson-loaders.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import type { Raftarium } from '../../../store/store.js';
import { openGoalWhenLoaded } from './goal-loader.js';
import { goalOfferedBy } from './offered-goal.js';
import { loadGoalAttempt, saveGoalAttempt } from './goal-storage.js';
import { continueOrRestartLesson, resumeLessonStep } from './open-lesson.js';
import { loadLessonFile } from '../progress/syllabus.js';

/** Returns to where the learner left a lesson: the attempt at its goal if one was open in this tab, or else the step. */
export function resumeLesson(raftarium: Raftarium, runDescription: RunDescription): void {
  const goal = goalOfferedBy(raftarium.store.getState(), runDescription);
  const attempt = goal && loadGoalAttempt(goal);
  resumeLessonStep(raftarium, runDescription);
  if (goal === undefined || attempt === undefined) return;
  // Opening a step ends an attempt, but the page can be reloaded again before the goal's code has arrived.
  saveGoalAttempt(goal, attempt);
  void openGoalWhenLoaded(raftarium, goal, attempt);
}

/**
 * Resumes a built-in lesson. In presenter mode, a finished one starts over instead. For an unknown
 * name, it shows an error and returns false.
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
