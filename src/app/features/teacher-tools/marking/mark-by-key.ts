/* Reads a result of one edition in the terms of another edition's answer key. */
import {
  isRight,
  type ChosenAnswer,
  type Participation,
} from '../../../../formats/lesson-result.js';
import { findSameAnswer } from '../../course/progress/changed-question.js';
import { isRewritten } from '../../course/progress/matching-steps.js';
import type { QuestionAndAnswerText } from './analyze-student-results.js';
import {
  answerKeyOf,
  areComparable,
  findSameQuestion,
  type AnswerKey,
  type KeyQuestion,
} from './answer-keys.js';
import type { MarkedResult } from './mark-result.js';

/** Stands for a chosen answer that the key's edition does not offer. */
const REMOVED_ANSWER_ID = -1;

interface KeyedAnswer {
  /** The answer's position in its result. */
  readonly index: number;
  /** The id that the chosen answer has in the key's edition, or null if none was chosen. */
  readonly chosen: number | null;
}

/** Finds a result's answer to a question of a key. Returns undefined if its edition did not have that question. */
function findAnswerTo(question: KeyQuestion, marked: MarkedResult): KeyedAnswer | undefined {
  const own = findSameQuestion(answerKeyOf(marked), question);
  if (own === undefined) return undefined;
  const index = marked.result.choices.findIndex(({ id }) => id === own.id);
  const { chosen } = marked.result.choices[index]!;
  if (chosen === null) return { index, chosen };
  const listed = own.answers.find(({ id }) => id === chosen);
  const given = listed ?? { id: chosen, text: marked.answers[index]?.answer ?? '' };
  const same = findSameAnswer(
    question.answers,
    listed ? own.answers : [...own.answers, given],
    chosen,
  );
  const isTaken = question.answers.some(({ id }) => id === chosen);
  if (same === undefined) return { index, chosen: isTaken ? REMOVED_ANSWER_ID : chosen };
  // A key that lists only its correct answer cannot show that a wrong answer's text has moved to another id.
  const isDoubtful =
    question.answers.length === 1 &&
    question.correctText !== null &&
    chosen !== own.correctId &&
    areComparable(same.text, given.text) &&
    isRewritten(same.text, given.text);
  return { index, chosen: isDoubtful ? REMOVED_ANSWER_ID : same.id };
}

/** Gives each answer the id that it has in a key's edition, so that the class's wrong answers can be counted together. */
export function withAnswerIdsOf(key: AnswerKey, marked: MarkedResult): MarkedResult {
  if (answerKeyOf(marked).id === key.id) return marked;
  const found = key.questions.flatMap((question) => findAnswerTo(question, marked) ?? []);
  const answers = marked.answers.map((one, i) => {
    const answerId = found.find(({ index }) => index === i)?.chosen;
    return answerId == null ? one : { ...one, answerId };
  });
  return { ...marked, answers };
}

function markQuestion(
  { id, ask, correctId, correctText }: KeyQuestion,
  chosen: number | null,
  own: QuestionAndAnswerText | undefined,
): { readonly choice: ChosenAnswer; readonly text: QuestionAndAnswerText } {
  const choice = { id, chosen, correct: [correctId] };
  const text = {
    ...(own ?? { key: `${id}`, question: ask, answer: null, isAdded: true }),
    answerId: chosen,
    correctAnswer: correctText,
    lacksCorrectText: false,
    isRight: isRight(choice),
  };
  return { choice, text };
}

/** Marks a result by a key. An added question counts as unanswered, and a removed one is listed without a mark. */
export function markByKey(key: AnswerKey, marked: MarkedResult): MarkedResult {
  const { result, answers } = marked;
  const found = key.questions.map((question) => findAnswerTo(question, marked));
  const scored = key.questions.map((question, i) =>
    markQuestion(question, found[i]?.chosen ?? null, answers[found[i]?.index ?? -1]),
  );
  const removed = answers
    .slice(0, result.choices.length)
    .filter((_, i) => !found.some((one) => one?.index === i))
    .map((one) => ({ ...one, key: `removed ${one.key}`, correctAnswer: null, isRight: null }));
  const participation: Participation | undefined = result.participation && {
    answered:
      result.participation.answered - removed.filter(({ answer }) => answer !== null).length,
    questions: result.participation.questions + scored.length - result.choices.length,
  };
  return {
    ...marked,
    result: {
      ...result,
      choices: scored.map(({ choice }) => choice),
      ...(participation && { participation }),
    },
    answers: [
      ...scored.map(({ text }) => text),
      ...removed,
      ...answers.slice(result.choices.length),
    ],
  };
}
