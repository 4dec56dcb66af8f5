import { legible, nearestOf } from '../../../core/history/did-you-mean.js';
import type { Subject } from '../../../teaching/scenarios/document.js';
import { faultsIn, type StepFault } from '../../../teaching/scenarios/validate-lesson.js';
import { lessons, questions, tests } from '../../../teaching/scenarios/lessons.js';
import { opening } from '../../store/default-run.js';
import type { Raftarium } from '../../store/store.js';
import { stepsIn, stretchesIn } from './places.js';
import { progressIn } from './progress.js';
import { courseOf, fetchedBy, nextOf } from './syllabus.js';
import { takeStep } from './lesson-runner.js';

/** Opens the first unfinished lesson, or the first one if all are finished. */
export async function takeCourse(raftarium: Raftarium): Promise<void> {
  const all = await courseOf();
  const next = nextOf(all) ?? all[0];
  if (next !== undefined) takeUp(raftarium, next);
}

/** Continues a lesson where the learner stopped. A finished one starts over. */
export function takeUp(raftarium: Raftarium, subject: Subject): void {
  const { step } = progressIn(subject);
  const isOver = subject.lesson !== undefined && step >= stepsIn(subject.lesson) - 1;
  takeStep(raftarium, subject, isOver ? 0 : step);
}

/** All problems with a lesson that was opened from a file. */
export const faultsOfOwn = ({ lesson }: Subject): readonly StepFault[] =>
  lesson === undefined ? [] : faultsIn(lesson, stretchesIn);

/** Returns to the step at which the learner left a lesson, even if it was the last one. */
export function resume(raftarium: Raftarium, subject: Subject): void {
  takeStep(raftarium, subject, progressIn(subject).step);
}

/** Leaves a lesson for the user's own run. */
export function leave(raftarium: Raftarium): void {
  if (raftarium.store.getState().before === null) raftarium.begin(opening);
  else raftarium.comeBack();
  raftarium.turnTo('log');
}

/** For an unknown name, shows an error and returns false. */
export async function takeNamed(raftarium: Raftarium, name: string): Promise<boolean> {
  const all = { ...lessons, ...tests, ...questions };
  const known = Object.entries(all).find(([one]) => one === name);
  const nearest = nearestOf(name, Object.keys(all));
  if (known === undefined) raftarium.complain([{ kind: 'unknown', path: legible(name), nearest }]);
  else takeUp(raftarium, await fetchedBy(known[1]));
  return known !== undefined;
}
