import { greatest, min } from 'd3';
import { isSameEntry, Log } from '../../../core/raft/log.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { binarySearch } from '../../../core/util/binary-search.js';
import type { ImportantLogIndexes } from './log-columns.js';

/** The maximum number of term boundaries to find. No screen has room for more collapsed ranges. */
const MAX_TERM_BREAKS = 12;

/**
 * Finds the indexes that decide which entries may be collapsed, such as conflicts between logs. Entries at the
 * `mentioned` indexes always stay visible.
 */
export function findImportantLogIndexes(
  servers: readonly RaftServer[],
  mentioned: readonly number[],
): ImportantLogIndexes {
  const logs = servers.map(({ node }) => node.log).filter(({ length }) => length > 0);
  const longest = greatest(logs, ({ length }) => length) ?? Log.empty;
  const conflicts = logs.flatMap((a, i) =>
    logs.slice(i + 1).flatMap((b) => firstConflictOf(a, b) ?? []),
  );
  const { length } = longest;
  return {
    length,
    compacted: min(logs, ({ start }) => start) ?? 0,
    pinned: [
      length - 1,
      length,
      ...logs.filter((log) => log.length > log.start).map((log) => log.length),
      min(conflicts) ?? length,
      ...mentioned,
    ],
    breaks: [
      ...logs.map(({ start }) => start),
      ...servers.map(({ node }) => node.commitIndex),
      ...logs.flatMap(({ configured }) =>
        configured ? [configured.index - 1, configured.index] : [],
      ),
      ...lastIndexesOfTerms(longest),
    ],
  };
}

/** The first index at which two logs have different entries, or null. */
function firstConflictOf(a: Log, b: Log): number | null {
  const end = Math.min(a.length, b.length) + 1;
  // A binary search works, because by the Log Matching Property all entries after a difference also differ.
  const index = binarySearch(
    Math.max(a.start, b.start) + 1,
    end,
    (i) => a.at(i).term >= 0 && b.at(i).term >= 0 && !isSameEntry(a.at(i), b.at(i)),
  );
  return index < end ? index : null;
}

/** Returns the last index of each of the log's earlier terms, newest first. */
function lastIndexesOfTerms(log: Log): readonly number[] {
  const indexes: number[] = [];
  for (let last = log.length; last > log.start && indexes.length < MAX_TERM_BREAKS;) {
    const { term } = log.at(last);
    last = binarySearch(log.start + 1, last, (i) => log.at(i).term === term) - 1;
    indexes.push(last);
  }
  return indexes;
}
