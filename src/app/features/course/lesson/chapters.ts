import type { LessonStep } from '../../../../teaching/scenarios/lesson-steps.js';
import type { LocalizedText } from '../../../../teaching/scenarios/localized-text.js';

/** A named part of a lesson. Its steps are those from the index `start` up to, but not including, `end`. */
export interface Chapter {
  /** Counts from 1. */
  readonly number: number;
  readonly name: LocalizedText;
  readonly start: number;
  readonly end: number;
}

/** Divides a lesson's steps into chapters, if it has any. The first chapter includes the steps before it. */
export function listChapters(steps: readonly LessonStep[]): readonly Chapter[] {
  const headings = steps.flatMap(({ chapter }, step) =>
    chapter === undefined ? [] : [{ name: chapter, step }],
  );
  return headings.map(({ name, step }, i) => ({
    number: i + 1,
    name,
    start: i === 0 ? 0 : step,
    end: headings[i + 1]?.step ?? steps.length,
  }));
}

/** Returns how much of a chapter lies within the first `stepsDone` steps of its lesson, from 0 to 1. */
export const shareOfChapterDone = (
  { start, end }: Pick<Chapter, 'start' | 'end'>,
  stepsDone: number,
): number => Math.max(0, Math.min((stepsDone - start) / (end - start), 1));
