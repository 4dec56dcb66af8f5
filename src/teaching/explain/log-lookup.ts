import { termAt, type Entry, type Log } from '../../core/raft/node.js';

/** Returns the entry at an index, or null if it is compacted or past the end of the log. */
export const entryOrNullAt = (log: Log, index: number): Entry | null =>
  log.has(index) ? log.at(index) : null;

/** Returns the term at an index, or null outside the log. The term of the snapshot's last entry is available. */
export const termOrNullAt = (log: Log, index: number): number | null =>
  index >= log.start && index <= log.length ? termAt(log, index) : null;

/** True if the snapshot covers the index, or the entry there has the given term. */
export const hasEntryOrSnapshotAt = (log: Log, index: number, term: number | null): boolean =>
  index <= log.start || (log.has(index) && log.at(index).term === term);
