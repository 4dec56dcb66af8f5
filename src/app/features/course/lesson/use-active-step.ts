import { useAppState } from '../../../ui/app-context.js';
import { activeLessonStep, type ActiveLessonStep } from './lesson-runner.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';

/** The props of a component that shows a part of the current step. */
export interface StepProps {
  readonly current: ActiveLessonStep;
  readonly runDescription: RunDescription;
}

/** The current step, or null outside a lesson. It does not change with each event of the run. */
export const useActiveStep = (): ActiveLessonStep | null =>
  useAppState(activeLessonStep, looksSame);

function looksSame(before: ActiveLessonStep | null, now: ActiveLessonStep | null): boolean {
  return (
    before?.progress === now?.progress &&
    before?.phase === now?.phase &&
    before?.isOutcomeShown === now?.isOutcomeShown &&
    before?.hasPlayedOn === now?.hasPlayedOn &&
    before?.lesson === now?.lesson
  );
}
