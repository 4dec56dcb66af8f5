/* oxlint-disable no-await-in-loop */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { argv } from 'node:process';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { MOST_SERVERS } from '../../../src/node/etcd/cluster.js';
import type { Member } from '../../../src/node/etcd/member.js';
import { findEtcd } from '../../../src/node/etcd/program.js';
import { membersOf, newVoters } from '../../../src/core/raft/configuration.js';
import { configurationOf } from '../../../src/core/raft/node.js';
import { untrueIn } from './untrue.js';
import { WatchedCluster } from './watched-cluster.js';

/*
 * `node scripts/program.mjs tests/node/etcd/soak.ts --seconds 600 --etcd PATH`: random faults against a real etcd under load,
 * with snapshots and changes of members. Checks that what the page shows agrees with etcd, has no findings, and is
 * true. A run with findings is saved; `--keep FILE` saves any run.
 */

const { values } = parseArgs({
  args: argv.slice(2),
  options: {
    seconds: { type: 'string', default: '60' },
    nodes: { type: 'string', default: '3' },
    etcd: { type: 'string' },
    keep: { type: 'string' },
  },
});
const program = await findEtcd(values.etcd ?? null);
const nodes = Number(values.nodes);
const watched = await WatchedCluster.start(program, nodes, { snapshotCount: 30, say: console.log });
const { members: all } = watched.cluster;
const end = performance.now() + 1000 * Number(values.seconds);
const one = <T>(from: readonly T[]): T => from[Math.floor(Math.random() * from.length)] as T;

const foremost = () =>
  all.reduce((a, b) => (b.account.node.commitIndex > a.account.node.commitIndex ? b : a));

function present(): readonly Member[] {
  const ids = membersOf(configurationOf(foremost().account.node));
  return all.filter(({ account }) => ids.length === 0 || ids.includes(account.id));
}

const done = { asked: 0, answered: 0, faults: 0 };

async function load(): Promise<void> {
  while (performance.now() < end) {
    const key = one(['x', 'y', 'z']);
    const command = ++done.asked % 10 === 0 ? `GET ${key}` : `SET ${key} = ${done.asked}`;
    const { status } = await watched.send(one(present()).account.id, command);
    if (status === 200) done.answered++;
    await delay(100 * Math.random());
  }
}

function repair(): void {
  for (const member of all) member.fault('heal', null);
  for (const member of all) member.fault('resume', null);
  for (const member of present()) member.fault('start', null);
}

/** Adds, promotes or removes a member. etcd wants all of them connected for 5 s first. */
async function change(): Promise<void> {
  repair();
  await delay(8000);
  const via = foremost();
  const configuration = configurationOf(via.account.node);
  const [voters, { learners }] = [newVoters(configuration), configuration];
  const gone = one(voters);
  const wanted =
    learners.length > 0 ? [...voters, ...learners] : voters.filter((id) => id !== gone);
  if (wanted.length >= nodes) {
    await via.order('client', { kind: 'reconfigure', members: { voters: wanted, learners: [] } });
  } else if (all.length < MOST_SERVERS) await watched.add(via.account.id, all.length % 2 === 1);
}

async function disturb(): Promise<void> {
  while (performance.now() < end) {
    await delay(500 + 3000 * Math.random());
    const member = one(present());
    const peer = one(present().filter((other) => other !== member)).account.id;
    const act = one([
      () => member.fault('stop', null),
      () => member.fault('pause', null),
      () => member.fault('cut', null),
      () => member.fault('cut', peer),
      () => void member.order('client', { kind: 'transfer', to: peer }),
      () => watched.stall(3000 * Math.random()),
      repair,
      repair,
      repair,
    ]);
    act();
    if (++done.faults % 15 === 5) await change();
  }
}

await Promise.all([load(), load(), load(), disturb()]);
repair();
await delay(15_000);
const disagreements = await watched.disagreements();
await watched.end();
const { said, untrue } = untrueIn(watched);
const problems = [...disagreements, ...watched.accusations(), ...untrue];
console.log(
  `etcd ${program.version}: ${done.answered} of ${done.asked} requests answered, ${done.faults} faults and repairs, ${all.length - nodes} members added, ${watched.run.tip.world.events} events, ${said} sentences.`,
);
console.log(problems.length === 0 ? 'Nothing is wrong.' : problems.join('\n'));
if (values.keep !== undefined || problems.length > 0) {
  const file = values.keep ?? join(mkdtempSync(join(tmpdir(), 'raftarium-')), 'etcd.txt');
  writeFileSync(file, watched.saved.join(''));
  console.log(`The run is saved as ${file}.`);
}
process.exitCode = problems.length === 0 ? 0 : 1;
