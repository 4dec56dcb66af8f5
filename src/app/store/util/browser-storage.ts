/**
 * A kind of browser storage. All tabs share `local`, so read it right before each write. `session` lasts as long as one
 * tab.
 */
export type StorageArea = 'local' | 'session';

/** The type of the window's event for a write that the browser has refused. */
export const SAVE_FAILED_EVENT = 'raftarium-save-failed';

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

/** Stores a value as JSON, or removes it if it is undefined. Returns false if storage is full or forbidden. */
export function writeStored(area: StorageArea, key: string, value: unknown): boolean {
  try {
    if (value === undefined) storageOf(area).removeItem(key);
    else storageOf(area).setItem(key, JSON.stringify(value));
    return true;
  } catch {
    if (value !== undefined) globalThis.dispatchEvent?.(new Event(SAVE_FAILED_EVENT));
    return false;
  }
}
