import { sameEntry, type Log } from './log.js';

/** The difference between two versions of a log. */
export interface LogChange {
  /** The first index at which they differ. */
  readonly from: number;
  /** The number of entries in the new version that the old one does not have at the same index. */
  readonly stored: number;
  /** The last index whose entry was deleted or replaced; below `from` if there is none. */
  readonly goneTo: number;
}

/** Compares two logs that are equal up to a known index. */
export function logChange(old: Log, log: Log, sameUpTo: number): LogChange {
  if (log.extends(old)) {
    return { from: old.length + 1, stored: log.length - old.length, goneTo: old.length };
  }
  const isSame = (index: number) =>
    !old.has(index) || !log.has(index) || sameEntry(old.at(index), log.at(index));
  const both = Math.min(old.length, log.length);
  let from = sameUpTo + 1;
  while (from <= both && isSame(from)) from++;
  let stored = log.length - both;
  for (let index = from; index <= both; index++) if (!isSame(index)) stored++;
  let goneTo = old.length;
  while (goneTo >= from && goneTo <= log.length && isSame(goneTo)) goneTo--;
  return { from, stored, goneTo };
}
