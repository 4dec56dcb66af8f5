import { INTRODUCTION_NAME } from '../../../../teaching/scenarios/lesson-names.js';
import { isScored } from '../../../../teaching/scenarios/lesson-questions.js';
import type { LocalizedText } from '../../../../teaching/scenarios/localized-text.js';
import {
  stepsOfLesson,
  type RunDescription,
} from '../../../../teaching/scenarios/run-description.js';
import { builtInLessonOf } from '../progress/built-in-lesson.js';
import { questionsWithSavedAnswers, type AnsweredQuestion } from '../progress/progress-storage.js';
import { listChapters, type Chapter } from './chapters.js';

/**
 * Maps the id of each scored question of the introduction to the id of the question that teaches its answer. The number
 * of a chapter would not do, because a copy can have other chapters.
 */
const TEACHING_QUESTIONS: Readonly<Record<number, number>> = {
  25: 3,
  26: 6,
  27: 19,
  28: 20,
  29: 12,
  30: 23,
};

interface MissedQuestion {
  /** Its place among the scored questions, from 1. */
  readonly number: number;
  readonly ask: LocalizedText;
  readonly chapter: Chapter;
}

/**
 * Lists the scored questions of a built-in lesson that earned no point. Outside the introduction, a question's own
 * chapter teaches its answer. A teacher's lesson does not say where an answer is taught.
 */
export function listMissedQuestions(runDescription: RunDescription): readonly MissedQuestion[] {
  const { lesson } = runDescription;
  const name = builtInLessonOf(runDescription);
  if (lesson === undefined || name === null) return [];
  const teachingQuestions = name === INTRODUCTION_NAME ? TEACHING_QUESTIONS : {};
  const chapters = listChapters(stepsOfLesson(lesson));
  const questions = questionsWithSavedAnswers(runDescription);
  return questions.filter(isScored).flatMap((question, i) => {
    const { step } = questions.find(({ id }) => id === teachingQuestions[question.id]) ?? question;
    const chapter = chapters.findLast(({ start }) => start <= step);
    return chapter !== undefined && isAnsweredWrongly(question)
      ? [{ number: i + 1, ask: question.ask, chapter }]
      : [];
  });
}

/**
 * Returns whether the learner chose none of the correct answers. As in the score, a question without a correct answer
 * is ignored.
 */
export function isAnsweredWrongly({ answerId, answers }: AnsweredQuestion): boolean {
  const correct = answers.filter(({ right }) => right);
  return correct.length > 0 && correct.every(({ id }) => id !== answerId);
}
