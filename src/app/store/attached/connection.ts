import { readObservation, type Introduction } from '../../../external/live/parse-events.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { Observation } from '../../../core/server/event-stream.js';
import { introduce } from './calls.js';

/** Delay before trying again to reach a process, in ms. */
const AGAIN = 500;

/** After this many ms without data, the page checks whether the process still exists. */
const SILENCE = 1500;

export interface Listener {
  /** The process replied and described itself. */
  readonly onMet: (introduction: Introduction) => void;
  readonly onStep: (step: Observation) => void;
  /** The process cannot be reached, or no longer. */
  readonly onGone: () => void;
}

/** Follows every step of one process, and keeps trying if it cannot be reached. */
export class Connection {
  readonly #origin: string;
  readonly #id: NodeId;
  readonly #listener: Listener;
  #events: EventSource | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The boot ID and sequence number of the last step received. */
  #boot = '';
  /** Null if it is unknown, for example after invalid data. */
  #seq: number | null = null;
  #closed = false;

  /** Pass `info` if the node has just sent it, to save a request. */
  constructor(id: NodeId, origin: string, listener: Listener, met: Introduction | null) {
    this.#id = id;
    this.#origin = origin;
    this.#listener = listener;
    if (met === null) void this.#try();
    else this.#open(met);
  }

  close(): void {
    this.#closed = true;
    clearTimeout(this.#timer);
    this.#events?.close();
  }

  async #try(): Promise<void> {
    const introduction = await introduce(this.#origin);
    if (this.#closed) return;
    if (introduction?.id === this.#id) this.#open(introduction);
    else this.#lose();
  }

  #open(introduction: Introduction): void {
    this.#listener.onMet(introduction);
    const { boot } = introduction;
    if (boot !== this.#boot) this.#seq = 0;
    this.#boot = boot;
    this.#listen();
  }

  /** Requests all steps after the last known one. If that is unknown, it starts with the whole state. */
  #listen(): void {
    const after = this.#seq === null ? {} : { after: `${this.#seq}` };
    const from = new URLSearchParams({ boot: this.#boot, ...after });
    const events = new EventSource(`${this.#origin}/events?${from.toString()}`);
    this.#events = events;
    events.addEventListener('message', ({ data }) => this.#hear(String(data)));
    events.addEventListener('error', () => this.#lose());
    this.#watch();
  }

  #hear(data: string): void {
    const step = readObservation(data);
    if (step === null) {
      this.#startOver();
      return;
    }
    if (step.node !== this.#id) return;
    this.#boot = step.boot;
    this.#seq = step.seq;
    this.#watch();
    this.#listener.onStep(step);
  }

  /** After an invalid step, later changes cannot be applied, so the whole state is requested again. */
  #startOver(): void {
    if (this.#seq === null) {
      this.#lose();
      return;
    }
    this.#seq = null;
    this.#events?.close();
    this.#listen();
  }

  #lose(): void {
    this.#events?.close();
    this.#events = null;
    this.#listener.onGone();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#try(), AGAIN);
  }

  /** A paused process keeps its connections open but sends nothing. */
  #watch(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#ask(), SILENCE);
  }

  async #ask(): Promise<void> {
    const introduction = await introduce(this.#origin);
    if (this.#closed || this.#events === null) return;
    if (introduction?.boot === this.#boot) this.#watch();
    else this.#lose();
  }
}
