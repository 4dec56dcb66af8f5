/* Describes the steps of a teacher's lesson as a student sees them. The descriptions are saved with the answers. */
import type { StepIdentity } from '../../../../formats/lesson-progress.js';
import { resultChecksum } from '../../../../formats/lesson-result.js';
import { listLessonQuestions } from '../../../../teaching/scenarios/lesson-questions.js';
import { findStepStartMoments } from '../../../../teaching/scenarios/lesson-step-moments.js';
import type { LessonStep } from '../../../../teaching/scenarios/lesson-steps.js';
import { textInFirstLanguage } from '../../../../teaching/scenarios/localized-text.js';
import { rolesAndLogsOf } from '../../../../teaching/scenarios/outcome-time.js';
import type { Lesson } from '../../../../teaching/scenarios/run-description.js';
import { cachedStepRanges } from './step-lookup.js';

const identityCache = new WeakMap<Lesson['parts'], readonly StepIdentity[]>();

export function stepIdentitiesOf(lesson: Lesson): readonly StepIdentity[] {
  const identities = identityCache.get(lesson.parts) ?? identifySteps(lesson);
  identityCache.set(lesson.parts, identities);
  return identities;
}

function identifySteps(lesson: Lesson): readonly StepIdentity[] {
  const questions = listLessonQuestions(lesson);
  const clusters = lesson.parts.flatMap((part) =>
    findStepStartMoments(part, cachedStepRanges(part)).map((moment) => [
      part.run.origin.seed,
      rolesAndLogsOf(moment),
    ]),
  );
  return lesson.parts
    .flatMap(({ steps }) => steps)
    .map((step, index) => {
      const question = questions.find((one) => one.step === index);
      const { text, answers } = wordingOf(step);
      const correct = question?.answers.find(({ right }) => right);
      return {
        id: question?.id ?? null,
        isIdPermanent: lesson.name !== null && step.id !== undefined,
        picture: resultChecksum(JSON.stringify([clusters[index], step.figure])),
        text,
        answers,
        ...(correct && { correctId: correct.id }),
        ...(question === undefined && step.id !== undefined && { stepId: step.id }),
      };
    });
}

export type StepWording = Pick<StepIdentity, 'text' | 'answers'>;

export const wordingOf = ({
  say = '',
  ask = '',
  answers = [],
  ...step
}: LessonStep): StepWording => ({
  text: [say, ask, step.do ?? ''].map(textInFirstLanguage).join('\n'),
  answers: answers.map(({ id, ...one }, i) => ({
    id: id ?? i,
    text: textInFirstLanguage(one.say),
  })),
});

const codeCache = new WeakMap<readonly StepIdentity[], string>();

/** Returns the code that tells one edition of a teacher's lesson from the others. It is part of a storage key. */
export function editionCodeOf(lesson: Lesson): string {
  const steps = stepIdentitiesOf(lesson);
  const code =
    codeCache.get(steps) ??
    resultChecksum(
      JSON.stringify(steps.map((step) => ({ ...step, correctId: undefined, stepId: undefined }))),
    );
  codeCache.set(steps, code);
  return code;
}

/**
 * Returns the id of a step that states none and has no answers to choose from. Questions default to their position among
 * the questions, so these ids start above any such position.
 */
export const defaultStepId = (index: number): number => 1000 + index;
