import { INTRODUCTION_NAME } from '../../../../teaching/scenarios/lesson-loaders.js';
import { scoredQuestionsAmong } from '../../../../teaching/scenarios/lesson-questions.js';
import type { LocalizedText } from '../../../../teaching/scenarios/localized-text.js';
import {
  stepsOfLesson,
  type RunDescription,
} from '../../../../teaching/scenarios/run-description.js';
import {
  lessonIdOf,
  questionsWithSavedAnswers,
  type AnsweredQuestion,
} from '../progress/progress-storage.js';
import { listChapters, type Chapter } from './chapters.js';

/** The number of the chapter that teaches each scored question of the introduction, by the question's id. */
const CHAPTER_BY_QUESTION: Readonly<Record<number, number>> = {
  25: 2,
  26: 3,
  27: 6,
  28: 6,
  29: 4,
  30: 7,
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
  if (lesson === undefined || lessonIdOf(runDescription) !== INTRODUCTION_NAME) return [];
  const chapters = listChapters(stepsOfLesson(lesson));
  return scoredQuestionsAmong(questionsWithSavedAnswers(runDescription)).flatMap((question, i) => {
    const chapter = chapters.find(({ number }) => number === CHAPTER_BY_QUESTION[question.id]);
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
