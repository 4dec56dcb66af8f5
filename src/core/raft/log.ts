import type { Configuration } from './configuration.js';
import { PersistentList } from '../util/persistent-list.js';
import { MissingEntryError } from './missing-entry-error.js';

/** A log entry: the term in which a leader received it, and a command that Raft does not interpret. */
export interface Entry {
  readonly term: number;
  readonly command: string;
  readonly session?: ClientIdAndSequence;
  /** Set if the entry changes the members (§6). Its command then lists them. */
  readonly configuration?: Configuration;
}

/** Identifies a command by its client and sequence number. A retry has the same values (D§6.3). */
export interface ClientIdAndSequence {
  readonly client: string;
  readonly sequence: number;
}

/** A snapshot, which replaces the first entries of a log. Its fields are named as in Figure 13. */
export interface Snapshot {
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  /** The last configuration in those entries, or null if they had none (D figure 5.3). */
  readonly lastConfig: Configuration | null;
  /** The state that those entries produced. Raft does not interpret it. */
  readonly data: unknown;
}

/** A configuration with its log index. If it comes from a snapshot, that is the snapshot's last index. */
export interface ConfigurationWithIndex {
  readonly index: number;
  readonly configuration: Configuration;
  readonly previous: ConfigurationWithIndex | null;
}

export function isSameEntry(a: Entry, b: Entry): boolean {
  return (
    a === b ||
    (a.term === b.term &&
      a.command === b.command &&
      a.session?.client === b.session?.client &&
      a.session?.sequence === b.session?.sequence)
  );
}

/**
 * An immutable log. Its first entry has index 1 (Figure 2), and entries keep their indexes when a snapshot replaces
 * earlier ones (§7).
 */
export class Log implements Iterable<Entry> {
  static readonly empty: Log = new Log(PersistentList.empty, null, null);

  readonly #entries: PersistentList<Entry>;
  readonly snapshot: Snapshot | null;
  /** The latest configuration, committed or not. It changes with the entries, so the two cannot disagree. */
  readonly configured: ConfigurationWithIndex | null;
  /** The index before the first entry: 0, or the snapshot's lastIncludedIndex. */
  readonly start: number;
  /** The last index, whether an entry or the snapshot has it. */
  readonly length: number;

  private constructor(
    entries: PersistentList<Entry>,
    snapshot: Snapshot | null,
    configured: ConfigurationWithIndex | null,
  ) {
    this.#entries = entries;
    this.snapshot = snapshot;
    this.configured = configured;
    this.start = snapshot === null ? 0 : snapshot.lastIncludedIndex;
    this.length = this.start + entries.length;
  }

  /** Creates a log with these entries, which follow the snapshot if there is one. */
  static of(entries: readonly Entry[], snapshot: Snapshot | null = null): Log {
    const { lastIncludedIndex: index = 0, lastConfig: configuration = null } = snapshot ?? {};
    const configured = entries.reduce<ConfigurationWithIndex | null>(
      (previous, entry, i) => configurationAfterEntry(previous, entry, index + i + 1),
      configuration && { index, configuration, previous: null },
    );
    return new Log(PersistentList.of(entries), snapshot, configured);
  }

  /** Returns true if the log has an entry at this index. Entries that a snapshot has replaced do not count. */
  has(index: number): boolean {
    return index > this.start && index <= this.length;
  }

  /** Returns the entry at an index. Throws a `MissingEntryError` unless the log `has` the index. */
  at(index: number): Entry {
    try {
      return this.#entries.at(index - this.start);
    } catch (failure) {
      throw new MissingEntryError(failure, index, this);
    }
  }

  last(): Entry | undefined {
    return this.#entries.last();
  }

  /** Returns the entries from `from` to `to` inclusive, except those that a snapshot has replaced. */
  slice(from: number, to: number = this.length): readonly Entry[] {
    const { start } = this;
    return this.#entries.slice(Math.max(1, from - start), Math.max(0, to - start));
  }

  append(entry: Entry): Log {
    const configured = configurationAfterEntry(this.configured, entry, this.length + 1);
    return new Log(this.#entries.append(entry), this.snapshot, configured);
  }

  /** Returns the log without the entries after an index. The snapshot stays. */
  truncate(length: number): Log {
    const last = Math.max(length, this.start);
    if (last >= this.length) return this;
    let { configured } = this;
    while (configured !== null && configured.index > last) configured = configured.previous;
    return new Log(this.#entries.truncate(last - this.start), this.snapshot, configured);
  }

  /** Replaces the entries from `from` to `to` inclusive and keeps those after them, which correct Raft never does. */
  splice(from: number, to: number, entries: readonly Entry[]): Log {
    return Log.of([...this.slice(1, from - 1), ...entries, ...this.slice(to + 1)], this.snapshot);
  }

  /** Returns a copy in which a snapshot replaces the entries that it covers. */
  withSnapshot(snapshot: Snapshot): Log {
    return Log.of(this.slice(snapshot.lastIncludedIndex + 1), snapshot);
  }

  /** Returns true if this log begins with all entries of `earlier`. Those in a snapshot count as present. */
  extends(earlier: Log): boolean {
    if (earlier.start === this.start) return this.#entries.extends(earlier.#entries);
    if (earlier.length > this.length) return false;
    const from = Math.max(earlier.start, this.start) + 1;
    return earlier.slice(from).every((entry, i) => isSameEntry(entry, this.at(from + i)));
  }

  /** Iterates over the entries after the snapshot. */
  [Symbol.iterator](): Iterator<Entry> {
    return this.#entries[Symbol.iterator]();
  }
}

function configurationAfterEntry(
  previous: ConfigurationWithIndex | null,
  { configuration }: Entry,
  index: number,
): ConfigurationWithIndex | null {
  return configuration === undefined ? previous : { index, configuration, previous };
}
