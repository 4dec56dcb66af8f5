import { INTRODUCTION_NAME } from '../../../../teaching/scenarios/lesson-loaders.js';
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

/** Lists the introduction's scored questions that earned no point. Other lessons do not say where an answer is taught. */
export function listMissedQuestions(runDescription: RunDescription): readonly MissedQuestion[] {
  const { lesson } = runDescription;
  if (lesson === undefined || builtInLessonOf(runDescription) !== INTRODUCTION_NAME) return [];
  const chapters = listChapters(stepsOfLesson(lesson));
  const questions = questionsWithSavedAnswers(runDescription);
  return questions.filter(isScored).flatMap((question, i) => {
    const step = questions.find(({ id }) => id === TEACHING_QUESTIONS[question.id])?.step ?? -1;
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
