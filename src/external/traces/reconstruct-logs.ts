import { withEntriesFrom } from '../../core/raft/diff-logs.js';
import { Log, type Entry, type Snapshot } from '../../core/raft/log.js';
import { termAt } from '../../core/raft/node.js';
import { stateMachineStateAt } from '../../core/server/state-machine-at-index.js';
import { toPlainState, UNKNOWN_SNAPSHOT_DATA } from '../../core/server/state-machine-state.js';
import { UNKNOWN_LOG_ENTRY, type TraceNodeState } from './trace.js';

/** A log update that replaces everything from index `from` on with `entries`. */
export interface LogSuffixReplacement {
  readonly from: number;
  readonly entries: readonly Entry[];
  /** True if the file names no index, so that the entries follow the snapshot if there is one. */
  readonly isWhole?: boolean;
  /** True if a snapshot replaced earlier uncommitted entries. */
  readonly bySnapshot?: boolean;
  /** True if the file only contains the end of the log. */
  readonly isEndOnly?: boolean;
}

/** The parts of a snapshot that a line names. */
export type RecordedSnapshot = Pick<Snapshot, 'lastIncludedIndex'> & Partial<Snapshot>;

type LogState = Pick<TraceNodeState, 'log' | 'unknownUpTo'>;

/** Fills in the content of snapshots. Lines rarely contain it, but it is known from the server that had the entries. */
export class SnapshotContentResolver {
  readonly #known = new Map<number, Snapshot>();

  /** Returns the log with a recorded snapshot applied. */
  applySnapshot({ log = Log.empty, unknownUpTo }: LogState, recorded: RecordedSnapshot): LogState {
    const { lastIncludedIndex: index } = recorded;
    if (index === log.start) return { log, unknownUpTo };
    if (index === 0) return { log: Log.empty, unknownUpTo: 0 };
    const ownTerm = log.has(index) && index > unknownUpTo ? termAt(log, index) : undefined;
    const seen = this.#known.get(index);
    const lastIncludedTerm = recorded.lastIncludedTerm ?? ownTerm ?? seen?.lastIncludedTerm;
    if (lastIncludedTerm === undefined) return { log, unknownUpTo };
    const content =
      ownTerm === lastIncludedTerm
        ? {
            data: toPlainState(stateMachineStateAt(log, index)),
            lastConfig: log.truncate(index).configured?.configuration ?? null,
          }
        : seen;
    const snapshot = {
      data: UNKNOWN_SNAPSHOT_DATA,
      lastConfig: null,
      ...content,
      ...recorded,
      lastIncludedTerm,
    };
    this.#known.set(index, snapshot);
    return {
      log: index < log.start ? Log.of([], snapshot) : log.withSnapshot(snapshot),
      unknownUpTo: unknownUpTo > index ? unknownUpTo : 0,
    };
  }
}

/** The largest gap in a log that is filled with placeholders. A larger gap probably means that the file is damaged. */
const MAX_UNKNOWN_ENTRIES = 1_000_000;

/** Replaces the end of a log, filling any gap with placeholders. The log stays the same object if nothing changed. */
export function replaceLogSuffix(
  { log: before = Log.empty, unknownUpTo, commitIndex = 0 }: TraceNodeState,
  {
    from: recordedFrom,
    entries,
    isWhole = false,
    bySnapshot = false,
    isEndOnly,
  }: LogSuffixReplacement,
): LogState {
  if (isEndOnly) return logEndingWith(recordedFrom, entries);
  const from = isWhole ? before.start + 1 : recordedFrom;
  const known = bySnapshot ? before.truncate(commitIndex) : before;
  const gap = Math.max(0, from - 1 - known.length);
  if (gap > MAX_UNKNOWN_ENTRIES) return { log: undefined, unknownUpTo: 0 };
  const lastUnknown = entries.findLastIndex(({ term }) => term < 0);
  const endOfGap = gap > 0 ? from - 1 : 0;
  const newUnknownUpTo = lastUnknown >= 0 ? from + lastUnknown : endOfGap;
  // Append the placeholders one by one, so that the result shares memory with the previous log.
  let filled = known;
  for (let i = 0; i < gap; i++) filled = filled.append(UNKNOWN_LOG_ENTRY);
  // Skip entries that the snapshot covers, which some programs still keep in their log.
  const covered = Math.max(0, known.start + 1 - from);
  return {
    log: withEntriesFrom(filled, from + covered, entries.slice(covered)),
    unknownUpTo: Math.max(Math.min(unknownUpTo, from - 1), newUnknownUpTo),
  };
}

/** A log of which only the end is known. A snapshot stands for the rest, so a large index costs no memory. */
function logEndingWith(from: number, entries: readonly Entry[]): LogState {
  const rest = {
    lastIncludedIndex: from - 1,
    lastIncludedTerm: UNKNOWN_LOG_ENTRY.term,
    lastConfig: null,
    data: UNKNOWN_SNAPSHOT_DATA,
  };
  const log = Log.of(entries, from > 1 ? rest : null);
  return { log, unknownUpTo: log.length };
}
