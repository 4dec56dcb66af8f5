import { setTimeout as delay } from 'node:timers/promises';
import { now } from '../http/clock.js';
import type { Frame } from './frames.js';

/** The callbacks through which a connection sees the faults and reports its messages. */
export interface Traffic {
  /** Travel time of the next message, in ms. */
  readonly latency: () => number;
  /** Reports a sent message and its arrival time. Returns false if it cannot leave yet. */
  readonly leaves: (message: NonNullable<Frame['message']>, arrives: number) => boolean;
  readonly arrives: (message: NonNullable<Frame['message']>) => void;
  readonly loses: (message: NonNullable<Frame['message']>) => void;
  /** True while the receiver is paused: its messages queue up. */
  readonly waits: () => boolean;
  readonly isCut: () => boolean;
  /** Messages whose entries the sender has not saved are lost when it exits. */
  readonly isOver: () => boolean;
}

/** For waiting on a disk or a paused process. */
const AGAIN = 1;

/** Passes the frames of one connection on after their travel time, in their order. */
export class Lane {
  readonly #traffic: Traffic;
  readonly #write: (bytes: Buffer) => void;
  readonly #leaving: Frame[] = [];
  readonly #flying: (Frame & { readonly at: number })[] = [];
  #isLeaving = false;
  #isFlying = false;
  #last = 0;
  #closed = false;
  #onEmpty: () => void = () => undefined;
  /** True if a message got lost, so that the receiver can no longer follow the connection. */
  hasLost = false;

  constructor(traffic: Traffic, write: (bytes: Buffer) => void) {
    this.#traffic = traffic;
    this.#write = write;
  }

  put(frame: Frame): void {
    this.#leaving.push(frame);
    if (!this.#isLeaving) void this.#leave();
  }

  get length(): number {
    return this.#leaving.length + this.#flying.length;
  }

  finish(then: () => void): void {
    this.#onEmpty = then;
    if (this.length === 0) then();
  }

  /** Drops all frames that have not arrived. */
  close(): void {
    this.#closed = true;
    for (const { message } of this.#flying.splice(0)) if (message) this.#traffic.loses(message);
    this.#leaving.splice(0);
  }

  async #leave(): Promise<void> {
    this.#isLeaving = true;
    for (let frame = this.#leaving[0]; frame !== undefined; frame = this.#leaving[0]) {
      const { message } = frame;
      const at = Math.max(this.#last, now() + this.#traffic.latency());
      if (message !== null && !this.#traffic.leaves(message, at)) {
        if (this.#traffic.isOver()) {
          this.#leaving.splice(0);
          break;
        }
        // One after the other, to keep their order.
        // oxlint-disable-next-line no-await-in-loop
        await delay(AGAIN);
        continue;
      }
      this.#last = at;
      this.#leaving.shift();
      this.#flying.push({ ...frame, at });
      if (!this.#isFlying) void this.#fly();
    }
    this.#isLeaving = false;
    if (this.length === 0) this.#onEmpty();
  }

  async #fly(): Promise<void> {
    this.#isFlying = true;
    for (let frame = this.#flying[0]; frame !== undefined; frame = this.#flying[0]) {
      const early = frame.at - now();
      if (early > 0 || this.#traffic.waits()) {
        // oxlint-disable-next-line no-await-in-loop
        await delay(Math.max(AGAIN, early));
        continue;
      }
      this.#flying.shift();
      this.#land(frame);
    }
    this.#isFlying = false;
    if (this.length === 0) this.#onEmpty();
  }

  #land({ bytes, message }: Frame): void {
    if (this.#closed) return;
    if (message !== null && this.#traffic.isCut()) {
      this.hasLost = true;
      this.#traffic.loses(message);
      return;
    }
    this.#write(bytes);
    if (message !== null) this.#traffic.arrives(message);
  }
}
