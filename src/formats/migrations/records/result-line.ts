/*
 * An old result line is a flat list:
 *
 *   [about, name, code word, answers, correct answers, minutes, run,
 *    seconds since 1970, version, texts, title, written answers, restarts, exercise]
 *
 * The fields of the second row were added one after another, so each can be missing. The answers, the correct answers
 * and the texts are indexed by question id. The date and the minutes end when the line was copied.
 */
import { stableLessonName } from './old-lesson-titles.js';

type IdList = readonly (number | null)[];
type TextPairs = readonly (readonly [question: string, answer: string] | null)[];

/** The lengths at which an old line cut its texts. */
const TEXT_LIMIT = 100;
const WRITTEN_ANSWER_LIMIT = 500;

/** Matches the ID of a lesson without a title: none, or one that the editor made up. */
const UNTITLED_LESSON = /^(untitled-\w+)?$/;

/** Converts the content of an old line to today's, which is still to be validated. Other content is returned as it is. */
export function upgradeResultContent(content: readonly unknown[]): readonly unknown[] {
  const [about, studentName, codeWord, answers, correct, minutes, run, ...optional] = content;
  if (typeof about !== 'string' || typeof codeWord !== 'string') return content;
  if (!isIdList(answers) || !isIdList(correct) || run === undefined) return content;
  const [at, version, texts, title, wrote, restarts, exercise] = optional;
  // Only a teacher's lesson has texts. The first such lines had no title.
  const isByTeacher = isTextPairs(texts) || typeof title === 'string';
  const details = {
    choices: choicesOf(answers, correct, isTextPairs(texts) ? texts : []),
    run,
    ...(run === null && { minutes }),
    ...(codeWord !== '' && { codeWord }),
    ...(Number.isSafeInteger(at) && { finishedAt: Number(at) * 1000 }),
    ...(typeof version === 'string' && { version }),
    ...(isByTeacher && { title: typeof title === 'string' ? markIfCut(title) : about }),
    ...(run === null && UNTITLED_LESSON.test(about) && { isUntitled: true }),
    ...(isTextPairs(wrote) && wrote.length > 0 && { written: writtenAnswersOf(wrote) }),
    ...(Number.isSafeInteger(restarts) && Number(restarts) > 0 && { restarts }),
    ...(exercise !== undefined && { exercise }),
    ...participationIn(answers.slice(correct.length)),
  };
  // Built-in lessons used to be named by their English titles.
  return [isByTeacher || run !== null ? about : stableLessonName(about), studentName, details];
}

const choicesOf = (answers: IdList, correct: IdList, texts: TextPairs): readonly unknown[] =>
  correct.flatMap((right, id) => {
    const chosen = answers[id] ?? null;
    if (right === null && chosen === null) return [];
    const [ask, answer] = texts[id]?.map((text) => markIfCut(text)) ?? [];
    return [[id, chosen, right === null ? [] : [right], ask, answer || null]];
  });

const writtenAnswersOf = (wrote: TextPairs): readonly unknown[] =>
  wrote
    .filter((one) => one !== null)
    .map(([ask, text]) => ({ ask: markIfCut(ask), text: markIfCut(text, WRITTEN_ANSWER_LIMIT) }));

const markIfCut = (text: string, limit = TEXT_LIMIT): string =>
  text.length === limit ? `${text}…` : text;

/** Reads the two counts that may follow the last answer. Impossible counts are dropped. */
function participationIn([answered, questions]: IdList): object {
  if (answered == null || questions == null) return {};
  const isPossible = answered >= 0 && answered <= questions && questions > 0;
  return isPossible ? { participation: { answered, questions } } : {};
}

const isIdList = (list: unknown): list is IdList =>
  Array.isArray(list) && list.every((one) => one === null || Number.isInteger(one));

const isTextPairs = (list: unknown): list is TextPairs =>
  Array.isArray(list) &&
  list.every(
    (one: unknown) =>
      one === null ||
      (Array.isArray(one) && one.length === 2 && one.every((text) => typeof text === 'string')),
  );
