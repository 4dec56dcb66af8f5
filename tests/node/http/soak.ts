import { randomInt } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { Cluster, freePlaces, until, type Place } from '../../../src/node/http/cluster.js';
import { complain, print } from '../../../src/node/http/printing.js';
import { AS_ETCD } from '../../../src/core/raft/capabilities.js';
import type { ReadWay } from '../../../src/core/server/reads.js';
import { clientOf, buildCli } from '../../support/real-processes.js';
import { Load, pick } from './load.js';

/* Long runs of real processes: `node scripts/program.mjs tests/node/http/soak.ts kills 1000`. See docs/http.md. */

// Each fault follows the one before.
// oxlint-disable no-await-in-loop

const [name = '', count = '', ...options] = process.argv.slice(2);
const folder = mkdtempSync('node_modules/.cache/soak-');
const urlsOf = (places: readonly Place[]) => places.map(({ url }) => url);

/** Starts five members, and spare processes if needed. They end with this program. */
async function begin(spare: number): Promise<Cluster> {
  const places = (await freePlaces(5 + spare)).map((place, i) => ({ ...place, joins: i >= 5 }));
  const capabilities = [...AS_ETCD, 'sessions', 'lease-reads'].join();
  const all = [
    '--allow-faults',
    `--capabilities=${capabilities}`,
    '--election=300-600',
    ...options,
  ];
  const cluster = new Cluster(await buildCli(), places, all, folder);
  if (!(await cluster.startAll())) throw new Error('a process did not start');
  return cluster;
}

const pidOf = (id: string) => Number.parseInt(readFileSync(join(folder, id, 'lock'), 'utf8'));
const proc = (of: string, file: string) => readFileSync(`/proc/${pidOf(of)}/${file}`, 'utf8');

/** Cuts and pauses, mostly of the leader, and transfers. */
async function reads(cluster: Cluster, faults: number): Promise<Load> {
  const { places } = cluster;
  const ways: ReadWay[] = ['log', 'local', 'index', 'index', 'index', 'lease', 'lease', 'lease'];
  const load = new Load(urlsOf(places), 6, ways, 20);
  const tell = (id: string, path: string, body = {}) =>
    clientOf(cluster.urlOf(id)).post(path, body);
  const any = () => pick(places).id;
  for (let i = 0; i < faults; i++) {
    const { id: leader } = (await cluster.settled()).leader;
    const id = pick([leader, leader, any()]);
    await pick<() => unknown>([
      () => tell(id, '/fault/cut'),
      () => Promise.all([any(), any(), any()].map((peer) => tell(id, '/fault/cut', { peer }))),
      () => tell(id, '/fault/pause'),
      () => process.kill(pidOf(id), 'SIGSTOP'),
      () =>
        Promise.all([
          tell(id, '/transfer', { to: any() }),
          delay(2).then(() => tell(id, '/fault/cut')),
        ]),
    ])();
    await delay(randomInt(1500));
    process.kill(pidOf(id), 'SIGCONT');
    await tell(id, '/fault/resume');
    await tell(id, '/fault/heal');
    await load.advance(5);
  }
  return load;
}

/** Kills one to five processes at a time, while writes are in flight. */
async function kills(cluster: Cluster, total: number): Promise<Load> {
  const load = new Load(urlsOf(cluster.places), 6, ['lease'], 10);
  for (let done = 0; done < total;) {
    await load.advance(randomInt(1, 20));
    const share = Math.random();
    const victims = cluster.places.filter(() => Math.random() < share).slice(0, total - done);
    await Promise.all(
      victims.map(async ({ id }) => {
        if (!cluster.isRunning(id)) load.wrong.push(`${id} ended by itself`);
        await cluster.end(id, 'SIGKILL');
        if (!(await cluster.start(id))) throw new Error(`${id} did not restart`);
      }),
    );
    done += victims.length;
    if (done % 100 < victims.length) print(`${done} kills, ${load.wrong.length} wrong replies`);
  }
  return load;
}

/** Prints the memory of a process that keeps running, and the cost of restarting another. Needs Linux. */
async function growth(cluster: Cluster, entries: number): Promise<Load> {
  const { leader, followers } = await cluster.settled();
  const { id } = pick(followers);
  const load = new Load([cluster.urlOf(leader.id)], 64, [], 0);
  for (let tenth = 1; tenth <= 10; tenth++) {
    while (load.counts.writes < (entries * tenth) / 10) await load.advance(1);
    const { writes } = load.counts;
    const memory = Number(/VmRSS:\s*(\d+)/.exec(proc(leader.id, 'status'))?.[1]) / 1024;
    await cluster.end(id, 'SIGKILL');
    const disk = statSync(join(folder, id, 'raft.log')).size / 1000;
    await cluster.start(id);
    const cpu = Number.parseInt(proc(id, 'schedstat')) / 1e6;
    const [mb, kb, ms] = [memory, disk, cpu].map(Math.round);
    print(
      `${writes} writes: ${mb} MB of memory, ${kb} kB on disk, restart in ${ms} ms of CPU time`,
    );
  }
  return load;
}

/** Replaces all five members with the five other processes, and kills the old ones. Every other change loses its leader. */
async function members(cluster: Cluster, changes: number): Promise<Load> {
  let [old, next] = [cluster.places.slice(0, 5), cluster.places.slice(5)];
  const load = new Load(urlsOf(old), 6, ['index', 'lease'], 10);
  const restart = async (id: string) => {
    await cluster.end(id, 'SIGKILL');
    await cluster.start(id);
  };
  for (let i = 0; i < changes; i++) {
    await Promise.all(
      next.filter(({ id }) => !cluster.isRunning(id)).map(({ id }) => cluster.start(id)),
    );
    await load.advance(100);
    load.urls = urlsOf(cluster.places);
    const leader = (await cluster.states()).find(({ role }) => role === 'leader');
    const crash =
      i % 2 === 1 && leader ? delay(randomInt(200)).then(() => restart(leader.id)) : null;
    const addresses = Object.fromEntries(next.map(({ id, url }) => [id, url]));
    await until('the change', async () => {
      const body = { voters: Object.keys(addresses), addresses };
      const reply = await clientOf(pick(load.urls))
        .post('/members', body)
        .catch(() => null);
      return reply?.status === 200 || null;
    });
    await crash;
    await Promise.all(old.map(({ id }) => cluster.end(id, 'SIGKILL')));
    load.urls = urlsOf(next);
    await load.advance(50);
    [old, next] = [next, old];
  }
  return load;
}

/** Returns true if all replies were right, and every member ends with exactly the acknowledged writes. */
async function check(load: Load): Promise<boolean> {
  const expected = await load.finish();
  print(`${name} ${count}: ${JSON.stringify(load.counts)}, ${load.wrong.length} wrong replies`);
  for (const sentence of load.wrong.slice(0, 10)) complain(sentence);
  await until('the acknowledged writes on all members', async () => {
    const states = await Promise.all(load.urls.map((url) => clientOf(url).state()));
    return states.every(({ machine }) => isDeepStrictEqual(machine, expected)) || null;
  });
  return load.wrong.length === 0;
}

const soak = new Map(Object.entries({ reads, kills, growth, members })).get(name);
if (soak === undefined || !(Number(count) > 0)) {
  complain('Name reads, kills, growth or members, then a count, then any options for the nodes.');
  process.exitCode = 1;
} else {
  const cluster = await begin(soak === members ? 5 : 0);
  if (!(await check(await soak(cluster, Number(count))))) process.exitCode = 1;
  await cluster.endAll();
}
rmSync(folder, { recursive: true });
