import { randomInt } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import {
  LocalCluster,
  findFreeEndpoints,
  pollUntil,
  type NodeEndpoint,
} from '../../../src/node/http/local-cluster.js';
import { printError, printLine } from '../../../src/node/terminal/terminal-output.js';
import { CAPABILITY_NAMES } from '../../../src/core/raft/capabilities.js';
import type { ReadMode } from '../../../src/core/server/read-modes.js';
import { createNodeClient, buildCli } from '../../support/real-processes.js';
import { CheckedLoad, pickRandom } from './checked-load.js';

/* Long runs of real processes: `node scripts/program.mjs tests/node/http/soak.ts kills 1000`. See tests/README.md. */

const [name = '', count = '', ...options] = process.argv.slice(2);
const folder = mkdtempSync('node_modules/.cache/soak-');
const urlsOf = (places: readonly NodeEndpoint[]) => places.map(({ url }) => url);

/** Starts five members, and spare processes if needed. They end with this program. */
async function startSoakCluster(spare: number): Promise<LocalCluster> {
  const places = (await findFreeEndpoints(5 + spare)).map((place, i) => ({
    ...place,
    joins: i >= 5,
  }));
  // Replacing all members at once takes joint consensus.
  const capabilities = CAPABILITY_NAMES.filter((name) => name !== 'single-server').join();
  const nodeArgs = [
    '--allow-faults',
    `--capabilities=${capabilities}`,
    '--election=300-600',
    ...options,
  ];
  const cluster = new LocalCluster(await buildCli(), places, nodeArgs, folder);
  if (!(await cluster.startAll())) throw new Error('a process did not start');
  return cluster;
}

const pidOf = (id: string) => Number.parseInt(readFileSync(join(folder, id, 'lock'), 'utf8'));
const readProcFile = (id: string, file: string) =>
  readFileSync(`/proc/${pidOf(id)}/${file}`, 'utf8');

/** Cuts and pauses, mostly of the leader, and transfers. */
async function soakReads(cluster: LocalCluster, faults: number): Promise<CheckedLoad> {
  const { endpoints } = cluster;
  const readModes: ReadMode[] = [
    'log',
    'local',
    'index',
    'index',
    'index',
    'lease',
    'lease',
    'lease',
  ];
  const load = new CheckedLoad(urlsOf(endpoints), 6, readModes, 20);
  const post = (id: string, path: string, body = {}) =>
    createNodeClient(cluster.urlOf(id)).post(path, body);
  const randomNodeId = () => pickRandom(endpoints).id;
  for (let i = 0; i < faults; i++) {
    const { id: leader } = (await cluster.waitForLeader()).leader;
    const id = pickRandom([leader, leader, randomNodeId()]);
    await pickRandom<() => unknown>([
      () => post(id, '/fault/cut'),
      () =>
        Promise.all(
          [randomNodeId(), randomNodeId(), randomNodeId()].map((peer) =>
            post(id, '/fault/cut', { peer }),
          ),
        ),
      () => post(id, '/fault/pause'),
      () => process.kill(pidOf(id), 'SIGSTOP'),
      () =>
        Promise.all([
          post(id, '/transfer', { to: randomNodeId() }),
          delay(2).then(() => post(id, '/fault/cut')),
        ]),
    ])();
    await delay(randomInt(1500));
    process.kill(pidOf(id), 'SIGCONT');
    await post(id, '/fault/resume');
    await post(id, '/fault/heal');
    await load.waitForWrites(5);
  }
  return load;
}

/** Kills one to five processes at a time, while writes are in flight. */
async function soakKills(cluster: LocalCluster, total: number): Promise<CheckedLoad> {
  const load = new CheckedLoad(urlsOf(cluster.endpoints), 6, ['lease'], 10);
  for (let done = 0; done < total;) {
    await load.waitForWrites(randomInt(1, 20));
    const fraction = Math.random();
    const victims = cluster.endpoints.filter(() => Math.random() < fraction).slice(0, total - done);
    await Promise.all(
      victims.map(async ({ id }) => {
        if (!cluster.isRunning(id)) load.errors.push(`${id} ended by itself`);
        await cluster.stopNode(id, 'SIGKILL');
        if (!(await cluster.startNode(id))) throw new Error(`${id} did not restart`);
      }),
    );
    done += victims.length;
    if (done % 100 < victims.length)
      printLine(`${done} kills, ${load.errors.length} wrong replies`);
  }
  return load;
}

