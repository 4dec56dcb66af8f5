/* The introduction once consisted of the beginnings of six lessons, and saved its progress in them. */
import type { LessonName } from '../../../teaching/scenarios/lesson-names.js';
import { versionKeyCoversLesson } from '../../../teaching/scenarios/lesson-versions.js';
import type { StoredProgress } from '../../lesson-progress.js';
import { readProgressRecord, type ProgressRecords } from './progress-records.js';

/** The progress key that each lesson had, and how many of its steps were part of the introduction. */
const EXCERPTS: readonly (readonly [lesson: LessonName, key: string, steps: number])[] = [
  ['majority', 'majority', 4],
  ['leader', 'leader@2', 7],
  ['write', 'write', 6],
  ['leader-dies', 'leader-dies@2', 7],
  ['two-leaders', 'two-leaders@2', 7],
  ['five-logs', 'five-logs@2', 6],
];

/** None of the questions in this lesson's excerpt is asked any more, so its answers no longer apply. */
const REWRITTEN_LESSON: LessonName = 'five-logs';

/** What a learner did in the lessons of the earlier introduction, whether they took them as a part of it or not. */
export interface EarlierIntroduction {
  /** The lessons that have answers from that time. There is at least one. */
  readonly answered: readonly LessonName[];
  /** The lesson in which that introduction continues, or null if the learner has reached the end of every excerpt. */
  readonly next: LessonName | null;
}

/** Returns null if none of those lessons has an answer from that time. */
export function readEarlierIntroduction(records: ProgressRecords): EarlierIntroduction | null {
  const excerpts = EXCERPTS.map(([lesson, key, steps]) => {
    const progress = readProgressRecord(records[key]);
    const { step = 0, reached = 0 } = progress ?? {};
    // The learner may have gone on in a later version of the lesson.
    const isDone = Object.entries(records).some(
      ([otherKey, other]) =>
        versionKeyCoversLesson(otherKey, lesson) && readProgressRecord(other)?.done === true,
    );
    return {
      lesson,
      isAnswered: progress !== undefined && !progress.isSeparate && hasAnswers(progress),
      isOver: isDone || Math.max(step, reached) >= steps,
    };
  });
  const answered = excerpts.flatMap(({ lesson, isAnswered }) =>
    isAnswered && lesson !== REWRITTEN_LESSON ? [lesson] : [],
  );
  if (answered.length === 0) return null;
  const open = excerpts.filter(({ isOver }) => !isOver);
  const next = open.find(({ isAnswered }) => isAnswered) ?? open[0];
  return { answered, next: next?.lesson ?? null };
}

const hasAnswers = ({ answers, wrote = {} }: StoredProgress): boolean =>
  Object.values(answers).some((answer) => answer !== null) ||
  Object.values(wrote).some((text) => text.trim() !== '');
