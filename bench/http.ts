import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { buildProgram, CLI_ENTRY } from '../scripts/bundle.mjs';
import { LocalCluster, findFreeEndpoints } from '../src/node/http/local-cluster.js';
import { median, type Measurement } from './measurements.js';

/**
 * Measures consensus over HTTP: commands that three processes commit, by number of simultaneous clients, compared with
 * the same clients at a server that only echoes, and at three processes with disks.
 * Clients and nodes share the machine.
 */

const CLIENT_COUNTS = [1, 8, 64];
const ROUNDS = 7;
const MEASURE_MS = 1500;
const WARM_UP_MS = 3000;

export async function measureHttp(): Promise<readonly Measurement[]> {
  const cliFile = await buildProgram(CLI_ENTRY);
  const echoFile = await buildProgram('bench/echo.ts');
  const [echoEndpoint, ...endpoints] = await findFreeEndpoints(7);
  const echoUrl = echoEndpoint?.url as string;
  const echo = fork(echoFile, [new URL(echoUrl).port], { execArgv: [] });
  const cluster = new LocalCluster(cliFile, endpoints.slice(0, 3));
  // Not in the system's temporary folder, which may be in memory.
  const folder = mkdtempSync('node_modules/.cache/disks-');
  const durable = new LocalCluster(cliFile, endpoints.slice(3), [], folder);
  try {
    await Promise.all([once(echo, 'message'), cluster.startAll(), durable.startAll()]);
    const leaderUrl = async (target = cluster) =>
      target.urlOf((await target.waitForLeader()).leader.id);
    await runLoad(64, WARM_UP_MS, echoUrl);
    await runLoad(64, WARM_UP_MS, await leaderUrl());
    await runLoad(64, WARM_UP_MS, await leaderUrl(durable));
    const figures: Measurement[] = [];
    for (const clients of CLIENT_COUNTS) {
      const rounds: Round[] = [];
      for (let round = 0; round < ROUNDS; round++) {
        rounds.push({
          echo: await runLoad(clients, MEASURE_MS, echoUrl),
          raft: await runLoad(clients, MEASURE_MS, await leaderUrl()),
          disk: await runLoad(clients, MEASURE_MS, await leaderUrl(durable)),
        });
      }
      figures.push(...summarizeRounds(clients, rounds));
    }
    return figures;
  } finally {
    echo.kill();
    await Promise.all([cluster.stopAll(), durable.stopAll()]);
    rmSync(folder, { recursive: true });
  }
}

type Round = Readonly<Record<'echo' | 'raft' | 'disk', LoadResult>>;

/** Results of a number of clients, each with one request at a time. Times in ms. */
interface LoadResult {
  readonly perSecond: number;
  readonly median: number;
  readonly p99: number;
}

async function runLoad(clients: number, duration: number, url: string): Promise<LoadResult> {
  const agent = new Agent({ keepAlive: true, maxSockets: clients });
  const latencies: number[] = [];
  const startedAt = performance.now();
  const runClient = async (number: number) => {
    for (let i = 0; performance.now() < startedAt + duration; i++) {
      const sentAt = performance.now();
      const status = await post(agent, url, JSON.stringify({ command: `SET k${number} = ${i}` }));
      if (status === 200) latencies.push(performance.now() - sentAt);
    }
  };
  await Promise.all(Array.from({ length: clients }, (_, number) => runClient(number)));
  const elapsed = performance.now() - startedAt;
  agent.destroy();
  latencies.sort((a, b) => a - b);
  return {
    perSecond: (1000 * latencies.length) / elapsed,
    median: median(latencies),
    p99: latencies[Math.floor(0.99 * latencies.length)] ?? NaN,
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
