import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { argumentsOf, until, type Place } from '../../../src/node/http/cluster.js';
import { startNode } from '../../../src/node/http/listening.js';
import { readNodeOptions, type NodeOptions } from '../../../src/node/http/options.js';
import type { State } from '../../../src/node/http/state.js';
import { clientOf, elect, ownPlaces, type Client } from '../../support/real-processes.js';

/** A folder that is deleted after the test. */
export function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** Nodes with real ports and disks inside the test's process. Their election timers never expire during a test. */
export class Nodes {
  readonly folder = newFolder();
  readonly places: Place[];
  readonly #options: readonly string[];
  readonly #stops = new Map<string, () => Promise<void>>();

  constructor(places: readonly Place[], options: readonly string[]) {
    this.places = [...places];
    this.#options = options;
    onTestFinished(() => this.stop(...this.#stops.keys()));
  }

  /** Three nodes, led by S1. */
  static async led(capabilities: string, ...more: readonly string[]): Promise<Nodes> {
    const nodes = new Nodes(await ownPlaces(3), ['--capabilities', capabilities, ...more]);
    await Promise.all(nodes.places.map(({ id }) => nodes.start(id)));
    await elect(nodes.at('S1'));
    await Promise.all(nodes.places.map(({ id }) => nodes.when(id, (one) => one.leaderId === 'S1')));
    return nodes;
  }

  async start(id: string, more: readonly string[] = []): Promise<void> {
    const own = [
      ...argumentsOf(id, this.places),
      '--data',
      join(this.folder, id),
      '--allow-faults',
    ];
    const timers = ['--heartbeat', '20', '--election', '60000-60000'];
    const options = await readNodeOptions([...own, ...timers, ...this.#options, ...more]);
    const ended: (() => void)[] = [];
    const { stop } = await startNode(options as NodeOptions, () => ended.pop()?.());
    this.#stops.set(id, () => {
      this.#stops.delete(id);
      stop();
      return new Promise((resolve) => ended.push(resolve));
    });
  }

  /** Starts further nodes without peers, and returns their addresses. */
  async join(...ids: readonly string[]): Promise<Record<string, string>> {
    const free = await ownPlaces(ids.length);
    this.places.push(...ids.map((id, i) => ({ id, url: free[i]?.url ?? '', joins: true })));
    await Promise.all(ids.map((id) => this.start(id, ['--peers='])));
    return Object.fromEntries(ids.map((id) => [id, this.at(id).url]));
  }

  async stop(...ids: readonly string[]): Promise<void> {
    await Promise.all(ids.map(async (id) => this.#stops.get(id)?.()));
  }

  at(id: string): Client {
    return clientOf(this.places.find((place) => place.id === id)?.url ?? '');
  }

  /** The body of the reply to a command. */
  async ask(id: string, command: string, wishes: object = {}): Promise<unknown> {
    return (await this.at(id).post('/request', { command, ...wishes })).body;
  }

  when(id: string, holds: (state: State) => boolean): Promise<State> {
    return until(`${id}: ${String(holds)}`, async () => {
      const state = await this.at(id).state();
      return holds(state) ? state : null;
    });
  }
}
