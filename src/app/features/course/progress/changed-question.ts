/* Decides whether a corrected question still has the same correct answer. The editor, progress and marking all ask here. */
import type { AnswerIdentity } from '../../../../formats/lesson-progress.js';
import { pairUp } from './pair-up.js';
import { isSameWording, wordsOf } from './same-wording.js';

type Answers = readonly AnswerIdentity[];

/** A question's answers, as far as they are known, and the id of the correct one. */
export interface KeyedAnswers {
  readonly answers: Answers;
  readonly correctId?: number | null | undefined;
}

/** Returns the index of each current answer among the earlier ones, or -1 if none has its text. */
export const pairAnswersByText = (now: Answers, before: Answers): readonly number[] =>
  pairUp(now, before, [(a, b) => a.text === b.text, (a, b) => isSameWording(a.text, b.text)]);

/**
 * Finds an answer of another edition among the current ones. The text decides before the id, because an author reorders
 * answers by exchanging their texts.
 */
export function findSameAnswer(
  now: Answers,
  before: Answers,
  earlierId: number,
): AnswerIdentity | undefined {
  const earlierIds = pairAnswersByText(now, before).map((index) => before[index]?.id);
  return (
    now.find((_, i) => earlierIds[i] === earlierId) ??
    now.find(({ id }, i) => id === earlierId && earlierIds[i] === undefined)
  );
}

/** Matches a word that can change the meaning of an answer on its own. */
const DECISIVE_WORD =
  /^(?:no|not|never|none|nobody|nothing|neither|cannot|only|all|one|two|three|four|five)$|n['’]t$|[\d不没未非无只两二三四五]/u;

/** True if an answer has only lost a typo, or has gained or lost words that are neither negations nor numbers. */
function saysTheSame(first: string, second: string): boolean {
  const [a, b] = [wordsOf(first), wordsOf(second)];
  const differing = [...a, ...b].filter((word) => !a.has(word) || !b.has(word));
  const isExtended = differing.length > 0 && differing.length === Math.abs(a.size - b.size);
  return (
    isSameWording(first, second) ||
    (isExtended && !differing.some((word) => DECISIVE_WORD.test(word)))
  );
}

/** True if the tick has moved to another answer, or the ticked answer says something else. False if a tick is unknown. */
export function hasOtherCorrectAnswer(now: KeyedAnswers, before: KeyedAnswers): boolean {
  const earlier = before.answers.find(({ id }) => id === before.correctId);
  if (earlier === undefined || now.correctId == null) return false;
  const same = findSameAnswer(now.answers, before.answers, earlier.id);
  return same?.id !== now.correctId || !saysTheSame(same.text, earlier.text);
}

/** True if two texts differ in more than spacing. */
export const hasOtherText = (a: string, b: string): boolean =>
  a.replaceAll(/\s/g, '') !== b.replaceAll(/\s/g, '');
