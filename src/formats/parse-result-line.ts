import { fromBase64url } from '@exodus/bytes/base64.js';
import {
  booleanValidator,
  boundedStringValidator,
  integerRangeValidator,
  isJsonObject,
  listValidator,
  mergeValidators,
  nullableValidator,
  numberRangeValidator,
  objectValidator,
  optionalFieldsValidator,
  validatorWithDefault,
} from '../core/history/json-validators.js';
import { throwUnexpectedValue, tryValidate, type Validator } from '../core/history/validation.js';
import { localizedTextValidator } from '../teaching/scenarios/lesson-steps.js';
import { submittedExerciseValidator } from './exercise-result.js';
import type { AnswerIdentity } from './lesson-progress.js';
import {
  EXERCISE_RESULT_NAME,
  optionTextOf,
  RESULT_LINE_PREFIX,
  resultChecksum,
  type ChosenAnswer,
  type LessonResult,
  type Participation,
  type WrittenAnswer,
} from './lesson-result.js';
import { withEditorIdsStated } from './migrations/records/result-editions.js';
import { upgradeResultContent } from './migrations/records/result-line.js';
import { withEarlierQuestions } from './migrations/records/result-questions.js';

const anyText = boundedStringValidator(Infinity);
const anyWording = localizedTextValidator(Infinity);
const anyId = integerRangeValidator(Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);
const count = integerRangeValidator(0, Number.MAX_SAFE_INTEGER);
/** The range of a `Date`, in ms since 1970. */
const time = numberRangeValidator(-8.64e15, 8.64e15);
const correctIds = listValidator(Infinity, anyId);

const optionsValidator: Validator<readonly AnswerIdentity[]> = (value, path, ctx) =>
  isJsonObject(value)
    ? Object.entries(value).map(([id, text]) => ({
        id: anyId(Number(id), path, ctx),
        text: anyText(text, path, ctx),
      }))
    : throwUnexpectedValue(path, 'object');

const choiceValidator: Validator<ChosenAnswer> = (value, path, ctx) => {
  if (!Array.isArray(value)) return throwUnexpectedValue(path, 'list');
  const [id, chosen, correct, ask, ownAnswer, ownCorrectAnswer, packed] =
    value as readonly unknown[];
  const options = packed == null ? undefined : optionsValidator(packed, path, ctx);
  const choice = {
    id: anyId(id, path, ctx),
    chosen: nullableValidator(anyId)(chosen, path, ctx),
    correct: correctIds(correct, path, ctx),
  };
  const answer = ownAnswer ?? optionTextOf(options, choice.chosen);
  const correctAnswer = ownCorrectAnswer ?? optionTextOf(options, choice.correct[0]);
  return {
    ...choice,
    ...(ask != null && { ask: anyWording(ask, path, ctx) }),
    ...(answer != null && { answer: anyWording(answer, path, ctx) }),
    ...(correctAnswer != null && { correctAnswer: anyWording(correctAnswer, path, ctx) }),
    ...(options && { options }),
  };
};

const writtenAnswerValidator: Validator<WrittenAnswer> = mergeValidators(
  optionalFieldsValidator({ id: anyId, ask: anyWording }),
  objectValidator({ text: anyText }),
);

const resultValidator: Validator<LessonResult> = mergeValidators(
  objectValidator({
    about: anyText,
    studentName: anyText,
    choices: listValidator(Infinity, choiceValidator),
    run: validatorWithDefault(null, nullableValidator(anyText)),
  }),
  optionalFieldsValidator({
    version: anyText,
    hasLastingIds: booleanValidator,
    hasStatedIds: booleanValidator,
    edition: anyText,
    corrects: anyText,
    title: anyText,
    isUntitled: booleanValidator,
    wording: anyText,
    written: listValidator(Infinity, writtenAnswerValidator),
    attempt: time,
    finishedAt: time,
    minutes: time,
    copiedAt: time,
    restarts: count,
    exercise: submittedExerciseValidator,
    participation: objectValidator<Participation>({ answered: count, questions: count }),
    codeWord: anyText,
  }),
);

/** Parses a submitted line. Returns null if it is not a result or its checksum is wrong. */
export function parseResultLine(line: string): LessonResult | null {
  const [prefix, text = '', checksum] = line.trim().split('.');
  if (`${prefix}.` !== RESULT_LINE_PREFIX || checksum !== resultChecksum(text)) return null;
  const [about, studentName, details] = upgradeResultContent(decodeContent(text));
  if (!isJsonObject(details)) return null;
  const read = tryValidate((ctx) => resultValidator({ ...details, about, studentName }, '', ctx));
  if (!read.ok || (about === EXERCISE_RESULT_NAME && read.value.exercise === undefined))
    return null;
  return withEditorIdsStated(withEarlierQuestions(read.value));
}

/** Returns the list that a line encodes, or an empty list if it encodes something else. */
function decodeContent(text: string): readonly unknown[] {
  try {
    const content: unknown = JSON.parse(new TextDecoder().decode(fromBase64url(text)));
    return Array.isArray(content) ? content : [];
  } catch {
    return [];
  }
}
