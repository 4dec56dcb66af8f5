/*
 * A three-way merge. It applies this tab's change from `base` to `mine` to a class that another tab may have edited
 * into `theirs`. Null stands for a class that does not exist. The other tab's work is never discarded.
 */
import { deepEqual } from 'fast-equals';
import type { ClassItem } from '../../../../formats/class-document.js';
import { createId, type StoredClass } from './stored-class.js';

interface MergedClass {
  readonly merged: StoredClass | null;
  /** True if the change could not be applied exactly, because the other tab has changed the same part. */
  readonly hasConflict: boolean;
}

const CONFLICT = Symbol('conflict');

function mergeWhole<T>(base: T, mine: T, theirs: T): T | typeof CONFLICT {
  if (deepEqual(base, theirs) || deepEqual(mine, theirs)) return mine;
  return deepEqual(base, mine) ? theirs : CONFLICT;
}

/** An item that `base` and `mine` have in common may be left out of the `items` of both. */
export function mergeClasses(
  base: StoredClass | null,
  mine: StoredClass | null,
  theirs: StoredClass | null,
): MergedClass {
  if (base === null || mine === null || theirs === null) {
    const whole = mergeWhole(base, mine, theirs);
    return whole === CONFLICT
      ? { merged: theirs ?? mine, hasConflict: true }
      : { merged: whole, hasConflict: false };
  }
  const name = mergeWhole(base.name, mine.name, theirs.name);
  let hasConflict = name === CONFLICT;
  const entries = mergeOrder(base.order, mine.order, theirs.order).flatMap((id) => {
    const item = mergeItem(base.items[id], mine.items[id], theirs.items[id]);
    hasConflict ||= item === CONFLICT;
    const versions = item === CONFLICT ? [theirs.items[id], mine.items[id]] : [item];
    return versions
      .filter((one) => one !== undefined)
      .map((one, i) => [i === 0 ? id : createId(), one] as const);
  });
  const merged = {
    name: name === CONFLICT ? theirs.name : name,
    order: entries.map(([id]) => id),
    items: Object.fromEntries(entries),
  };
  return { merged, hasConflict };
}

type Order = StoredClass['order'];

const idsAlsoIn = (order: Order, other: Order): Order => order.filter((id) => other.includes(id));

/** Lists the IDs of both versions. This tab decides the order only if it has moved an item. */
function mergeOrder(base: Order, mine: Order, theirs: Order): Order {
  const hasMoved = !deepEqual(idsAlsoIn(base, mine), idsAlsoIn(mine, base));
  const [order, others] = hasMoved ? [[...mine], theirs] : [[...theirs], mine];
  for (const [index, id] of others.entries()) if (!order.includes(id)) order.splice(index, 0, id);
  return order;
}

/** The fields of an item that can change while its run and its stops stay the same. */
const TEXT_FIELDS: ReadonlySet<string> = new Set([
  'title',
  'headline',
  'why',
  'watch',
  'name',
  'original',
  'raftarium',
]);

const withoutText = (item: ClassItem | undefined): unknown =>
  JSON.parse(
    JSON.stringify(item ?? null, (key, value: unknown) =>
      TEXT_FIELDS.has(key) ? undefined : value,
    ),
  );

/** Two edits of one item are combined only if they change different texts, and nothing else. */
function mergeItem(
  base: ClassItem | undefined,
  mine: ClassItem | undefined,
  theirs: ClassItem | undefined,
): ClassItem | undefined | typeof CONFLICT {
  const whole = mergeWhole(base, mine, theirs);
  if (whole !== CONFLICT) return whole;
  const differsOnlyInText = [mine, theirs].every((one) =>
    deepEqual(withoutText(one), withoutText(base)),
  );
  return differsOnlyInText
    ? (mergeFields(base, mine, theirs) as ClassItem | typeof CONFLICT)
    : CONFLICT;
}

const hasFields = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

function mergeFields(base: unknown, mine: unknown, theirs: unknown): unknown {
  const whole = mergeWhole(base, mine, theirs);
  if (whole !== CONFLICT || !hasFields(base) || !hasFields(mine) || !hasFields(theirs))
    return whole;
  const fields = Object.keys({ ...mine, ...theirs })
    .map((key) => [key, mergeFields(base[key], mine[key], theirs[key])] as const)
    .filter(([, value]) => value !== undefined);
  if (fields.some(([, value]) => value === CONFLICT)) return CONFLICT;
  return Array.isArray(mine) ? fields.map(([, value]) => value) : Object.fromEntries(fields);
}
