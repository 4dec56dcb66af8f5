import type { NodeId } from '../../core/raft/node.js';
import { binarySearch } from '../../core/util/binary-search.js';
import type { LineDamage } from './damaged-lines.js';
import { mayShowLeader } from './log-line-topics.js';
import {
  replaceLogSuffix,
  SnapshotContentResolver,
  type LogSuffixReplacement,
  type RecordedSnapshot,
} from './reconstruct-logs.js';
import {
  UNKNOWN_TRACE_NODE_STATE,
  type SkippedLine,
  type TraceFieldName,
  type TraceFileLocation,
  type TraceNodeState,
  type TraceStep,
  type UnreadLine,
  type UnusedLine,
} from './trace.js';

export type { LogSuffixReplacement };

/** The content of a line without its location. The state contains only the values in the line. */
export interface ParsedTraceLine extends Pick<TraceStep, 'node' | 'event' | 'logged'> {
  readonly at?: number | undefined;
  readonly peer?: TraceStep['peer'];
  readonly request?: TraceStep['request'];
  readonly reply?: TraceStep['reply'];
  readonly command?: TraceStep['command'];
  readonly earlierVote?: NodeId | undefined;
  /** The trace's name for the cluster. Only a `start` can begin a new one. */
  readonly cluster?: string | undefined;
  readonly hasPanicked?: boolean;
  readonly hasUnreadableRole?: boolean | undefined;
  readonly countsFromZero?: boolean;
  /** The trace's ID for this incarnation of the server. Each `start` also begins a new one. */
  readonly boot?: string | undefined;
  readonly changes?: TraceNodeStateChanges | undefined;
  readonly snapshot?: RecordedSnapshot | undefined;
  readonly rewrites?: LogSuffixReplacement | undefined;
}

/** Changes to a state, without the log. */
export type TraceNodeStateChanges = Partial<Omit<TraceNodeState, 'log' | 'unknownUpTo'>>;

/** The known state of a server after a line. */
interface ServerRecord {
  readonly boot: string | undefined;
  readonly incarnationCount: number;
  readonly incarnation: string;
  readonly state: TraceNodeState;
  readonly hasStopped: boolean;
  /** The last line about this server. */
  readonly line: number;
}

/**
 * Builds the steps of one file. Values that a line omits are taken from the same server's previous line. Values that
 * were never recorded since the server started are unknown.
 *
 * An incarnation is one run of a server, from start to stop. Lines from an ended incarnation are ignored, because a
 * killed instance can keep running for a while in the same process.
 */
export class TraceBuilder {
  readonly steps: TraceStep[] = [];
  readonly recordedFields: Set<TraceFieldName>;
  readonly unread: UnreadLine[] = [];
  readonly unused: UnusedLine[] = [];
  readonly skipped: SkippedLine[] = [];
  /** The servers that wrote the skipped lines. */
  readonly outlived = new Set<NodeId>();
  /** New names for servers in the file. */
  readonly names = new Map<NodeId, NodeId>();
  /** The number of lines with content. */
  lines = 0;
  /** Distinguishes this builder from those of other files. */
  readonly id: number;
  readonly #placeOf: (line: number) => TraceFileLocation;
  readonly #servers = new Map<NodeId, ServerRecord>();
  readonly #snapshots = new SnapshotContentResolver();
  /** The last state of each server's earlier boots. */
  readonly #endedBoots = new Map<NodeId, Map<string, TraceNodeState>>();
  /** For each server, the cluster of its latest start, and all clusters in which it has started. */
  readonly #clusters = new Map<NodeId, { readonly latest: string; readonly all: Set<string> }>();
  /** The servers of which steps may be missing since their latest line. */
  readonly #interrupted = new Set<NodeId>();
  /** The lines that could not be read, in order. */
  readonly #unreadLines: number[] = [];

  /**
   * Creates the builder for one program's output. `placeOf` converts a line number, counted from 1, to a file location.
   */
  constructor(
    id: number,
    placeOf: (line: number) => TraceFileLocation,
    recordedFields: Set<TraceFieldName>,
  ) {
    this.id = id;
    this.#placeOf = placeOf;
    this.recordedFields = recordedFields;
  }

  /** The current state of a server. */
  stateOf(node: NodeId): TraceNodeState {
    return this.#servers.get(node)?.state ?? UNKNOWN_TRACE_NODE_STATE;
  }

