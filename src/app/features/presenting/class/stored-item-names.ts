import { readStored, writeStored } from '../../../store/util/browser-storage.js';

const STORAGE_KEY = 'raftarium.class';

/** The class that the lecturer last edited, as the names of its items. */
export function loadStoredItemNames(): readonly string[] {
  const stored = readStored('local', STORAGE_KEY);
  return Array.isArray(stored) ? stored.filter((name) => typeof name === 'string') : [];
}

/** Saves the class. Returns false if the browser refuses. */
export function saveStoredItemNames(names: readonly string[]): boolean {
  return writeStored('local', STORAGE_KEY, names);
}
