import { formatUntrustedName, findSimilarName } from './did-you-mean.js';
import type { ExpectedValueKind, ValidationProblem } from './validation-problem.js';
import {
  throwUnexpectedValue,
  throwValidationProblems,
  tryValidate,
  type IgnoredField,
  type ValidationContext,
  type Validator,
} from './validation.js';

const MAX_PROBLEMS = 20;

/** Runs all validations, even after one fails, so that all problems are reported together. */
function validateAll<T>(validations: readonly (() => T)[]): T[] {
  const values: T[] = [];
  const problems: ValidationProblem[] = [];
  for (const validation of validations) {
    if (problems.length >= MAX_PROBLEMS) break;
    const result = tryValidate(validation);
    if (result.ok) values.push(result.value);
    else problems.push(...result.problems);
  }
  return problems.length === 0
    ? values
    : throwValidationProblems(...problems.slice(0, MAX_PROBLEMS));
}

export function childJsonPath(path: string, key: string | number): string {
  if (typeof key === 'number') return `${path}[${key}]`;
  return path === '' ? key : `${path}.${key}`;
}

/** An object's own value for a key. Inherited properties such as `constructor` don't count. */
export function ownField(value: object, key: string): unknown {
  return Object.hasOwn(value, key) ? (value as Record<string, unknown>)[key] : undefined;
}

export function isJsonObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Rejects a number outside a range that includes both ends. */
export function checkInRange(value: number, path: string, min: number, max: number): number {
  return value >= min && value <= max
    ? value
    : throwValidationProblems({ kind: 'out-of-range', path, least: min, most: max });
}

export const numberRangeValidator =
  (min: number, max: number): Validator<number> =>
  (value, path, ctx) =>
    checkInRange(numberValidator(value, path, ctx), path, min, max);

export const integerRangeValidator =
  (min: number, max: number): Validator<number> =>
  (value, path) =>
    Number.isSafeInteger(value)
      ? checkInRange(value as number, path, min, max)
      : throwUnexpectedValue(path, 'whole-number');

export const numberValidator: Validator<number> = (value, path) =>
  typeof value === 'number' ? value : throwUnexpectedValue(path, 'number');

export const booleanValidator: Validator<boolean> = (value, path) =>
  typeof value === 'boolean' ? value : throwUnexpectedValue(path, 'flag');

export const numberPairValidator: Validator<readonly [number, number]> = (value, path, ctx) => {
  if (!Array.isArray(value) || value.length !== 2) return throwUnexpectedValue(path, 'pair');
  const [from, to] = validateAll(
    value.map((one: unknown, i) => () => numberValidator(one, childJsonPath(path, i), ctx)),
  );
  return [from as number, to as number];
};

export const boundedStringValidator =
  (max: number, expected: ExpectedValueKind = 'text'): Validator<string> =>
  (value, path) => {
    if (typeof value !== 'string') return throwUnexpectedValue(path, expected);
    const count = value.length;
    return count <= max
      ? value
      : throwValidationProblems({ kind: 'too-many', path, of: 'characters', count, most: max });
  };

export const enumValidator =
  <T extends string>(words: readonly T[], expected: ExpectedValueKind): Validator<T> =>
  (value, path) =>
    words.find((word) => word === value) ??
    throwUnexpectedValue(path, expected, nearestWord(value, words));

/**
 * Returns the allowed word that is most similar to a value, or null. Values of up to 3 characters, such as node names,
 * are too short to compare.
 */
function nearestWord(value: unknown, words: readonly string[]): string | null {
  return typeof value === 'string' && value.length > 3 ? findSimilarName(value, words) : null;
}

export const nullValidator: Validator<null> = (value, path) =>
  value === null ? null : throwUnexpectedValue(path, 'nothing');

export const nullableValidator =
  <T>(validate: Validator<T>): Validator<T | null> =>
  (value, path, ctx) =>
    value === null ? null : validate(value, path, ctx);

export const validatorWithDefault =
  <T>(fallback: T, validate: Validator<T>): Validator<T> =>
  (value, path, ctx) =>
    value === undefined ? fallback : validate(value, path, ctx);

export const listValidator =
  <T>(max: number, validate: Validator<T>): Validator<readonly T[]> =>
  (value, path, { ignored }) => {
    if (!Array.isArray(value)) return throwUnexpectedValue(path, 'list');
    const count = value.length;
    if (count > max)
      throwValidationProblems({ kind: 'too-many', path, of: 'items', count, most: max });
    return validateAll(
      value.map((item: unknown, i) => () => validate(item, childJsonPath(path, i), { ignored })),
    );
  };

