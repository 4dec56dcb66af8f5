import type { Slip } from '../edits/expression-error.js';
import type { Settings } from '../simulation/settings.js';
import { legible, nearestOf } from './did-you-mean.js';

/** Kinds of values that a path can require. */
export type Expected =
  | 'object'
  | 'list'
  | 'pair'
  | 'text'
  | 'command'
  | 'number'
  | 'whole-number'
  | 'nothing'
  | 'preset'
  | 'capability'
  | 'compatible'
  | 'members'
  | 'client'
  | 'way-to-read'
  | 'deed'
  | 'branch'
  | 'node'
  | 'flag'
  | 'mistake'
  | 'agreement'
  | 'node-or-leader'
  // For expectations and lessons
  | 'scenario'
  | 'when'
  | 'claim'
  | 'leader'
  | 'role'
  | 'property'
  | 'amount'
  | 'nodes'
  | 'page-part'
  | 'goal';

/** Line and column in a text, both counted from 1. */
export interface Place {
  readonly line: number;
  readonly column: number;
}

/** Common mistakes in JSON that was written by hand. */
export type JsonMistake =
  | 'extra-comma'
  | 'missing-comma'
  /** Curly or single quotation marks. */
  | 'quotes'
  /** Punctuation from a Chinese or Japanese keyboard. */
  | 'full-width'
  /** A space that JSON does not know, as web pages and word processors write it. */
  | 'space'
  | 'comment'
  /** The text ends before everything is closed. */
  | 'unfinished';

/**
 * A problem with a file or link. Plain data, so that it can be translated. `path` names the place in the document, such
 * as `branches[1].actions[3].command`. Sizes in bytes.
 */
export type Problem =
  /** Not a run at all. */
  | { readonly kind: 'not-a-run' }
  | { readonly kind: 'no-version' }
  /** Written by a later version in an unknown format. */
  | { readonly kind: 'newer'; readonly version: number }
  /** Not readable at all: a part is missing, or characters have changed. */
  | { readonly kind: 'damaged' }
  /** Not JSON from this place on. */
  | ({ readonly kind: 'no-json'; readonly mistake?: JsonMistake } & Place)
  | { readonly kind: 'too-large'; readonly most: number }
  /** The browser's storage cannot keep the current run. Nothing was opened. */
  | { readonly kind: 'no-room' }
  /** The current run can no longer be opened from a file, for the reasons that follow. Nothing was opened. */
  | { readonly kind: 'outgrown' }
  | {
      readonly kind: 'wrong';
      readonly path: string;
      readonly expected: Expected;
      /** The known word that was probably meant. */
      readonly nearest?: string;
    }
  /** A line of Figure 2 that was edited, and cannot be read. */
  | {
      readonly kind: 'line';
      readonly path: string;
      readonly slip: Slip;
      readonly nearest: string | null;
    }
  /** An unknown name; `nearest` is the one that was probably meant. */
  | { readonly kind: 'unknown'; readonly path: string; readonly nearest: string | null }
  | {
      readonly kind: 'out-of-range';
      readonly path: string;
      readonly least: number;
      readonly most: number;
    }
  | {
      readonly kind: 'setting';
      readonly path: string;
      readonly setting: keyof Settings;
      readonly least: number;
      readonly most: number;
    }
  | {
      readonly kind: 'too-many';
      readonly path: string;
      readonly of: 'items' | 'actions' | 'characters';
      readonly count: number;
      readonly most: number;
    }
  | { readonly kind: 'too-long'; readonly events: number; readonly most: number }
  /** Too many events would have to be played before the opening time. */
  | { readonly kind: 'too-far'; readonly most: number }
  /** A file that should contain a recorded run, but does not. */
  | {
      readonly kind: 'no-trace';
      readonly file: string;
      readonly why: 'empty' | 'unknown' | 'packed' | 'damaged' | 'unanswered';
    }
  | {
      readonly kind: 'too-many-servers';
      readonly count: number;
      readonly most: number;
      /** The number of wrong steps, although they cannot be drawn, and the line of the worst one. */
      readonly wrong: number;
      readonly line: number | null;
    }
  /** Files that were open before a reload, but could not be kept in the tab. */
  | { readonly kind: 'not-kept'; readonly files: string }
  /** An address that returned nothing. */
  | { readonly kind: 'not-fetched'; readonly address: string };

/** The state that the validators of one document share. */
export interface ReadContext {
  /** Collects the unknown fields. */
  readonly ignored: Ignored[];
  /** Set if several validators share an object. Each adds its fields, and the outermost one reports all others. */
  readonly knownFields?: Set<string>;
}

