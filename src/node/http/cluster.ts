import { fork, type ChildProcess } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { NodeId } from '../../core/raft/node.js';
import type { State } from './state.js';

/** A node sends this to its parent process once it accepts requests. */
export const LISTENING = 'listening';

/** A node's name and address. */
export interface Place {
  readonly id: NodeId;
  readonly url: string;
  /** True if the node is not an initial member, and waits to be added. */
  readonly joins?: boolean;
}

/** Node processes on this machine, which end together with this process. */
export class Cluster {
  readonly places: readonly Place[];
  readonly #cliFile: string;
  readonly #options: readonly string[];
  readonly #folder: string | null;
  readonly #processes = new Map<NodeId, ChildProcess>();
  onEnd: (id: NodeId) => void = () => undefined;

  /**
   * `cliFile` is the built `raftarium` command; `extraArgs` are added to each node's command line. Each node keeps its data in
   * `folder`, if there is one.
   */
  constructor(
    cliFile: string,
    places: readonly Place[],
    options: readonly string[] = [],
    folder: string | null = null,
  ) {
    this.#folder = folder;
    this.#cliFile = cliFile;
    this.places = places;
    this.#options = options;
  }

  /** Returns true if all nodes are running. A node that failed has printed the reason. */
  async startAll(): Promise<boolean> {
    const started = await Promise.all(this.places.map(({ id }) => this.start(id)));
    return !started.includes(false);
  }

  /** Resolves with true when the node listens, or with false if it exits first. */
  async start(id: NodeId): Promise<boolean> {
    const data = this.#folder === null ? [] : ['--data', join(this.#folder, id)];
    const args = ['node', ...argumentsOf(id, this.places), ...data, ...this.#options];
    const child = fork(this.#cliFile, args, { execArgv: [] });
    this.#processes.set(id, child);
    child.once('exit', () => this.onEnd(id));
    await Promise.race([once(child, 'message'), once(child, 'exit')]);
    return this.isRunning(id);
  }

  isRunning(id: NodeId): boolean {
    const child = this.#processes.get(id);
    return child !== undefined && child.exitCode === null && child.signalCode === null;
  }

  /** Resolves when the process has exited. */
  async end(id: NodeId, signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    const child = this.#processes.get(id);
    if (child === undefined || !this.isRunning(id)) return;
    const gone = once(child, 'exit');
    child.kill(signal);
    await gone;
  }

  async endAll(): Promise<void> {
    await Promise.all(this.places.map(({ id }) => this.end(id, 'SIGTERM')));
  }

  urlOf(id: NodeId): string {
    return urlAmong(this.places, id);
  }

  /** Leaves out nodes that cannot be reached. */
  async states(): Promise<readonly State[]> {
    const states = await Promise.all(this.places.map(({ url }) => stateAt(url)));
    return states.filter((state) => state !== null);
  }

  /** Waits until all reachable nodes, at least a majority, follow one leader. Returns their states. */
  settled(): Promise<{ readonly leader: State; readonly followers: readonly State[] }> {
    return until('a leader that all follow', async () => {
      const states = await this.states();
      const leader = states.find(({ role }) => role === 'leader');
      const isFollowed = states.every(
        ({ currentTerm, leaderId }) =>
          currentTerm === leader?.currentTerm && leaderId === leader.id,
      );
      if (leader === undefined || !isFollowed || 2 * states.length <= this.places.length)
        return null;
      return { leader, followers: states.filter(({ id }) => id !== leader.id) };
    });
  }
}

function urlAmong(places: readonly Place[], id: NodeId): string {
  const place = places.find((one) => one.id === id);
  if (place === undefined) throw new RangeError(`no node ${id}`);
  return place.url;
}

/** Command-line arguments for a node's own address and its peers. */
export function argumentsOf(id: NodeId, places: readonly Place[]): readonly string[] {
  const others = places.filter((place) => place.id !== id && place.joins !== true);
  const joins = places.some((place) => place.id === id && place.joins === true) ? ['--join'] : [];
  const peers = others.map((place) => `${place.id}=${place.url}`).join(',');
  return ['--id', id, '--listen', new URL(urlAmong(places, id)).host, '--peers', peers, ...joins];
}

async function stateAt(url: string): Promise<State | null> {
  try {
    const signal = AbortSignal.timeout(PATIENCE);
    return (await (await fetch(`${url}/state`, { signal })).json()) as State;
  } catch {
    return null;
  }
}

/** After this time, a silent node counts as unreachable. */
const PATIENCE = 2000;

/** Repeats `check` until its result is not null; throws after a minute. */
export async function until<T>(what: string, look: () => Promise<T | null> | T | null): Promise<T> {
  const end = performance.now() + 60_000;
  while (performance.now() < end) {
    // oxlint-disable no-await-in-loop
    const seen = await look();
    if (seen !== null) return seen;
    await delay(20);
    // oxlint-enable no-await-in-loop
  }
  throw new Error(`timed out after a minute, waiting for ${what}`);
}

/** S1, S2 and so on, on loopback. */
export function placesFrom(port: number, nodes: number): readonly Place[] {
  return Array.from({ length: nodes }, (_, i) => ({
    id: `S${i + 1}`,
    url: `http://127.0.0.1:${port + i}`,
  }));
}

/** Stays below the ports that operating systems use for outgoing connections. */
export async function freePlaces(nodes: number): Promise<readonly Place[]> {
  const places = placesFrom(randomInt(15_000, 32_000), nodes);
  return (await areFree(places)) ? places : freePlaces(nodes);
}

export async function areFree(places: readonly Place[]): Promise<boolean> {
  const free = await Promise.all(places.map(({ url }) => isFree(Number(new URL(url).port))));
  return !free.includes(false);
}

function isFree(port: number): Promise<boolean> {
  const server = createServer();
  return new Promise((resolve) => {
    server.once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
  });
}
