import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { findFreeAddresses, prepareEtcdDataFolder } from '../../../src/node/etcd/data-folder.js';
import type { EtcdBinary } from '../../../src/node/etcd/find-etcd.js';
import { configurationOf, type NodeId } from '../../../src/core/raft/node.js';
import { findServer } from '../../../src/core/simulation/world.js';
import { installedEtcd, LiveEtcdCluster } from './live-etcd-cluster.js';

const program = await installedEtcd();
const POLL_OPTIONS = { timeout: 20_000 };

// It starts with one member, because etcd rejects changes until all members have been connected for 5 s.
describe.skipIf(program === null)(`A real etcd ${program?.version} that grows`, () => {
  let folder: string;
  let url: string | undefined;
  let live: LiveEtcdCluster;
  async function start(): Promise<void> {
    const timing = { heartbeatInterval: 60, electionTimeout: 600 };
    const options = { place: await prepareEtcdDataFolder(folder, 1), snapshotCount: 4, timing };
    live = await LiveEtcdCluster.start(program as EtcdBinary, 1, options);
  }
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'raftarium-test-'));
    [url] = await findFreeAddresses(1);
    await start();
  });
  afterAll(async () => {
    await live.end();
    rmSync(folder, { recursive: true });
  });

  const shown = (id: NodeId) => findServer(live.run.tip.world, id);
  const membersAt = (id: NodeId) => shown(id) && configurationOf(shown(id)!.node);
  const change = (voters: readonly NodeId[]) =>
    live
      .member('S1')
      .handleAdminRequest('client', { kind: 'reconfigure', members: { voters, learners: [] } });

  it('takes snapshots', async () => {
    await expect
      .poll(() => live.send('S1', 'SET x = 1'), POLL_OPTIONS)
      .toMatchObject({ status: 200 });
    await Promise.all([1, 2, 3, 4, 5].map((value) => live.send('S1', `SET y = ${value}`)));
    await expect
      .poll(() => shown('S1')?.node.log.snapshot?.data, POLL_OPTIONS)
      .toMatchObject({ machine: { x: '1' } });
  });

  it('starts an added learner, which installs a snapshot', async () => {
    expect(await live.add('S1', true, url)).toBe(true);
    await expect
      .poll(() => membersAt('S2'), POLL_OPTIONS)
      .toEqual({ voters: [['S1']], learners: ['S2'] });
    expect(shown('S2')).toMatchObject({ machine: { x: '1' }, node: { electionTimer: null } });
    expect(live.saved.join()).toContain('"kind":"snapshot-installed"');
  });

  it('ignores a change that etcd logs and then rejects', async () => {
    expect(await live.add('S1', true, live.place.seats['S1']?.url)).toBe(false);
    await expect.poll(() => live.disagreements(), POLL_OPTIONS).toEqual([]);
  });

  it('replaces the learner at the same address, and promotes the new one', async () => {
    expect(await change(['S1'])).toMatchObject({ status: 200 });
    expect(await live.add('S1', true, url)).toBe(true);
    await expect.poll(() => change(['S1', 'S3']), POLL_OPTIONS).toMatchObject({ status: 200 });
    await expect
      .poll(() => membersAt('S3'), POLL_OPTIONS)
      .toEqual({ voters: [['S1', 'S3']], learners: [] });
    await expect.poll(() => live.disagreements(), POLL_OPTIONS).toEqual([]);
    expect(live.falseAlarms()).toEqual([]);
  });

  it('restarts only the current members from its data folder', async () => {
    await live.end();
    await start();
    expect(live.cluster.members.map(({ isRunning }) => isRunning)).toEqual([true, false, true]);
    await expect.poll(() => live.disagreements(), POLL_OPTIONS).toEqual([]);
    expect(live.falseAlarms()).toEqual([]);
  });
});
