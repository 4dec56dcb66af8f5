import { termAt, type Entry, type Log } from '../../core/raft/node.js';

/** Null past the end of the log, and in its snapshot. */
export const entryAt = (log: Log, index: number): Entry | null =>
  log.has(index) ? log.at(index) : null;

/** The same for the term, which a snapshot keeps for its last entry. */
export const termIn = (log: Log, index: number): number | null =>
  index >= log.start && index <= log.length ? termAt(log, index) : null;

/** True if a log has the entry from this term, or a snapshot in its place. A term of null asks for the snapshot. */
export const covers = (log: Log, index: number, term: number | null): boolean =>
  index <= log.start || (log.has(index) && log.at(index).term === term);
