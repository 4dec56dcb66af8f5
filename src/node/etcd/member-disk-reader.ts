import { logHasTermAt } from '../../external/judge/log-helpers.js';
import { EMPTY_CONFIGURATION, type NodeId } from '../../core/raft/configuration.js';
import { Log, type Entry, type Snapshot } from '../../core/raft/log.js';
import { lastOpaqueEntryIndex } from '../../external/trace-replay/opaque-etcd-commands.js';
import { stateMachineStateAt } from '../../core/server/state-machine-at-index.js';
import { applyConfChange, parseConfChange, isConfChangeRejected } from './conf-changes.js';
import { describeEtcdEntry } from './describe-entries.js';
import type { EtcdRoster } from './roster.js';
import { WalReader, type RawEtcdEntry, type WalRecord } from './wal-reader.js';
import { toPlainState } from '../../core/server/state-machine-state.js';

const NO_VOTE = '0';

/** Everything that a member has saved, read while it runs. */
export class EtcdMemberDiskReader {
  /** The member's etcd ID, which is empty until its first start. */
  member = '';
  term = 0;
  vote: NodeId | null = null;
  /** The commit index on disk. etcd saves it only with the next entry, so it often lags. */
  commit = 0;
  /** The member's log, including the entries that its snapshot covers. */
  log = Log.empty;
  /** The last index of its snapshot. */
  start = 0;
  readonly #reader: WalReader;
  readonly #roster: EtcdRoster;
  readonly #others: () => readonly EtcdMemberDiskReader[];
  #unread: readonly WalRecord[] = [];
  /** The position of the latest snapshot record. etcd uses a snapshot only once a later record depends on it. */
  #snapshot = { index: 0, term: 0 };

  /** `folder` is the member's data directory. */
  constructor(folder: string, roster: EtcdRoster, others: () => readonly EtcdMemberDiskReader[]) {
    this.#reader = new WalReader(folder);
    this.#roster = roster;
    this.#others = others;
  }

  /** Reads what the member has written since the last call. Returns false if another disk must be read first. */
  update(): boolean {
    const records = [...this.#unread, ...this.#reader.read()];
    const firstBlocked = records.findIndex((record) => !this.#applyRecord(record));
    this.#unread = firstBlocked === -1 ? [] : records.slice(firstBlocked);
    return firstBlocked === -1;
  }

  close(): void {
    this.#reader.close();
  }

  /**
   * Returns a range of entries without their configurations, because etcd uses a configuration only once it is applied.
   */
  entries(from: number, to?: number): readonly Entry[] {
    return this.log.slice(from, to).map(({ term, command }) => ({ term, command }));
  }

  snapshotAt(index: number): Snapshot {
    const { term: lastIncludedTerm } = this.log.at(index);
    const opaqueIndex = lastOpaqueEntryIndex(this.log, index);
    const data = {
      ...toPlainState(stateMachineStateAt(this.log, index)),
      ...(opaqueIndex > 0 && { unfollowed: opaqueIndex }),
    };
    return { lastIncludedIndex: index, lastIncludedTerm, lastConfig: null, data };
  }

  #applyRecord(record: WalRecord): boolean {
    switch (record.kind) {
      case 'identity':
        this.member = record.member;
        return true;
      case 'snapshot':
        this.#snapshot = record;
        return !logHasTermAt(this.log, record.index, record.term) || this.#restoreSnapshot();
      case 'state':
        if (record.commit >= this.#snapshot.index && !this.#restoreSnapshot()) return false;
        ({ term: this.term, commit: this.commit } = record);
        this.vote = record.vote === NO_VOTE ? null : this.#roster.names.nameOf(record.vote);
        return true;
      case 'entry':
        if (record.index > this.#snapshot.index && !this.#restoreSnapshot()) return false;
        this.log = this.log.truncate(record.index - 1);
        this.log = this.log.append(this.#entryOf(record));
        return true;
    }
  }

  /**
   * Recovers the entries that this member's snapshot replaced. They are copied from any log that contains the
   * snapshot's last entry, because by Log Matching (§5.3) all earlier entries are the same. Returns false if no
   * member's log contains that entry.
   */
  #restoreSnapshot(): boolean {
    const { index, term } = this.#snapshot;
    if (index <= this.start) return true;
    const source = [this, ...this.#others()].find(({ log }) => logHasTermAt(log, index, term));
    if (source === undefined) return false;
    if (source !== this) this.log = source.log.truncate(index);
    this.start = index;
    return true;
  }

  #entryOf(raw: RawEtcdEntry): Entry {
    const roster = this.#roster;
    const { names } = roster;
    const { term } = raw;
    const change = parseConfChange(raw);
    if (change === null) return { term, command: describeEtcdEntry(raw, names) };
    const earlier = this.log.slice(1).flatMap(({ configuration }) => configuration ?? []);
    const urlOf = (id: NodeId) => roster.urlOf(id);
    if (isConfChangeRejected(change, names.nameOf(change.member), earlier, urlOf))
      return { term, command: 'refused change' };
    names.learn(change.member, change.name);
    const before = earlier.at(-1) ?? EMPTY_CONFIGURATION;
    const configuration = applyConfChange(change, roster.admit(change.member, change.url), before);
    return { term, command: describeEtcdEntry(raw, names), configuration };
  }
}
