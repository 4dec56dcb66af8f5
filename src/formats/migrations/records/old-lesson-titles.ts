/**
 * The structure of a lesson at the time when progress was saved by position: its number of steps, and the steps with
 * a question.
 */
export interface LegacyLessonLayout {
  readonly steps: number;
  readonly asked: readonly number[];
}

/** Lessons whose progress and results used to refer to their English titles. */
const LEGACY_LESSONS: Readonly<Record<string, LegacyLessonLayout & { readonly name: string }>> = {
  'One server, two servers': { name: 'one-two', steps: 13, asked: [2, 5, 8, 11] },
  'More than half': { name: 'majority', steps: 10, asked: [2, 4, 6, 7, 8] },
  'Choosing a leader': { name: 'leader', steps: 12, asked: [0, 1, 2, 4, 5, 6, 7, 8, 9, 10] },
  'The way of one write': { name: 'write', steps: 8, asked: [1, 2, 3, 4, 5, 6] },
  'The leader crashes': { name: 'leader-dies', steps: 10, asked: [2, 3, 4, 5, 6, 8] },
  'The leader is cut off': { name: 'two-leaders', steps: 12, asked: [1, 2, 3, 5, 6, 9, 10] },
  'Five logs become one': {
    name: 'five-logs',
    steps: 13,
    asked: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 11],
  },
  'What the disk must keep': { name: 'disk', steps: 12, asked: [0, 3, 4, 5, 8, 9, 10] },
  'Figure 8': { name: 'own-term', steps: 14, asked: [2, 6, 7, 8, 10, 11, 12] },
  'Test, form A': { name: 'test-a', steps: 14, asked: Array.from({ length: 14 }, (_, i) => i) },
  'Test, form B': { name: 'test-b', steps: 14, asked: Array.from({ length: 14 }, (_, i) => i) },
};

/** Maps a lesson's old title to its stable name. Other names stay the same. */
export const stableLessonName = (name: string): string =>
  Object.hasOwn(LEGACY_LESSONS, name) ? (LEGACY_LESSONS[name]?.name ?? name) : name;

/** The old title and structure of a lesson; undefined for newer lessons. */
export function findLegacyLesson(
  name: string,
): (LegacyLessonLayout & { readonly title: string }) | undefined {
  const found = Object.entries(LEGACY_LESSONS).find(([, one]) => one.name === name);
  return found && { ...found[1], title: found[0] };
}
