/* Gives a lesson, its steps and their answers ids that last through corrections. */
import type { LessonStep } from '../../../../teaching/scenarios/lesson-steps.js';
import type { Lesson, RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { builtInLessonOf } from '../../course/progress/built-in-lesson.js';
import type { SharedStep } from '../../course/progress/lesson-edit.js';
import { lessonIdOf, questionsOf } from '../../course/progress/lesson-id.js';
import { isReplaced } from '../../course/progress/matching-steps.js';
import { resultVersionOf } from '../../course/progress/result-version.js';
import { defaultStepId, editionCodeOf, wordingOf } from '../../course/progress/step-identity.js';
import { withStepsRewritten } from './lesson-editing-parts.js';

let lastId = 0;

/**
 * Returns an id that nothing has had. Ids follow the clock, in seconds, so they are not reused after a deletion, nor by an
 * author who goes back to an older link.
 */
const newId = (): number => (lastId = Math.max(lastId + 1, Math.floor(Date.now() / 1000)));

const stepsOf = ({ parts }: Lesson): readonly LessonStep[] => parts.flatMap(({ steps }) => steps);

/** Gives a new id to each item that has none, or has the id of an earlier item. */
function withDistinctIds<Item extends { readonly id?: number }>(
  items: readonly Item[],
): readonly Item[] {
  const taken = new Set(items.map(({ id }) => id));
  const seen = new Set<number>();
  return items.map((item) => {
    let { id } = item;
    if (id === undefined || seen.has(id)) {
      do id = newId();
      while (taken.has(id));
    }
    seen.add(id);
    return { ...item, id };
  });
}

/**
 * Gives ids to new steps and answers. A shared step has another id for as long as it is replaced, so the author can
 * retype a question in any order.
 */
export const withLastingIds = (
  steps: readonly LessonStep[],
  sharedSteps: readonly SharedStep[] = [],
): readonly LessonStep[] =>
  withDistinctIds(steps).map(({ answers, ...rest }) => {
    const step = { ...rest, ...(answers && { answers: withDistinctIds(answers) }) };
    const shared = sharedSteps.find((one) => one.id === step.id || one.replacementId === step.id);
    if (shared === undefined) return step;
    return { ...step, id: isReplaced(wordingOf(step), shared) ? shared.replacementId : shared.id };
  });

export const listSharedSteps = (lesson: Lesson): readonly SharedStep[] =>
  stepsOf(lesson).map((step) => ({ id: step.id!, replacementId: newId(), ...wordingOf(step) }));

/** Returns a lesson under a new ID, so that it shares neither answers nor results with any other. */
export const asNewLesson = (
  description: RunDescription,
  { corrects: _, ...lesson }: Lesson,
): RunDescription => ({
  ...description,
  version: '1',
  lesson: {
    ...lesson,
    name: `lesson-${newId().toString(36)}${Math.random().toString(36).slice(2, 6)}`,
  },
});

/** States the ids that a lesson's questions and answers have by default, which are those in its students' records. */
function withDefaultIds(description: RunDescription, lesson: Lesson): Lesson {
  const questions = questionsOf(description);
  const parts = withStepsRewritten(lesson.parts, (steps) =>
    withLastingIds(
      steps.map((step, index) => {
        const question = questions.find((one) => one.step === index);
        return question === undefined
          ? { id: defaultStepId(index), ...step }
          : { id: question.id, ...step, answers: question.answers };
      }),
    ),
  );
  return { ...lesson, parts };
}

const statesAllIds = (lesson: Lesson): boolean =>
  lesson.name !== null &&
  stepsOf(lesson).every((step) =>
    [step, ...(step.answers ?? [])].every(({ id }) => id !== undefined),
  );

/**
 * Returns a lesson in which the ID, the ids and the version of results are stated, so that no edit changes them. A
 * built-in lesson becomes a new one, which does not belong to the course.
 */
export function withStatedIds(description: RunDescription, lesson: Lesson): RunDescription {
  const numbered = withDefaultIds(description, lesson);
  if (builtInLessonOf(description) !== null) return asNewLesson(description, numbered);
  const corrects = lesson.corrects ?? (statesAllIds(lesson) ? undefined : editionCodeOf(lesson));
  return {
    ...description,
    version: resultVersionOf(description)!,
    lesson: { ...numbered, name: lessonIdOf(description), ...(corrects && { corrects }) },
  };
}
