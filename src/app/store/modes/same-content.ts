import type { RunDescription } from '../../../teaching/scenarios/run-description.js';

/** Returns whether both are the same scenario, lesson or recording, even if it was opened again in between. */
export const isSameScenarioOrLesson = (
  a: RunDescription | null,
  b: RunDescription | null,
): boolean => a === b || (a !== null && b !== null && keyOf(a) === keyOf(b));

const keyOf = ({ name, title, lesson, recording }: RunDescription): string =>
  JSON.stringify([lesson === undefined ? name : lesson.name, title, recording]);
