/*
 * Finds the steps that two editions of a teacher's lesson have in common. Their ids decide. A file without ids can be
 * matched only by its pictures and words, because two lessons can have the same title.
 */
import { distance } from 'fastest-levenshtein';
import type { StepIdentity } from '../../../../formats/lesson-progress.js';
import {
  findSameAnswer,
  hasOtherCorrectAnswer,
  hasOtherText,
  pairAnswersByText,
  type KeyedAnswers,
} from './changed-question.js';
import { pairUp } from './pair-up.js';
import { isSameWording, wordsOf } from './same-wording.js';
import { defaultStepId, type StepWording } from './step-identity.js';

/** One edition of a teacher's lesson. */
export interface Edition {
  readonly code: string;
  readonly corrects: string | undefined;
  readonly steps: readonly StepIdentity[];
}

/** True if at least half of a text has changed, unless words were only added or removed: "One", "One server". */
export function isRewritten(first: string, second: string): boolean {
  const [a, b] = [first.toLowerCase(), second.toLowerCase()];
  if (a === b || 2 * distance(a, b) < Math.max(a.length, b.length)) return false;
  const [fewer, more] = [wordsOf(a), wordsOf(b)].toSorted((x, y) => x.size - y.size);
  return fewer!.size === 0 || [...fewer!].some((word) => !more!.has(word));
}

export const questionOf = ({ text }: StepWording): string => text.split('\n').at(-2) ?? '';

/**
 * True if a step has become another question, regardless of its id: its text has changed, and none of its answers is
 * left. A question without answers to choose from must have been rewritten.
 */
export function isReplaced(now: StepWording, before: StepWording): boolean {
  if (before.answers.length === 0) return isRewritten(questionOf(now), questionOf(before));
  return (
    !isSameWording(now.text, before.text) &&
    now.answers.every((one) => before.answers.every(({ text }) => isRewritten(one.text, text)))
  );
}

/** True if a step's correct answer has changed together with its text or its picture. It is then a new question. */
export const asksSomethingElse = (now: SeenStep, before: SeenStep): boolean =>
  hasOtherCorrectAnswer(now, before) &&
  (hasOtherText(now.text, before.text) || now.picture !== before.picture);

type SeenStep = Pick<StepIdentity, 'text' | 'picture'> & KeyedAnswers;

/** A step, with its id if the other edition uses the same ids. */
interface ComparedStep extends StepIdentity {
  readonly commonId: number | null;
}

/**
 * Lists an edition's steps for a comparison with another edition. A correction takes the default ids of the edition that
 * it corrects, and its title as the ID. Corrections of two lessons with one title therefore have no ids in common.
 */
function comparedSteps(edition: Edition, other: Edition): readonly ComparedStep[] {
  const isSameLesson = (edition.corrects ?? edition.code) === (other.corrects ?? other.code);
  const areBothCorrections = edition.corrects !== undefined && other.corrects !== undefined;
  return edition.steps.map((step, index) => ({
    ...step,
    commonId:
      isSameLesson || (step.isIdPermanent && !areBothCorrections)
        ? (step.id ?? step.stepId ?? defaultStepId(index))
        : null,
  }));
}

const isSameKind = (now: StepIdentity, before: StepIdentity): boolean =>
  (now.id === null) === (before.id === null);

/** True if the student has seen this picture, this text and all of these answers. */
const looksAlike = (now: StepIdentity, before: StepIdentity): boolean =>
  now.picture === before.picture &&
  isSameKind(now, before) &&
  isSameWording(now.text, before.text) &&
  !pairAnswersByText(now.answers, before.answers).includes(-1);

const hasSameId = (now: ComparedStep, before: ComparedStep): boolean =>
  now.commonId !== null && now.commonId === before.commonId && isSameKind(now, before);

/** True if a step asks something else about another picture, as in a file that was copied with its ids. */
const isUnrelated = (now: StepIdentity, before: StepIdentity): boolean =>
  now.picture !== before.picture && isRewritten(questionOf(now), questionOf(before));

const STEP_RULES: readonly ((now: ComparedStep, before: ComparedStep) => boolean)[] = [
  (now, before) => now.text === before.text && hasSameId(now, before),
  (now, before) => now.text === before.text && looksAlike(now, before),
  (now, before) => hasSameId(now, before) && !isReplaced(now, before) && !isUnrelated(now, before),
  looksAlike,
];

/** Returns the index of each step of the current edition among the steps of another edition, or -1 for a new step. */
export const pairSteps = (current: Edition, other: Edition): readonly number[] =>
  pairUp(
    comparedSteps(current, other),
    comparedSteps(other, current),
    STEP_RULES.map((rule) => (now, before) => rule(now, before) && !asksSomethingElse(now, before)),
  );

/**
 * Returns the current id of an answer that was chosen in another edition. Returns undefined if that answer is gone, or if
 * both it and its question were rewritten.
 */
export function findCurrentAnswerId(
  now: StepIdentity,
  before: StepIdentity,
  chosenId: number,
): number | undefined {
  const same = findSameAnswer(now.answers, before.answers, chosenId);
  const chosen = before.answers.find(({ id }) => id === chosenId);
  if (same === undefined || chosen === undefined) return undefined;
  const isAnother =
    isRewritten(questionOf(now), questionOf(before)) &&
    !isSameWording(same.text, chosen.text) &&
    isRewritten(same.text, chosen.text);
  return isAnother ? undefined : same.id;
}
