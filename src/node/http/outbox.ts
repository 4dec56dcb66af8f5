import type { Send } from '../../core/raft/messages.js';
import type { Taken } from './event-encoding.js';

/** A message that a step wants to send. */
export interface Letter {
  readonly send: Send;
  readonly taken: Taken;
}

/** Limit for open calls to one peer. */
const MOST_OPEN = 4;

/**
 * Outgoing messages for one peer, which wait while it has too many open calls. A message replaces a waiting one of the
 * same sort, which is lost to the protocol (§5.1). Many reads thus share one heartbeat (D§6.4).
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

  /** The messages to send now. Each counts as an open call until `closed`. */
  take(): readonly Letter[] {
    const letters = this.#letters.splice(0, MOST_OPEN - this.#open.size);
    for (const letter of letters) this.#open.add(letter);
    return letters;
  }

  /** Ends a call, with or without a reply. */
  closed(letter: Letter): void {
    this.#open.delete(letter);
  }
}

function sortOf({ send: { path, body } }: Letter): string {
  return path === '/append_entries' && body.entries.length === 0 ? 'heartbeat' : path;
}
