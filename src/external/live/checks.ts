/** Checks if a value has the form of a `T`. Additional fields are ignored. */
export type Check<T> = (value: unknown) => value is T;

/** A check for each field of a `T`. A missing or wrong one fails the type check. */
export type Checks<T> = { readonly [Key in keyof T]-?: Check<T[Key]> };

export const isNumber: Check<number> = (value): value is number => Number.isFinite(value);
export const isCount: Check<number> = (value): value is number =>
  Number.isSafeInteger(value) && (value as number) >= 0;
export const isText: Check<string> = (value) => typeof value === 'string';
export const isTrue: Check<true> = (value) => value === true;
export const isFlag: Check<boolean> = (value) => typeof value === 'boolean';
export const isObject: Check<Readonly<Record<string, unknown>>> = (
  value,
): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const listOf =
  <T>(check: Check<T>): Check<readonly T[]> =>
  (value) =>
    Array.isArray(value) && value.every(check);

export const recordOf =
  <T>(check: Check<T>): Check<Readonly<Record<string, T>>> =>
  (value): value is Readonly<Record<string, T>> =>
    isObject(value) && Object.values(value).every(check);

export const orNull =
  <T>(check: Check<T>): Check<T | null> =>
  (value) =>
    value === null || check(value);

/** For optional fields. */
export const orNothing =
  <T>(check: Check<T>): Check<T> =>
  (value): value is T =>
    value === undefined || check(value);

export const oneOf =
  <const T extends string>(...words: readonly T[]): Check<T> =>
  (value): value is T =>
    words.includes(value as T);

export const anyOf =
  <T>(...checks: readonly Check<T>[]): Check<T> =>
  (value): value is T =>
    checks.some((check) => check(value));

/** An object with these fields. `T` comes from the expected type, not from the argument. */
export function shaped<T extends object>(checks: NoInfer<Checks<T>>): Check<T> {
  const fields = Object.entries<Check<unknown>>(checks);
  return (value): value is T =>
    isObject(value) &&
    fields.every(([key, check]) => check(Object.hasOwn(value, key) ? value[key] : undefined));
}

/** One of several forms, chosen by a field that contains its name. */
export const byWord =
  <T extends object>(field: string, checks: Readonly<Record<string, Check<T>>>): Check<T> =>
  (value): value is T => {
    const word = isObject(value) ? value[field] : undefined;
    return isText(word) && Object.hasOwn(checks, word) && checks[word]?.(value) === true;
  };
