import type { NodeId } from '../../core/raft/node.js';
import type {
  TraceNodeStateChanges,
  ParsedTraceLine,
  TraceBuilder,
  LogSuffixReplacement,
} from './trace-builder.js';
import type { TraceEventName } from './trace.js';

type MutableLine = { -readonly [Field in keyof ParsedTraceLine]: ParsedTraceLine[Field] };

/**
 * Assembles steps for programs that log a message with the state before handling it. The result is in the same server's
 * later lines, up to its next message.
 */
export class TraceStepAssembler {
  readonly #lines: (readonly [line: number, parsed: MutableLine])[] = [];
  readonly #open = new Map<NodeId, MutableLine>();

  /** Starts a step, for example with a received message. `before` is the state until then. */
  beginStep(line: number, parsed: ParsedTraceLine, before: TraceNodeStateChanges = {}): void {
    this.updateState(parsed.node, before);
    const draft = { ...parsed };
    this.#lines.push([line, draft]);
    this.#open.set(parsed.node, draft);
  }

  /** Adds a line that only reports a sent message. */
  addSend(line: number, parsed: Omit<ParsedTraceLine, 'event'>): void {
    this.#lines.push([line, { ...parsed, event: 'send' }]);
  }

  /** The kind of a server's current step; undefined if there is none. */
  currentEventOf(node: NodeId): TraceEventName | undefined {
    return this.#open.get(node)?.event;
  }

  /** Sets the current state of a server, as the result of its current step. Returns false without such a step. */
  updateState(
    node: NodeId,
    changes: TraceNodeStateChanges,
    rewrites?: LogSuffixReplacement,
  ): boolean {
    const open = this.#open.get(node);
    if (open === undefined) return false;
    open.changes = { ...open.changes, ...changes };
    if (rewrites !== undefined) open.rewrites = combineRewrites(open.rewrites, rewrites);
    return true;
  }

  /** Adds a server's reply to its current step. */
  setReply(node: NodeId, reply: ParsedTraceLine['reply']): void {
    const open = this.#open.get(node);
    if (open?.event === 'request' && reply !== undefined) open.reply = reply;
  }

  /** Closes all open steps, so that later lines are not attributed to them. */
  closeSteps(): void {
    this.#open.clear();
  }

  /** Passes all steps to the builder, in the order of their lines. */
  flushTo(builder: TraceBuilder): void {
    for (const [line, parsed] of this.#lines) builder.addLine(line, parsed);
  }
}

/** Combines two changes to a log within one step. */
function combineRewrites(
  first: LogSuffixReplacement | undefined,
  second: LogSuffixReplacement,
): LogSuffixReplacement {
  if (first === undefined || second.from <= first.from) return second;
  const kept = first.entries.slice(0, second.from - first.from);
  return { ...first, entries: [...kept, ...second.entries] };
}
