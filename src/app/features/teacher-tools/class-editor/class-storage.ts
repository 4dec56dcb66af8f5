/* All tabs edit one class. It is stored as a list of item names, and what only the editor needs is stored beside it. */
import {
  boundedStringValidator,
  mergeValidators,
  objectValidator,
  optionalFieldsValidator,
  tryValidate,
  type Validator,
} from '../../../../core/history/json-validators.js';
import { readStored, writeStored } from '../../../store/util/browser-storage.js';
import {
  loadStoredItemNames,
  saveStoredItemNames,
} from '../../presenting/class/stored-item-names.js';
import { findClassItem, type ClassItem } from '../../presenting/class/class-items.js';

const STORAGE_KEY = 'raftarium.class-edits';

export interface ClassEntry {
  readonly id: string;
  /** The item as it appears in the class's link. */
  readonly name: string;
  /**
   * The edited scenario as JSON, until it has been compressed into `name`. Compression is asynchronous, so a reload
   * could interrupt it, and its result may be too long for a link.
   */
  readonly file?: string;
  /** Changes with every edit of the item, so that other tabs reopen it. */
  readonly revision?: string;
}

const text = boundedStringValidator(Infinity);
const entryValidator: Validator<ClassEntry> = mergeValidators(
  objectValidator({ id: text, name: text }),
  optionalFieldsValidator({
    file: text,
    revision: text,
  }),
);

/** Returns an entry's item. Entries with unknown names are never loaded. */
export const itemOfEntry = ({ name }: ClassEntry): ClassItem => findClassItem(name)!;

export function loadClassEntries(): readonly ClassEntry[] {
  const stored = readStored('local', STORAGE_KEY);
  return loadStoredItemNames()
    .filter((name) => findClassItem(name) !== undefined)
    .map((name, i) => {
      const entry = tryValidate((ctx) =>
        entryValidator(Array.isArray(stored) ? stored[i] : null, '', ctx),
      );
      return entry.ok && entry.value.name === name
        ? entry.value
        : { id: `${i} ${name.slice(-20)}`, name };
    });
}

/** Saves the class. Returns false if the browser refuses. */
export const saveClassEntries = (entries: readonly ClassEntry[]): boolean =>
  writeStored('local', STORAGE_KEY, entries) &&
  saveStoredItemNames(entries.map(({ name }) => name));
