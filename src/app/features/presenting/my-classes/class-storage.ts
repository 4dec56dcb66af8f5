/* The classes in local storage, which all tabs share. */
import {
  boundedStringValidator,
  isJsonObject,
  objectValidator,
} from '../../../../core/history/json-validators.js';
import {
  HISTORY_KEY_PREFIX,
  readStoredFields,
  storedKeys,
  writeStored,
} from '../../../store/util/browser-storage.js';
import { readValidated } from '../../../store/util/read-validated.js';
import { CLASS_KEY_PREFIX } from './storage-keys.js';
import { isStoredItem, storedClassValidator, type StoredClass } from './stored-class.js';

const MAX_DELETED_CLASSES = 10;

export interface ListedClass {
  readonly id: string;
  readonly stored: StoredClass;
}

const listedClassValidator = objectValidator<ListedClass>({
  id: boundedStringValidator(Infinity),
  stored: storedClassValidator,
});

export const loadClassIds = (): readonly string[] =>
  storedKeys('local', CLASS_KEY_PREFIX).map((key) => key.slice(CLASS_KEY_PREFIX.length));

export function loadStoredClass(id: string): StoredClass | null {
  const stored = readValidated('local', CLASS_KEY_PREFIX + id, storedClassValidator);
  return (
    stored && {
      ...stored,
      order: stored.order.filter((itemId) => Object.hasOwn(stored.items, itemId)),
    }
  );
}

/** Returns when a class was last changed, in ms since 1970, or null if it is as it was added. */
export function loadChangeTime(id: string): number | null {
  const { changedAt } = readStoredFields('local', CLASS_KEY_PREFIX + id);
  return typeof changedAt === 'number' ? changedAt : null;
}

/** Saves a class, or deletes it if it is null. Returns false if the browser refuses. */
export function saveStoredClass(id: string, stored: StoredClass | null): boolean {
  const key = CLASS_KEY_PREFIX + id;
  const changeTime = loadClassIds().includes(id) && { changedAt: Date.now() };
  return writeStored(
    'local',
    key,
    stored ? { ...withUnreadableItems(key, stored), ...changeTime } : undefined,
  );
}

/** Puts back the stored items that this release cannot read, so that an edit of the others does not delete them. */
function withUnreadableItems(key: string, edited: StoredClass): object {
  const { items } = readStoredFields('local', key);
  if (!isJsonObject(items)) return edited;
  const unreadable = Object.entries(items).filter(
    ([id, item]) => !Object.hasOwn(edited.items, id) && !isStoredItem(item),
  );
  return {
    ...edited,
    order: [...edited.order, ...unreadable.map(([id]) => id)],
    items: { ...edited.items, ...Object.fromEntries(unreadable) },
  };
}

/** Returns the last version of each recently deleted class, newest first. It may have been restored since. */
export const loadDeletedClasses = (): readonly ListedClass[] =>
  storedKeys('local', HISTORY_KEY_PREFIX)
    .toReversed()
    .flatMap((key) => readValidated('local', key, listedClassValidator) ?? []);

/** Keeps a deleted class as history, so that it can be restored after its tab has closed. */
export function saveDeletedClass(deleted: ListedClass): void {
  const newKey = `${HISTORY_KEY_PREFIX}${Date.now()}.${deleted.id}`;
  if (!writeStored('local', newKey, deleted)) return;
  const keys = storedKeys('local', HISTORY_KEY_PREFIX).filter((key) => key !== newKey);
  const kept = keys.filter((key) => !key.endsWith(`.${deleted.id}`)).slice(1 - MAX_DELETED_CLASSES);
  for (const key of keys) if (!kept.includes(key)) writeStored('local', key, undefined);
}
