/* Reads the only class that the page stored before it had My classes. */
import { isJsonObject, ownField } from '../../../core/history/json-validators.js';
import { runItemOf, type ClassItem } from '../../class-document.js';
import { decodeClassItem } from '../../class-link.js';
import { parseRunFile } from '../../run-file.js';
import { OLD_CLASS_KEY } from './class-key.js';

/** Beside each item of the class, this list can have a later version of its run. */
const EDITS_KEY = 'raftarium.class-edits';
/** Before the class was shared, each tab had its own in session storage. */
const TAB_CLASS_KEY = 'raftarium.draft.playlist';

type Area = 'local' | 'session';

/**
 * Returns the items of the old class in a storage area, each with an ID that is the same in every tab. A tab's class
 * leaves out what the shared class has. `read` returns a stored JSON value.
 */
export async function readOldClassItems(
  area: Area,
  read: (area: Area, key: string) => unknown,
): Promise<readonly (readonly [id: string, item: ClassItem])[]> {
  const shared = asList(read('local', OLD_CLASS_KEY));
  const parts =
    area === 'local'
      ? shared
      : asList(read(area, TAB_CLASS_KEY)).filter((part) => !shared.includes(part));
  const edits = asList(read(area, EDITS_KEY));
  const items = await Promise.all(parts.map((part, i) => readItem(part, edits[i])));
  return items.flatMap((item, i) =>
    item === null ? [] : [[`${area} ${i} ${String(parts[i]).slice(-20)}`, item] as const],
  );
}

const asList = (stored: unknown): readonly unknown[] => (Array.isArray(stored) ? stored : []);

async function readItem(part: unknown, edit: unknown): Promise<ClassItem | null> {
  if (typeof part !== 'string') return null;
  const file =
    isJsonObject(edit) && ownField(edit, 'name') === part ? ownField(edit, 'file') : null;
  const edited = typeof file === 'string' ? parseRunFile(file, file.length) : null;
  if (edited?.ok === true) {
    const title = edited.value.runDescription?.title ?? '';
    return runItemOf(
      typeof title === 'string' ? title : (title.en ?? Object.values(title)[0] ?? ''),
      edited.value,
    );
  }
  const linked = await decodeClassItem(part);
  return linked.ok ? linked.value : null;
}
