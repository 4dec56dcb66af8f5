import { readScenario, type Subject } from '../../../teaching/scenarios/document.js';
import { courseNames, lessons, tests } from '../../../teaching/scenarios/lessons.js';
import { nameOf, progressIn } from './progress.js';

export async function fetchedBy(
  load: () => Promise<{ readonly default: unknown }>,
): Promise<Subject> {
  const read = readScenario((await load()).default);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value.subject as Subject;
}

let course: Promise<readonly Subject[]> | null = null;

/** All lessons in order, fetched once. */
// Suspended components need the same promise each time.
// oxlint-disable-next-line typescript/promise-function-async
export function courseOf(): Promise<readonly Subject[]> {
  return (course ??= Promise.all(Object.values(lessons).map(fetchedBy)));
}

let forms: Promise<readonly Subject[]> | null = null;

/** Both tests, fetched once. */
// oxlint-disable-next-line typescript/promise-function-async
export function testsOf(): Promise<readonly Subject[]> {
  return (forms ??= Promise.all(Object.values(tests).map(fetchedBy)));
}

/** True if the learner has finished a lesson, even if it was started over since. */
export const isTaken = (subject: Subject): boolean => progressIn(subject).done;

/** True for a lesson outside the core course, which the tests do not ask about. */
export const isOptional = (subject: Subject): boolean =>
  !courseNames.some((name) => name === nameOf(subject));

/** The first unfinished lesson of the course; undefined if all are finished. */
export const nextOf = (all: readonly Subject[]): Subject | undefined =>
  all.find((subject) => !isOptional(subject) && !isTaken(subject));

/** The test to take after all lessons are finished. */
export function dueOf(all: readonly Subject[], forms: readonly Subject[]): Subject | undefined {
  return nextOf(all) === undefined ? forms.find((form) => !isTaken(form)) : undefined;
}

/** The next or previous lesson, in the course or among the optional ones; undefined if there is none. */
export function beside(all: readonly Subject[], subject: Subject, by: 1 | -1): Subject | undefined {
  const alike = all.filter((one) => isOptional(one) === isOptional(subject));
  const at = alike.findIndex((one) => nameOf(one) === nameOf(subject));
  return at < 0 ? undefined : alike[at + by];
}
