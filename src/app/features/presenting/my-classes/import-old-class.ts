import { readOldClassItems } from '../../../../formats/migrations/records/class-items.js';
import { readStored, writeStored } from '../../../store/util/browser-storage.js';
import type { ClassLibrary } from './class-library.js';
import { storedClassOf, withItem } from './stored-class.js';

const IMPORTED_KEY = 'raftarium.class-migrated';

/** The ID is fixed, so that two tabs make the same class, and it comes first in the list. */
const CLASS_ID = '0';

/** Copies the old stored class into the library, once. The class gets this name if it is new. */
export async function importOldClass(library: ClassLibrary, name: string): Promise<void> {
  for (const area of ['local', 'session'] as const) {
    if (readStored(area, IMPORTED_KEY) === true) continue;
    const entries = await readOldClassItems(area, readStored);
    if (entries.length === 0) continue;
    const before = library.read(CLASS_ID);
    let after = before ?? storedClassOf({ name, items: [] });
    for (const [id, item] of entries)
      if (!after.order.includes(id)) after = withItem(after, id, item);
    library.apply(CLASS_ID, { before, after });
    if (library.listUnsaved().length === 0) writeStored(area, IMPORTED_KEY, true);
  }
}
