import { setTimeout as delay } from 'node:timers/promises';
import { epochNowMs } from '../transport/clock-and-timer.js';
import type { EtcdMessage } from './decode-messages.js';
import type { RaftHttpFrame } from './rafthttp-frames.js';

/** The callbacks through which a connection sees the faults and reports its messages. */
export interface DelayedConnectionHooks {
  /** Travel time of the next message, in ms. */
  readonly latency: () => number;
  /** Reports a sent message and its arrival time. Returns false if it cannot leave yet. */
  readonly onSend: (message: EtcdMessage, arrives: number) => boolean;
  readonly onDeliver: (message: EtcdMessage) => void;
  readonly onLoss: (message: EtcdMessage) => void;
  /** True while the receiver is paused: its messages queue up. */
  readonly isReceiverPaused: () => boolean;
  readonly isCut: () => boolean;
  /** Returns true if the sender has exited. Messages whose entries it had not saved are then lost. */
  readonly hasSenderExited: () => boolean;
}

/** The polling interval while waiting for a disk write or a paused process. */
const POLL_INTERVAL_MS = 1;

/** Forwards the frames of one connection in order, each after a simulated latency. */
export class DelayedConnection {
  readonly #hooks: DelayedConnectionHooks;
  readonly #write: (bytes: Buffer) => void;
  readonly #outgoing: RaftHttpFrame[] = [];
  readonly #inFlight: (RaftHttpFrame & { readonly at: number })[] = [];
  #isSending = false;
  #isDelivering = false;
  #lastArrivalAt = 0;
  #closed = false;
  #onEmpty: () => void = () => undefined;
  /** True if a message was dropped, after which the receiver cannot continue this stream. */
  hasLostMessage = false;

  constructor(hooks: DelayedConnectionHooks, write: (bytes: Buffer) => void) {
    this.#hooks = hooks;
    this.#write = write;
  }

  enqueue(frame: RaftHttpFrame): void {
    this.#outgoing.push(frame);
    if (!this.#isSending) void this.#sendOutgoing();
  }

  get length(): number {
    return this.#outgoing.length + this.#inFlight.length;
  }

  whenDrained(callback: () => void): void {
    this.#onEmpty = callback;
    if (this.length === 0) callback();
  }

  /** Drops all frames that have not arrived. */
  close(): void {
    this.#closed = true;
    for (const { message } of this.#inFlight.splice(0)) if (message) this.#hooks.onLoss(message);
    this.#outgoing.splice(0);
  }

  async #sendOutgoing(): Promise<void> {
    this.#isSending = true;
    for (let frame = this.#outgoing[0]; frame !== undefined; frame = this.#outgoing[0]) {
      const { message } = frame;
      const at = Math.max(this.#lastArrivalAt, epochNowMs() + this.#hooks.latency());
      if (message !== null && !this.#hooks.onSend(message, at)) {
        if (this.#hooks.hasSenderExited()) {
          this.#outgoing.splice(0);
          break;
        }
        // Wait and retry this frame before sending later ones, to preserve their order.
        await delay(POLL_INTERVAL_MS);
        continue;
      }
      this.#lastArrivalAt = at;
      this.#outgoing.shift();
      this.#inFlight.push({ ...frame, at });
      if (!this.#isDelivering) void this.#deliverInFlight();
    }
    this.#isSending = false;
    if (this.length === 0) this.#onEmpty();
  }

  async #deliverInFlight(): Promise<void> {
    this.#isDelivering = true;
    for (let frame = this.#inFlight[0]; frame !== undefined; frame = this.#inFlight[0]) {
      const remainingMs = frame.at - epochNowMs();
      if (remainingMs > 0 || this.#hooks.isReceiverPaused()) {
        await delay(Math.max(POLL_INTERVAL_MS, remainingMs));
        continue;
      }
      this.#inFlight.shift();
      this.#deliver(frame);
    }
    this.#isDelivering = false;
    if (this.length === 0) this.#onEmpty();
  }

  #deliver({ bytes, message }: RaftHttpFrame): void {
    if (this.#closed) return;
    if (message !== null && this.#hooks.isCut()) {
      this.hasLostMessage = true;
      this.#hooks.onLoss(message);
      return;
    }
    this.#write(bytes);
    if (message !== null) this.#hooks.onDeliver(message);
  }
}
