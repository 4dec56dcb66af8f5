import type { InstallSnapshot } from '../../core/raft/messages.js';
import { termAt, type Entry, type Log } from '../../core/raft/node.js';
import type { TraceStep } from '../traces/trace.js';

/** The entry at an index; null if there is none. */
export const entryAtOrNull = (log: Log | undefined, index: number): Entry | null =>
  log?.has(index) === true ? log.at(index) : null;

export const isSameEntryOrNull = (a: Entry | null, b: Entry | null): boolean =>
  a === b || (a?.term === b?.term && a?.command === b?.command);

/** The last index up to which two logs are equal. Snapshots count as equal to everything. */
export function commonPrefixLength(a: Log, b: Log): number {
  let index = Math.max(a.start, b.start);
  const end = Math.min(a.length, b.length);
  while (index < end && isSameEntryOrNull(a.at(index + 1), b.at(index + 1))) index++;
  return index;
}

/** True if the entry at an index, or the snapshot that ends there, is from this term. */
export const logHasTermAt = (log: Log, index: number, term: number): boolean =>
  index >= log.start && index <= log.length && termAt(log, index) === term;

/** The snapshot that a server receives in a step; null if there is none. */
export const snapshotReceivedIn = ({ event, request }: TraceStep): InstallSnapshot | null =>
  event === 'request' && request?.path === '/install_snapshot' ? request.body : null;
