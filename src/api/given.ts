import { attempt, refuse, type Reader } from '../core/history/schema.js';
import { enProblems } from '../i18n/en/problems.js';
import { problemSentence } from '../i18n/catalogs/problems.js';

/** Throws a TypeError that names each wrong field. */
export function given<T>(name: string, read: Reader<T>, value: unknown): T {
  const result = attempt((ctx) => read(value, name, ctx));
  if (result.ok) return result.value;
  throw new TypeError(
    result.problems.map((problem) => problemSentence(problem, enProblems)).join(' '),
  );
}

/** Without this, a misspelled option would silently have no effect. */
export const exactly =
  <T>(read: Reader<T>): Reader<T> =>
  (value, path) => {
    const result = attempt((ctx) => read(value, path, ctx));
    if (!result.ok) return refuse(...result.problems);
    const unknown = (result.ignored ?? []).map((one) => ({ kind: 'unknown', ...one }) as const);
    return unknown.length === 0 ? result.value : refuse(...unknown);
  };
