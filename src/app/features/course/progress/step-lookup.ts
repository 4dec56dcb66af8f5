import {
  ENDING_STEP,
  stepsOfLesson,
  type Lesson,
  type LessonPart,
} from '../../../../teaching/scenarios/run-description.js';
import type { LessonStep } from '../../../../teaching/scenarios/lesson-steps.js';
import {
  computeStepRanges,
  type LessonStepRange,
} from '../../../../teaching/scenarios/lesson-step-ranges.js';
import { findOutcomeEvent } from '../../../../teaching/scenarios/lesson-step-moments.js';
import type { AppState, LessonProgress } from '../../../store/state/app-state.js';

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

export const countLessonSteps = (lesson: Lesson): number => stepsOfLesson(lesson).length;

/** Finds a step by its index, counted across all parts of the lesson. Returns null if there is no such step. */
export function locateLessonStep(lesson: Lesson, index: number): LocatedLessonStep | null {
  if (lesson.ending !== undefined && index === countLessonSteps(lesson) - 1)
    return locateEnding(locateLessonStep(lesson, index - 1));
  let stepsBefore = 0;
  for (const [i, part] of lesson.parts.entries()) {
    const step = part.steps[index - stepsBefore];
    if (step !== undefined) {
      const range = cachedStepRanges(part)[index - stepsBefore] as LessonStepRange;
      return { part: i, step, range };
    }
    stepsBefore += part.steps.length;
  }
  return null;
}

/** The ending asks nothing and plays nothing, and stays where the step before it ends. */
const locateEnding = (last: LocatedLessonStep | null): LocatedLessonStep | null =>
  last && {
    part: last.part,
    step: ENDING_STEP,
    range: { ...last.range, begins: last.range.ends, acts: null, commands: [], lacks: null },
  };

const answerEventCache = new WeakMap<LessonStepRange, number>();

/**
 * Returns the event at which a step shows its correct answer. That is the step's end if the author gave a condition for
 * it or described it. A step that merely plays until a time, such as the next question's, shows its outcome earlier.
 */
export function answerEventOf(
  { parts }: Lesson,
  { part, step: { until, seen }, range }: LocatedLessonStep,
): number {
  if (seen !== undefined || until === undefined || !('at' in until)) return range.ends;
  const event = answerEventCache.get(range) ?? findOutcomeEvent(parts[part] as LessonPart, range);
  answerEventCache.set(range, event);
  return event;
}

/**
 * The state of the current step. 'running' means that playback has not reached the step's end. 'other-branch' means
 * that the learner has left the lesson's branch to experiment.
 */
export type LessonStepPhase =
  | 'awaiting-answer'
  | 'awaiting-action'
  | 'running'
  | 'complete'
  | 'other-branch';

export function lessonStepPhase(
  { step, range: { begins, acts, ends } }: LocatedLessonStep,
  { step: index, path, said }: LessonProgress,
  { branch, moment, playing }: Pick<AppState, 'branch' | 'moment' | 'playing'>,
): LessonStepPhase {
  if (branch.id !== path) return 'other-branch';
  const hasQuestion = step.answers !== undefined || step.points !== undefined;
  if (hasQuestion && said[index] === undefined) return 'awaiting-answer';
  const { events } = moment.world;
  if (acts !== null && events < acts) return 'awaiting-action';
  // The last event is animated before there is more to read.
  const isAnimatingEnd = playing && events === ends && ends > begins;
  return events < ends || isAnimatingEnd ? 'running' : 'complete';
}
