import { termAt, type Entry, type Log } from '../../core/raft/node.js';

/** Null past the end of the log, and in its snapshot. */
export const entryOrNullAt = (log: Log, index: number): Entry | null =>
  log.has(index) ? log.at(index) : null;

/** Null outside the log. A snapshot keeps the term of its last entry. */
export const termOrNullAt = (log: Log, index: number): number | null =>
  index >= log.start && index <= log.length ? termAt(log, index) : null;

/** With a term of null, only a snapshot counts. */
export const hasEntryOrSnapshotAt = (log: Log, index: number, term: number | null): boolean =>
  index <= log.start || (log.has(index) && log.at(index).term === term);
