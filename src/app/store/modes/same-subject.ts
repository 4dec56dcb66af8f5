import type { RunSubject } from '../../../teaching/scenarios/scenario-document.js';

/** Returns whether both are the same scenario, lesson or recording, even if it was opened again in between. */
export const isSameSubject = (a: RunSubject | null, b: RunSubject | null): boolean =>
  a === b || (a !== null && b !== null && keyOf(a) === keyOf(b));

const keyOf = ({ name, title, lesson, recording }: RunSubject): string =>
  JSON.stringify([lesson === undefined ? name : lesson.name, title, recording]);
