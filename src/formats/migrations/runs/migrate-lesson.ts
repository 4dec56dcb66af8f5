import type { LessonStep } from '../../../teaching/scenarios/lesson-steps.js';
import { marksOmitCountdowns } from '../../../teaching/scenarios/picture-needs.js';
import type { LessonPart } from '../../../teaching/scenarios/run-description.js';

/** Makes the steps of a lesson from a file of this version state the defaults that they took for granted. */
export function migrateLessonSteps(
  parts: readonly LessonPart[],
  version: number,
): readonly LessonPart[] {
  const countsOnlyMarked =
    version < 15 && parts.some(({ steps }) => steps.some((step) => step.answers && step.scored));
  const convert = (step: LessonStep): LessonStep => {
    const marked = countsOnlyMarked ? withUnscoredDefault(step) : step;
    return version < 12 ? withCountdowns(marked) : marked;
  };
  return parts.map((part) => ({ ...part, steps: part.steps.map(convert) }));
}

const withUnscoredDefault = (step: LessonStep): LessonStep =>
  step.answers ? { ...step, scored: step.scored ?? false } : step;

/** Lists the timers' numbers among a step's marks, because a list without them now hides them. */
function withCountdowns(step: LessonStep): LessonStep {
  if (!marksOmitCountdowns(step.picture)) return step;
  const marks = new Set(step.picture?.marks).add('countdowns');
  return { ...step, picture: { ...step.picture, marks: [...marks] } };
}
