/*
 * A draft is the input of a field or form, kept so that it survives closing the form and reloading the page.
 *
 * Drafts are cached in memory and written to session storage. Each tab therefore has its own, and students' names and
 * results are deleted with the tab. A draft whose key sets `outlastsTab` is also written to a list in local storage. A
 * new tab starts from the latest item of that list, and each tab replaces only its own item.
 */
import { isSameJson } from '../../../core/util/same-json.js';
import {
  throwUnexpectedValue,
  tryValidate,
  type Validator,
} from '../../../core/history/validation.js';
import { readStored, writeStored } from '../util/browser-storage.js';

/** Identifies the input of one field or form. Its value must be JSON. */
export interface DraftKey<Value> {
  readonly name: string;
  /** Validates a stored value. An invalid value is treated as missing. */
  readonly validate: Validator<Value>;
  /**
   * Also keeps the draft in local storage, so that new tabs offer it and open tabs see each other's edits. Use it for
   * work that takes the user a long time.
   */
  readonly outlastsTab?: true;
}

export const textDraftKey = (name: string, maxLength = Infinity): DraftKey<string> => ({
  name,
  validate: (value, path) =>
    typeof value === 'string' && value.length <= maxLength
      ? value
      : throwUnexpectedValue(path, 'text'),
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

/** True if the lesson editor was open when the tab was saved for a reload. */
export const LESSON_EDITOR_OPEN_DRAFT_KEY: DraftKey<boolean> =
  checkboxDraftKey('lesson-editor-open');

/** True if Plan a class was open when the tab was saved for a reload. */
export const CLASS_EDITOR_OPEN_DRAFT_KEY: DraftKey<boolean> = checkboxDraftKey('playlist.open');

/** True if a class's results were open when the tab was saved for a reload. */
export const RESULTS_OPEN_DRAFT_KEY: DraftKey<boolean> = checkboxDraftKey('results.open');

/** True if "Ask about any logs" was asking about unread text or an added log when the tab was saved. It has no address meanwhile. */
export const UNREAD_LOGS_OPEN_DRAFT_KEY: DraftKey<boolean> = checkboxDraftKey('logs.asking');

/** Set while a class that was started from the editor is being presented. */
export const STARTED_FROM_EDITOR: DraftKey<boolean> = checkboxDraftKey('playlist.presented');

/** What the user has entered into sheets and forms. */
export interface Drafts {
  /** The draft, which keeps its identity until the next write; undefined if there is none. */
  readonly read: <Value>(key: DraftKey<Value>) => Value | undefined;
  /** Saves a draft. Pass undefined to discard it. */
  readonly write: <Value>(key: DraftKey<Value>, value: NoInfer<Value> | undefined) => void;
  readonly subscribe: (listener: () => void) => () => void;
}

const STORAGE_PREFIX = 'raftarium.draft.';

/**
 * The prefix of the storage keys that flag a draft as too large for local storage. Without the flag, this tab would
 * mistake the older version in local storage for another tab's edit.
 */
const UNSHARED_PREFIX = `${STORAGE_PREFIX}unshared.`;

/**
 * Creates the store for drafts. An embedded page keeps them only in memory, because iframes share session storage with
 * their tab.
 */
export function createDrafts(isEmbed: () => boolean): Drafts {
  const values = new Map<string, unknown>();
  const listeners = new Set<() => void>();
  const unshared = new Map<string, boolean>();
  const isUnshared = (name: string): boolean =>
    unshared.get(name) ?? readStored('session', UNSHARED_PREFIX + name) === true;
  return {
    read<Value>(key: DraftKey<Value>): Value | undefined {
      if (!values.has(key.name) && !isEmbed()) values.set(key.name, readStoredDraft(key));
      if (key.outlastsTab && !isEmbed() && !isUnshared(key.name))
        values.set(key.name, newestVersion(key, values.get(key.name)));
      return values.get(key.name) as Value | undefined;
    },
    write({ name, outlastsTab }, value): void {
      if (outlastsTab && !isEmbed()) {
        const before = values.get(name) ?? readStored('session', STORAGE_PREFIX + name);
        const isShared = replaceSharedDraft(name, before, value);
        unshared.set(name, !isShared);
        writeStored('session', UNSHARED_PREFIX + name, isShared ? undefined : true);
      }
      values.set(name, value);
      if (!isEmbed()) writeStored('session', STORAGE_PREFIX + name, value);
      for (const listener of listeners) listener();
    },
    subscribe(listener): () => void {
      listeners.add(listener);
      globalThis.addEventListener?.('storage', listener);
      return () => {
        listeners.delete(listener);
        globalThis.removeEventListener?.('storage', listener);
      };
    },
  };
}

function readStoredDraft<Value>(key: DraftKey<Value>): Value | undefined {
  const stored = readStored('session', STORAGE_PREFIX + key.name) ?? sharedDrafts(key.name).at(-1);
  return validateDraft(key, stored);
}

/** Returns this tab's version of a draft, or the latest shared draft if another tab has replaced that version. */
function newestVersion(key: DraftKey<unknown>, own: unknown): unknown {
  if (own === undefined) return undefined;
  const shared = sharedDrafts(key.name);
  const isCurrent = shared.some((one) => isSameJson(one, own));
  return isCurrent ? own : (validateDraft(key, shared.at(-1)) ?? own);
}

function validateDraft<Value>(
  { name, validate, outlastsTab }: DraftKey<Value>,
  stored: unknown,
): Value | undefined {
  if (stored === undefined) return undefined;
  const result = tryValidate((ctx) => validate(stored, name, ctx));
  if (!result.ok) return undefined;
  // A shared draft is recognised by its JSON, in which a validator may reorder the fields.
  return outlastsTab ? (stored as Value) : result.value;
}

/** Returns the versions of a draft that tabs have saved in local storage, oldest first. */
function sharedDrafts(name: string): readonly unknown[] {
  const stored = readStored('local', STORAGE_PREFIX + name);
  return Array.isArray(stored) ? stored : [];
}

/** Replaces only the version that this tab had, so that the drafts of other tabs stay. Returns whether it was stored. */
function replaceSharedDraft(name: string, before: unknown, value: unknown): boolean {
  const others = sharedDrafts(name).filter((one) => !isSameJson(one, before));
  return writeStored(
    'local',
    STORAGE_PREFIX + name,
    value === undefined ? others : [...others, value],
  );
}
