/* Reads and writes the learner's records in the browser's storage. */
import { isSameJson } from '../../../../core/util/same-json.js';
import {
  readStoredFields,
  writeStored,
  type StorageArea,
} from '../../../store/util/browser-storage.js';

type Records = Readonly<Record<string, unknown>>;

/** A place for records, each under its own key. */
export interface RecordStore {
  /** Returns every record as it is stored, including those in other formats. */
  readonly load: () => Records;
  /** Saves some records at once, and leaves all others as they are. */
  readonly save: (changes: Records) => void;
}

/** The records that the browser has refused to save, and all that it held then. They last as long as the page. */
const unsaved = new Map<string, { readonly changes: Records; readonly stored: Records }>();

const listeners = new Set<() => void>();

function notifyListeners(): void {
  for (const listener of listeners) listener();
}

/** False if the browser refused to save the latest progress, as in a sandboxed frame. */
export const isProgressSaved = (): boolean => unsaved.size === 0;

/** Forgets the progress that could not be stored, as closing the page does. */
export function discardUnsavedProgress(): void {
  unsaved.clear();
}

/** Returns a record that keeps a value which this release cannot read, so that no other record replaces it. */
export const setAside = (key: string, value: unknown): Records => ({
  [`unreadable ${Date.now()} ${key}`]: value,
});

/** Sets aside the text in storage, unless it is missing or is an object of records. */
function setAsideIfDamaged(area: StorageArea, key: string): Records {
  try {
    const text = (area === 'local' ? localStorage : sessionStorage).getItem(key);
    return text === null || text === '{}' ? {} : setAside(key, text);
  } catch {
    return {};
  }
}

/** Returns the records that are stored as one object under a key of the browser's storage. */
export function browserRecords(area: StorageArea, key: string): RecordStore {
  /** An unsaved record is outdated once another tab has stored its own. */
  const unsavedOver = (now: Records): Records => {
    const { changes = {}, stored = {} } = unsaved.get(key) ?? {};
    return Object.fromEntries(
      Object.entries(changes).filter(([name]) => isSameJson(stored[name], now[name])),
    );
  };
  return {
    load() {
      const stored = readStoredFields(area, key);
      return { ...stored, ...unsavedOver(stored) };
    },
    save(latest) {
      const stored = readStoredFields(area, key);
      const kept = Object.keys(stored).length > 0 ? stored : setAsideIfDamaged(area, key);
      const changes = { ...unsavedOver(stored), ...latest };
      if (writeStored(area, key, { ...kept, ...changes })) unsaved.delete(key);
      else unsaved.set(key, { changes, stored });
      notifyListeners();
    },
  };
}

/** Returns an empty store that never writes to the browser's storage. */
export function temporaryRecords(): RecordStore {
  let records: Records = {};
  return {
    load: () => records,
    save(changes) {
      records = { ...records, ...changes };
      notifyListeners();
    },
  };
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
