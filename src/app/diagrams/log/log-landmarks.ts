import { max, min } from 'd3';
import { EARLIER_COMMAND } from '../../../core/history/placeholder-command.js';
import { isSameEntry, type Log } from '../../../core/raft/log.js';
import { isServerRunning, type RaftServer } from '../../../core/server/raft-server.js';
import { binarySearch } from '../../../core/util/binary-search.js';

/** What decides which entries may be folded. */
export interface LogLandmarks {
  /** The length of the longest log. */
  readonly length: number;
  /** The last index that snapshots have replaced in every log. */
  readonly compacted: number;
  /** The last index of each snapshot. */
  readonly snapshotEnds: readonly number[];
  /** The last index of the committed beginning that the running servers share. */
  readonly shared: number;
  /** The last index before those that the user gave in "Ask about any logs". These entries are always folded. */
  readonly earlier: number;
  /** The indexes that stay visible in logs that do not fit even as terms. */
  readonly pinned: readonly number[];
  readonly highestTerm: number;
}

/** Finds the landmarks of the servers' logs. It pins each log's end, the first conflict and the `mentioned` indexes. */
export function findLogLandmarks(
  servers: readonly RaftServer[],
  mentioned: readonly number[],
): LogLandmarks {
  const logs = servers.map(({ node }) => node.log).filter(({ length }) => length > 0);
  const running = servers.filter(isServerRunning).map(({ node }) => node.log);
  return {
    length: max(logs, ({ length }) => length) ?? 0,
    compacted: min(logs, ({ start }) => start) ?? 0,
    snapshotEnds: logs.map(({ start }) => start),
    shared: Math.min(
      max(servers, ({ node }) => node.commitIndex) ?? 0,
      firstConflictAmong(running) - 1,
      ...running.map(({ length }) => length),
    ),
    earlier: max(logs, lastEarlierIndexOf) ?? 0,
    pinned: [
      ...logs.filter((log) => log.length > log.start).map((log) => log.length),
      firstConflictAmong(logs),
      ...mentioned,
    ],
    highestTerm: max(logs, (log) => log.last()?.term) ?? 0,
  };
}

function lastEarlierIndexOf(log: Log): number {
  const isGiven = (index: number) => !log.has(index) || log.at(index).command !== EARLIER_COMMAND;
  return isGiven(1) ? 0 : binarySearch(1, log.length + 1, isGiven) - 1;
}

/** Returns the first index at which two of the logs have different entries, or Infinity. */
const firstConflictAmong = (logs: readonly Log[]): number =>
  Math.min(...logs.flatMap((a, i) => logs.slice(i + 1).map((b) => firstConflictOf(a, b))));

function firstConflictOf(a: Log, b: Log): number {
  const last = Math.min(a.length, b.length);
  const differAt = (i: number) =>
    a.at(i).term >= 0 && b.at(i).term >= 0 && !isSameEntry(a.at(i), b.at(i));
  // By the Log Matching Property, all entries after a difference also differ.
  if (!a.has(last) || !b.has(last) || !differAt(last)) return Infinity;
  return binarySearch(Math.max(a.start, b.start) + 1, last, differAt);
}