/** Validates an object in several parts. The outermost call then records the fields that no part knows. */
function validateObjectParts<T>(
  value: object,
  path: string,
  { ignored, knownFields }: ValidationContext,
  parts: (ctx: Required<ValidationContext>) => readonly (() => T)[],
): T[] {
  if (knownFields !== undefined) return validateAll(parts({ ignored, knownFields }));
  const known = new Set<string>();
  const result = tryValidate(() => validateAll(parts({ ignored, knownFields: known })));
  const unknownFields = findUnknownFields(value, path, known);
  if (result.ok) {
    for (const one of unknownFields) ignored.push(one);
    return result.value;
  }
  // Report unknown fields too, because one may be a misspelling of the missing field.
  const unknown = unknownFields
    .slice(0, MAX_PROBLEMS)
    .map((one) => ({ kind: 'unknown', ...one }) as const);
  return throwValidationProblems(...result.problems, ...unknown);
}

function findUnknownFields(
  value: object,
  path: string,
  known: ReadonlySet<string>,
): readonly IgnoredField[] {
  const names = Object.keys(value).filter((name) => !known.has(name));
  const absent = [...known].filter((name) => !Object.hasOwn(value, name));
  // If exactly one field is unknown and exactly one is absent, suggest the absent name, which was probably meant.
  const missing = names.length === 1 && absent.length === 1 ? absent[0] : undefined;
  return names.map((name, i) => ({
    path: childJsonPath(path, formatUntrustedName(name)),
    // A file can have thousands of unknown fields, so suggest names only for the first few.
    nearest: missing ?? (i < MAX_PROBLEMS ? findSimilarName(name, absent) : null),
  }));
}

/** Creates a validator for an object from a validator for each field. */
export const objectValidator =
  <T extends object>(validators: { readonly [Key in keyof T]: Validator<T[Key]> }): Validator<T> =>
  (value, path, ctx) => {
    if (!isJsonObject(value)) return throwUnexpectedValue(path, 'object');
    const fields = validateObjectParts(value, path, ctx, ({ ignored, knownFields }) =>
      Object.keys(validators).map((key) => {
        knownFields.add(key);
        const validate = validators[key as keyof T];
        return () =>
          [key, validate(ownField(value, key), childJsonPath(path, key), { ignored })] as const;
      }),
    );
    return Object.fromEntries(fields) as T;
  };

/** Combines two validators of one object. */
export const mergeValidators =
  <A extends object, B extends object>(
    first: Validator<A>,
    second: Validator<B>,
  ): Validator<A & B> =>
  (value, path, ctx) => {
    if (!isJsonObject(value)) return throwUnexpectedValue(path, 'object');
    const parts = validateObjectParts<object>(value, path, ctx, (shared) => [
      () => first(value, path, shared),
      () => second(value, path, shared),
    ]);
    return Object.assign({}, ...parts) as A & B;
  };

/** Creates a validator for an object whose fields are all optional. */
export const optionalFieldsValidator =
  <T extends object>(validators: { readonly [Key in keyof T]: Validator<T[Key]> }): Validator<
    Partial<T>
  > =>
  (value, path, ctx) => {
    const optional = Object.entries<Validator<unknown>>(validators).map(
      ([key, validate]) => [key, validatorWithDefault(undefined, validate)] as const,
    );
    const fields = Object.entries(objectValidator(Object.fromEntries(optional))(value, path, ctx));
    return Object.fromEntries(fields.filter(([, one]) => one !== undefined)) as Partial<T>;
  };

/**
 * Creates a validator that calls `choose` to select one of `validators` for an object. If `choose` fails, a field is
 * reported as unknown only if none of the validators knows it.
 */
export const unionValidator =
  <T extends object>(
    validators: Readonly<Record<string, Validator<T>>>,
    choose: Validator<string>,
  ): Validator<T> =>
  (value, path, ctx) => {
    if (!isJsonObject(value)) return throwUnexpectedValue(path, 'object');
    const [result] = validateObjectParts(value, path, ctx, (shared) => [
      () => {
        const chosen = tryValidate(({ ignored }) => choose(value, path, { ...shared, ignored }));
        if (chosen.ok) return (validators[chosen.value] as Validator<T>)(value, path, shared);
        for (const validator of Object.values(validators))
          tryValidate(({ ignored }) => validator(value, path, { ...shared, ignored }));
        return throwValidationProblems(...chosen.problems);
      },
    ]);
    return result as T;
  };
