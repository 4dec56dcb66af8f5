import type { OutgoingRequest } from '../../core/raft/messages.js';
import type { UnflushedStep } from './event-encoding.js';

/** An RPC with the step that caused it. */
export interface OutgoingRpc {
  readonly send: OutgoingRequest;
  readonly step: UnflushedStep;
}

const MAX_IN_FLIGHT = 4;

/**
 * Queues the RPCs for one peer while too many are in flight. A new RPC replaces a queued RPC of the same kind. This is
 * safe because Raft tolerates lost messages (§5.1), and it lets many reads share one heartbeat (D§6.4).
 */
export class PeerOutbox {
  #queue: OutgoingRpc[] = [];
  readonly #inFlight = new Set<OutgoingRpc>();

  enqueue(message: OutgoingRpc): void {
    const kind = kindOf(message);
    // Skip a snapshot while another is in flight. A large snapshot outlasts the leader's retry interval, and a second
    // would interrupt it.
    if (kind === '/install_snapshot' && [...this.#inFlight].some((other) => kindOf(other) === kind))
      return;
    this.#queue = [...this.#queue.filter((other) => kindOf(other) !== kind), message];
  }

  /** Dequeues the RPCs that may be sent now. Each counts as in flight until `markFinished`. */
  takeSendable(): readonly OutgoingRpc[] {
    const messages = this.#queue.splice(0, MAX_IN_FLIGHT - this.#inFlight.size);
    for (const message of messages) this.#inFlight.add(message);
    return messages;
  }

  /** Called when an RPC has got its reply or has failed. */
  markFinished(message: OutgoingRpc): void {
    this.#inFlight.delete(message);
  }
}

function kindOf({ send: { path, body } }: OutgoingRpc): string {
  return path === '/append_entries' && body.entries.length === 0 ? 'heartbeat' : path;
}
