import { isSameEntry, type Entry, type Log } from './log.js';

/** The difference between two versions of a log. */
export interface LogChange {
  /** The first index at which they differ. */
  readonly from: number;
  /** The number of entries in the new version that the old one does not have at the same index. */
  readonly stored: number;
  /** The last index whose entry was deleted or replaced; below `from` if there is none. */
  readonly deletedTo: number;
}

/** Compares two logs that are equal up to a known index. */
export function diffLogs(oldLog: Log, newLog: Log, sameUpTo: number): LogChange {
  if (newLog.extends(oldLog)) {
    return {
      from: oldLog.length + 1,
      stored: newLog.length - oldLog.length,
      deletedTo: oldLog.length,
    };
  }
  const isSame = (index: number) =>
    !oldLog.has(index) || !newLog.has(index) || isSameEntry(oldLog.at(index), newLog.at(index));
  const commonLength = Math.min(oldLog.length, newLog.length);
  let from = sameUpTo + 1;
  while (from <= commonLength && isSame(from)) from++;
  let stored = newLog.length - commonLength;
  for (let index = from; index <= commonLength; index++) if (!isSame(index)) stored++;
  let deletedTo = oldLog.length;
  while (deletedTo >= from && deletedTo <= newLog.length && isSame(deletedTo)) deletedTo--;
  return { from, stored, deletedTo };
}

/** Replaces everything from an index on. Equal entries stay, so the result is the same object if nothing changed. */
export function withEntriesFrom(log: Log, from: number, entries: readonly Entry[]): Log {
  const firstDifference = entries.findIndex(
    (entry, i) => !log.has(from + i) || !isSameEntry(log.at(from + i), entry),
  );
  const kept = firstDifference < 0 ? entries.length : firstDifference;
  return entries
    .slice(kept)
    .reduce((all, entry) => all.append(entry), log.truncate(from - 1 + kept));
}
