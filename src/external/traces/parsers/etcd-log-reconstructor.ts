import type { Entry, NodeId } from '../../../core/raft/node.js';
import { FIGURE_2_RULES } from '../../../core/raft/rules.js';
import { binarySearch } from '../../../core/util/binary-search.js';
import { Log } from '../../../core/raft/log.js';
import type { TraceNodeStateChanges, LogSuffixReplacement } from '../trace-builder.js';
import { UNKNOWN_LOG_ENTRY } from '../trace.js';

/** An event in a state trace of etcd-raft, with our field names. */
export interface EtcdTraceEvent {
  readonly name: string;
  readonly at: number;
  readonly node: NodeId;
  readonly changes: TraceNodeStateChanges;
  readonly term: number;
  /** The index of its last entry. */
  readonly last: number;
  readonly message: EtcdTraceMessage | null;
}

export interface EtcdTraceMessage {
  readonly type: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: number;
  readonly index: number;
  readonly logTerm: number;
  readonly entries: number;
  readonly commit: number;
  readonly reject: boolean;
}

/** The last entries sent to a server that has not replied yet, and the index before them. */
interface PendingAppend {
  readonly index: number;
  readonly entries: readonly Entry[];
  /** True if the entries come from a snapshot, which can replace the log. */
  readonly isSnapshot: boolean;
}

/** Reconstructs each server's entries from the messages it received. */
export class EtcdLogReconstructor {
  readonly #logs = new Map<NodeId, Log>();
  readonly #sent = new Map<string, readonly Entry[]>();
  readonly #received = new Map<NodeId, PendingAppend>();
  /** For each server, the log that is certainly on disk, and the log that is currently being written. */
  readonly #disks = new Map<NodeId, readonly [Log, Log]>();

  logOf(node: NodeId): Log {
    return this.#logs.get(node) ?? Log.empty;
  }

  /**
   * Truncates or extends a server's log to the length that an event reports. Entries added to a leader's log get its
   * term. Entries added to an empty log in term 1 are the cluster's bootstrap entries, and get term 1. All other added
   * entries are unknown.
   */
  resizeLog({ node, last, term, changes }: EtcdTraceEvent): LogSuffixReplacement | undefined {
    const log = this.logOf(node);
    const isKnown = this.#logs.has(node);
    if (!isKnown) this.#logs.set(node, log);
    if (last === log.length || last > log.length + MAX_NEW_ENTRIES) return undefined;
    const isOwn = isKnown && (changes.role === 'leader' || (term === 1 && log.length === 0));
    const more = repeatEntry(last - log.length, isOwn ? { term, command: '' } : UNKNOWN_LOG_ENTRY);
    return this.#rewrite(node, Math.min(last, log.length) + 1, more);
  }

  /** Records that a server writes its log to disk. The previous write is complete by then. */
  recordDiskWrite({ node }: EtcdTraceEvent): void {
    const [, before] = this.#disks.get(node) ?? [Log.empty, Log.empty];
    this.#disks.set(node, [before, this.logOf(node)]);
  }

  /** The log with which a server restarts. Entries that were not written yet are lost or replaced by older ones. */
  restart(event: EtcdTraceEvent): LogSuffixReplacement {
    const { node, last } = event;
    const log = this.logOf(node);
    const [written = Log.empty, writing = written] = this.#disks.get(node) ?? [];
    const isOnlyLonger = log.extends(writing) && writing.extends(written);
    if (!isOnlyLonger)
      this.#logs.set(node, log.truncate(Math.min(lastCommonIndex(log, written), last)));
    // Pass no term or role, so that any missing entries are filled in as unknown.
    this.resizeLog({ ...event, term: 0, changes: {} });
    return { from: 1, entries: this.logOf(node).slice(1) };
  }

  /** Records a sent message and returns its entries, taken from the sender's log. */
  recordSend(message: EtcdTraceMessage): readonly Entry[] {
    const { from, index, entries } = message;
    const sent = this.logOf(from).slice(index + 1, index + entries);
    this.#sent.set(messageKey(message), sent);
    return sent;
  }

  /** The entries in a received message; null if its sending was not recorded. */
  recordReceive(
    { term, changes: { commitIndex = 0 } }: EtcdTraceEvent,
    message: EtcdTraceMessage,
  ): readonly Entry[] | null {
    const { to, index, type } = message;
    const entries = this.#sent.get(messageKey(message)) ?? null;
    this.#received.delete(to);
    const isSnapshot = type === 'MsgSnap';
    // etcd ignores a message that starts before its commitIndex, and replies with that index.
    const isAccepted = message.term >= term && (isSnapshot || index >= commitIndex);
    if (isAccepted) {
      const accepted = entries ?? repeatEntry(message.entries, UNKNOWN_LOG_ENTRY);
      this.#received.set(to, { index, entries: accepted, isSnapshot });
    }
    return entries;
  }

  /** Records a reply. Unless the server rejected the message, its log now contains those entries. */
  recordReply(
    event: EtcdTraceEvent,
    { type, reject }: EtcdTraceMessage,
  ): LogSuffixReplacement | undefined {
    const { node, last } = event;
    const received = this.#received.get(node);
    this.#received.delete(node);
    if (type !== 'MsgAppResp' || reject || received === undefined) return this.resizeLog(event);
    const { index, entries, isSnapshot } = received;
    const log = this.logOf(node);
    if (index > log.length) return this.resizeLog(event);
    // A snapshot replaces the whole log, unless the log already has the snapshot's last entry. So keep the log if its
    // reported length differs from the snapshot's.
    if (isSnapshot && last !== entries.length) return this.resizeLog(event);
    this.#logs.set(node, isSnapshot ? Log.of(entries) : FIGURE_2_RULES.store(log, index, entries));
    this.resizeLog(event);
    return { from: index + 1, entries: this.logOf(node).slice(index + 1) };
  }

  #rewrite(node: NodeId, from: number, entries: readonly Entry[]): LogSuffixReplacement {
    const kept = this.logOf(node).truncate(from - 1);
    this.#logs.set(
      node,
      entries.reduce((all, entry) => all.append(entry), kept),
    );
    return { from, entries };
  }
}

/** The most entries by which a log can grow in one event. A larger jump probably means that the line is damaged. */
const MAX_NEW_ENTRIES = 1_000_000;

const repeatEntry = (count: number, entry: Entry): readonly Entry[] =>
  Array<Entry>(Math.min(MAX_NEW_ENTRIES, Math.max(0, count))).fill(entry);

/** The last index up to which two logs are equal. */
function lastCommonIndex(a: Log, b: Log): number {
  const last = Math.min(a.length, b.length);
  return binarySearch(1, last + 1, (index) => !a.truncate(index).extends(b.truncate(index))) - 1;
}

const messageKey = ({ type, from, to, term, index, entries }: EtcdTraceMessage) =>
  [type, from, to, term, index, entries].join(' ');
