/* All tabs edit one plan. It is stored as a list of item names, and what only the editor needs is stored beside it. */
import {
  boundedStringValidator,
  mergeValidators,
  objectValidator,
  optionalFieldsValidator,
  tryValidate,
  type Validator,
} from '../../../../core/history/json-validators.js';
import { readStored, writeStored } from '../../../store/util/browser-storage.js';
import { loadDraftPlaylist, saveDraftPlaylist } from '../../presenting/class/stored-item-names.js';
import { findPlaylistItem, type PlaylistItem } from '../../presenting/class/class-items.js';

const STORAGE_KEY = 'raftarium.class-edits';

export interface PlanEntry {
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
const entryValidator: Validator<PlanEntry> = mergeValidators(
  objectValidator({ id: text, name: text }),
  optionalFieldsValidator({
    file: text,
    revision: text,
  }),
);

/** Returns an entry's item. Entries with unknown names are never loaded. */
export const itemOfEntry = ({ name }: PlanEntry): PlaylistItem => findPlaylistItem(name)!;

export function loadPlanEntries(): readonly PlanEntry[] {
  const stored = readStored('local', STORAGE_KEY);
  return loadDraftPlaylist()
    .filter((name) => findPlaylistItem(name) !== undefined)
    .map((name, i) => {
      const entry = tryValidate((ctx) =>
        entryValidator(Array.isArray(stored) ? stored[i] : null, '', ctx),
      );
      return entry.ok && entry.value.name === name
        ? entry.value
        : { id: `${i} ${name.slice(-20)}`, name };
    });
}

/** Saves the plan. Returns false if the browser refuses. */
export const savePlanEntries = (entries: readonly PlanEntry[]): boolean =>
  writeStored('local', STORAGE_KEY, entries) && saveDraftPlaylist(entries.map(({ name }) => name));
