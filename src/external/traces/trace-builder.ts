import type { NodeId } from '../../core/raft/node.js';
import { binarySearch } from '../../core/util/binary-search.js';
import type { LineDamage } from './damaged-lines.js';
import { showsProgress } from './ended-lives.js';
import { mayShowLeader } from './log-line-topics.js';
import {
  replaceLogSuffix,
  SnapshotContentResolver,
  type LogSuffixReplacement,
  type RecordedSnapshot,
} from './reconstruct-logs.js';
import { ServerLives, type LifeStamp } from './server-lives.js';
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
export interface ParsedTraceLine extends LifeStamp, Pick<TraceStep, 'logged'> {
  readonly at?: number | undefined;
  readonly peer?: TraceStep['peer'];
  readonly request?: TraceStep['request'];
  readonly reply?: TraceStep['reply'];
  readonly command?: TraceStep['command'];
  readonly earlierVote?: NodeId | undefined;
  readonly hasPanicked?: boolean;
  readonly hasUnreadableRole?: boolean | undefined;
  readonly countsFromZero?: boolean;
  readonly changes?: TraceNodeStateChanges | undefined;
  readonly snapshot?: RecordedSnapshot | undefined;
  readonly rewrites?: LogSuffixReplacement | undefined;
}

/** Changes to a state, without the log. */
export type TraceNodeStateChanges = Partial<Omit<TraceNodeState, 'log' | 'unknownUpTo'>>;

/**
 * Builds the steps of one file. Values that a line omits are taken from the previous line of the same life. Values that
 * were never recorded since the server started are unknown. The lines that a life writes after its `stop` are skipped.
 */
export class TraceBuilder {
  readonly steps: TraceStep[] = [];
  readonly recordedFields: Set<TraceFieldName>;
  readonly unread: UnreadLine[] = [];
  readonly unused: UnusedLine[] = [];
  readonly skipped: SkippedLine[] = [];
  /** New names for servers in the file. */
  readonly names = new Map<NodeId, NodeId>();
  /** The number of lines with content. */
  lines = 0;
  /** Distinguishes this builder from those of other files. */
  readonly id: number;
  readonly #placeOf: (line: number) => TraceFileLocation;
  readonly #lives: ServerLives;
  /** A resolver for each `cluster`. */
  readonly #snapshots = new Map<string | undefined, SnapshotContentResolver>();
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
    this.#lives = new ServerLives(id);
    this.#placeOf = placeOf;
    this.recordedFields = recordedFields;
  }

  /** The state of a server's latest life. */
  stateOf(node: NodeId): TraceNodeState {
    return this.#lives.latestOf(node)?.state ?? UNKNOWN_TRACE_NODE_STATE;
  }

  /** The state of the life that a line continues. */
  stateBefore(stamp: LifeStamp): TraceNodeState {
    return this.#lives.find(stamp)?.state ?? UNKNOWN_TRACE_NODE_STATE;
  }

  addLine(line: number, parsed: ParsedTraceLine): void {
    this.lines++;
    const { node, event, changes = {} } = parsed;
    const hasBoot = parsed.boot !== undefined;
    const continued = this.#lives.find(parsed);
    if (continued?.hasStopped) {
      const doubt = showsProgress(continued.state, changes, hasBoot) ? 'stopped' : null;
      this.skipped.push({ ...this.#placeOf(line), node, doubt });
      return;
    }
    // Among readable roles, another word may mean "leader". A server that stops may have any role.
    if (parsed.hasUnreadableRole && event !== 'stop' && this.recordedFields.has('role'))
      return this.addUnreadableLine(line, 'damaged');
    const life = continued ?? this.#lives.begin(parsed);
    const { incarnation, cluster } = life;
    const repeatsBoot = event === 'start' && life.repeatsBoot;
    const isAfterGap = this.#hasUnreadLineBetween(life.line, line);
    // Forget the known state after an unreadable line, which may have changed it.
    const before = isAfterGap ? UNKNOWN_TRACE_NODE_STATE : life.state;
    const state = this.#applyChanges(before, parsed, cluster);
    life.state = state;
    life.line = line;
    // In a server's log file, the line about the next start may be missing.
    life.hasStopped = event === 'stop' && parsed.logged === undefined;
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
      ...(hasBoot && { hasBoot }),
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
    for (const one of node === undefined ? this.#lives.nodes : [node]) this.#interrupted.add(one);
  }

  #hasUnreadLineBetween(last: number, line: number): boolean {
    const lines = this.#unreadLines;
    const next = binarySearch(0, lines.length, (i) => lines[i]! > last);
    return (lines[next] ?? Infinity) < line;
  }

  #snapshotsOf(cluster: string | undefined): SnapshotContentResolver {
    const resolver = this.#snapshots.get(cluster) ?? new SnapshotContentResolver();
    this.#snapshots.set(cluster, resolver);
    return resolver;
  }

  #applyChanges(
    before: TraceNodeState,
    { changes, snapshot, rewrites }: ParsedTraceLine,
    cluster: string | undefined,
  ): TraceNodeState {
    const appliesSnapshot = snapshot !== undefined && (rewrites ?? before.log) !== undefined;
    const state = appliesSnapshot
      ? { ...before, ...this.#snapshotsOf(cluster).applySnapshot(before, snapshot) }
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

/** True if a line about a message contains everything needed to understand it. */
function isComplete({ event, peer, request, reply }: ParsedTraceLine): boolean {
  if (event === 'send' || event === 'request') return request != null;
  return event !== 'reply' || (request != null && reply != null && peer != null);
}
