import { hasTerm } from '../../external/judge/logs.js';
import { NO_MEMBERS, type NodeId } from '../../core/raft/configuration.js';
import { Log, type Entry, type Snapshot } from '../../core/raft/log.js';
import { lastUnfollowed } from '../../external/trace-replay/unfollowed.js';
import { stateAt } from '../../core/server/checkpoints.js';
import { changed, changeIn, isRefused } from './changes.js';
import { commandOf } from './commands.js';
import type { Roster } from './roster.js';
import { WalReader, type RawEntry, type WalRecord } from './wal.js';

const NOBODY = '0';

/** Everything that a member has saved, read while it runs. */
export class Disk {
  /** Its ID; empty until it has started for the first time. */
  member = '';
  term = 0;
  vote: NodeId | null = null;
  /** Saved with the next entry only, so often behind. */
  commit = 0;
  /** All entries, also those in its snapshot. */
  log = Log.empty;
  /** The last index of its snapshot. */
  start = 0;
  readonly #reader: WalReader;
  readonly #roster: Roster;
  readonly #others: () => readonly Disk[];
  #unread: readonly WalRecord[] = [];
  /** etcd only uses a snapshot once a later record depends on it. */
  #snapshot = { index: 0, term: 0 };

  /** `folder` is the member's data directory. */
  constructor(folder: string, roster: Roster, others: () => readonly Disk[]) {
    this.#reader = new WalReader(folder);
    this.#roster = roster;
    this.#others = others;
  }

  /** Reads what the member has written since the last call. Returns false if another disk must be read first. */
  update(): boolean {
    const records = [...this.#unread, ...this.#reader.read()];
    const waits = records.findIndex((record) => !this.#take(record));
    this.#unread = waits === -1 ? [] : records.slice(waits);
    return waits === -1;
  }

  close(): void {
    this.#reader.close();
  }

  /** Entries without their configurations, because etcd uses those only once they are applied. */
  entries(from: number, to?: number): readonly Entry[] {
    return this.log.slice(from, to).map(({ term, command }) => ({ term, command }));
  }

  snapshotAt(index: number): Snapshot {
    const { term: lastIncludedTerm } = this.log.at(index);
    const unfollowed = lastUnfollowed(this.log, index);
    const data = { ...stateAt(this.log, index), ...(unfollowed > 0 && { unfollowed }) };
    return { lastIncludedIndex: index, lastIncludedTerm, lastConfig: null, data };
  }

  #take(record: WalRecord): boolean {
    switch (record.kind) {
      case 'identity':
        this.member = record.member;
        return true;
      case 'snapshot':
        this.#snapshot = record;
        return !hasTerm(this.log, record.index, record.term) || this.#restore();
      case 'state':
        if (record.commit >= this.#snapshot.index && !this.#restore()) return false;
        ({ term: this.term, commit: this.commit } = record);
        this.vote = record.vote === NOBODY ? null : this.#roster.names.of(record.vote);
        return true;
      case 'entry':
        if (record.index > this.#snapshot.index && !this.#restore()) return false;
        this.log = this.log.truncate(record.index - 1);
        this.log = this.log.append(this.#entryOf(record));
        return true;
    }
  }

  /** By Log Matching (§5.3), a snapshot stands for the entries of any log that has its last one. */
  #restore(): boolean {
    const { index, term } = this.#snapshot;
    if (index <= this.start) return true;
    const source = [this, ...this.#others()].find(({ log }) => hasTerm(log, index, term));
    if (source === undefined) return false;
    if (source !== this) this.log = source.log.truncate(index);
    this.start = index;
    return true;
  }

  #entryOf(raw: RawEntry): Entry {
    const roster = this.#roster;
    const { names } = roster;
    const { term } = raw;
    const change = changeIn(raw);
    if (change === null) return { term, command: commandOf(raw, names) };
    const before = this.log.configured?.configuration ?? NO_MEMBERS;
    if (isRefused(change, names.of(change.member), before, (id) => roster.urlOf(id))) {
      return { term, command: 'refused change' };
    }
    names.learn(change.member, change.name);
    const configuration = changed(change, roster.admit(change.member, change.url), before);
    return { term, command: commandOf(raw, names), configuration };
  }
}
