import type { Send } from '../../core/raft/messages.js';
import type { Taken } from './event-encoding.js';

/** An RPC with the step that caused it. */
export interface Letter {
  readonly send: Send;
  readonly taken: Taken;
}

const MOST_OPEN = 4;

/**
 * RPCs for one peer, which wait while too many are in flight. An RPC replaces a waiting one of the same kind, which
 * Raft treats as a lost message (§5.1). Many reads thus share one heartbeat (D§6.4).
 */
export class Outbox {
  #letters: Letter[] = [];
  readonly #open = new Set<Letter>();

  put(letter: Letter): void {
    const sort = sortOf(letter);
    // A large snapshot takes longer than the leader waits, and a second one would interrupt it.
    if (sort === '/install_snapshot' && [...this.#open].some((one) => sortOf(one) === sort)) return;
    this.#letters = [...this.#letters.filter((one) => sortOf(one) !== sort), letter];
  }

  /** Each counts as in flight until `markFinished`. */
  take(): readonly Letter[] {
    const letters = this.#letters.splice(0, MOST_OPEN - this.#open.size);
    for (const letter of letters) this.#open.add(letter);
    return letters;
  }

  /** Called when an RPC has got its reply or has failed. */
  closed(letter: Letter): void {
    this.#open.delete(letter);
  }
}

function sortOf({ send: { path, body } }: Letter): string {
  return path === '/append_entries' && body.entries.length === 0 ? 'heartbeat' : path;
}
