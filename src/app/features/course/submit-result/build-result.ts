import type { CarriedAnswer, StoredProgress } from '../../../../formats/lesson-progress.js';
import { choiceTextsOf } from '../../../../formats/choice-texts.js';
import {
  attemptFieldsOf,
  type ChosenAnswer,
  type LessonResult,
  type UnsignedResult,
  type WrittenAnswer,
} from '../../../../formats/lesson-result.js';
import {
  isScored,
  type MultipleChoiceQuestion,
} from '../../../../teaching/scenarios/lesson-questions.js';
import {
  textInFirstLanguage,
  type LocalizedText,
} from '../../../../teaching/scenarios/localized-text.js';
import knownChecksums from '../../../../teaching/scenarios/question-checksums.json';
import {
  stepsOfLesson,
  type RunDescription,
} from '../../../../teaching/scenarios/run-description.js';
import { builtInLessonOf, questionChecksumOf } from '../progress/built-in-lesson.js';
import { lessonIdOf, questionsOf } from '../progress/lesson-id.js';
import { loadLessonProgress, type EarlierAttempt } from '../progress/load-progress.js';
import { hasLastingIds, resultVersionOf, statesQuestionIds } from '../progress/result-version.js';
import { editionCodeOf, wordingOf } from '../progress/step-identity.js';

/** The checksum of each built-in lesson as this page words it. An old link can contain another wording. */
const CURRENT_WORDINGS = new Map(
  Object.entries(knownChecksums).map(([name, checksums]) => [name, checksums.at(-1)]),
);

type Localize = (wording: LocalizedText) => string;

/** Describes an attempt apart from its choices. `questionIds` lists all multiple-choice questions, scored or not. */
function describeAttempt(
  { answers, began, finishedAt, restarts }: StoredProgress,
  questionIds: readonly number[],
  written: readonly WrittenAnswer[],
): Omit<UnsignedResult, 'about' | 'choices'> {
  // The furthest step would prove nothing, because a student can jump to it.
  const areAnswered = [
    ...questionIds.map((id) => answers[id] != null),
    ...written.map(({ text }) => text.trim() !== ''),
  ];
  const questions = areAnswered.length;
  return {
    run: null,
    ...attemptFieldsOf(began, finishedAt),
    ...(restarts !== undefined && { restarts }),
    ...(questions > 0 && {
      participation: { answered: areAnswered.filter(Boolean).length, questions },
    }),
    ...(written.length > 0 && { written }),
  };
}

/**
 * Returns the result that a student submits for a lesson or test. It has the texts that the student saw, unless the
 * teacher's page has them too. A checksum of the wording then keeps the line short.
 */
export function buildLessonResult(
  runDescription: RunDescription,
  localize: Localize,
  progress: StoredProgress = loadLessonProgress(runDescription),
): UnsignedResult {
  const { lesson, title } = runDescription;
  const about = lessonIdOf(runDescription);
  const version = resultVersionOf(runDescription);
  const questions = questionsOf(runDescription);
  const isBuiltIn = builtInLessonOf(runDescription) !== null;
  const wording = questionChecksumOf(runDescription);
  const needsTexts = wording !== CURRENT_WORDINGS.get(about);
  const choices = questions.filter(isScored).map((question): ChosenAnswer => {
    const choice = {
      id: question.id,
      chosen: progress.answers[question.id] ?? null,
      correct: question.answers.filter(({ right }) => right).map(({ id }) => id),
      ...(!isBuiltIn && { options: wordingOf({ answers: question.answers }).answers }),
    };
    return needsTexts
      ? withTexts(choice, question, progress.carried?.[question.id], localize)
      : choice;
  });
  const written = (lesson === undefined ? [] : stepsOfLesson(lesson))
    .map((step, i) => ({ ...step, text: progress.wrote?.[i] ?? '' }))
    .filter(({ points }) => points !== undefined)
    .map(({ id, ask = '', text }, i) => ({
      ...(isBuiltIn ? { id: i } : id !== undefined && { id }),
      ...(needsTexts && { ask: localize(ask) }),
      text,
    }));
  const source: Partial<LessonResult> = isBuiltIn
    ? // Answers that were saved without a time may have been given to another wording.
      { ...(progress.finishedAt !== undefined && { wording }) }
    : {
        title: localize(title ?? questions[0]?.ask ?? about),
        ...(title === null && { isUntitled: true }),
        ...describeEdition(runDescription),
      };
  const questionIds = questions.map(({ id }) => id);
  return {
    about,
    choices,
    ...(version !== undefined && { version }),
    ...source,
    ...describeAttempt(progress, questionIds, written),
  };
}

/** Says with which other editions of a teacher's lesson a result belongs in one table. */
function describeEdition(runDescription: RunDescription): Partial<LessonResult> {
  const { lesson } = runDescription;
  return {
    ...(lesson && { edition: editionCodeOf(lesson) }),
    ...(lesson?.corrects !== undefined && { corrects: lesson.corrects }),
    ...(hasLastingIds(runDescription)
      ? { hasLastingIds: true }
      : statesQuestionIds(runDescription) && { hasStatedIds: true }),
  };
}

/** Adds the texts of a choice. If the lesson was corrected after the student answered, they are the earlier ones. */
function withTexts(
  choice: ChosenAnswer,
  question: MultipleChoiceQuestion,
  carried: CarriedAnswer | undefined,
  localize: Localize,
): ChosenAnswer {
  const { ask, answer, correctAnswer } = choiceTextsOf(choice, question);
  function asSeen(text: LocalizedText, earlier: string | undefined): string {
    // Only the last line of a question is recorded.
    const isUnchanged =
      earlier === undefined || `\n${textInFirstLanguage(text)}`.endsWith(`\n${earlier}`);
    return isUnchanged ? localize(text) : earlier;
  }
  return {
    ...choice,
    ask: asSeen(ask, carried?.ask),
    ...(answer !== undefined && { answer: asSeen(answer, carried?.answer) }),
    ...(correctAnswer !== undefined && { correctAnswer: localize(correctAnswer) }),
  };
}

/** Returns the result that an earlier version of a built-in lesson would have offered. */
export function buildEarlierResult({
  lesson,
  progress,
  writtenQuestion,
}: EarlierAttempt): UnsignedResult {
  const choices = lesson.correctAnswers.flatMap((correct, id) =>
    correct === null ? [] : [{ id, chosen: progress.answers[id] ?? null, correct: [correct] }],
  );
  const text = progress.wrote?.[lesson.steps - 1] ?? '';
  const written = writtenQuestion === null ? [] : [{ id: 0, text }];
  const questionIds = choices.map(({ id }) => id);
  return {
    about: lesson.name,
    choices,
    ...(lesson.version !== undefined && { version: lesson.version }),
    ...describeAttempt(progress, questionIds, written),
  };
}
