/* Reads and writes the learner's records in the browser's storage. */
import { PROGRESS_STORAGE_KEY, type StoredProgress } from '../../../../formats/lesson-progress.js';
import { readStoredFields, writeStored } from '../../../store/util/browser-storage.js';

/** The progress that the browser has refused to save. It lasts as long as the page. */
let unsaved: Readonly<Record<string, StoredProgress>> = {};

const listeners = new Set<() => void>();

/** False if the browser refused to save the latest progress, as in a sandboxed frame. */
export const isProgressSaved = (): boolean => Object.keys(unsaved).length === 0;

/** Forgets the progress that could not be stored, as closing the page does. */
export function discardUnsavedProgress(): void {
  unsaved = {};
}

/** Returns every record as it is stored, including those in other formats. */
export const loadProgressRecords = (): Readonly<Record<string, unknown>> => ({
  ...readStoredFields('local', PROGRESS_STORAGE_KEY),
  ...unsaved,
});

/** Saves one record, and leaves all others as they are. */
export function saveProgressRecord(key: string, record: StoredProgress): void {
  const changes = { ...unsaved, [key]: record };
  const isSaved = writeStored('local', PROGRESS_STORAGE_KEY, {
    ...loadProgressRecords(),
    ...changes,
  });
  unsaved = isSaved ? {} : changes;
  for (const listener of listeners) listener();
}

/** Calls a function after each save, in this tab or another. Returns a function that ends this. */
export function subscribeToProgress(listener: () => void): () => void {
  listeners.add(listener);
  globalThis.addEventListener('storage', listener);
  return () => {
    listeners.delete(listener);
    globalThis.removeEventListener('storage', listener);
  };
}
