import type { Lesson, LessonPart } from '../../../teaching/scenarios/scenario-document.js';
import type { LessonStep } from '../../../teaching/scenarios/lesson-steps.js';
import {
  computeStepRanges,
  type LessonStepRange,
} from '../../../teaching/scenarios/lesson-step-ranges.js';
import type { AppState, LessonProgress } from '../../store/app-state.js';

/** A step, the index of the lesson part that contains it, and its range of events in that part's run. */
export interface LocatedLessonStep {
  readonly part: number;
  readonly step: LessonStep;
  readonly range: LessonStepRange;
}

const rangeCache = new WeakMap<LessonPart, readonly LessonStepRange[]>();

export function cachedStepRanges(part: LessonPart): readonly LessonStepRange[] {
  const ranges = rangeCache.get(part) ?? computeStepRanges(part);
  rangeCache.set(part, ranges);
  return ranges;
}

export const countLessonSteps = ({ parts }: Lesson): number =>
  parts.reduce((sum, { steps }) => sum + steps.length, 0);

/** `index` counts through all parts of the lesson. Returns null after the last step. */
export function locateLessonStep({ parts }: Lesson, index: number): LocatedLessonStep | null {
  let stepsBefore = 0;
  for (const [i, part] of parts.entries()) {
    const step = part.steps[index - stepsBefore];
    if (step !== undefined) {
      return {
        part: i,
        step,
        range: cachedStepRanges(part)[index - stepsBefore] as LessonStepRange,
      };
    }
    stepsBefore += part.steps.length;
  }
  return null;
}

/**
 * A step waits for an answer ('asks'), an action by the learner ('acts'), or the run ('runs'). 'over' means that it is
 * complete, and 'away' that the learner has left the lesson's run to try something.
 */
export type LessonStepPhase = 'asks' | 'acts' | 'runs' | 'over' | 'away';

export function lessonStepPhase(
  { step, range: { acts, ends } }: LocatedLessonStep,
  { step: index, path, said }: LessonProgress,
  { branch, moment }: Pick<AppState, 'branch' | 'moment'>,
): LessonStepPhase {
  if (branch.id !== path) return 'away';
  const hasQuestion = step.answers !== undefined || step.points !== undefined;
  if (hasQuestion && said[index] === undefined) return 'asks';
  const { events } = moment.world;
  if (acts !== null && events < acts) return 'acts';
  return events < ends ? 'runs' : 'over';
}
