import { FIGURE_MARKS, type FigureMarks } from '../../../../teaching/scenarios/figure-marks.js';
import { hiddenPagePartsAt } from '../../../../teaching/scenarios/hidden-page-parts.js';
import {
  ENDING_STEP,
  type RunDescription,
} from '../../../../teaching/scenarios/run-description.js';
import { questionsOf } from '../progress/lesson-id.js';
import { progressKeyOf } from '../progress/load-progress.js';
import type { ActiveLessonStep } from './lesson-runner.js';

/** What stands beside a step's text. */
export type StepPicture = 'none' | 'figure' | 'only-cluster' | 'diagrams';

export const showsRun = (picture: StepPicture): boolean =>
  picture !== 'none' && picture !== 'figure';

/** Chooses the picture of a step. The diagrams keep their sizes from the step's question to its outcome. */
export function pictureOfStep(current: ActiveLessonStep | null): StepPicture {
  if (current === null) return 'diagrams';
  const { lesson, step, progress, phase, hasPlayedOn } = current;
  if (phase !== 'other-branch') {
    if (lesson.test || step === ENDING_STEP) return 'none';
    // The run could give the answer away, so it replaces the figure only when there is something to watch.
    const isWatched = hasPlayedOn && (phase === 'running' || phase === 'complete');
    if (step.figure !== undefined && !isWatched) return 'figure';
  }
  return hiddenPagePartsAt(lesson, progress.step).includes('log') ? 'only-cluster' : 'diagrams';
}

/** Returns what the shown feedback marks in a step's figure. A teacher's lesson has another key, and so has no marks. */
export function figureMarksOf(
  { progress: { step, said }, isOutcomeShown }: ActiveLessonStep,
  runDescription: RunDescription,
): readonly FigureMarks[] {
  const question = questionsOf(runDescription).find((one) => one.step === step);
  const marks = question && FIGURE_MARKS[progressKeyOf(runDescription)]?.[question.id];
  return (question?.answers ?? [])
    .filter(({ right }, i) => i === said[step] || (right && isOutcomeShown))
    .map(({ id }) => marks?.[id] ?? {});
}
