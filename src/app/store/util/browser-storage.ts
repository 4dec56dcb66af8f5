/**
 * A kind of browser storage. All tabs share `local`, so read it right before each write. `session` lasts as long as one
 * tab.
 */
export type StorageArea = 'local' | 'session';

/** The type of the window's event for a write that the browser has refused. */
export const SAVE_FAILED_EVENT = 'raftarium-save-failed';

/** The type of the window's event for deleted classes that were dropped to make room. */
export const HISTORY_DROPPED_EVENT = 'raftarium-history-dropped';

/** The `sessionStorage` key under which the tab's run is saved. */
export const LAST_RUN_STORAGE_KEY = 'raftarium.run';

/** Returns an area's `Storage`. Throws if the browser forbids storage. */
const storageOf = (area: StorageArea): Storage =>
  area === 'local' ? localStorage : sessionStorage;

/** The stored JSON value; undefined if it is missing or damaged, or if storage is forbidden. */
export function readStored(area: StorageArea, key: string): unknown {
  try {
    return JSON.parse(storageOf(area).getItem(key) ?? '');
  } catch {
    return undefined;
  }
}

/** The fields of a stored object; none if something else is stored. */
export function readStoredFields(area: StorageArea, key: string): Record<string, unknown> {
  const stored = readStored(area, key);
  return typeof stored === 'object' ? { ...stored } : {};
}

/** Returns the keys with a prefix, in alphabetical order; none if storage is forbidden. */
export function storedKeys(area: StorageArea, prefix: string): readonly string[] {
  try {
    const storage = storageOf(area);
    const keys = Array.from({ length: storage.length }, (_, i) => storage.key(i) ?? '');
    return keys.filter((key) => key.startsWith(prefix)).toSorted();
  } catch {
    return [];
  }
}

/** Starts the keys of earlier versions of the user's work. The oldest must come first in alphabetical order. */
export const HISTORY_KEY_PREFIX = 'raftarium.history.';

/**
 * Stores a value as JSON, or removes it if it is undefined. If storage is full, history is dropped to make room.
 * Returns false if that does not help, or if storage is forbidden. Storage is then as it was before.
 */
export function writeStored(area: StorageArea, key: string, value: unknown): boolean {
  const text = JSON.stringify(value);
  if (tryWrite(area, key, text)) return true;
  const dropped = new Map<string, string | undefined>();
  for (const oldest of storedKeys(area, HISTORY_KEY_PREFIX)) {
    dropped.set(oldest, storageOf(area).getItem(oldest) ?? undefined);
    if (!tryWrite(area, oldest, undefined) || !tryWrite(area, key, text)) continue;
    // The history in session storage is for Undo, which also has it in memory.
    if (area === 'local') globalThis.dispatchEvent?.(new Event(HISTORY_DROPPED_EVENT));
    return true;
  }
  for (const entry of dropped) tryWrite(area, ...entry);
  if (value !== undefined && !key.startsWith(HISTORY_KEY_PREFIX))
    globalThis.dispatchEvent?.(new Event(SAVE_FAILED_EVENT));
  return false;
}

function tryWrite(area: StorageArea, key: string, text: string | undefined): boolean {
  try {
    if (text === undefined) storageOf(area).removeItem(key);
    else storageOf(area).setItem(key, text);
    return true;
  } catch {
    return false;
  }
}
