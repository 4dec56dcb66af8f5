/*
 * Recognises the steps of a teacher's lesson by their content. A title or a position cannot identify a question,
 * because two lessons can have the same title, and a lesson can be edited after a student has answered it.
 */
import {
  boundedStringValidator,
  booleanValidator,
  listValidator,
  nullableValidator,
  numberValidator,
  objectValidator,
} from '../../../../core/history/json-validators.js';
import { resultChecksum } from '../../../../formats/lesson-result.js';
import { listLessonQuestions } from '../../../../teaching/scenarios/lesson-questions.js';
import { findStepStartMoments } from '../../../../teaching/scenarios/lesson-step-moments.js';
import { textInFirstLanguage } from '../../../../teaching/scenarios/localized-text.js';
import { rolesAndLogsOf } from '../../../../teaching/scenarios/outcome-time.js';
import type { Lesson } from '../../../../teaching/scenarios/run-description.js';
import { isSameWording } from './same-wording.js';
import { cachedStepRanges } from './step-lookup.js';

interface AnswerIdentity {
  readonly id: number;
  readonly text: string;
}

/** What a student sees in a step before answering. It is saved with their progress, so the field names must not change. */
export interface StepIdentity {
  /** The id under which the answer is saved; null if the step has no multiple-choice question. */
  readonly id: number | null;
  /** True if the author wrote both the lesson's ID and the question's id, and so promised not to reuse them. */
  readonly isIdPermanent: boolean;
  /** A checksum of the run's seed, the cluster's roles and logs, and the step's figure. */
  readonly picture: string;
  /** The background, the question and the button's label. */
  readonly text: string;
  readonly answers: readonly AnswerIdentity[];
}

const anyText = boundedStringValidator(Infinity);

export const stepIdentitiesValidator = listValidator(
  Infinity,
  objectValidator<StepIdentity>({
    id: nullableValidator(numberValidator),
    isIdPermanent: booleanValidator,
    picture: anyText,
    text: anyText,
    answers: listValidator(
      Infinity,
      objectValidator<AnswerIdentity>({ id: numberValidator, text: anyText }),
    ),
  }),
);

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
    .map(({ id, say = '', ask = '', do: action = '', figure }, step) => {
      const question = questions.find((one) => one.step === step);
      return {
        id: question?.id ?? null,
        isIdPermanent: lesson.name !== null && id !== undefined,
        picture: resultChecksum(JSON.stringify([clusters[step], figure])),
        text: [say, ask, action].map(textInFirstLanguage).join('\n'),
        answers: (question?.answers ?? []).map((one) => ({
          id: one.id,
          text: textInFirstLanguage(one.say),
        })),
      };
    });
}

/**
 * Returns the index of each current item among the earlier items, or -1. Each earlier item is used once, and a match
 * under an earlier rule takes precedence.
 */
function pairUp<Item>(
  current: readonly Item[],
  earlier: readonly Item[],
  rules: readonly ((now: Item, before: Item) => boolean)[],
): readonly number[] {
  const indexes = current.map(() => -1);
  for (const matches of rules)
    for (const [i, now] of current.entries())
      if (indexes[i] === -1)
        indexes[i] = earlier.findIndex((before, j) => !indexes.includes(j) && matches(now, before));
  return indexes;
}

const hasSamePermanentId = (now: StepIdentity, before: StepIdentity): boolean =>
  now.isIdPermanent && before.isIdPermanent && now.id === before.id;

const pairAnswersByText = (now: StepIdentity, before: StepIdentity): readonly number[] =>
  pairUp(now.answers, before.answers, [
    (a, b) => a.text === b.text,
    (a, b) => isSameWording(a.text, b.text),
  ]);

/** True if the student has seen every answer that the step offers now. */
const offersNoNewAnswer = (now: StepIdentity, before: StepIdentity): boolean =>
  (now.id === null) === (before.id === null) && !pairAnswersByText(now, before).includes(-1);

/** Counts the changed parts of a step, among its picture, its text and its answers. */
const countChanges = (now: StepIdentity, before: StepIdentity): number =>
  Number(now.picture !== before.picture) +
  Number(!isSameWording(now.text, before.text)) +
  Number(!offersNoNewAnswer(now, before));

/**
 * Returns the index of each current step among the steps of another edition of the lesson, or -1 for a new step. A
 * permanent id allows one part of a question to change. If more has changed, the id was probably copied by mistake.
 */
export const pairSteps = (
  current: readonly StepIdentity[],
  earlier: readonly StepIdentity[],
): readonly number[] =>
  pairUp(current, earlier, [
    (now, before) => now.text === before.text && countChanges(now, before) === 0,
    (now, before) => countChanges(now, before) === 0,
    (now, before) =>
      hasSamePermanentId(now, before) &&
      now.answers.length <= before.answers.length &&
      countChanges(now, before) === 1,
  ]);

/** Returns the current id of an answer that was chosen in another edition, or undefined if that answer is gone. */
export function findCurrentAnswerId(
  now: StepIdentity,
  before: StepIdentity,
  chosenId: number,
): number | undefined {
  const earlierIds = pairAnswersByText(now, before).map((index) => before.answers[index]?.id);
  // An answer that was reworded has no partner with the same text, and is recognised by its id.
  const chosen =
    now.answers.find((_, i) => earlierIds[i] === chosenId) ??
    now.answers.find(({ id }, i) => id === chosenId && earlierIds[i] === undefined);
  return chosen?.id;
}
