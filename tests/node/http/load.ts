import { randomInt } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { post } from '../../../src/node/http/call.js';
import { until } from '../../../src/node/http/cluster.js';
import type { ReadWay } from '../../../src/core/server/reads.js';

// Each client has one request at a time.
// oxlint-disable no-await-in-loop

export const pick = <T>(list: readonly T[]): T => list[randomInt(list.length)] as T;

/**
 * Clients that check every reply. Each writer counts up its own key and retries until it is acknowledged, so the
 * result must be its number: it is lower after a lost write, and higher after a double one.
 */
export class Load {
  readonly wrong: string[] = [];
  readonly counts = { writes: 0, retries: 0, reads: 0, staleLocalReads: 0 };
  /** The nodes that clients choose from. */
  urls: readonly string[];
  /** For each writer: the highest value that any client has seen. */
  readonly #told: number[];
  readonly #clients: Promise<void>[];
  #isOver = false;

  /** `pauseMs` is the time between a client's requests. */
  constructor(urls: readonly string[], writers: number, ways: readonly ReadWay[], rest: number) {
    this.urls = urls;
    this.#told = Array.from({ length: writers }, () => 0);
    this.#clients = [
      ...this.#told.map((_, writer) => this.#repeat((n) => this.#write(writer, n), rest)),
      ...ways.map((way) => this.#repeat(() => this.#read(way), rest)),
    ];
  }

  /** Waits for this number of further writes. */
  async advance(writes: number): Promise<void> {
    const goal = this.counts.writes + writes;
    await until('writes', () => this.counts.writes >= goal || null);
  }

  /** Ends the load. Returns the state that every member must reach. */
  async finish(): Promise<Record<string, string>> {
    this.#isOver = true;
    await Promise.all(this.#clients);
    return Object.fromEntries(this.#told.map((value, writer) => [`k${writer}`, `${value}`]));
  }

  async #repeat(act: (round: number) => Promise<void>, rest: number): Promise<void> {
    for (let round = 1; !this.#isOver; round++) {
      await act(round);
      if (rest > 0) await delay(rest);
    }
  }

  async #write(writer: number, sequence: number): Promise<void> {
    const request = { command: `ADD k${writer} 1`, client: `C${writer}`, sequence };
    let value = await this.#ask(request);
    while (value === null) {
      this.counts.retries++;
      await delay(100);
      value = await this.#ask(request);
    }
    if (value !== sequence) this.wrong.push(`ADD number ${sequence} of C${writer} gave ${value}`);
    this.#told[writer] = sequence;
    this.counts.writes++;
  }

  async #read(read: ReadWay): Promise<void> {
    const writer = randomInt(this.#told.length);
    const least = this.#told[writer] ?? 0;
    const value = await this.#ask({ command: `GET k${writer}`, read });
    if (value === null) return;
    if (read === 'local') {
      if (value < least) this.counts.staleLocalReads++;
      return;
    }
    this.counts.reads++;
    if (value < least) this.wrong.push(`a read by ${read} gave ${value} after ${least}`);
    this.#told[writer] = Math.max(value, this.#told[writer] ?? 0);
  }

  /** Timeouts vary, so that some requests outlast a paused node and others are retried early. */
  async #ask(request: object): Promise<number | null> {
    const url = new URL('/request', pick(this.urls));
    const outcome = await post(url, JSON.stringify(request), {}, pick([200, 1000, 3000]));
    if ('failure' in outcome || outcome.status !== 200) return null;
    return Number((JSON.parse(outcome.text) as { result: string | null }).result);
  }
}
