import { hiddenPagePartsAt } from '../../../teaching/scenarios/hidden-page-parts.js';
import type { ActiveLessonStep } from './lesson-runner.js';

/** What stands beside a step's text. The last two show both diagrams, and name the one that gets more room. */
export type StepPicture = 'none' | 'figure' | 'only-cluster' | 'cluster' | 'logs';

export const showsRun = (picture: StepPicture): boolean =>
  picture !== 'none' && picture !== 'figure';

/** Chooses the picture of a step. The diagrams keep their sizes from the step's question to its outcome. */
export function pictureOfStep(current: ActiveLessonStep | null): StepPicture {
  if (current === null) return 'cluster';
  const { lesson, step, progress, phase, hasPlayedOn } = current;
  if (phase !== 'other-branch') {
    if (lesson.test) return 'none';
    // The run could give the answer away, so it replaces the figure only when there is something to watch.
    const isWatched = hasPlayedOn && (phase === 'running' || phase === 'complete');
    if (step.figure !== undefined && !isWatched) return 'figure';
  }
  if (hiddenPagePartsAt(lesson, progress.step).includes('log')) return 'only-cluster';
  const isAboutEntries = [step.about, step.seenAbout].some(
    (target) => target !== undefined && ('entry' in target || 'index' in target),
  );
  return isAboutEntries && step.bet !== true ? 'logs' : 'cluster';
}
