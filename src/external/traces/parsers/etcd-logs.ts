import type { Entry, NodeId } from '../../../core/raft/node.js';
import { figure2 } from '../../../core/raft/rules.js';
import { firstWhere } from '../../../core/util/binary-search.js';
import { Log } from '../../../core/raft/log.js';
import type { Changes, Rewrites } from '../trace-builder.js';
import { UNTOLD_ENTRY } from '../trace.js';

/** An event in a state trace of etcd-raft, with our field names. */
export interface Event {
  readonly name: string;
  readonly at: number;
  readonly node: NodeId;
  readonly changes: Changes;
  readonly term: number;
  /** The index of its last entry. */
  readonly last: number;
  readonly message: Message | null;
}

export interface Message {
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
interface Received {
  readonly index: number;
  readonly entries: readonly Entry[];
  /** True after a snapshot with these entries, which can replace the log. */
  readonly isSnapshot: boolean;
}

/** Reconstructs each server's entries from the messages it received. */
export class Logs {
  readonly #logs = new Map<NodeId, Log>();
  readonly #sent = new Map<string, readonly Entry[]>();
  readonly #received = new Map<NodeId, Received>();
  /** The log that is certainly on disk, and the one being written. */
  readonly #disks = new Map<NodeId, readonly [Log, Log]>();

  of(node: NodeId): Log {
    return this.#logs.get(node) ?? Log.empty;
  }

  /**
   * Adjusts a log to a reported length. A leader's additional entries are from its term. A follower only gets entries
   * without a message when its cluster is founded, and those are from term 1.
   */
  reach({ node, last, term, changes }: Event): Rewrites | undefined {
    const log = this.of(node);
    const isKnown = this.#logs.has(node);
    if (!isKnown) this.#logs.set(node, log);
    if (last === log.length || last > log.length + MOST) return undefined;
    const isOwn = isKnown && (changes.role === 'leader' || (term === 1 && log.length === 0));
    const more = unknown(last - log.length, isOwn ? { term, command: '' } : UNTOLD_ENTRY);
    return this.#rewrite(node, Math.min(last, log.length) + 1, more);
  }

  /** Records that a server writes its log to disk. The previous write is complete by then. */
  write({ node }: Event): void {
    const [, before] = this.#disks.get(node) ?? [Log.empty, Log.empty];
    this.#disks.set(node, [before, this.of(node)]);
  }

  /** The log with which a server restarts. Entries that were not written yet are lost or replaced by older ones. */
  restart(event: Event): Rewrites {
    const { node, last } = event;
    const log = this.of(node);
    const [written = Log.empty, writing = written] = this.#disks.get(node) ?? [];
    const isOnlyLonger = log.extends(writing) && writing.extends(written);
    if (!isOnlyLonger) this.#logs.set(node, log.truncate(Math.min(sharedBy(log, written), last)));
    // The following entries are unknown.
    this.reach({ ...event, term: 0, changes: {} });
    return { from: 1, entries: this.of(node).slice(1) };
  }

  /** Entries from a server's own log in a message. */
  send(message: Message): readonly Entry[] {
    const { from, index, entries } = message;
    const sent = this.of(from).slice(index + 1, index + entries);
    this.#sent.set(nameOfMessage(message), sent);
    return sent;
  }

  /** The entries in a received message; null if its sending was not recorded. */
  receive(
    { term, changes: { commitIndex = 0 } }: Event,
    message: Message,
  ): readonly Entry[] | null {
    const { to, index, type } = message;
    const entries = this.#sent.get(nameOfMessage(message)) ?? null;
    this.#received.delete(to);
    const isSnapshot = type === 'MsgSnap';
    // Ignores messages that start before its commitIndex, and replies with that index.
    const isTaken = message.term >= term && (isSnapshot || index >= commitIndex);
    if (isTaken) {
      const taken = entries ?? unknown(message.entries, UNTOLD_ENTRY);
      this.#received.set(to, { index, entries: taken, isSnapshot });
    }
    return entries;
  }

  /** Records a reply. Unless the server rejected the message, its log now contains those entries. */
  answer(event: Event, { type, reject }: Message): Rewrites | undefined {
    const { node, last } = event;
    const received = this.#received.get(node);
    this.#received.delete(node);
    if (type !== 'MsgAppResp' || reject || received === undefined) return this.reach(event);
    const { index, entries, isSnapshot } = received;
    const log = this.of(node);
    if (index > log.length) return this.reach(event);
    // A snapshot ends the log, unless the log has the same entry there.
    if (isSnapshot && last !== entries.length) return this.reach(event);
    this.#logs.set(node, isSnapshot ? Log.of(entries) : figure2.store(log, index, entries));
    this.reach(event);
    return { from: index + 1, entries: this.of(node).slice(index + 1) };
  }

  #rewrite(node: NodeId, from: number, entries: readonly Entry[]): Rewrites {
    const kept = this.of(node).truncate(from - 1);
    this.#logs.set(
      node,
      entries.reduce((all, entry) => all.append(entry), kept),
    );
    return { from, entries };
  }
}

/** A log that grows by more at once is probably damaged. */
const MOST = 1_000_000;

const unknown = (count: number, entry: Entry): readonly Entry[] =>
  Array<Entry>(Math.min(MOST, Math.max(0, count))).fill(entry);

/** The last index up to which two logs are equal. */
function sharedBy(a: Log, b: Log): number {
  const last = Math.min(a.length, b.length);
  return firstWhere(1, last + 1, (index) => !a.truncate(index).extends(b.truncate(index))) - 1;
}

const nameOfMessage = ({ type, from, to, term, index, entries }: Message) =>
  [type, from, to, term, index, entries].join(' ');
