import type { NodeId } from '../../core/raft/node.js';
import type { Changes, Note, Notebook, Rewrites } from './trace-builder.js';
import type { EventName } from './trace.js';

type Draft = { -readonly [Field in keyof Note]: Note[Field] };

/**
 * Assembles steps for programs that log a message with the state before handling it. The result is in the same server's
 * later lines, up to its next message.
 */
export class Outcomes {
  readonly #notes: (readonly [line: number, note: Draft])[] = [];
  readonly #open = new Map<NodeId, Draft>();

  /** Starts a step, for example with a received message. `before` is the state until then. */
  begin(line: number, note: Note, before: Changes = {}): void {
    this.show(note.node, before);
    const draft = { ...note };
    this.#notes.push([line, draft]);
    this.#open.set(note.node, draft);
  }

  /** A line that only reports a sent message. */
  send(line: number, note: Omit<Note, 'event'>): void {
    this.#notes.push([line, { ...note, event: 'send' }]);
  }

  /** The kind of a server's current step; undefined if there is none. */
  eventOf(node: NodeId): EventName | undefined {
    return this.#open.get(node)?.event;
  }

  /** Sets the current state of a server, as the result of its current step. Returns false without such a step. */
  show(node: NodeId, changes: Changes, rewrites?: Rewrites): boolean {
    const open = this.#open.get(node);
    if (open === undefined) return false;
    open.changes = { ...open.changes, ...changes };
    if (rewrites !== undefined) open.rewrites = both(open.rewrites, rewrites);
    return true;
  }

  /** Adds a server's reply to its current step. */
  answer(node: NodeId, reply: Note['reply']): void {
    const open = this.#open.get(node);
    if (open?.event === 'request' && reply !== undefined) open.reply = reply;
  }

  /** Later lines can no longer be attributed to the servers' current steps. */
  close(): void {
    this.#open.clear();
  }

  /** Passes all steps to the builder, in the order of their lines. */
  takeDown(notebook: Notebook): void {
    for (const [line, note] of this.#notes) notebook.note(line, note);
  }
}

/** Combines two changes to a log within one step. */
function both(first: Rewrites | undefined, then: Rewrites): Rewrites {
  if (first === undefined || then.from <= first.from) return then;
  const kept = first.entries.slice(0, then.from - first.from);
  return { ...first, entries: [...kept, ...then.entries] };
}
