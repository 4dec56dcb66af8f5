import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { argv } from 'node:process';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { MAX_ETCD_SERVERS } from '../../../src/node/etcd/cluster.js';
import type { EtcdMember } from '../../../src/node/etcd/member.js';
import { findEtcd } from '../../../src/node/etcd/find-etcd.js';
import { membersOf, newestVoterSet } from '../../../src/core/raft/configuration.js';
import { configurationOf } from '../../../src/core/raft/node.js';
import { findUntrueSentences } from './untrue-sentences.js';
import { LiveEtcdCluster } from './live-etcd-cluster.js';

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
const live = await LiveEtcdCluster.start(program, nodes, { snapshotCount: 30, print: console.log });
const { members: all } = live.cluster;
const end = performance.now() + 1000 * Number(values.seconds);
const pickRandom = <T>(from: readonly T[]): T => from[Math.floor(Math.random() * from.length)] as T;

const mostAdvanced = () =>
  all.reduce((a, b) => (b.tracker.node.commitIndex > a.tracker.node.commitIndex ? b : a));

function currentMembers(): readonly EtcdMember[] {
  const ids = membersOf(configurationOf(mostAdvanced().tracker.node));
  return all.filter(({ tracker }) => ids.length === 0 || ids.includes(tracker.id));
}

const done = { asked: 0, answered: 0, faults: 0 };

async function load(): Promise<void> {
  while (performance.now() < end) {
    const key = pickRandom(['x', 'y', 'z']);
    const command = ++done.asked % 10 === 0 ? `GET ${key}` : `SET ${key} = ${done.asked}`;
    const { status } = await live.send(pickRandom(currentMembers()).tracker.id, command);
    if (status === 200) done.answered++;
    await delay(100 * Math.random());
  }
}

function repair(): void {
  for (const member of all) member.applyFault('heal', null);
  for (const member of all) member.applyFault('resume', null);
  for (const member of currentMembers()) member.applyFault('start', null);
}

/** Adds, promotes or removes a member. etcd wants all of them connected for 5 s first. */
async function change(): Promise<void> {
  repair();
  await delay(8000);
  const via = mostAdvanced();
  const configuration = configurationOf(via.tracker.node);
  const [voters, { learners }] = [newestVoterSet(configuration), configuration];
  const gone = pickRandom(voters);
  const wanted =
    learners.length > 0 ? [...voters, ...learners] : voters.filter((id) => id !== gone);
  if (wanted.length >= nodes) {
    await via.handleAdminRequest('client', {
      kind: 'reconfigure',
      members: { voters: wanted, learners: [] },
    });
  } else if (all.length < MAX_ETCD_SERVERS) await live.add(via.tracker.id, all.length % 2 === 1);
}

async function injectFaults(): Promise<void> {
  while (performance.now() < end) {
    await delay(500 + 3000 * Math.random());
    const member = pickRandom(currentMembers());
    const peer = pickRandom(currentMembers().filter((other) => other !== member)).tracker.id;
    const act = pickRandom([
      () => member.applyFault('stop', null),
      () => member.applyFault('pause', null),
      () => member.applyFault('cut', null),
      () => member.applyFault('cut', peer),
      () => void member.handleAdminRequest('client', { kind: 'transfer', to: peer }),
      () => live.stall(3000 * Math.random()),
      repair,
      repair,
      repair,
    ]);
    act();
    if (++done.faults % 15 === 5) await change();
  }
}

await Promise.all([load(), load(), load(), injectFaults()]);
repair();
await delay(15_000);
const disagreements = await live.disagreements();
await live.end();
const { said, untrue } = findUntrueSentences(live);
const problems = [...disagreements, ...live.falseAlarms(), ...untrue];
console.log(
  `etcd ${program.version}: ${done.answered} of ${done.asked} requests answered, ${done.faults} faults and repairs, ${all.length - nodes} members added, ${live.run.tip.world.events} events, ${said} sentences.`,
);
console.log(problems.length === 0 ? 'Nothing is wrong.' : problems.join('\n'));
if (values.keep !== undefined || problems.length > 0) {
  const file = values.keep ?? join(mkdtempSync(join(tmpdir(), 'raftarium-')), 'etcd.txt');
  writeFileSync(file, live.saved.join(''));
  console.log(`The run is saved as ${file}.`);
}
process.exitCode = problems.length === 0 ? 0 : 1;
