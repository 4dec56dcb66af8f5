import { parseStepEvent, type LiveNodeInfo } from '../../../external/live/parse-node-responses.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { NodeStepEvent } from '../../../core/server/node-step-event.js';
import { fetchNodeInfo } from './http-requests.js';

/** Delay before trying again to reach a process, in ms. */
const RETRY_DELAY_MS = 500;

/** After this many ms without data, the page checks whether the process still exists. */
const MAX_SILENCE_MS = 1500;

export interface NodeConnectionListener {
  /** The process replied and described itself. */
  readonly onConnected: (info: LiveNodeInfo) => void;
  readonly onStep: (step: NodeStepEvent) => void;
  /** The process cannot be reached, or no longer. */
  readonly onDisconnected: () => void;
}

/** Follows every step of one process, and keeps trying if it cannot be reached. */
export class NodeConnection {
  readonly #origin: string;
  readonly #id: NodeId;
  readonly #listener: NodeConnectionListener;
  #events: EventSource | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The boot ID of the process that sent the last step. */
  #boot = '';
  /** The sequence number of the last step received, or null if it is unknown, as after invalid data. */
  #seq: number | null = null;
  #closed = false;

  /** Pass `info` if the node has just sent it, to save a request. */
  constructor(
    id: NodeId,
    origin: string,
    listener: NodeConnectionListener,
    info: LiveNodeInfo | null,
  ) {
    this.#id = id;
    this.#origin = origin;
    this.#listener = listener;
    if (info === null) void this.#connect();
    else this.#open(info);
  }

  close(): void {
    this.#closed = true;
    clearTimeout(this.#timer);
    this.#events?.close();
  }

  async #connect(): Promise<void> {
    const info = await fetchNodeInfo(this.#origin);
    if (this.#closed) return;
    if (info?.id === this.#id) this.#open(info);
    else this.#disconnectAndRetry();
  }

  #open(info: LiveNodeInfo): void {
    this.#listener.onConnected(info);
    const { boot } = info;
    if (boot !== this.#boot) this.#seq = 0;
    // If there are no new steps, request the whole state again. The page only treats a process as reachable once a step
    // arrives, and a crashed or paused node would send none.
    else if (info.seq === this.#seq) this.#seq = null;
    this.#boot = boot;
    this.#listen();
  }

  /**
   * Opens the event stream after the last step received. If that step's number is unknown, the stream starts with the
   * node's whole state.
   */
  #listen(): void {
    const after = this.#seq === null ? {} : { after: `${this.#seq}` };
    const query = new URLSearchParams({ boot: this.#boot, ...after });
    const events = new EventSource(`${this.#origin}/events?${query.toString()}`);
    this.#events = events;
    events.addEventListener('message', ({ data }) => this.#receive(String(data)));
    events.addEventListener('error', () => this.#disconnectAndRetry());
    this.#restartSilenceTimer();
  }

  #receive(data: string): void {
    const step = parseStepEvent(data);
    if (step === null) {
      this.#resync();
      return;
    }
    if (step.node !== this.#id) return;
    this.#boot = step.boot;
    this.#seq = step.seq;
    this.#restartSilenceTimer();
    this.#listener.onStep(step);
  }

  /** After an invalid step, later changes cannot be applied, so the whole state is requested again. */
  #resync(): void {
    if (this.#seq === null) {
      this.#disconnectAndRetry();
      return;
    }
    this.#seq = null;
    this.#events?.close();
    this.#listen();
  }

  #disconnectAndRetry(): void {
    this.#events?.close();
    this.#events = null;
    this.#listener.onDisconnected();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#connect(), RETRY_DELAY_MS);
  }

  /**
   * Restarts the timer that checks on a silent process. A paused process keeps its connections open but sends nothing.
   */
  #restartSilenceTimer(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#checkAlive(), MAX_SILENCE_MS);
  }

  async #checkAlive(): Promise<void> {
    const info = await fetchNodeInfo(this.#origin);
    if (this.#closed || this.#events === null) return;
    if (info?.boot === this.#boot) this.#restartSilenceTimer();
    else this.#disconnectAndRetry();
  }
}
