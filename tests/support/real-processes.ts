import { randomInt } from 'node:crypto';
import { env } from 'node:process';
import { buildProgram, CLI_ENTRY } from '../../scripts/bundle.mjs';
import {
  areFree,
  argumentsOf,
  Cluster,
  placesFrom,
  until,
  type Place,
} from '../../src/node/http/cluster.js';
import { startNode } from '../../src/node/http/listening.js';
import { readNodeOptions } from '../../src/node/http/options.js';
import type { State } from '../../src/node/http/state.js';

/** Settings for which a delay of a second on a slow machine causes no election. */
export const PATIENT = ['--heartbeat', '100', '--election', '1000-2000'] as const;

/** Settings for nodes that must do nothing by themselves during a test. */
export const QUIET = ['--heartbeat', '60000', '--election', '60000-60000'] as const;

let cliBuild: Promise<string> | null = null;

/** Returns the JavaScript file of the `raftarium` command. */
export function buildCli(): Promise<string> {
  cliBuild ??= buildProgram(CLI_ENTRY);
  return cliBuild;
}

/** Number of ports for each test worker. Vitest and Playwright number their workers. */
const RANGE = 2000;
const worker = Number(env['VITEST_POOL_ID'] ?? env['TEST_PARALLEL_INDEX'] ?? 0);
let port = 15_000 + (worker % 8) * RANGE + randomInt(RANGE / 2);

/** Free ports that no other test gets, even while they are unused. */
export async function ownPlaces(nodes: number): Promise<readonly Place[]> {
  const places = placesFrom(port, nodes);
  port += nodes;
  return (await areFree(places)) ? places : ownPlaces(nodes);
}

/** Starts nodes on free ports, and triggers their first election. With a folder, they keep their data there. */
export async function startCluster(
  nodes: number,
  options: readonly string[],
  folder: string | null = null,
): Promise<Cluster> {
  const cluster = new Cluster(await buildCli(), await ownPlaces(nodes), options, folder);
  await cluster.startAll();
  await hurry(clientOf(cluster.urlOf('S1')));
  return cluster;
}

/**
 * Runs a test against S1 of three nodes. Its timers never expire, and the test acts as S2 and S3. S1 runs in the
 * test's own process, which is faster than starting another.
 */
export async function withNode(
  test: (node: Client) => Promise<void>,
  more: readonly string[] = [],
): Promise<void> {
  const places = await ownPlaces(3);
  const options = await readNodeOptions([...argumentsOf('S1', places), ...QUIET, ...more]);
  if (options === null) throw new Error('asked for help');
  const { urls, stop } = await startNode(options, () => undefined);
  try {
    await test(clientOf(urls[0] ?? ''));
  } finally {
    stop();
  }
}

/** Makes a node start an election now, instead of waiting for its timer. */
async function hurry(node: Client): Promise<void> {
  const { currentTerm: term, peers } = await node.state();
  await node.post('/timeout_now', { term, leaderId: Object.keys(peers)[0] });
}

/** Makes a node start an election, and waits until it has won. */
export async function elect(node: Client): Promise<void> {
  await hurry(node);
  await until('a leader', async () => (await node.state()).role === 'leader' || null);
}

export interface Said {
  readonly status: number;
  readonly body: unknown;
  readonly headers: Headers;
}

/** Sends requests to a node, as a peer or as a client. */
export interface Client {
  readonly url: string;
  readonly post: (path: string, body: unknown, headers?: Record<string, string>) => Promise<Said>;
  readonly call: (path: string, init?: RequestInit) => Promise<Said>;
  readonly state: () => Promise<State>;
}

export function clientOf(url: string): Client {
  const call = async (path: string, init?: RequestInit): Promise<Said> => {
    const answer = await fetch(url + path, init);
    const text = await answer.text();
    return {
      status: answer.status,
      body: text === '' ? null : (JSON.parse(text) as unknown),
      headers: answer.headers,
    };
  };
  return {
    url,
    call,
    post: (path, body, headers = {}) =>
      call(path, { method: 'POST', body: JSON.stringify(body), headers }),
    state: async () => (await call('/state')).body as State,
  };
}