/** Turns the value at a path into a `T`, or throws a `ValidationError`. */
export type Reader<T> = (value: unknown, path: string, ctx: ReadContext) => T;

/** A field with an unknown name, which was ignored; `nearest` is the one that was probably meant. */
export interface Ignored {
  readonly path: string;
  readonly nearest: string | null;
}

/** The value, with any ignored fields; or all problems, at least one. */
export type Read<T> =
  | { readonly ok: true; readonly value: T; readonly ignored?: readonly Ignored[] }
  | { readonly ok: false; readonly problems: readonly Problem[] };

/** Carries problems up to `tryValidate`. */
class Refused extends Error {
  readonly problems: readonly Problem[];

  constructor(problems: readonly Problem[]) {
    super(problems.map(({ kind }) => kind).join(', '));
    this.problems = problems;
  }
}

export function refuse(...problems: readonly Problem[]): never {
  throw new Refused(problems);
}

/** Reports an unexpected value, with the word that was probably meant. */
export const wrong = (path: string, expected: Expected, nearest: string | null = null): never =>
  refuse({ kind: 'wrong', path, expected, ...(nearest !== null && { nearest }) });

/** The result of a validation with the fields that it ignored, or its problems. */
export function attempt<T>(read: (ctx: ReadContext) => T): Read<T> {
  const ignored: Ignored[] = [];
  try {
    const value = read({ ignored });
    return { ok: true, value, ...(ignored.length > 0 && { ignored }) };
  } catch (error) {
    if (error instanceof Refused) return { ok: false, problems: error.problems };
    throw error;
  }
}

const MOST_PROBLEMS = 20;

/** Runs all validations, even after one fails, so that all problems are reported together. */
function all<T>(reads: readonly (() => T)[]): T[] {
  const values: T[] = [];
  const problems: Problem[] = [];
  for (const one of reads) {
    if (problems.length >= MOST_PROBLEMS) break;
    const read = attempt(one);
    if (read.ok) values.push(read.value);
    else problems.push(...read.problems);
  }
  return problems.length === 0 ? values : refuse(...problems.slice(0, MOST_PROBLEMS));
}

export function under(path: string, key: string | number): string {
  if (typeof key === 'number') return `${path}[${key}]`;
  return path === '' ? key : `${path}.${key}`;
}

/** An object's own value for a key. Inherited properties such as `constructor` don't count. */
export function field(value: object, key: string): unknown {
  return Object.hasOwn(value, key) ? (value as Record<string, unknown>)[key] : undefined;
}

export function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Rejects a number outside a range that includes both ends. */
export function within(value: number, path: string, least: number, most: number): number {
  return value >= least && value <= most
    ? value
    : refuse({ kind: 'out-of-range', path, least, most });
}

export const number =
  (least: number, most: number): Reader<number> =>
  (value, path, ctx) =>
    within(anyNumber(value, path, ctx), path, least, most);

export const whole =
  (least: number, most: number): Reader<number> =>
  (value, path) =>
    Number.isSafeInteger(value)
      ? within(value as number, path, least, most)
      : wrong(path, 'whole-number');

export const anyNumber: Reader<number> = (value, path) =>
  typeof value === 'number' ? value : wrong(path, 'number');

export const flag: Reader<boolean> = (value, path) =>
  typeof value === 'boolean' ? value : wrong(path, 'flag');

export const pair: Reader<readonly [number, number]> = (value, path, ctx) => {
  if (!Array.isArray(value) || value.length !== 2) return wrong(path, 'pair');
  const [from, to] = all(value.map((one: unknown, i) => () => anyNumber(one, under(path, i), ctx)));
  return [from as number, to as number];
};

export const text =
  (most: number, expected: Expected = 'text'): Reader<string> =>
  (value, path) => {
    if (typeof value !== 'string') return wrong(path, expected);
    const count = value.length;
    return count <= most
      ? value
      : refuse({ kind: 'too-many', path, of: 'characters', count, most });
  };

export const oneOf =
  <T extends string>(words: readonly T[], expected: Expected): Reader<T> =>
  (value, path) =>
    words.find((word) => word === value) ?? wrong(path, expected, nearestWord(value, words));

/** The most similar of the longer words. Node names are too short to compare. */
function nearestWord(value: unknown, words: readonly string[]): string | null {
  return typeof value === 'string' && value.length > 3 ? nearestOf(value, words, HALF) : null;
}

/** Required similarity if only a few words are possible. */
const HALF = 0.5;

export const nothing: Reader<null> = (value, path) =>
  value === null ? null : wrong(path, 'nothing');

