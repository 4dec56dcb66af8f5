import type { NodeId } from '../../core/raft/node.js';
import { firstWhere } from '../../core/util/binary-search.js';
import { rewritten, Snapshots, type Rewrites, type ToldSnapshot } from './snapshots.js';
import { UNTOLD, type Detail, type Place, type State, type Step } from './trace.js';

export type { Rewrites };

/** The content of a line without its location. The state contains only the values in the line. */
export interface Note extends Pick<Step, 'node' | 'event'> {
  readonly at?: number | undefined;
  readonly peer?: Step['peer'];
  readonly request?: Step['request'];
  readonly reply?: Step['reply'];
  readonly command?: Step['command'];
  /** The trace's ID for this incarnation of the server. Without IDs, each `start` begins a new one. */
  readonly boot?: string | undefined;
  readonly changes?: Changes | undefined;
  readonly snapshot?: ToldSnapshot | undefined;
  readonly rewrites?: Rewrites | undefined;
}

/** Changes to a state, without the log. */
export type Changes = Partial<Omit<State, 'log' | 'unknownUpTo'>>;

/** The known state of a server after a line. */
interface Page {
  readonly boot: string | undefined;
  readonly lives: number;
  readonly life: string;
  readonly state: State;
  readonly hasStopped: boolean;
  /** The last line about this server. */
  readonly line: number;
}

/**
 * Builds the steps of one file. Values that a line omits are taken from the same server's previous line; values never
 * recorded since its start are unknown. Lines from an ended incarnation are ignored, because a killed instance can keep
 * running for a while in the same process.
 */
export class Notebook {
  readonly steps: Step[] = [];
  readonly tells: Set<Detail>;
  readonly unread: Place[] = [];
  /** New names for servers in the file. */
  readonly names = new Map<NodeId, NodeId>();
  /** The number of lines with content. */
  lines = 0;
  /** Distinguishes this builder from those of other files. */
  readonly id: number;
  readonly #placeOf: (line: number) => Place;
  readonly #pages = new Map<NodeId, Page>();
  readonly #snapshots = new Snapshots();
  readonly #over = new Map<NodeId, Set<string>>();
  /** The lines that could not be read, in order. */
  readonly #missed: number[] = [];

  /** `placeOf` converts a line number, counted from 1, to its place. */
  constructor(id: number, placeOf: (line: number) => Place, tells = new Set<Detail>()) {
    this.id = id;
    this.#placeOf = placeOf;
    this.tells = tells;
  }

  /** The current state of a server. */
  stateOf(node: NodeId): State {
    return this.#pages.get(node)?.state ?? UNTOLD;
  }

  note(line: number, said: Note): void {
    this.lines++;
    const { node, event } = said;
    const page = this.#pageFor(node, event, said.boot);
    if (page === null) return;
    const isAfterGap = this.#missedBetween(page.line, line);
    // Values reported before the gap may be outdated.
    const state = this.#changed(isAfterGap ? UNTOLD : page.state, said);
    const { boot, lives, life } = page;
    this.#pages.set(node, { boot, lives, life, state, hasStopped: event === 'stop', line });
    if (isWhole(said)) this.tells.add(event);
    this.steps.push({
      place: this.#placeOf(line),
      at: said.at ?? line,
      node,
      life,
      isAfterGap,
      event,
      peer: said.peer ?? null,
      request: said.request ?? null,
      reply: said.reply ?? null,
      command: said.command ?? null,
      state,
    });
  }

  /** Records a line that should have content but cannot be read. */
  miss(line: number): void {
    this.unread.push(this.#placeOf(line));
    this.#missed.push(line);
  }

  #missedBetween(last: number, line: number): boolean {
    const next = firstWhere(0, this.#missed.length, (i) => (this.#missed[i] ?? 0) > last);
    return (this.#missed[next] ?? Infinity) < line;
  }

  /** The known state of a server before the line; null if the line belongs to an ended incarnation. */
  #pageFor(node: NodeId, event: Step['event'], boot: string | undefined): Page | null {
    const page = this.#pages.get(node);
    const over = this.#over.get(node);
    const isNew =
      page === undefined || (boot === undefined ? event === 'start' : boot !== page.boot);
    if (!isNew) return page.hasStopped ? null : page;
    if (boot !== undefined && over?.has(boot) === true) return null;
    if (page?.boot !== undefined) this.#over.set(node, (over ?? new Set()).add(page.boot));
    const lives = (page?.lives ?? 0) + 1;
    const life = `${this.id}/${lives}`;
    return { boot, lives, life, state: UNTOLD, hasStopped: false, line: page?.line ?? 0 };
  }

  #changed(before: State, { changes, snapshot, rewrites }: Note): State {
    const folds = snapshot !== undefined && (rewrites ?? before.log) !== undefined;
    const state = folds ? { ...before, ...this.#snapshots.fold(before, snapshot) } : before;
    if (changes === undefined && rewrites === undefined) return state;
    for (const name in changes) {
      const field = name as keyof typeof changes;
      // Unreadable values count as missing.
      if (changes[field] !== undefined && changes[field] !== false) this.tells.add(field);
    }
    if (rewrites === undefined) return { ...state, ...changes };
    if (rewrites.isEndOnly !== true) this.tells.add('log');
    const logged = rewritten(state, rewrites);
    return { ...state, ...changes, ...logged, ...logged.log?.configured?.configuration };
  }
}

/** True if a line about a message contains everything needed to understand it. */
function isWhole({ event, peer, request, reply }: Note): boolean {
  if (event === 'send' || event === 'request') return request != null;
  return event !== 'reply' || (request != null && reply != null && peer != null);
}
