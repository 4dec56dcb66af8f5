import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { buildProgram, CLI_ENTRY } from '../scripts/bundle.mjs';
import { LocalCluster, findFreeEndpoints } from '../src/node/http/local-cluster.js';
import { median, percentile99, type Measurement } from './measurements.js';

/**
 * Measures how fast three processes commit commands over HTTP, for several numbers of concurrent clients. For
 * comparison, the same clients also call an echo server, and three processes that write to disk. Clients and nodes
 * share the machine.
 */

const FULL_SIZE = { clientCounts: [1, 8, 64], rounds: 7, measureMs: 1500 };

export async function measureHttp(size = FULL_SIZE): Promise<readonly Measurement[]> {
  const cliFile = await buildProgram(CLI_ENTRY);
  const echoFile = await buildProgram('bench/echo.ts');
  const [echoEndpoint, ...endpoints] = await findFreeEndpoints(7);
  const echoUrl = echoEndpoint?.url as string;
  const echo = fork(echoFile, [new URL(echoUrl).port], { execArgv: [] });
  const cluster = new LocalCluster(cliFile, endpoints.slice(0, 3));
  // Avoid the system's temporary folder, which may be in memory.
  const folder = mkdtempSync('node_modules/.cache/disks-');
  const durable = new LocalCluster(cliFile, endpoints.slice(3), [], folder);
  try {
    await Promise.all([once(echo, 'message'), cluster.startAll(), durable.startAll()]);
    const runRound = async (clients: number, ms: number): Promise<Round> => ({
      echo: await runLoad(clients, ms, echoUrl),
      raft: await runLoad(clients, ms, await leaderUrl(cluster)),
      disk: await runLoad(clients, ms, await leaderUrl(durable)),
    });
    // Warms up the compilers.
    await runRound(Math.max(...size.clientCounts), 2 * size.measureMs);
    const figures: Measurement[] = [];
    for (const clients of size.clientCounts) {
      const rounds: Round[] = [];
      while (rounds.length < size.rounds) rounds.push(await runRound(clients, size.measureMs));
      figures.push(...summarizeRounds(clients, rounds));
    }
    return figures;
  } finally {
    echo.kill();
    await Promise.all([cluster.stopAll(), durable.stopAll()]);
    rmSync(folder, { recursive: true });
  }
}

async function leaderUrl(cluster: LocalCluster): Promise<string> {
  return cluster.urlOf((await cluster.waitForLeader()).leader.id);
}

type Round = Readonly<Record<'echo' | 'raft' | 'disk', LoadResult>>;

/** The throughput and latency (in ms) of a load test, in which each client sends one request at a time. */
interface LoadResult {
  readonly perSecond: number;
  readonly median: number;
  readonly p99: number;
}

async function runLoad(clients: number, duration: number, url: string): Promise<LoadResult> {
  const agent = new Agent({ keepAlive: true, maxSockets: clients });
  const latencies: number[] = [];
  const startedAt = performance.now();
  const isDone = () => latencies.length > 0 && performance.now() >= startedAt + duration;
  const runClient = async (number: number) => {
    for (let i = 0; !isDone(); i++) {
      const sentAt = performance.now();
      const status = await post(agent, url, JSON.stringify({ command: `SET k${number} = ${i}` }));
      if (status === 200) latencies.push(performance.now() - sentAt);
      // Tolerate status 503, because a cluster replies with it during an election.
      else if (status !== 503) throw new Error(`${url} replied with status ${status}`);
    }
  };
  await Promise.all(Array.from({ length: clients }, (_, number) => runClient(number)));
  const elapsed = performance.now() - startedAt;
  agent.destroy();
  return {
    perSecond: (1000 * latencies.length) / elapsed,
    median: median(latencies),
    p99: percentile99(latencies),
  };
}

function post(agent: Agent, url: string, body: string): Promise<number> {
  return new Promise((resolve, reject) => {
    const headers = { 'Content-Type': 'application/json', 'Content-Length': body.length };
    const call = request(`${url}/request`, { method: 'POST', agent, headers }, (response) => {
      response.resume();
      response.on('end', () => resolve(response.statusCode ?? 0));
    });
    call.on('error', reject);
    call.end(body);
  });
}

function summarizeRounds(clients: number, rounds: readonly Round[]): readonly Measurement[] {
  const medianOf = (value: (round: Round) => number) => median(rounds.map(value));
  const summarizeServer = (name: string, server: keyof Round): readonly Measurement[] => [
    {
      name: `${name}.requests_per_s`,
      value: medianOf((round) => round[server].perSecond),
      unit: '/s',
    },
    { name: `${name}.median_ms`, value: medianOf((round) => round[server].median), unit: 'ms' },
    { name: `${name}.p99_ms`, value: medianOf((round) => round[server].p99), unit: 'ms' },
  ];
  const perEcho = {
    name: `http.${clients}.per_echo`,
    value: medianOf(({ raft, echo }) => raft.perSecond / echo.perSecond),
    unit: '×',
  };
  const p99PerEcho = {
    name: `http.${clients}.p99_per_echo`,
    value: medianOf(({ raft, echo }) => raft.p99 / echo.p99),
    unit: '×',
  };
  const isTarget = clients === 64;
  return [
    ...summarizeServer(`http.${clients}`, 'raft'),
    ...summarizeServer(`http.echo.${clients}`, 'echo'),
    ...summarizeServer(`http.disk.${clients}`, 'disk'),
    {
      name: `http.disk.${clients}.per_memory`,
      value: medianOf(({ disk, raft }) => disk.perSecond / raft.perSecond),
      unit: '×',
    },
    { ...perEcho, ...(isTarget && { atLeast: 0.25 }) },
    { ...p99PerEcho, ...(isTarget && { atMost: 4 }) },
  ];
}