  addLine(line: number, parsed: ParsedTraceLine): void {
    this.lines++;
    const { node, event } = parsed;
    const repeatsBoot = event === 'start' && this.#hasSeenBoot(node, parsed.boot);
    const record = this.#isFromEarlierCluster(parsed)
      ? null
      : this.#recordFor(node, event, parsed.boot);
    if (record === null) {
      const last = this.#endedBoots.get(node)?.get(parsed.boot ?? '') ?? this.stateOf(node);
      this.skipped.push({ ...this.#placeOf(line), showsProgress: showsProgress(parsed, last) });
      this.outlived.add(node);
      return;
    }
    // Among readable roles, another word may mean "leader". A server that stops may have any role.
    if (parsed.hasUnreadableRole && event !== 'stop' && this.recordedFields.has('role'))
      return this.addUnreadableLine(line, 'damaged');
    const isAfterGap = this.#hasUnreadLineBetween(record.line, line);
    // Forget the known state after an unreadable line, which may have changed it.
    const state = this.#applyChanges(isAfterGap ? UNKNOWN_TRACE_NODE_STATE : record.state, parsed);
    const { boot, incarnationCount, incarnation } = record;
    // In a server's log file, the line about the next start may be missing.
    const hasStopped = event === 'stop' && parsed.logged === undefined;
    this.#servers.set(node, { boot, incarnationCount, incarnation, state, hasStopped, line });
    const cluster = event === 'start' ? parsed.cluster : undefined;
    if (cluster !== undefined) {
      const all = this.#clusters.get(node)?.all ?? new Set();
      this.#clusters.set(node, { latest: cluster, all: all.add(cluster) });
    }
    if (isComplete(parsed)) this.recordedFields.add(event);
    if (parsed.at !== undefined) this.recordedFields.add('time');
    this.steps.push({
      place: this.#placeOf(line),
      at: parsed.at ?? line,
      node,
      incarnation,
      isAfterGap: this.#interrupted.delete(node) || isAfterGap,
      event,
      peer: parsed.peer ?? null,
      request: parsed.request ?? null,
      reply: parsed.reply ?? null,
      command: parsed.command ?? null,
      state,
      ...(parsed.logged && { logged: parsed.logged }),
      ...(parsed.earlierVote !== undefined && { earlierVote: parsed.earlierVote }),
      ...(repeatsBoot && { repeatsBoot }),
      ...(cluster !== undefined && { cluster }),
      ...(parsed.hasPanicked === true && { hasPanicked: true }),
      ...(parsed.countsFromZero === true && { countsFromZero: true }),
    });
  }

  /** Records a line that should have content but cannot be read. */
  addUnreadableLine(line: number, damage: LineDamage): void {
    this.unread.push({ ...this.#placeOf(line), isTorn: damage === 'torn' });
    this.#unreadLines.push(line);
  }

  /** Records a line about Raft that a log file's parser cannot use. */
  addUnusedLine(line: number, text: string, reason?: Pick<UnusedLine, 'lacksAuthor'>): void {
    this.unused.push({ ...this.#placeOf(line), mayShowLeader: mayShowLeader(text), ...reason });
  }

  /** Records that the file leaves out steps here, of one server or of all. */
  markOmission(node?: NodeId): void {
    for (const one of node === undefined ? this.#servers.keys() : [node])
      this.#interrupted.add(one);
  }

  /** True for a line of an earlier test's server, which is still running beside its namesake. */
  #isFromEarlierCluster({ node, event, cluster }: ParsedTraceLine): boolean {
    const started = this.#clusters.get(node);
    if (event === 'start' || cluster === undefined || started === undefined) return false;
    return cluster !== started.latest && started.all.has(cluster);
  }

  #hasSeenBoot(node: NodeId, boot: string | undefined): boolean {
    if (boot === undefined) return false;
    return this.#servers.get(node)?.boot === boot || this.#endedBoots.get(node)?.has(boot) === true;
  }

  #hasUnreadLineBetween(last: number, line: number): boolean {
    const lines = this.#unreadLines;
    const next = binarySearch(0, lines.length, (i) => lines[i]! > last);
    return (lines[next] ?? Infinity) < line;
  }

  /** The known state of a server before the line; null if the line belongs to an ended incarnation. */
  #recordFor(
    node: NodeId,
    event: TraceStep['event'],
    boot: string | undefined,
  ): ServerRecord | null {
    const record = this.#servers.get(node);
    const endedBoots = this.#endedBoots.get(node);
    // Accept a `start` with a boot that was used before, because runs that are joined in one file can repeat it.
    const isNew =
      record === undefined || event === 'start' || (boot ?? record.boot) !== record.boot;
    if (!isNew) return record.hasStopped ? null : record;
    if (event !== 'start' && boot !== undefined && endedBoots?.has(boot) === true) return null;
    // The boots of an earlier run say nothing about this one.
    if (this.#hasSeenBoot(node, boot)) this.#endedBoots.delete(node);
    else if (record?.boot !== undefined)
      this.#endedBoots.set(node, (endedBoots ?? new Map()).set(record.boot, record.state));
    const incarnationCount = (record?.incarnationCount ?? 0) + 1;
    const incarnation = `${this.id}/${incarnationCount}`;
    return {
      boot,
      incarnationCount,
      incarnation,
      state: UNKNOWN_TRACE_NODE_STATE,
      hasStopped: false,
      line: record?.line ?? 0,
    };
  }

  #applyChanges(
    before: TraceNodeState,
    { changes, snapshot, rewrites }: ParsedTraceLine,
  ): TraceNodeState {
    const appliesSnapshot = snapshot !== undefined && (rewrites ?? before.log) !== undefined;
    const state = appliesSnapshot
      ? { ...before, ...this.#snapshots.applySnapshot(before, snapshot) }
      : before;
    if (changes === undefined && rewrites === undefined) return state;
    for (const name in changes) {
      const field = name as keyof typeof changes;
      // Unreadable values count as missing.
      if (changes[field] !== undefined && changes[field] !== false) this.recordedFields.add(field);
    }
    if (rewrites === undefined) return { ...state, ...changes };
    if (rewrites.isEndOnly !== true) this.recordedFields.add('log');
    const logState = replaceLogSuffix(state, rewrites);
    return { ...state, ...changes, ...logState, ...logState.log?.configured?.configuration };
  }
}

/**
 * True if a line of an ended incarnation shows more than a killed instance does. Such an instance may still commit with
 * the replies that it already has, but without `boot` it looks like a restart that was not recorded.
 */
function showsProgress({ boot, changes = {} }: ParsedTraceLine, last: TraceNodeState): boolean {
  const { role = last.role, currentTerm = last.currentTerm, commitIndex = 0 } = changes;
  if (role === 'leader' && (last.role !== role || last.currentTerm !== currentTerm)) return true;
  return boot === undefined && commitIndex > (last.commitIndex ?? 0);
}

/** True if a line about a message contains everything needed to understand it. */
function isComplete({ event, peer, request, reply }: ParsedTraceLine): boolean {
  if (event === 'send' || event === 'request') return request != null;
  return event !== 'reply' || (request != null && reply != null && peer != null);
}
