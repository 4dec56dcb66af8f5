/* Gives a lesson, its steps and their answers ids that last through corrections. */
import type { LessonStep } from '../../../../teaching/scenarios/lesson-steps.js';
import type { Lesson, RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { builtInLessonOf } from '../../course/progress/built-in-lesson.js';
import { findSameAnswer, hasOtherCorrectAnswer } from '../../course/progress/changed-question.js';
import type { SharedStep } from '../../course/progress/lesson-edit.js';
import { lessonIdOf, questionsOf } from '../../course/progress/lesson-id.js';
import {
  asksSomethingElse,
  isReplaced,
  isRewritten,
  questionOf,
} from '../../course/progress/matching-steps.js';
import { resultVersionOf } from '../../course/progress/result-version.js';
import {
  defaultStepId,
  editionCodeOf,
  stepIdentitiesOf,
  wordingOf,
} from '../../course/progress/step-identity.js';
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

const correctIdOf = ({ answers }: LessonStep): number | null =>
  answers?.find(({ right }) => right)?.id ?? null;

/**
 * True if a step no longer asks what students answered. A rewritten question stays the same one only with its answers and
 * its picture.
 */
function isAnotherQuestion(step: LessonStep, picture: () => string, shared: SharedStep): boolean {
  const now = { ...wordingOf(step), correctId: correctIdOf(step) };
  if (isReplaced(now, shared)) return true;
  if (hasOtherCorrectAnswer(now, shared))
    return asksSomethingElse({ ...now, picture: picture() }, shared);
  if (!isRewritten(questionOf(now), questionOf(shared))) return false;
  const hasRewrittenAnswer = shared.answers.some(({ id, text }) =>
    isRewritten(findSameAnswer(now.answers, shared.answers, id)?.text ?? text, text),
  );
  return hasRewrittenAnswer || picture() !== shared.picture;
}

/** Says whether students keep their answers to a shared question. Returns null if it is new or unchanged, or has lost an answer. */
export function effectOnAnswers(
  step: LessonStep,
  sharedSteps: readonly SharedStep[],
): 'kept' | 'asked-again' | null {
  if (sharedSteps.some(({ replacementId }) => replacementId === step.id)) return 'asked-again';
  const shared = sharedSteps.find(({ id }) => id === step.id);
  if (shared === undefined || questionOf(shared) === questionOf(wordingOf(step))) return null;
  return shared.answers.every(({ id }) => step.answers?.some((one) => one.id === id))
    ? 'kept'
    : null;
}

/**
 * Gives ids to new steps and answers. A shared step has another id for as long as it is replaced, so the author can
 * retype a question in any order.
 */
export function withLastingIds(lesson: Lesson, sharedSteps: readonly SharedStep[] = []): Lesson {
  const parts = withStepsRewritten(lesson.parts, (steps) =>
    withDistinctIds(steps).map(({ answers, ...rest }, index) => {
      const step = { ...rest, ...(answers && { answers: withDistinctIds(answers) }) };
      const shared = sharedSteps.find((one) => one.id === step.id || one.replacementId === step.id);
      if (shared === undefined) return step;
      // Finding the picture plays the run, which most keys do not need.
      const picture = (): string => stepIdentitiesOf(lesson)[index]!.picture;
      return {
        ...step,
        id: isAnotherQuestion(step, picture, shared) ? shared.replacementId : shared.id,
      };
    }),
  );
  return { ...lesson, parts };
}

export const listSharedSteps = (lesson: Lesson): readonly SharedStep[] =>
  stepsOf(lesson).map((step, index) => ({
    id: step.id!,
    picture: stepIdentitiesOf(lesson)[index]!.picture,
    correctId: correctIdOf(step),
    replacementId: newId(),
    ...wordingOf(step),
  }));

/** Returns a lesson under a new ID, so that it shares neither answers nor results with any other. */
export function asNewLesson(description: RunDescription, lesson: Lesson): RunDescription {
  const { corrects: _, ...rest } = lesson;
  // The random part separates authors who start in the same second.
  const name = `lesson-${newId().toString(36)}${Math.random().toString(36).slice(2, 6)}`;
  return { ...description, version: '1', lesson: { ...rest, name } };
}

/** States the ids that a lesson's questions and answers have by default, which are those in its students' records. */
function withDefaultIds(description: RunDescription, lesson: Lesson): Lesson {
  const questions = questionsOf(description);
  const parts = withStepsRewritten(lesson.parts, (steps) =>
    steps.map((step, index) => {
      const question = questions.find((one) => one.step === index);
      return question === undefined
        ? { id: defaultStepId(index), ...step }
        : { id: question.id, ...step, answers: question.answers };
    }),
  );
  return withLastingIds({ ...lesson, parts });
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
