import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import {
  buildNodeArgs,
  pollUntil,
  type NodeEndpoint,
} from '../../../src/node/http/local-cluster.js';
import { startHttpNode } from '../../../src/node/http/start-node.js';
import { parseNodeArgs, type NodeCliOptions } from '../../../src/node/http/cli-options.js';
import type { NodeStateResponse } from '../../../src/node/http/state-response.js';
import {
  createNodeClient,
  electLeader,
  NO_TIMEOUT_LIMITS,
  reserveEndpoints,
  type NodeClient,
} from '../../support/real-processes.js';

/** A folder that is deleted after the test. */
export function createTempFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** Nodes with real ports and disks inside the test's process. No election timer expires, and no request times out. */
export class InProcessCluster {
  readonly folder = createTempFolder();
  readonly endpoints: NodeEndpoint[];
  readonly #options: readonly string[];
  readonly #stops = new Map<string, () => Promise<void>>();

  constructor(endpoints: readonly NodeEndpoint[], options: readonly string[]) {
    this.endpoints = [...endpoints];
    this.#options = options;
    onTestFinished(() => this.stop(...this.#stops.keys()));
  }

  /** Three nodes, led by S1. */
  static async startWithLeader(
    capabilities: string,
    ...extraArgs: readonly string[]
  ): Promise<InProcessCluster> {
    const nodes = new InProcessCluster(await reserveEndpoints(3), [
      '--capabilities',
      capabilities,
      ...extraArgs,
    ]);
    await Promise.all(nodes.endpoints.map(({ id }) => nodes.start(id)));
    await electLeader(nodes.client('S1'));
    await Promise.all(
      nodes.endpoints.map(({ id }) => nodes.waitForState(id, (state) => state.leaderId === 'S1')),
    );
    return nodes;
  }

  async start(id: string, extraArgs: readonly string[] = []): Promise<void> {
    const nodeArgs = [
      ...buildNodeArgs(id, this.endpoints),
      '--data',
      join(this.folder, id),
      '--allow-faults',
    ];
    const timers = ['--heartbeat', '20', '--election', '60000-60000'];
    const options = await parseNodeArgs([...nodeArgs, ...timers, ...this.#options, ...extraArgs]);
    const exitCallbacks: (() => void)[] = [];
    const { stop } = await startHttpNode(
      options as NodeCliOptions,
      () => exitCallbacks.pop()?.(),
      NO_TIMEOUT_LIMITS,
    );
    this.#stops.set(id, () => {
      this.#stops.delete(id);
      stop();
      return new Promise((resolve) => exitCallbacks.push(resolve));
    });
  }

  /** Starts further nodes without peers, and returns their addresses. */
  async startJoining(...ids: readonly string[]): Promise<Record<string, string>> {
    const free = await reserveEndpoints(ids.length);
    this.endpoints.push(...ids.map((id, i) => ({ id, url: free[i]?.url ?? '', joins: true })));
    await Promise.all(ids.map((id) => this.start(id, ['--peers='])));
    return Object.fromEntries(ids.map((id) => [id, this.client(id).url]));
  }

  async stop(...ids: readonly string[]): Promise<void> {
    await Promise.all(ids.map(async (id) => this.#stops.get(id)?.()));
  }

  client(id: string): NodeClient {
    return createNodeClient(this.endpoints.find((endpoint) => endpoint.id === id)?.url ?? '');
  }

  /** The body of the reply to a command. */
  async sendCommand(id: string, command: string, requestOptions: object = {}): Promise<unknown> {
    return (await this.client(id).post('/request', { command, ...requestOptions })).body;
  }

  waitForState(
    id: string,
    condition: (state: NodeStateResponse) => boolean,
  ): Promise<NodeStateResponse> {
    return pollUntil(`${id}: ${String(condition)}`, async () => {
      const state = await this.client(id).state();
      return condition(state) ? state : null;
    });
  }
}
