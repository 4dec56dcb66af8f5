import type { ReplayedChallengeSolution } from '../../../../formats/challenge-solution.js';
import { choiceTextsOf } from '../../../../formats/choice-texts.js';
import type { StudentLogsMatch } from '../../../../formats/exercise-result.js';
import { isRight, type LessonResult } from '../../../../formats/lesson-result.js';
import type { LogQuestion } from '../../../../teaching/log-questions/log-question.js';
import type { LocalizedText } from '../../../../teaching/scenarios/localized-text.js';
import {
  stepsOfLesson,
  type RunDescription,
} from '../../../../teaching/scenarios/run-description.js';
import { questionChecksumOf } from '../../course/progress/built-in-lesson.js';
import { lessonIdOf, questionsOf } from '../../course/progress/lesson-id.js';
import { resultVersionOf } from '../../course/progress/result-version.js';

/** A result line that could be parsed, and its replayed solution if it is for a challenge. */
export interface CheckedSubmission {
  readonly line: string;
  readonly result: LessonResult;
  readonly solution: ReplayedChallengeSolution | null;
  /**
   * Whether the logs in the result are the logs that the exercise generates for this student. Only results of a log
   * exercise have this field.
   */
  readonly ownership?: StudentLogsMatch;
}

/**
 * Finds the lesson or test of a result among those that the page has. A result with a title is from a teacher's lesson,
 * whose ID other lessons can have too, so its version must also match.
 */
export function findLessonOfResult(
  { about, run, version, title }: LessonResult,
  runDescriptions: readonly RunDescription[],
): RunDescription | undefined {
  if (run !== null) return undefined;
  return runDescriptions.find(
    (one) => lessonIdOf(one) === about && (title === undefined || resultVersionOf(one) === version),
  );
}

/** True if the result's questions are shown in a wording that its student may not have seen. */
export function isWordingUnknown(
  { title, wording, choices }: LessonResult,
  runDescription: RunDescription | undefined,
): boolean {
  if (title !== undefined || runDescription === undefined) return false;
  if (wording === undefined) return true;
  return (
    wording !== questionChecksumOf(runDescription) && choices.some(({ ask }) => ask === undefined)
  );
}

/** A question and a student's answer, as text. */
export interface QuestionAndAnswerText {
  /** Identifies the question within its table, however it is worded. */
  readonly key: string;
  /** The key that a written question has in the results that give it no id. */
  readonly keyWithoutId?: string;
  readonly question: string;
  /** The student's answer, or null if they did not choose one. */
  readonly answer: string | null;
  /** The id of the chosen answer, which stays the same if its text is corrected or translated. */
  readonly answerId?: number | null;
  /** The text of the correct answer. Like `isRight`, it is null for a free-text question. */
  readonly correctAnswer: string | null;
  readonly isRight: boolean | null;
  /** True if the student's edition did not have the question. */
  readonly isAdded?: boolean;
  /** True if the correct answer is named by its number, because its text is not known. */
  readonly lacksCorrectText?: boolean;
  /**
   * The headings under which the class summary can count this wrong answer. Log exercises need them, because each
   * student has a different question.
   */
  readonly topics?: readonly string[];
  readonly logs?: LogQuestion;
}

/**
 * Functions that name a question or an answer by its number. They are used if neither the submitted result nor a loaded
 * lesson has the real text.
 */
interface FallbackWords {
  readonly question: (number: number) => string;
  readonly answer: (number: number) => string;
}

/** Lists a result's questions with their answers. The texts in the result take precedence over those of the lesson. */
export function describeAnswers(
  { choices, written = [] }: LessonResult,
  runDescription: RunDescription | undefined,
  localize: (wording: LocalizedText) => string,
  words: FallbackWords,
): readonly QuestionAndAnswerText[] {
  const questions = new Map(
    runDescription && questionsOf(runDescription).map((one) => [one.id, one]),
  );
  const textOf = (text: LocalizedText | undefined, answerId: number | null): string | null => {
    if (answerId === null) return null;
    return text === undefined ? words.answer(answerId + 1) : localize(text);
  };
  const described = choices.map((choice): QuestionAndAnswerText => {
    const { id, chosen, correct } = choice;
    const question = questions.get(id);
    const texts = { ...(question && choiceTextsOf(choice, question)), ...choice };
    const answer = textOf(texts.answer, chosen);
    return {
      key: `${id}`,
      question: texts.ask === undefined ? words.question(id + 1) : localize(texts.ask),
      answer,
      answerId: chosen,
      correctAnswer: isRight(choice) ? answer : textOf(texts.correctAnswer, correct[0] ?? null),
      isRight: isRight(choice),
      lacksCorrectText: (isRight(choice) ? texts.answer : texts.correctAnswer) === undefined,
    };
  });
  const writtenSteps = (runDescription?.lesson ? stepsOfLesson(runDescription.lesson) : []).filter(
    ({ points }) => points !== undefined,
  );
  const freeText = written.map(({ id, text, ask }, i): QuestionAndAnswerText => {
    const keyWithoutId = `written ${i} of ${written.length}`;
    return {
      key: id === undefined ? keyWithoutId : `written ${id}`,
      keyWithoutId,
      question: localize(ask ?? writtenSteps[i]?.ask ?? words.question(choices.length + i + 1)),
      answer: text || null,
      correctAnswer: null,
      isRight: null,
    };
  });
  return [...described, ...freeText];
}
