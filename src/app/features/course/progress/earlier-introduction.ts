/* In release 7dbfef9b, the introduction consisted of the beginnings of six lessons, and saved its progress in them. */
import type { LessonName } from '../../../../teaching/scenarios/lesson-loaders.js';
import { loadAllProgress } from './progress-storage.js';

/** The progress key of each lesson in that release, and how many of its steps were part of the introduction. */
const EXCERPTS: readonly (readonly [lesson: LessonName, key: string, steps: number])[] = [
  ['majority', 'majority', 4],
  ['leader', 'leader@2', 7],
  ['write', 'write', 6],
  ['leader-dies', 'leader-dies@2', 7],
  ['two-leaders', 'two-leaders@2', 7],
  ['five-logs', 'five-logs@2', 6],
];

/** A step of a lesson, counted from 0. */
export interface EarlierPlace {
  readonly lesson: LessonName;
  readonly step: number;
}

/** Returns where the learner stopped in the earlier introduction, or null if they never began it. */
export function findEarlierIntroductionPlace(): EarlierPlace | 'finished' | null {
  const all = loadAllProgress();
  const excerpts = EXCERPTS.map(([lesson, key, steps]) => {
    const stored = all[key];
    const progress = stored && 'answers' in stored ? stored : undefined;
    const { step = 0, reached = 0, done = false, isSeparate = false } = progress ?? {};
    const furthest = Math.max(step, reached);
    return {
      lesson,
      step,
      wasBegun: furthest > 0 && !isSeparate,
      isOver: done || furthest >= steps,
    };
  });
  if (!excerpts.some(({ wasBegun }) => wasBegun)) return null;
  const open = excerpts.filter(({ isOver }) => !isOver);
  const place = open.find(({ wasBegun }) => wasBegun) ?? open[0];
  return place === undefined ? 'finished' : { lesson: place.lesson, step: place.step };
}
