/* Takes over the one class that the releases up to 888b1a75 stored. Their keys stay as they are. */
import { isJsonObject, ownField } from '../../../../core/history/json-validators.js';
import { runItemOf, type ClassItem } from '../../../../formats/class-document.js';
import { decodeClassItem } from '../../../../formats/class-link.js';
import { parseRunFile } from '../../../../formats/run-file.js';
import { localizeText } from '../../../../i18n/localized-text.js';
import { readStored, writeStored, type StorageArea } from '../../../store/util/browser-storage.js';
import type { ClassLibrary } from './class-library.js';
import { LEGACY_CLASS_KEY } from './storage-keys.js';
import { storedClassOf, withItem } from './stored-class.js';

/** Beside each item of the class, this list can have a later version of its run. */
const LEGACY_EDITS_KEY = 'raftarium.class-edits';
/** Still earlier releases kept a separate class in each tab. */
const LEGACY_TAB_KEY = 'raftarium.draft.playlist';
const MIGRATED_KEY = 'raftarium.class-migrated';

/** The ID is fixed, so that two tabs make the same class, and it comes first in the list. */
const MIGRATED_CLASS_ID = '0';

function storedList(area: StorageArea, key: string): readonly unknown[] {
  const stored = readStored(area, key);
  return Array.isArray(stored) ? stored : [];
}

/** Adds the items that have not been migrated yet to the first class, which gets this name if it is new. */
export async function migrateLegacyClass(library: ClassLibrary, name: string): Promise<void> {
  const shared = storedList('local', LEGACY_CLASS_KEY);
  const ofTab = storedList('session', LEGACY_TAB_KEY).filter((part) => !shared.includes(part));
  for (const [area, parts] of [
    ['local', shared],
    ['session', ofTab],
  ] as const) {
    if (parts.length === 0 || readStored(area, MIGRATED_KEY) === true) continue;
    const edits = storedList(area, LEGACY_EDITS_KEY);
    const items = await Promise.all(parts.map((part, i) => readItem(part, edits[i])));
    const before = library.read(MIGRATED_CLASS_ID);
    let after = before ?? storedClassOf({ name, items: [] });
    for (const [i, item] of items.entries()) {
      const id = `${area} ${i} ${String(parts[i]).slice(-20)}`;
      if (item !== null && !after.order.includes(id)) after = withItem(after, id, item);
    }
    library.apply(MIGRATED_CLASS_ID, { before, after });
    if (library.listUnsaved().length === 0) writeStored(area, MIGRATED_KEY, true);
  }
}

async function readItem(part: unknown, edit: unknown): Promise<ClassItem | null> {
  if (typeof part !== 'string') return null;
  const file =
    isJsonObject(edit) && ownField(edit, 'name') === part ? ownField(edit, 'file') : null;
  const edited = typeof file === 'string' ? parseRunFile(file, file.length) : null;
  if (edited?.ok === true)
    return runItemOf(localizeText(edited.value.runDescription?.title ?? '', 'en'), edited.value);
  const linked = await decodeClassItem(part);
  return linked.ok ? linked.value : null;
}
