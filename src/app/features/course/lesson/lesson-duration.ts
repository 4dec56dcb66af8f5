import { sum } from 'd3';
import type { LessonStep } from '../../../../teaching/scenarios/lesson-steps.js';
import {
  textInFirstLanguage,
  type LocalizedText,
} from '../../../../teaching/scenarios/localized-text.js';
import { stepsOfLesson, type Lesson } from '../../../../teaching/scenarios/run-description.js';

/** The assumed time to read a word, choose an answer, write an answer, and watch a step play. */
const SECONDS = { word: 1 / 3, choice: 15, writtenAnswer: 120, playback: 6 } as const;

/**
 * Estimates the minutes that a newcomer needs for a lesson, without its optional goal. It counts the words of the first
 * language, so the estimate is the same in all languages.
 */
export function estimateLessonMinutes(lesson: Lesson): number {
  const { points = [], note } = lesson.ending ?? {};
  const ending = [...points, note ?? ''].map((say) => ({ say }));
  return estimateStepsMinutes([...stepsOfLesson(lesson), ...ending]);
}

export const estimateStepsMinutes = (steps: readonly LessonStep[]): number =>
  Math.ceil(sum(steps, secondsOfStep) / 60);

function secondsOfStep(step: LessonStep): number {
  const { say, ask, answers = [], points = [], do: action, until, seen } = step;
  // A learner reads every answer, but the feedback of only one.
  const feedback = answers.find(({ right }) => right)?.reply;
  const texts = [say, ask, action, seen, feedback, ...answers.map((one) => one.say), ...points];
  return (
    sum(texts, countWords) * SECONDS.word +
    (answers.length > 0 ? SECONDS.choice : 0) +
    (points.length > 0 ? SECONDS.writtenAnswer : 0) +
    ((action ?? until) === undefined ? 0 : SECONDS.playback)
  );
}

const countWords = (text: LocalizedText | undefined): number =>
  textInFirstLanguage(text ?? '').match(/\S+/g)?.length ?? 0;