/** Prints the memory of a process that keeps running, and the cost of restarting another. Needs Linux. */
async function soakGrowth(cluster: LocalCluster, entries: number): Promise<CheckedLoad> {
  const { leader, followers } = await cluster.waitForLeader();
  const { id } = pickRandom(followers);
  const load = new CheckedLoad([cluster.urlOf(leader.id)], 64, [], 0);
  for (let tenth = 1; tenth <= 10; tenth++) {
    while (load.counts.writes < (entries * tenth) / 10) await load.waitForWrites(1);
    const { writes } = load.counts;
    const memory = Number(/VmRSS:\s*(\d+)/.exec(readProcFile(leader.id, 'status'))?.[1]) / 1024;
    await cluster.stopNode(id, 'SIGKILL');
    const disk = statSync(join(folder, id, 'raft.log')).size / 1000;
    await cluster.startNode(id);
    const cpu = Number.parseInt(readProcFile(id, 'schedstat')) / 1e6;
    const [mb, kb, ms] = [memory, disk, cpu].map(Math.round);
    printLine(
      `${writes} writes: ${mb} MB of memory, ${kb} kB on disk, restart in ${ms} ms of CPU time`,
    );
  }
  return load;
}

/** Replaces all five members with the five other processes, and kills the old ones. Every other change loses its leader. */
async function soakMembers(cluster: LocalCluster, changes: number): Promise<CheckedLoad> {
  let [old, next] = [cluster.endpoints.slice(0, 5), cluster.endpoints.slice(5)];
  const load = new CheckedLoad(urlsOf(old), 6, ['index', 'lease'], 10);
  const restart = async (id: string) => {
    await cluster.stopNode(id, 'SIGKILL');
    await cluster.startNode(id);
  };
  for (let i = 0; i < changes; i++) {
    await Promise.all(
      next.filter(({ id }) => !cluster.isRunning(id)).map(({ id }) => cluster.startNode(id)),
    );
    await load.waitForWrites(100);
    load.urls = urlsOf(cluster.endpoints);
    const leader = (await cluster.fetchStates()).find(({ role }) => role === 'leader');
    const crash =
      i % 2 === 1 && leader ? delay(randomInt(200)).then(() => restart(leader.id)) : null;
    const addresses = Object.fromEntries(next.map(({ id, url }) => [id, url]));
    await pollUntil('the change', async () => {
      const body = { voters: Object.keys(addresses), addresses };
      const reply = await createNodeClient(pickRandom(load.urls))
        .post('/members', body)
        .catch(() => null);
      return reply?.status === 200 || null;
    });
    await crash;
    await Promise.all(old.map(({ id }) => cluster.stopNode(id, 'SIGKILL')));
    load.urls = urlsOf(next);
    await load.waitForWrites(50);
    [old, next] = [next, old];
  }
  return load;
}

/** Returns true if all replies were right, and every member ends with exactly the acknowledged writes. */
async function verifyLoad(load: CheckedLoad): Promise<boolean> {
  const expected = await load.finish();
  printLine(
    `${name} ${count}: ${JSON.stringify(load.counts)}, ${load.errors.length} wrong replies`,
  );
  for (const error of load.errors.slice(0, 10)) printError(error);
  await pollUntil('the acknowledged writes on all members', async () => {
    const states = await Promise.all(load.urls.map((url) => createNodeClient(url).state()));
    return states.every(({ machine }) => isDeepStrictEqual(machine, expected)) || null;
  });
  return load.errors.length === 0;
}

const soak = new Map(
  Object.entries({ reads: soakReads, kills: soakKills, growth: soakGrowth, members: soakMembers }),
).get(name);
if (soak === undefined || !(Number(count) > 0)) {
  printError('Name reads, kills, growth or members, then a count, then any options for the nodes.');
  process.exitCode = 1;
} else {
  const cluster = await startSoakCluster(soak === soakMembers ? 5 : 0);
  if (!(await verifyLoad(await soak(cluster, Number(count))))) process.exitCode = 1;
  await cluster.stopAll();
}
rmSync(folder, { recursive: true });
