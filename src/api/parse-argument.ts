import {
  tryValidate,
  throwValidationProblems,
  type Validator,
} from '../core/history/validation.js';
import { enFileProblems } from '../i18n/en/file-problems.js';
import { formatFileProblem } from '../i18n/catalogs/file-problems.js';

/** Validates an argument and returns its parsed value. Throws a TypeError that names each wrong field. */
export function parseArgument<T>(name: string, validate: Validator<T>, value: unknown): T {
  const result = tryValidate((ctx) => validate(value, name, ctx));
  if (result.ok) return result.value;
  throw new TypeError(
    result.problems.map((problem) => formatFileProblem(problem, enFileProblems)).join(' '),
  );
}

/** Makes a validator reject unknown fields. Otherwise a misspelled option would silently have no effect. */
export const rejectUnknownFields =
  <T>(validate: Validator<T>): Validator<T> =>
  (value, path) => {
    const result = tryValidate((ctx) => validate(value, path, ctx));
    if (!result.ok) return throwValidationProblems(...result.problems);
    const unknown = (result.ignored ?? []).map((field) => ({ kind: 'unknown', ...field }) as const);
    return unknown.length === 0 ? result.value : throwValidationProblems(...unknown);
  };
