import { randomInt } from 'node:crypto';
import { env } from 'node:process';
import { buildProgram, CLI_ENTRY } from '../../scripts/bundle.mjs';
import {
  areEndpointsFree,
  buildNodeArgs,
  LocalCluster,
  consecutiveEndpoints,
  pollUntil,
  type NodeEndpoint,
} from '../../src/node/http/local-cluster.js';
import { startHttpNode } from '../../src/node/http/start-node.js';
import { parseNodeArgs } from '../../src/node/http/cli-options.js';
import type { NodeStateResponse } from '../../src/node/http/state-response.js';

/** Settings for which a delay of a second on a slow machine causes no election. */
export const SLOW_ELECTION_ARGS = ['--heartbeat', '100', '--election', '1000-2000'] as const;

/** Settings for nodes that must do nothing by themselves during a test. */
export const NO_TIMEOUT_ARGS = ['--heartbeat', '60000', '--election', '60000-60000'] as const;

let cliBuild: Promise<string> | null = null;

/** Returns the JavaScript file of the `raftarium` command. */
export function buildCli(): Promise<string> {
  cliBuild ??= buildProgram(CLI_ENTRY);
  return cliBuild;
}

/** Limits for a node in the test's process, so that no request times out on a slow machine. */
export const NO_TIMEOUT_LIMITS = { requestTimeout: 60_000, clientTimeout: 60_000 } as const;

/** Number of ports for each test worker. Vitest and Playwright number their workers. */
const PORTS_PER_WORKER = 1000;
const worker = Number(env['VITEST_POOL_ID'] ?? env['TEST_PARALLEL_INDEX'] ?? 0);
/** Above the ports that the programs choose, and below those of outgoing connections. */
const FIRST_PORT = 16_000 + (worker % 16) * PORTS_PER_WORKER;
let offset = randomInt(PORTS_PER_WORKER);

/** Free ports that no other test gets, even while they are unused. */
export async function reserveEndpoints(nodes: number): Promise<readonly NodeEndpoint[]> {
  if (offset + nodes > PORTS_PER_WORKER) offset = 0;
  const endpoints = consecutiveEndpoints(FIRST_PORT + offset, nodes);
  offset += nodes;
  return (await areEndpointsFree(endpoints)) ? endpoints : reserveEndpoints(nodes);
}

/** Starts nodes on free ports, and triggers their first election. With a folder, they keep their data there. */
export async function startCluster(
  nodes: number,
  options: readonly string[],
  folder: string | null = null,
): Promise<LocalCluster> {
  const cluster = new LocalCluster(
    await buildCli(),
    await reserveEndpoints(nodes),
    options,
    folder,
  );
  await cluster.startAll();
  await triggerElection(createNodeClient(cluster.urlOf('S1')));
  return cluster;
}

/**
 * Starts S1 of three nodes. Its timers never expire, and the test acts as S2 and S3. S1 runs in the test's own
 * process, which is faster than starting another.
 */
export async function startNode(extraArgs: readonly string[]): Promise<{
  readonly node: NodeClient;
  readonly endpoints: readonly NodeEndpoint[];
  readonly stop: () => void;
}> {
  const endpoints = await reserveEndpoints(3);
  const options = await parseNodeArgs([
    ...buildNodeArgs('S1', endpoints),
    ...NO_TIMEOUT_ARGS,
    '--no-disk',
    ...extraArgs,
  ]);
  if (options === null) throw new Error('asked for help');
  const { urls, stop } = await startHttpNode(options, () => undefined, NO_TIMEOUT_LIMITS);
  return { node: createNodeClient(urls[0] ?? ''), endpoints, stop };
}

/** Runs a test against a node from `startNode`. */
export async function withNode(
  test: (node: NodeClient) => Promise<void>,
  extraArgs: readonly string[] = [],
): Promise<void> {
  const { node, stop } = await startNode(extraArgs);
  try {
    await test(node);
  } finally {
    stop();
  }
}

/** Makes a node start an election now, instead of waiting for its timer. */
async function triggerElection(node: NodeClient): Promise<void> {
  const { currentTerm: term, peers } = await node.state();
  await node.post('/timeout_now', { term, leaderId: Object.keys(peers)[0] });
}

/** Makes a node start an election, and waits until it has won. */
export async function electLeader(node: NodeClient): Promise<void> {
  await triggerElection(node);
  await pollUntil('a leader', async () => (await node.state()).role === 'leader' || null);
}

export interface TestResponse {
  readonly status: number;
  readonly body: unknown;
  readonly headers: Headers;
}

/** Sends requests to a node, as a peer or as a client. */
export interface NodeClient {
  readonly url: string;
  readonly post: (
    path: string,
    body: unknown,
    headers?: Record<string, string>,
  ) => Promise<TestResponse>;
  readonly call: (path: string, init?: RequestInit) => Promise<TestResponse>;
  readonly state: () => Promise<NodeStateResponse>;
}

export function createNodeClient(url: string): NodeClient {
  const call = async (path: string, init?: RequestInit): Promise<TestResponse> => {
    // After a restart, `fetch` could reuse a connection before it has seen that the node closed it.
    const headers = new Headers(init?.headers);
    headers.set('Connection', 'close');
    const response = await fetch(url + path, { ...init, headers });
    const text = await response.text();
    return {
      status: response.status,
      body: text === '' ? null : (JSON.parse(text) as unknown),
      headers: response.headers,
    };
  };
  return {
    url,
    call,
    post: (path, body, headers = {}) =>
      call(path, { method: 'POST', body: JSON.stringify(body), headers }),
    state: async () => (await call('/state')).body as NodeStateResponse,
  };
}

/** Returns the first of these ports that is free. */
export async function findFreePortAmong(ports: readonly number[]): Promise<number> {
  for (const port of ports) if (await areEndpointsFree(consecutiveEndpoints(port, 1))) return port;
  throw new Error(`The ports ${ports.join(', ')} are all in use.`);
}
