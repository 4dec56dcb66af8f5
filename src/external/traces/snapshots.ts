import { Log, sameEntry, type Entry, type Snapshot } from '../../core/raft/log.js';
import { termAt } from '../../core/raft/node.js';
import { stateAt } from '../../core/server/checkpoints.js';
import { emptyState } from '../../core/server/state.js';
import { UNTOLD_ENTRY, type State } from './trace.js';

/** From an index on, the log contains exactly these entries. */
export interface Rewrites {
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
export type ToldSnapshot = Pick<Snapshot, 'lastIncludedIndex'> & Partial<Snapshot>;

type Logged = Pick<State, 'log' | 'unknownUpTo'>;

/** Fills in the content of snapshots. Lines rarely contain it, but it is known from the server that had the entries. */
export class Snapshots {
  readonly #known = new Map<number, Snapshot>();

  /** A log that begins with this snapshot. */
  fold({ log = Log.empty, unknownUpTo }: Logged, told: ToldSnapshot): Logged {
    const { lastIncludedIndex: index } = told;
    if (index === log.start) return { log, unknownUpTo };
    if (index === 0) return { log: Log.empty, unknownUpTo: 0 };
    const own = log.has(index) && index > unknownUpTo ? termAt(log, index) : undefined;
    const seen = this.#known.get(index);
    const lastIncludedTerm = told.lastIncludedTerm ?? own ?? seen?.lastIncludedTerm;
    if (lastIncludedTerm === undefined) return { log, unknownUpTo };
    const content =
      own === lastIncludedTerm
        ? {
            data: stateAt(log, index),
            lastConfig: log.truncate(index).configured?.configuration ?? null,
          }
        : seen;
    const snapshot = { data: emptyState, lastConfig: null, ...content, ...told, lastIncludedTerm };
    this.#known.set(index, snapshot);
    return {
      log: index < log.start ? Log.of([], snapshot) : log.after(snapshot),
      unknownUpTo: unknownUpTo > index ? unknownUpTo : 0,
    };
  }
}

/** A larger gap between the known entries and new ones is probably damage. */
const LONGEST_GAP = 1_000_000;

/** A log with changed entries; the same object if nothing changed. */
export function rewritten(
  { log: before = Log.empty, unknownUpTo, commitIndex = 0 }: State,
  { from: told, entries, isWhole = false, bySnapshot = false }: Rewrites,
): Logged {
  const from = isWhole ? before.start + 1 : told;
  const known = bySnapshot ? before.truncate(commitIndex) : before;
  const gap = Math.max(0, from - 1 - known.length);
  if (gap > LONGEST_GAP) return { log: undefined, unknownUpTo: 0 };
  const untold = entries.findLastIndex(({ term }) => term < 0);
  const newlyUntold = untold >= 0 ? from + untold : gap > 0 ? from - 1 : 0;
  // Appended one by one, the entries share memory with the previous log.
  let filled = known;
  for (let i = 0; i < gap; i++) filled = filled.append(UNTOLD_ENTRY);
  // Some programs keep entries that their snapshot covers.
  const covered = Math.max(0, known.start + 1 - from);
  return {
    log: withEntries(filled, from + covered, entries.slice(covered)),
    unknownUpTo: Math.max(Math.min(unknownUpTo, from - 1), newlyUntold),
  };
}

/** Replaces everything from an index on; the same object if nothing changed. */
function withEntries(log: Log, from: number, entries: readonly Entry[]): Log {
  const differs = entries.findIndex(
    (entry, i) => !log.has(from + i) || !sameEntry(log.at(from + i), entry),
  );
  const same = differs < 0 ? entries.length : differs;
  const kept = log.truncate(from - 1 + same);
  return entries.slice(same).reduce((all, entry) => all.append(entry), kept);
}
