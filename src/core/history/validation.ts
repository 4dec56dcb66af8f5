/* How a validator is called, and how it reports problems. The validators themselves are in `json-validators.ts`. */
import type { ExpectedValueKind, ValidationProblem } from './validation-problem.js';

/** The state that the validators of one document share. */
export interface ValidationContext {
  /** Collects the unknown fields. */
  readonly ignored: IgnoredField[];
  /**
   * The field names that are known to the validators of one object. Each validator adds its own, and the outermost
   * reports the remaining fields as unknown.
   */
  readonly knownFields?: Set<string>;
}

/** Turns the value at a path into a `T`, or throws a `ValidationError`. */
export type Validator<T> = (value: unknown, path: string, ctx: ValidationContext) => T;

/** An unknown field. `nearest` is the name that was probably meant. */
export interface IgnoredField {
  readonly path: string;
  readonly nearest: string | null;
}

/** The result of a validation. A success has the value and any ignored fields. A failure has at least one problem. */
export type ValidationResult<T> =
  | { readonly ok: true; readonly value: T; readonly ignored?: readonly IgnoredField[] }
  | { readonly ok: false; readonly problems: readonly ValidationProblem[] };

/** Carries problems up to `tryValidate`. */
class ValidationError extends Error {
  readonly problems: readonly ValidationProblem[];

  constructor(problems: readonly ValidationProblem[]) {
    super(problems.map(({ kind }) => kind).join(', '));
    this.problems = problems;
  }
}

export function throwValidationProblems(...problems: readonly ValidationProblem[]): never {
  throw new ValidationError(problems);
}

/** Reports an unexpected value, with the word that was probably meant. */
export const throwUnexpectedValue = (
  path: string,
  expected: ExpectedValueKind,
  nearest: string | null = null,
): never =>
  throwValidationProblems({ kind: 'wrong', path, expected, ...(nearest !== null && { nearest }) });

/** The result of a validation with the fields that it ignored, or its problems. */
export function tryValidate<T>(validate: (ctx: ValidationContext) => T): ValidationResult<T> {
  const ignored: IgnoredField[] = [];
  try {
    const value = validate({ ignored });
    return { ok: true, value, ...(ignored.length > 0 && { ignored }) };
  } catch (error) {
    if (error instanceof ValidationError) return { ok: false, problems: error.problems };
    throw error;
  }
}
