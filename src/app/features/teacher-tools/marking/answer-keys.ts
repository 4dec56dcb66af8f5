/* An answer key is the list of an edition's scored questions with their correct answers. A table can have several. */
import { group, min } from 'd3';
import type { AnswerIdentity } from '../../../../formats/lesson-progress.js';
import {
  findSameAnswer,
  hasOtherCorrectAnswer,
  hasOtherText,
} from '../../course/progress/changed-question.js';
import type { MarkedResult } from './mark-result.js';

/** A scored question, as far as one result describes it. */
export interface KeyQuestion {
  readonly id: number;
  readonly ask: string;
  /** All answers, or only the correct one if the line lists no others. */
  readonly answers: readonly AnswerIdentity[];
  readonly correctId: number;
  /** The correct answer in the student's language, or null if the line lacks it. */
  readonly correctText: string | null;
}

/** The key in one result's words. Marks under it depend on no other result. */
export interface AnswerKey {
  /** Contains all of the key, so that no line that is pasted later can take the place of a chosen key. */
  readonly id: string;
  readonly questions: readonly KeyQuestion[];
}

/** One of the different keys in a table. */
export interface KeyOption extends AnswerKey {
  /** Counted from 1, the earliest edition first. */
  readonly number: number;
  /** The results that have this key, in any wording. */
  readonly results: ReadonlySet<MarkedResult>;
  readonly isChosen: boolean;
  /** True if the lesson that the teacher has open has this key. */
  readonly isOpen: boolean;
}

const keyCache = new WeakMap<MarkedResult, AnswerKey>();

export function answerKeyOf(marked: MarkedResult): AnswerKey {
  const key = keyCache.get(marked) ?? readAnswerKey(marked);
  keyCache.set(marked, key);
  return key;
}

function readAnswerKey({ result, answers }: MarkedResult): AnswerKey {
  const questions = result.choices.flatMap(({ id, correct: [correctId], options }, i) => {
    const { question: ask, correctAnswer, lacksCorrectText } = answers[i]!;
    if (correctId === undefined) return [];
    const known = options ?? [{ id: correctId, text: correctAnswer ?? '' }];
    const correctText = lacksCorrectText ? null : correctAnswer;
    return [{ id, ask, answers: known, correctId, correctText }];
  });
  return { id: JSON.stringify([result.about, result.version, questions]), questions };
}

const HAN = /\p{Script=Han}/u;

/** False for texts in different languages, which differ even if they say the same. */
export const areComparable = (a: string, b: string): boolean => HAN.test(a) === HAN.test(b);

/** True if both the text and the correct answer differ. */
const isAnotherQuestion = (a: KeyQuestion, b: KeyQuestion): boolean =>
  a.correctText !== null &&
  b.correctText !== null &&
  areComparable(a.ask, b.ask) &&
  hasOtherText(a.ask, b.ask) &&
  hasOtherCorrectAnswer(a, b);

/** Finds a question of another edition in a key. */
export const findSameQuestion = (key: AnswerKey, question: KeyQuestion): KeyQuestion | undefined =>
  key.questions.find((one) => one.id === question.id && !isAnotherQuestion(one, question));

const acceptsAnswerOf = (a: KeyQuestion, b: KeyQuestion): boolean =>
  findSameAnswer(a.answers, b.answers, b.correctId)?.id === a.correctId;

/** True if a key has this question, with the same correct answer. */
export function agreesOn(key: AnswerKey, question: KeyQuestion): boolean {
  const same = findSameQuestion(key, question);
  return same !== undefined && acceptsAnswerOf(same, question) && acceptsAnswerOf(question, same);
}

const isSameKey = (a: AnswerKey, b: AnswerKey): boolean =>
  a.questions.length === b.questions.length && b.questions.every((one) => agreesOn(a, one));

const listsAllAnswers = ({ result }: MarkedResult): boolean =>
  result.choices.some(({ options }) => options !== undefined);

const firstCopyTimeOf = (results: readonly MarkedResult[]): number =>
  min(results, ({ result }) => result.copiedAt ?? result.finishedAt ?? 0) ?? Infinity;

/** Lists the different keys of a table's results and of the teacher's open lesson, if that belongs to the table. */
export function listAnswerKeys(
  results: readonly MarkedResult[],
  open: MarkedResult | undefined,
  chosenIds: readonly string[],
): readonly KeyOption[] {
  // The fullest description of a key comes first, and the others are compared with it.
  const sources = [
    ...(open === undefined ? [] : [open]),
    ...results.toSorted((a, b) => Number(listsAllAnswers(b)) - Number(listsAllAnswers(a))),
  ];
  const alike: { readonly wordings: AnswerKey[]; readonly results: MarkedResult[] }[] = [];
  for (const members of group(sources, (one) => answerKeyOf(one).id).values()) {
    const key = answerKeyOf(members[0]!);
    let same = alike.find(({ wordings }) => isSameKey(wordings[0]!, key));
    if (same === undefined) alike.push((same = { wordings: [], results: [] }));
    same.wordings.push(key);
    same.results.push(...members.filter((one) => one !== open));
  }
  const chosenId = chosenIds.findLast((id) => sources.some((one) => answerKeyOf(one).id === id));
  return alike
    .toSorted((a, b) => firstCopyTimeOf(a.results) - firstCopyTimeOf(b.results))
    .map((one, i) => {
      const chosen = one.wordings.find(({ id }) => id === chosenId);
      return {
        ...(chosen ?? one.wordings[0]!),
        number: i + 1,
        results: new Set(one.results),
        isChosen: chosen !== undefined,
        isOpen: open !== undefined && one === alike[0],
      };
    });
}
