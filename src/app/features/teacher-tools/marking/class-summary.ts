import { greatest, group, mean, rollups } from 'd3';
import { scoreLessonResult, type LessonResult } from '../../../../formats/lesson-result.js';
import type { QuestionAndAnswerText } from './analyze-student-results.js';

/** Averages the marks of results. Returns null if they count no questions, or different numbers of them. */
export function averageMarkOf(
  results: readonly LessonResult[],
): { readonly questions: number; readonly average: number } | null {
  const scores = results.map(scoreLessonResult);
  const questions = scores[0]?.questions ?? 0;
  if (questions === 0 || scores.some((one) => one.questions !== questions)) return null;
  return { questions, average: mean(scores, ({ right }) => right) ?? 0 };
}

/**
 * Counts wrong answers, the most frequent first. All wordings of an answer count together. Several mistaken rules of
 * thumb (`topics`) may explain the same answer. Such an answer is counted once, under the rule that explains the most
 * answers in the class.
 */
export function countWrongAnswers(
  answers: readonly QuestionAndAnswerText[],
): readonly (readonly [text: string, count: number])[] {
  const wrong = answers.filter(({ isRight, answer }) => isRight === false && answer !== null);
  const sameAnswers = group(wrong, ({ key, answerId }) => `${key} ${answerId}`);
  const candidates = [...sameAnswers.values()].flatMap((all) => {
    const text = `${all[0]?.question} ${all[0]?.answer}`;
    return all.map(({ topics }) => topics ?? [text]);
  });
  const fits = new Map(countTexts(candidates.flat()));
  const chosen = candidates.flatMap(
    (texts) => greatest(texts, (text: string) => fits.get(text)) ?? [],
  );
  return countTexts(chosen).toSorted(([, a], [, b]) => b - a);
}

const countTexts = (texts: readonly string[]): [string, number][] =>
  rollups(
    texts,
    ({ length }) => length,
    (text) => text,
  );
