/** The lessons that are not optional, in order. The test covers only these. */
export const CORE_LESSON_NAMES = [
  'one-two',
  'majority',
  'leader',
  'write',
  'leader-dies',
  'two-leaders',
  'five-logs',
  'disk',
  'own-term',
  'figure-2',
] as const;

/** The course, followed by optional lessons about what real systems add to Figure 2. */
export const NUMBERED_LESSON_NAMES = [
  ...CORE_LESSON_NAMES,
  'came-back',
  'still-true',
  'leases',
  'handing-over',
  'log-grows',
  'only-once',
  'fourth-server',
  'joint-consensus',
] as const;

/** The name of the lesson for newcomers. It stands before the course, and has no number. */
export const INTRODUCTION_NAME = '30-minutes';

/** The lesson that follows the introduction, which covers most of the lessons before this one. */
export const LESSON_AFTER_INTRODUCTION = 'five-logs';

export const LESSON_NAMES = [INTRODUCTION_NAME, ...NUMBERED_LESSON_NAMES] as const;

export type LessonName = (typeof LESSON_NAMES)[number];

/** Returns the number of a built-in lesson, from 1. Any other name, and the introduction, have none. */
export function lessonNumberOf(name: string | null | undefined): number | undefined {
  const index = NUMBERED_LESSON_NAMES.findIndex((one) => one === name);
  return index < 0 ? undefined : index + 1;
}