export const orNull =
  <T>(read: Reader<T>): Reader<T | null> =>
  (value, path, ctx) =>
    value === null ? null : read(value, path, ctx);

export const usually =
  <T>(usual: T, read: Reader<T>): Reader<T> =>
  (value, path, ctx) =>
    value === undefined ? usual : read(value, path, ctx);

export const list =
  <T>(most: number, read: Reader<T>): Reader<readonly T[]> =>
  (value, path, { ignored }) => {
    if (!Array.isArray(value)) return wrong(path, 'list');
    const count = value.length;
    if (count > most) refuse({ kind: 'too-many', path, of: 'items', count, most });
    return all(value.map((item: unknown, i) => () => read(item, under(path, i), { ignored })));
  };

/** Validates an object in several parts. The outermost call then records the fields that no part knows. */
function inParts<T>(
  value: object,
  path: string,
  { ignored, knownFields }: ReadContext,
  parts: (ctx: Required<ReadContext>) => readonly (() => T)[],
): T[] {
  if (knownFields !== undefined) return all(parts({ ignored, knownFields }));
  const known = new Set<string>();
  const read = attempt(() => all(parts({ ignored, knownFields: known })));
  const others = othersIn(value, path, known);
  if (read.ok) {
    for (const one of others) ignored.push(one);
    return read.value;
  }
  // An unknown name may stand for the missing one.
  const unknown = others
    .slice(0, MOST_PROBLEMS)
    .map((one) => ({ kind: 'unknown', ...one }) as const);
  return refuse(...read.problems, ...unknown);
}

function othersIn(value: object, path: string, known: ReadonlySet<string>): readonly Ignored[] {
  const names = Object.keys(value).filter((name) => !known.has(name));
  const free = [...known].filter((name) => !Object.hasOwn(value, name));
  // One unknown and one missing name probably belong together.
  const missing = names.length === 1 && free.length === 1 ? free[0] : undefined;
  return names.map((name, i) => ({
    path: under(path, legible(name)),
    // A file can have thousands, and nobody reads more of them.
    nearest: missing ?? (i < MOST_PROBLEMS ? nearestOf(name, free) : null),
  }));
}

/** An object with these required fields. */
export const object =
  <T extends object>(readers: { readonly [Key in keyof T]: Reader<T[Key]> }): Reader<T> =>
  (value, path, ctx) => {
    if (!isObject(value)) return wrong(path, 'object');
    const fields = inParts(value, path, ctx, ({ ignored, knownFields }) =>
      Object.keys(readers).map((key) => {
        knownFields.add(key);
        return () =>
          [key, readers[key as keyof T](field(value, key), under(path, key), { ignored })] as const;
      }),
    );
    return Object.fromEntries(fields) as T;
  };

/** Combines two validators of one object. */
export const together =
  <A extends object, B extends object>(one: Reader<A>, other: Reader<B>): Reader<A & B> =>
  (value, path, ctx) => {
    if (!isObject(value)) return wrong(path, 'object');
    const parts = inParts<object>(value, path, ctx, (shared) => [
      () => one(value, path, shared),
      () => other(value, path, shared),
    ]);
    return Object.assign({}, ...parts) as A & B;
  };

/** An object with optional fields. */
export const some =
  <T extends object>(readers: { readonly [Key in keyof T]: Reader<T[Key]> }): Reader<Partial<T>> =>
  (value, path, ctx) => {
    const perhaps = Object.entries<Reader<unknown>>(readers).map(
      ([key, read]) => [key, usually(undefined, read)] as const,
    );
    const fields = Object.entries(object(Object.fromEntries(perhaps))(value, path, ctx));
    return Object.fromEntries(fields.filter(([, one]) => one !== undefined)) as Partial<T>;
  };

/**
 * Chooses a validator by the object's content. If `choose` rejects it, the possible fields are unknown, so those of all
 * validators are accepted.
 */
export const oneOfThese =
  <T extends object>(
    readers: Readonly<Record<string, Reader<T>>>,
    choose: Reader<string>,
  ): Reader<T> =>
  (value, path, ctx) => {
    if (!isObject(value)) return wrong(path, 'object');
    const [read] = inParts(value, path, ctx, (shared) => [
      () => {
        const chosen = attempt(({ ignored }) => choose(value, path, { ...shared, ignored }));
        if (chosen.ok) return (readers[chosen.value] as Reader<T>)(value, path, shared);
        for (const reader of Object.values(readers))
          attempt(({ ignored }) => reader(value, path, { ...shared, ignored }));
        return refuse(...chosen.problems);
      },
    ]);
    return read as T;
  };
