import { randomInt } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { postJsonWithTimeout } from '../../../src/node/transport/post-json.js';
import { pollUntil } from '../../../src/node/http/local-cluster.js';
import type { ReadMode } from '../../../src/core/server/read-modes.js';

export const pickRandom = <T>(list: readonly T[]): T => list[randomInt(list.length)] as T;

/**
 * Clients that check every reply. Each writer counts up its own key and retries until it is acknowledged, so the
 * result must be its number: it is lower after a lost write, and higher after a double one.
 */
export class CheckedLoad {
  readonly errors: string[] = [];
  readonly counts = { writes: 0, retries: 0, reads: 0, staleLocalReads: 0 };
  /** The nodes that clients choose from. */
  urls: readonly string[];
  /** For each writer: the highest value that any client has seen. */
  readonly #highestSeen: number[];
  readonly #clients: Promise<void>[];
  #isStopped = false;

  /** `pauseMs` is the time between a client's requests. */
  constructor(
    urls: readonly string[],
    writers: number,
    readModes: readonly ReadMode[],
    pauseMs: number,
  ) {
    this.urls = urls;
    this.#highestSeen = Array.from({ length: writers }, () => 0);
    this.#clients = [
      ...this.#highestSeen.map((_, writer) => this.#repeat((n) => this.#write(writer, n), pauseMs)),
      ...readModes.map((readMode) => this.#repeat(() => this.#read(readMode), pauseMs)),
    ];
  }

  /** Waits for this number of further writes. */
  async waitForWrites(writes: number): Promise<void> {
    const goal = this.counts.writes + writes;
    await pollUntil('writes', () => this.counts.writes >= goal || null);
  }

  /** Ends the load. Returns the state that every member must reach. */
  async finish(): Promise<Record<string, string>> {
    this.#isStopped = true;
    await Promise.all(this.#clients);
    return Object.fromEntries(this.#highestSeen.map((value, writer) => [`k${writer}`, `${value}`]));
  }

  async #repeat(sendRequest: (round: number) => Promise<void>, pauseMs: number): Promise<void> {
    for (let round = 1; !this.#isStopped; round++) {
      await sendRequest(round);
      if (pauseMs > 0) await delay(pauseMs);
    }
  }

  async #write(writer: number, sequence: number): Promise<void> {
    const request = { command: `ADD k${writer} 1`, client: `C${writer}`, sequence };
    let value = await this.#send(request);
    while (value === null) {
      this.counts.retries++;
      await delay(100);
      value = await this.#send(request);
    }
    if (value !== sequence) this.errors.push(`ADD number ${sequence} of C${writer} gave ${value}`);
    this.#highestSeen[writer] = sequence;
    this.counts.writes++;
  }

  async #read(read: ReadMode): Promise<void> {
    const writer = randomInt(this.#highestSeen.length);
    const minExpected = this.#highestSeen[writer] ?? 0;
    const value = await this.#send({ command: `GET k${writer}`, read });
    if (value === null) return;
    if (read === 'local') {
      if (value < minExpected) this.counts.staleLocalReads++;
      return;
    }
    this.counts.reads++;
    if (value < minExpected)
      this.errors.push(`a read by ${read} gave ${value} after ${minExpected}`);
    this.#highestSeen[writer] = Math.max(value, this.#highestSeen[writer] ?? 0);
  }

  /** Timeouts vary, so that some requests outlast a paused node and others are retried early. */
  async #send(request: object): Promise<number | null> {
    const url = new URL('/request', pickRandom(this.urls));
    const outcome = await postJsonWithTimeout(
      url,
      JSON.stringify(request),
      {},
      pickRandom([200, 1000, 3000]),
    );
    if ('failure' in outcome || outcome.status !== 200) return null;
    return Number((JSON.parse(outcome.text) as { result: string | null }).result);
  }
}
