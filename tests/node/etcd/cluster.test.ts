import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { compareEtcdLogs, findEtcdDataDirectories } from '../../../src/node/etcd/compare-logs.js';
import type { EtcdBinary } from '../../../src/node/etcd/find-etcd.js';
import { Run } from '../../../src/core/history/run.js';
import { pollUntil } from '../../../src/node/http/local-cluster.js';
import { simulatedCounterpartOf } from '../../../src/external/trace-replay/simulate-same-faults.js';
import type { NodeId } from '../../../src/core/raft/node.js';
import { findLeader, findServer } from '../../../src/core/simulation/world.js';
import { installedEtcd, SETTINGS, LiveEtcdCluster } from './live-etcd-cluster.js';

const program = await installedEtcd();

describe.skipIf(program === null)(`A real etcd ${program?.version}`, () => {
  let live: LiveEtcdCluster;
  beforeAll(async () => {
    const timing = { heartbeatInterval: 60, electionTimeout: 600 };
    live = await LiveEtcdCluster.start(program as EtcdBinary, 3, { timing });
  });
  afterAll(() => live.end());

  const commandsOf = (id: NodeId) =>
    findServer(live.run.tip.world, id)
      ?.node.log.slice(1)
      .map(({ command }) => command) ?? [];
  const ids = () => live.cluster.members.map(({ tracker }) => tracker.id);
  const waitForLeader = (term: number) =>
    pollUntil(`the leader of a term after ${term}`, () => {
      const found = findLeader(live.run.tip.world);
      return found !== null && found !== undefined && found.node.currentTerm > term ? found : null;
    });
  const waitForCommand = (command: string, nodes = ids()) =>
    pollUntil(`${command} in all logs`, () =>
      nodes.every((id) => commandsOf(id).includes(command)) ? true : null,
    );

  it('elects a leader, and has readable text for its internal entries', async () => {
    await waitForLeader(0);
    await waitForCommand('S2 is ready');
    expect(commandsOf('S1').slice(0, 3).toSorted()).toEqual(['S1 joins', 'S2 joins', 'S3 joins']);
  });

  it('shows commands from the page and from other clients in the same form', async () => {
    const member = live.member('S2');
    const response = await member.handleCommand('client', 'SET x = 5', member.newExchangeId());
    expect(response).toMatchObject({ status: 200, body: { result: '5' } });
    const { index } = response.body as { index: number };
    expect(member.tracker.node.log.at(index).command).toBe('SET x = 5');
    const body = JSON.stringify({ key: btoa('y'), value: btoa('7') });
    await fetch(`${member.client}/v3/kv/put`, { method: 'POST', body });
    await waitForCommand('SET y = 7');
  });

  it('writes, reads and deletes Unicode text', async () => {
    const reply = { status: 200, body: { result: '值é' } };
    expect(await live.send('S1', 'SET 键 = 值é')).toMatchObject(reply);
    expect(await live.send('S2', 'GET 键')).toMatchObject(reply);
    expect(await live.send('S3', 'DEL 键')).toMatchObject(reply);
  });

  it('rejects ADD, which etcd does not have', async () => {
    expect(await live.send('S3', 'ADD x 1')).toMatchObject({ status: 400 });
  });

  it('elects a second leader after a cut, and overwrites the first one’s uncommitted entry', async () => {
    const first = await waitForLeader(0);
    const cutOff = live.member(first.id);
    cutOff.applyFault('cut', null);
    void cutOff.handleCommand('client', 'SET x = lost', cutOff.newExchangeId());
    await pollUntil('an entry that is not committed', () =>
      commandsOf(first.id).includes('SET x = lost') ? true : null,
    );
    const second = await waitForLeader(first.node.currentTerm);
    expect(second.id).not.toBe(first.id);
    cutOff.applyFault('heal', null);
    await pollUntil('the entry to be overwritten', () =>
      commandsOf(first.id).includes('SET x = lost') ? null : true,
    );
  });

  it('elects a new leader after a crash, and the restarted one catches up', async () => {
    const first = await waitForLeader(0);
    live.member(first.id).applyFault('stop', null);
    const second = await waitForLeader(first.node.currentTerm);
    expect(findServer(live.run.tip.world, first.id)?.status).toBe('down');
    const member = live.member(second.id);
    await member.handleCommand('client', 'SET z = 1', member.newExchangeId());
    live.member(first.id).applyFault('start', null);
    await waitForCommand('SET z = 1');
  });

  it('marks the requests for votes that follow a transfer', async () => {
    expect(live.saved.join()).not.toContain('"transfer":true');
    const { id } = await waitForLeader(0);
    const to = ids().find((other) => other !== id)!;
    const handOver = async () => {
      await live.member(id).handleAdminRequest('client', { kind: 'transfer', to });
      return live.saved.join().includes('"transfer":true');
    };
    await expect.poll(handOver, { timeout: 20_000 }).toBe(true);
  });

  it('is shown with the state that etcd reports, and has no findings', async () => {
    await expect.poll(() => live.disagreements(), { timeout: 20_000 }).toEqual([]);
    expect(live.falseAlarms()).toEqual([]);
    expect(live.saved.join()).toContain('"kind":"pre-vote-granted"');
  });

  it('has data directories that agree while it runs', () => {
    const { logs, differs } = compareEtcdLogs(findEtcdDataDirectories(live.place.folder), false);
    expect([differs, ...logs.map(({ name }) => name)]).toEqual([null, ...ids()]);
  });

  it('can be repeated in the simulation', () => {
    const { origin } = simulatedCounterpartOf(live.run, SETTINGS);
    const kinds = origin.agenda?.map(({ command }) => command.do) ?? [];
    expect(kinds.filter((kind) => kind === 'kill')).toHaveLength(1);
    expect(kinds).toContain('cut');
    expect(new Run(origin).atTime(0, 30_000).safety.violations).toEqual([]);
  });
});
