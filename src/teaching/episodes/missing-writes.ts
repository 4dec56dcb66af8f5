import type { Moment } from '../../core/history/moment.js';
import type { Entry, RaftNode } from '../../core/raft/node.js';
import { isClientEntry } from '../explain/leader-log.js';

export interface IndexedEntry extends Entry {
  readonly index: number;
}

/**
 * Returns the clients' entries from earlier terms that a leader lacks. Entries that conflict with the committed entry
 * `after` are excluded, because they were already lost.
 */
export function findWritesMissingFromLeader(
  { safety: { stored, committed } }: Moment,
  { log, currentTerm }: RaftNode,
  after: { readonly index: number; readonly term: number },
): readonly IndexedEntry[] {
  const termAt = (index: number): number | null => {
    if (log.has(index)) return log.at(index).term;
    return index <= committed.length ? committed.at(index).entry.term : null;
  };
  return stored
    .slice(after.index + 1)
    .flatMap((entries, i) => entries.map(({ entry }) => ({ ...entry, index: after.index + 1 + i })))
    .filter(isClientEntry)
    .filter(
      ({ index, term }) => after.term <= term && term < currentTerm && term !== termAt(index),
    );
}
