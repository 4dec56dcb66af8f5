/* Takes over the one class that the releases up to 888b1a75 stored. Their keys stay as they are. */
import { isJsonObject, ownField } from '../../../../core/history/json-validators.js';
import { runItemOf, type ClassItem } from '../../../../formats/class-document.js';
import { decodeClassItem } from '../../../../formats/class-link.js';
import { resultChecksum } from '../../../../formats/lesson-result.js';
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
/** The checksum of the shared class and its edits when they were last taken over. */
const CHECKSUM_KEY = 'raftarium.class-checksum';

/** The ID is fixed, so that two tabs make the same class, and it comes first in the list. */
const MIGRATED_CLASS_ID = '0';

function storedList(area: StorageArea, key: string): readonly unknown[] {
  const stored = readStored(area, key);
  return Array.isArray(stored) ? stored : [];
}

/** Returns the items that an area holds, each with an ID that is the same in every tab. */
async function readEntries(
  area: StorageArea,
  parts: readonly unknown[],
): Promise<readonly (readonly [string, ClassItem])[]> {
  const edits = storedList(area, LEGACY_EDITS_KEY);
  const items = await Promise.all(parts.map((part, i) => readItem(part, edits[i])));
  return items.flatMap((item, i) =>
    item === null ? [] : [[`${area} ${i} ${String(parts[i]).slice(-20)}`, item] as const],
  );
}

/** Adds the entries that a class lacks. The class gets the name if it is new. */
function addEntries(
  library: ClassLibrary,
  classId: string,
  name: string,
  entries: readonly (readonly [string, ClassItem])[],
): void {
  const before = library.read(classId);
  let after = before ?? storedClassOf({ name, items: [] });
  for (const [id, item] of entries)
    if (!after.order.includes(id)) after = withItem(after, id, item);
  library.apply(classId, { before, after });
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
    addEntries(library, MIGRATED_CLASS_ID, name, await readEntries(area, parts));
    if (library.listUnsaved().length > 0) continue;
    writeStored(area, MIGRATED_KEY, true);
    if (area === 'local') writeStored(area, CHECKSUM_KEY, checksumOfSharedClass());
  }
}

const checksumOfSharedClass = (): string =>
  resultChecksum(
    JSON.stringify([LEGACY_CLASS_KEY, LEGACY_EDITS_KEY].map((key) => storedList('local', key))),
  );

/** If a tab of an older release has changed its class since the migration, adds that as another class and returns true. */
export async function addChangedLegacyClass(library: ClassLibrary, name: string): Promise<boolean> {
  const [known, checksum] = [readStored('local', CHECKSUM_KEY), checksumOfSharedClass()];
  if (readStored('local', MIGRATED_KEY) !== true || known === checksum) return false;
  const entries = await readEntries('local', storedList('local', LEGACY_CLASS_KEY));
  // aa3d412d stored no checksum. After its migration, only an item that the first class lacks suggests a change.
  const migrated = known === undefined ? library.read(MIGRATED_CLASS_ID)?.order : [];
  const hasChanged = entries.some(([id]) => migrated?.includes(id) === false);
  if (hasChanged) addEntries(library, `${MIGRATED_CLASS_ID}-${checksum}`, name, entries);
  if (library.listUnsaved().length === 0) writeStored('local', CHECKSUM_KEY, checksum);
  return hasChanged;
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
