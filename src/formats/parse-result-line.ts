import { integerRangeValidator, objectValidator } from '../core/history/json-validators.js';
import { tryValidate } from '../core/history/validation.js';
import { validateTasks } from '../teaching/log-questions/exercises/exercise-task.js';
import { fromBase64Url } from './deflate-base64url.js';
import {
  EXERCISE_RESULT_NAME,
  RESULT_LINE_PREFIX,
  resultChecksum,
  type LessonResult,
  type QuestionAndAnswer,
  type SubmittedExercise,
} from './lesson-result.js';

type NumberList = readonly (number | null)[];

export const submittedExerciseValidator = objectValidator<SubmittedExercise>({
  generator: integerRangeValidator(1, Number.MAX_SAFE_INTEGER),
  tasks: validateTasks,
});

/** Parses a submitted line. Returns null if it is not a result or its checksum is wrong. */
export function parseResultLine(line: string): LessonResult | null {
  const [prefix, text = '', checksum] = line.trim().split('.');
  if (`${prefix}.` !== RESULT_LINE_PREFIX || checksum !== resultChecksum(text)) return null;
  try {
    const packed: unknown = JSON.parse(new TextDecoder().decode(fromBase64Url(text)));
    const [about, studentName, word, firstAnswers, correctAnswers, minutes, run, ...optional] =
      packed as unknown[];
    const [at, version, answerTexts, title, wrote, restarts, packedExercise] = optional;
    if (!isNumberList(firstAnswers) || !isNumberList(correctAnswers)) return null;
    const isResult =
      [about, studentName, word].every((one) => typeof one === 'string') &&
      typeof minutes === 'number' &&
      (run === null || typeof run === 'string');
    const exercise = tryValidate((ctx) => submittedExerciseValidator(packedExercise, '', ctx));
    const needsExercise = about === EXERCISE_RESULT_NAME || packedExercise !== undefined;
    if (!isResult || (needsExercise && !exercise.ok)) return null;
    return {
      ...({ about, studentName, word, firstAnswers, correctAnswers, minutes, run } as LessonResult),
      ...splitOffParticipation(firstAnswers, correctAnswers.length),
      ...(Number.isSafeInteger(at) && { at: at as number }),
      ...(typeof version === 'string' && { version }),
      ...(isAnswerList(answerTexts) && { answerTexts }),
      ...(typeof title === 'string' && { title }),
      ...(isAnswerList(wrote) && { wrote: wrote.filter((one) => one !== null) }),
      ...(Number.isSafeInteger(restarts) && Number(restarts) > 0 && { restarts: Number(restarts) }),
      ...(exercise.ok && { exercise: exercise.value }),
    };
  } catch {
    return null;
  }
}

/** Separates a line's answers from the two counts that may follow them. Impossible counts are dropped. */
function splitOffParticipation(
  numbers: NumberList,
  answerCount: number,
): Pick<LessonResult, 'firstAnswers' | 'participation'> {
  const [answered, questions] = numbers.slice(answerCount);
  const firstAnswers = numbers.slice(0, answerCount);
  if (answered == null || questions == null) return { firstAnswers: numbers };
  const isPossible = answered >= 0 && answered <= questions && questions > 0;
  return { firstAnswers, ...(isPossible && { participation: { answered, questions } }) };
}

const isNumberList = (list: unknown): list is NumberList =>
  Array.isArray(list) && list.every((one) => one === null || Number.isInteger(one));

const isAnswerList = (list: unknown): list is readonly (QuestionAndAnswer | null)[] =>
  Array.isArray(list) &&
  list.every(
    (one: unknown) =>
      one === null ||
      (Array.isArray(one) && one.length === 2 && one.every((text) => typeof text === 'string')),
  );
