import { fork, type ChildProcess } from 'node:child_process';
import { FIGURE_2_RULES } from '../../core/raft/rules.js';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { NodeId } from '../../core/raft/node.js';
import type { NodeStateResponse } from './state-response.js';

/** A node sends this to its parent process once it accepts requests. */
export const LISTENING_IPC_MESSAGE = 'listening';

/** A node's name and address. */
export interface NodeEndpoint {
  readonly id: NodeId;
  readonly url: string;
  /** True if the node is not an initial member, and waits to be added. */
  readonly joins?: boolean;
}

/** Node processes on this machine, which end together with this process. */
export class LocalCluster {
  readonly endpoints: readonly NodeEndpoint[];
  readonly #cliFile: string;
  readonly #extraArgs: readonly string[];
  readonly #folder: string | null;
  readonly #processes = new Map<NodeId, ChildProcess>();
  onExit: (id: NodeId) => void = () => undefined;

  /**
   * `cliFile` is the built `raftarium` command; `extraArgs` are added to each node's command line. Each node keeps its data in
   * `folder`, or only in memory if that is null.
   */
  constructor(
    cliFile: string,
    endpoints: readonly NodeEndpoint[],
    extraArgs: readonly string[] = [],
    folder: string | null = null,
  ) {
    this.#folder = folder;
    this.#cliFile = cliFile;
    this.endpoints = endpoints;
    this.#extraArgs = extraArgs;
  }

  /** Starts all nodes, and returns true if they are all running. A node that fails prints the reason itself. */
  async startAll(): Promise<boolean> {
    const started = await Promise.all(this.endpoints.map(({ id }) => this.startNode(id)));
    return !started.includes(false);
  }

  /** Resolves with true when the node listens, or with false if it exits first. */
  async startNode(id: NodeId): Promise<boolean> {
    const data = this.#folder === null ? ['--no-disk'] : ['--data', join(this.#folder, id)];
    const args = ['node', ...buildNodeArgs(id, this.endpoints), ...data, ...this.#extraArgs];
    const child = fork(this.#cliFile, args, { execArgv: [] });
    this.#processes.set(id, child);
    child.once('exit', () => this.onExit(id));
    await Promise.race([once(child, 'message'), once(child, 'exit')]);
    return this.isRunning(id);
  }

  isRunning(id: NodeId): boolean {
    const child = this.#processes.get(id);
    return child !== undefined && child.exitCode === null && child.signalCode === null;
  }

  /** Sends the signal to a node, and resolves when its process has exited. */
  async stopNode(id: NodeId, signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    const child = this.#processes.get(id);
    if (child === undefined || !this.isRunning(id)) return;
    const exited = once(child, 'exit');
    child.kill(signal);
    await exited;
  }

  async stopAll(): Promise<void> {
    await Promise.all(this.endpoints.map(({ id }) => this.stopNode(id, 'SIGTERM')));
  }

  urlOf(id: NodeId): string {
    return findUrl(this.endpoints, id);
  }

  /** Fetches the state of every reachable node. */
  async fetchStates(): Promise<readonly NodeStateResponse[]> {
    const states = await Promise.all(this.endpoints.map(({ url }) => fetchState(url)));
    return states.filter((state) => state !== null);
  }

  /** Waits until all reachable nodes, at least a majority, follow one leader. Returns their states. */
  waitForLeader(): Promise<{
    readonly leader: NodeStateResponse;
    readonly followers: readonly NodeStateResponse[];
  }> {
    return pollUntil('a leader that all follow', async () => {
      const states = await this.fetchStates();
      const leader = states.find(({ role }) => role === 'leader');
      const isFollowed = states.every(
        ({ currentTerm, leaderId }) =>
          currentTerm === leader?.currentTerm && leaderId === leader.id,
      );
      const isMajority = states.length >= FIGURE_2_RULES.majority(this.endpoints.length);
      if (leader === undefined || !isFollowed || !isMajority) return null;
      return { leader, followers: states.filter(({ id }) => id !== leader.id) };
    });
  }
}

function findUrl(endpoints: readonly NodeEndpoint[], id: NodeId): string {
  const endpoint = endpoints.find((candidate) => candidate.id === id);
  if (endpoint === undefined) throw new RangeError(`no node ${id}`);
  return endpoint.url;
}

/** Command-line arguments for a node's own address and its peers. */
export function buildNodeArgs(id: NodeId, endpoints: readonly NodeEndpoint[]): readonly string[] {
  const others = endpoints.filter((endpoint) => endpoint.id !== id && endpoint.joins !== true);
  const joins = endpoints.some((endpoint) => endpoint.id === id && endpoint.joins === true)
    ? ['--join']
    : [];
  const peers = others.map((endpoint) => `${endpoint.id}=${endpoint.url}`).join(',');
  return ['--id', id, '--listen', new URL(findUrl(endpoints, id)).host, '--peers', peers, ...joins];
}

async function fetchState(url: string): Promise<NodeStateResponse | null> {
  try {
    const signal = AbortSignal.timeout(STATE_TIMEOUT_MS);
    return (await (await fetch(`${url}/state`, { signal })).json()) as NodeStateResponse;
  } catch {
    return null;
  }
}

/** After this time, a silent node counts as unreachable. */
const STATE_TIMEOUT_MS = 2000;

/** Repeats `check` until its result is not null; throws after a minute. */
export async function pollUntil<T>(
  description: string,
  check: () => Promise<T | null> | T | null,
): Promise<T> {
  const deadline = performance.now() + 60_000;
  while (performance.now() < deadline) {
    const result = await check();
    if (result !== null) return result;
    await delay(20);
  }
  throw new Error(`timed out after a minute, waiting for ${description}`);
}

/** Returns endpoints for S1, S2 and so on, with consecutive loopback ports. */
export function consecutiveEndpoints(port: number, count: number): readonly NodeEndpoint[] {
  return Array.from({ length: count }, (_, i) => ({
    id: `S${i + 1}`,
    url: `http://127.0.0.1:${port + i}`,
  }));
}

/** Finds consecutive free ports, below the operating systems' ephemeral ranges and the ports that the tests use. */
export async function findFreeEndpoints(count: number): Promise<readonly NodeEndpoint[]> {
  const endpoints = consecutiveEndpoints(randomInt(15_000, 15_990), count);
  return (await areEndpointsFree(endpoints)) ? endpoints : findFreeEndpoints(count);
}

export async function areEndpointsFree(endpoints: readonly NodeEndpoint[]): Promise<boolean> {
  const free = await Promise.all(endpoints.map(({ url }) => isPortFree(Number(new URL(url).port))));
  return !free.includes(false);
}

function isPortFree(port: number): Promise<boolean> {
  const server = createServer();
  return new Promise((resolve) => {
    server.once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
  });
}
