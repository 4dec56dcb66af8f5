import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { compareLogs, membersIn } from '../../../src/node/etcd/comparison.js';
import type { Program } from '../../../src/node/etcd/program.js';
import { Run } from '../../../src/core/history/run.js';
import { until } from '../../../src/node/http/cluster.js';
import { sameFaults } from '../../../src/external/trace-replay/same-faults.js';
import type { NodeId } from '../../../src/core/raft/node.js';
import { leaderOf, serverOf } from '../../../src/core/simulation/world.js';
import { installedEtcd, SETTINGS, WatchedCluster } from './watched-cluster.js';

const program = await installedEtcd();

describe.skipIf(program === null)(`A real etcd ${program?.version}`, () => {
  let watched: WatchedCluster;
  beforeAll(async () => {
    const timing = { heartbeatInterval: 60, electionTimeout: 600 };
    watched = await WatchedCluster.start(program as Program, 3, { timing });
  });
  afterAll(() => watched.end());

  const commandsOf = (id: NodeId) =>
    serverOf(watched.run.tip.world, id)
      ?.node.log.slice(1)
      .map(({ command }) => command) ?? [];
  const ids = () => watched.cluster.members.map(({ account }) => account.id);
  const leader = (term: number) =>
    until(`the leader of a term after ${term}`, () => {
      const found = leaderOf(watched.run.tip.world);
      return found !== null && found !== undefined && found.node.currentTerm > term ? found : null;
    });
  const onAll = (command: string, nodes = ids()) =>
    until(`${command} in all logs`, () =>
      nodes.every((id) => commandsOf(id).includes(command)) ? true : null,
    );

  it('elects a leader, and has readable text for its internal entries', async () => {
    await leader(0);
    await onAll('S2 is ready');
    expect(commandsOf('S1').slice(0, 3).toSorted()).toEqual(['S1 joins', 'S2 joins', 'S3 joins']);
  });

  it('shows commands from the page and from other clients in the same form', async () => {
    const member = watched.member('S2');
    const said = await member.command('client', 'SET x = 5', member.newExchange());
    expect(said).toMatchObject({ status: 200, body: { result: '5' } });
    const { index } = said.body as { index: number };
    expect(member.account.node.log.at(index).command).toBe('SET x = 5');
    const body = JSON.stringify({ key: btoa('y'), value: btoa('7') });
    await fetch(`${member.client}/v3/kv/put`, { method: 'POST', body });
    await onAll('SET y = 7');
  });

  it('writes, reads and deletes Unicode text', async () => {
    const reply = { status: 200, body: { result: '值é' } };
    expect(await watched.send('S1', 'SET 键 = 值é')).toMatchObject(reply);
    expect(await watched.send('S2', 'GET 键')).toMatchObject(reply);
    expect(await watched.send('S3', 'DEL 键')).toMatchObject(reply);
  });

  it('rejects ADD, which etcd does not have', async () => {
    expect(await watched.send('S3', 'ADD x 1')).toMatchObject({ status: 400 });
  });

  it('elects a second leader after a cut, and overwrites the first one’s uncommitted entry', async () => {
    const first = await leader(0);
    const cutOff = watched.member(first.id);
    cutOff.fault('cut', null);
    void cutOff.command('client', 'SET x = lost', cutOff.newExchange());
    await until('an entry that is not committed', () =>
      commandsOf(first.id).includes('SET x = lost') ? true : null,
    );
    const second = await leader(first.node.currentTerm);
    expect(second.id).not.toBe(first.id);
    cutOff.fault('heal', null);
    await until('the entry to be overwritten', () =>
      commandsOf(first.id).includes('SET x = lost') ? null : true,
    );
  });

  it('elects a new leader after a crash, and the restarted one catches up', async () => {
    const first = await leader(0);
    watched.member(first.id).fault('stop', null);
    const second = await leader(first.node.currentTerm);
    expect(serverOf(watched.run.tip.world, first.id)?.status).toBe('down');
    const member = watched.member(second.id);
    await member.command('client', 'SET z = 1', member.newExchange());
    watched.member(first.id).fault('start', null);
    await onAll('SET z = 1');
  });

  it('marks the requests for votes that follow a transfer', async () => {
    expect(watched.saved.join()).not.toContain('"transfer":true');
    const { id } = await leader(0);
    const to = ids().find((other) => other !== id)!;
    const handOver = async () => {
      await watched.member(id).order('client', { kind: 'transfer', to });
      return watched.saved.join().includes('"transfer":true');
    };
    await expect.poll(handOver, { timeout: 20_000 }).toBe(true);
  });

  it('is shown with the state that etcd reports, and has no findings', async () => {
    await expect.poll(() => watched.disagreements(), { timeout: 20_000 }).toEqual([]);
    expect(watched.accusations()).toEqual([]);
    expect(watched.saved.join()).toContain('"kind":"pre-vote-granted"');
  });

  it('has data directories that agree while it runs', () => {
    const { logs, differs } = compareLogs(membersIn(watched.place.folder), false);
    expect([differs, ...logs.map(({ name }) => name)]).toEqual([null, ...ids()]);
  });

  it('can be repeated in the simulation', () => {
    const { origin } = sameFaults(watched.run, SETTINGS);
    const kinds = origin.agenda?.map(({ command }) => command.do) ?? [];
    expect(kinds.filter((kind) => kind === 'kill')).toHaveLength(1);
    expect(kinds).toContain('cut');
    expect(new Run(origin).atTime(0, 30_000).safety.violations).toEqual([]);
  });
});
