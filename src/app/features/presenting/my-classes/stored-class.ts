import {
  boundedStringValidator,
  isJsonObject,
  listValidator,
  objectValidator,
  ownField,
} from '../../../../core/history/json-validators.js';
import { throwUnexpectedValue } from '../../../../core/history/validation.js';
import type { ClassDocument, ClassItem } from '../../../../formats/class-document.js';
import { parseClassItem } from '../../../../formats/class-file.js';

/** A class whose items have IDs, by which two versions of it can be compared. */
export interface StoredClass {
  readonly name: string;
  readonly order: readonly string[];
  readonly items: Readonly<Record<string, ClassItem>>;
}

/** Returns a new ID. Later IDs come later in alphabetical order. */
export const createId = (): string =>
  `${Date.now()}-${crypto.getRandomValues(new Uint32Array(1))[0]}`;

/** Returns when an ID was created, in ms since 1970. It is 0 for the ID `0`, which has no time. */
export const timeOfId = (id: string): number => Number(id.split('-')[0]);

export function storedClassOf({ name, items }: ClassDocument): StoredClass {
  const entries = items.map((item) => [createId(), item] as const);
  return { name, order: entries.map(([id]) => id), items: Object.fromEntries(entries) };
}

export const classDocumentOf = ({ name, order, items }: StoredClass): ClassDocument => ({
  name,
  items: order.flatMap((id) => items[id] ?? []),
});

/** Replaces the item with an ID, or appends it. */
export const withItem = (
  { name, order, items }: StoredClass,
  id: string,
  item: ClassItem,
): StoredClass => ({
  name,
  order: order.includes(id) ? order : [...order, id],
  items: { ...items, [id]: item },
});

export function withoutItem({ name, order, items }: StoredClass, id: string): StoredClass {
  const { [id]: _, ...rest } = items;
  return { name, order: order.filter((other) => other !== id), items: rest };
}

const text = boundedStringValidator(Infinity);

/** A run is checked only when it is opened, because a class is read at each keystroke. */
export const isStoredItem = (item: unknown): boolean =>
  isJsonObject(item) &&
  ('run' in item ? typeof ownField(item, 'title') === 'string' : parseClassItem(item).ok);

/** Leaves out damaged items, so that the rest of the class still opens. */
export const storedClassValidator = objectValidator<StoredClass>({
  name: text,
  order: listValidator(Infinity, text),
  items: (items, path) =>
    isJsonObject(items)
      ? Object.fromEntries(Object.entries(items).filter(([, item]) => isStoredItem(item)))
      : throwUnexpectedValue(path, 'object'),
});
