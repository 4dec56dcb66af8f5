import {
  boundedStringValidator,
  throwUnexpectedValue,
  tryValidate,
  type Validator,
} from '../../core/history/json-validators.js';
import { readStored, writeStored } from './browser-storage.js';

/** Identifies the input of one field or form. Its value must be JSON. */
export interface DraftKey<Value> {
  readonly name: string;
  /** Checks a stored value. One that fails counts as missing. */
  readonly validate: Validator<Value>;
  /** Set for long work of the user's own, which a new tab then offers too. */
  readonly outlastsTab?: true;
}

export const textDraftKey = (name: string, maxLength = Infinity): DraftKey<string> => ({
  name,
  validate: boundedStringValidator(maxLength),
});

export const choiceValidator =
  <Value>(choices: readonly Value[]): Validator<Value> =>
  (value, path) =>
    choices.find((one) => one === value) ?? throwUnexpectedValue(path, 'text');

export const choiceDraftKey = <Value>(
  name: string,
  choices: readonly Value[],
): DraftKey<Value> => ({
  name,
  validate: choiceValidator(choices),
});

export const checkboxDraftKey = (name: string): DraftKey<boolean> =>
  choiceDraftKey(name, [true, false]);

/** What the user has entered into sheets and forms. */
export interface Drafts {
  /** The draft, which keeps its identity until the next write; undefined if there is none. */
  readonly read: <Value>(key: DraftKey<Value>) => Value | undefined;
  /** Undefined discards the draft. */
  readonly write: <Value>(key: DraftKey<Value>, value: NoInfer<Value> | undefined) => void;
  readonly subscribe: (listener: () => void) => () => void;
}

const STORAGE_PREFIX = 'raftarium.draft.';

/**
 * Drafts are in session storage, so each tab has its own, and students' names and results end with the tab. Frames
 * share that storage with their tab, so an embed keeps its drafts only in memory.
 */
export function createDrafts(isEmbed: () => boolean): Drafts {
  const values = new Map<string, unknown>();
  const listeners = new Set<() => void>();
  return {
    read<Value>(key: DraftKey<Value>): Value | undefined {
      if (!values.has(key.name) && !isEmbed()) values.set(key.name, readStoredDraft(key));
      return values.get(key.name) as Value | undefined;
    },
    write({ name, outlastsTab }, value): void {
      if (outlastsTab && !isEmbed())
        replaceSharedDraft(
          name,
          values.get(name) ?? readStored('session', STORAGE_PREFIX + name),
          value,
        );
      values.set(name, value);
      if (!isEmbed()) writeStored('session', STORAGE_PREFIX + name, value);
      for (const listener of listeners) listener();
    },
    subscribe(listener): () => void {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}

function readStoredDraft<Value>({ name, validate }: DraftKey<Value>): Value | undefined {
  const stored = readStored('session', STORAGE_PREFIX + name) ?? sharedDrafts(name).at(-1);
  if (stored === undefined) return undefined;
  const result = tryValidate((ctx) => validate(stored, name, ctx));
  return result.ok ? result.value : undefined;
}

/** The drafts that outlast their tabs, the latest last. */
function sharedDrafts(name: string): readonly unknown[] {
  const stored = readStored('local', STORAGE_PREFIX + name);
  return Array.isArray(stored) ? stored : [];
}

/** Replaces only the version that this tab had, so that the drafts of other tabs stay. */
function replaceSharedDraft(name: string, before: unknown, value: unknown): void {
  const others = sharedDrafts(name).filter((one) => JSON.stringify(one) !== JSON.stringify(before));
  writeStored('local', STORAGE_PREFIX + name, value === undefined ? others : [...others, value]);
}
