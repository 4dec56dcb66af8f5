// @module-tag slow
import { execFile, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { compareEtcdLogs } from '../../../src/node/etcd/compare-logs.js';
import { findEtcdDataDirectories } from '../../../src/node/etcd/find-data-directories.js';
import { findFreeAddresses, prepareEtcdDataFolder } from '../../../src/node/etcd/data-folder.js';
import { lastRecordedVersion } from '../../../src/node/etcd/describe-entries.js';
import type { EtcdBinary } from '../../../src/node/etcd/find-etcd.js';
import { callEtcd } from '../../../src/node/etcd/grpc-client.js';
import { ProtobufFields } from '../../../src/node/etcd/protobuf.js';
import { Run } from '../../../src/core/history/run.js';
import { pollUntil } from '../../../src/node/http/local-cluster.js';
import { simulatedCounterpartOf } from '../../../src/external/trace-replay/simulate-same-faults.js';
import { configurationOf, type NodeId } from '../../../src/core/raft/node.js';
import { findLeader } from '../../../src/core/simulation/world.js';
import { FOREIGN_PAGE_HEADERS, statusOfRequest } from '../../support/page-requests.js';
import { installedEtcd, SETTINGS, LiveEtcdCluster } from './live-etcd-cluster.js';

/*
 * All tests with a real etcd are in one file, because two workers could choose the same free ports. On a busy machine,
 * an election can happen at any time, and any request can time out.
 */

const program = await installedEtcd();
const PAGE = 'http://page.test';
const timing = { heartbeatInterval: 60, electionTimeout: 600 };

describe.skipIf(program === null)(`A real etcd ${program?.version}`, () => {
  let live: LiveEtcdCluster;
  const IDS = ['S1', 'S2', 'S3'];
  beforeAll(async () => {
    live = await LiveEtcdCluster.start(program as EtcdBinary, IDS.length, {
      timing,
      origins: [PAGE],
    });
  });
  // A test that fails leaves its faults behind.
  afterEach(() => {
    for (const member of live.cluster.members) {
      if (member.faults.cut.length > 0) member.applyFault('heal', null);
      member.start();
    }
  });
  afterAll(() => live.end());

  const commandsOf = (id: NodeId) =>
    live
      .shown(id)
      ?.node.log.slice(1)
      .map(({ command }) => command) ?? [];
  const waitForLeader = (term: number) =>
    pollUntil(`the leader of a term after ${term}`, () => {
      const found = findLeader(live.run.tip.world);
      return found !== null && found !== undefined && found.node.currentTerm > term ? found : null;
    });
  const waitForCommand = (command: string) =>
    pollUntil(
      `${command} in all logs`,
      () => IDS.every((id) => commandsOf(id).includes(command)) || null,
    );

  it('elects a leader, and has readable text for its internal entries', async () => {
    await waitForLeader(0);
    await waitForCommand('S2 is ready');
    expect(commandsOf('S1').slice(0, 3).toSorted()).toEqual(['S1 joins', 'S2 joins', 'S3 joins']);
  });

  it('shows commands from the page and from other clients in the same form', async () => {
    const { index, result } = await live.sendUntilCommitted('S2', 'SET x = 5');
    expect(result).toBe('5');
    await expect.poll(() => commandsOf('S2')[index - 1]).toBe('SET x = 5');
    await expect
      .poll(() => callEtcd(live.member('S2').client, ['KV/Put', { 1: 'y', 2: '7' }], 5000))
      .toBeInstanceOf(ProtobufFields);
    await waitForCommand('SET y = 7');
  });

  it.skipIf(spawnSync('etcdctl', ['version']).status !== 0)('serves etcdctl', async () => {
    const endpoints = `--endpoints=${IDS.map((id) => live.member(id).client).join()}`;
    const etcdctl = (...args: readonly string[]) =>
      promisify(execFile)('etcdctl', [endpoints, ...args]).then(({ stdout }) => stdout, String);
    await expect.poll(() => etcdctl('put', 'tool', '1')).toBe('OK\n');
    await expect.poll(() => etcdctl('get', 'tool')).toBe('tool\n1\n');
    await waitForCommand('SET tool = 1');
  });

  it('refuses web pages on its client and peer ports, but not other programs', async () => {
    const peerUrls = await pollUntil('the members', async () => {
      const urls = await live.peerUrls('S1');
      return urls.length > 0 ? urls : null;
    });
    const put = JSON.stringify({ key: btoa('page'), value: btoa('1') });
    for (const url of [live.member('S1').client, ...peerUrls]) {
      expect(await statusOfRequest(`${url}/version`, {})).toBe(200);
      for (const headers of Object.values(FOREIGN_PAGE_HEADERS)) {
        expect(await statusOfRequest(`${url}/version`, headers)).toBe(403);
        expect(await statusOfRequest(`${url}/v3/kv/put`, headers, put)).toBe(403);
      }
    }
    expect(await live.sendUntilCommitted('S1', 'GET page')).toMatchObject({ result: null });
  });

  it('lets only the named page send a request, and refuses a sequence number', async () => {
    const url = `${live.cluster.origins[0]}/request`;
    const body = '{"command":"SET page = 2"}';
    for (const headers of Object.values(FOREIGN_PAGE_HEADERS).filter((all) => 'Origin' in all))
      expect(await statusOfRequest(url, headers, body)).toBe(403);
    await expect.poll(() => statusOfRequest(url, { Origin: PAGE }, body)).toBe(200);
    const numbered = '{"command":"SET page = 3","client":"C1","sequence":1}';
    expect(await statusOfRequest(url, {}, numbered)).toBe(400);
  });

  it('writes, reads and deletes Unicode text', async () => {
    let attempts = 0;
    // A command that has timed out may still be applied, so each attempt has its own key.
    const replies = await pollUntil('three replies', async () => {
      const key = `键${++attempts}`;
      const all = [
        await live.send('S1', `SET ${key} = 值é`),
        await live.send('S2', `GET ${key}`),
        await live.send('S3', `DEL ${key}`),
      ];
      return all.some(({ status }) => status === 503) ? null : all;
    });
    const reply = { status: 200, body: { result: '值é' } };
    expect(replies).toMatchObject([reply, reply, reply]);
  });

  it('rejects ADD, which etcd does not have', async () => {
    expect(await live.send('S3', 'ADD x 1')).toMatchObject({ status: 400 });
  });

  it('elects a second leader after a cut, and overwrites the first one’s uncommitted entry', async () => {
    let attempts = 0;
    const { id, command, term } = await pollUntil('an entry that is not committed', async () => {
      const member = live.member((await waitForLeader(0)).id);
      const { tracker } = member;
      const lost = `SET x = lost${++attempts}`;
      member.applyFault('cut', null);
      await live.send(tracker.id, lost);
      const entry = tracker.disk.entries(1).find((saved) => saved.command === lost);
      if (entry !== undefined) return { id: tracker.id, ...entry };
      // It had stepped down before the command arrived.
      member.applyFault('heal', null);
      return null;
    });
    await expect.poll(() => commandsOf(id)).toContain(command);
    const second = await waitForLeader(term);
    expect(second.id).not.toBe(id);
    // Until an entry of a later term is committed, the first leader could win again.
    await live.sendUntilCommitted(second.id, 'SET x = kept');
    live.member(id).applyFault('heal', null);
    await waitForCommand('SET x = kept');
    expect(commandsOf(id)).not.toContain(command);
  });

  it('elects a new leader after a crash, and the restarted one catches up', async () => {
    const first = await waitForLeader(0);
    live.member(first.id).applyFault('stop', null);
    await expect.poll(() => live.shown(first.id)?.status).toBe('down');
    const second = await waitForLeader(first.node.currentTerm);
    await live.sendUntilCommitted(second.id, 'SET z = 1');
    live.member(first.id).applyFault('start', null);
    await waitForCommand('SET z = 1');
  });

  it('marks the requests for votes that follow a transfer', async () => {
    expect(live.saved.join()).not.toContain('"transfer":true');
    await pollUntil('a marked request', async () => {
      const { id } = await waitForLeader(0);
      const to = IDS.find((other) => other !== id)!;
      await live.member(id).handleAdminRequest('client', { kind: 'transfer', to });
      return live.saved.join().includes('"transfer":true') || null;
    });
  });

  it('is shown with the state that etcd reports, and has no findings', async () => {
    await waitForLeader(0);
    await expect.poll(() => live.disagreements()).toEqual([]);
    expect(live.falseAlarms()).toEqual([]);
    expect(live.saved.join()).toContain('"kind":"pre-vote-granted"');
  });

  it('has consistent data directories while it runs', async () => {
    // After an election, logs differ until the new leader has repaired them.
    await expect
      .poll(() => compareEtcdLogs(findEtcdDataDirectories(live.dataFolder.folder), false))
      .toMatchObject({ differs: null, logs: IDS.map((name) => ({ name })) });
  });

  it('can be repeated in the simulation', async () => {
    const origin = () => simulatedCounterpartOf(live.run, SETTINGS).origin;
    const count = (kind: string) =>
      origin().agenda?.filter(({ command }) => command.do === kind).length ?? 0;
    await expect.poll(() => IDS.map((id) => live.shown(id)?.status)).toEqual(['up', 'up', 'up']);
    const [kills, cuts] = [count('kill'), count('cut')];
    live.member('S1').applyFault('cut', 'S2');
    live.member('S3').applyFault('stop', null);
    await expect.poll(() => count('cut')).toBeGreaterThan(cuts);
    await expect.poll(() => count('kill')).toBe(kills + 1);
    expect(new Run(origin()).atTime(0, 30_000).safety.violations).toEqual([]);
  });
});

// It starts with one member, because etcd rejects changes until all members have been connected for 5 s.
describe.skipIf(program === null)(`A real etcd ${program?.version} that grows`, () => {
  let folder: string;
  let live: LiveEtcdCluster;
  async function start(): Promise<void> {
    const options = {
      dataFolder: await prepareEtcdDataFolder(folder, 1),
      snapshotCount: 4,
      timing,
    };
    live = await LiveEtcdCluster.start(program as EtcdBinary, 1, options);
  }
  /** Each test starts with enough entries for a snapshot. */
  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), 'raftarium-test-'));
    await start();
    await live.sendUntilCommitted('S1', 'SET x = 1');
    await Promise.all(
      [1, 2, 3, 4, 5].map((value) => live.sendUntilCommitted('S1', `SET y = ${value}`)),
    );
  });
  afterEach(async () => {
    await live.end();
    rmSync(folder, { recursive: true });
  });

  const membersAt = (id: NodeId) => live.shown(id) && configurationOf(live.shown(id)!.node);

  /**
   * Returns the learner's address. etcd drops a change that comes right after another, and rejects an address that was
   * added and removed within the current second.
   */
  async function addLearner(address?: string): Promise<string> {
    const [url = ''] = address === undefined ? await findFreeAddresses(1) : [address];
    return pollUntil('the learner to be added', async () => {
      if (await live.add('S1', true, url)) return url;
      return (await live.peerUrls('S1')).includes(url) ? url : null;
    });
  }

  /** Repeats a change until it succeeds, or until one that has timed out takes effect. */
  async function changeVoters(voters: readonly NodeId[]): Promise<void> {
    const request = { kind: 'reconfigure', members: { voters, learners: [] } } as const;
    let hasTimedOut = false;
    await pollUntil(`the voters ${voters.join()}`, async () => {
      const { status } = await live.member('S1').handleAdminRequest('client', request);
      hasTimedOut ||= status === 503;
      const now = configurationOf(live.member('S1').tracker.node);
      const isChanged = now.learners.length === 0 && now.voters.join() === voters.join();
      return status === 200 || (hasTimedOut && isChanged) || null;
    });
  }

  it('takes a snapshot, which an added learner installs, and the learner refuses writes', async () => {
    await expect
      .poll(() => live.shown('S1')?.node.log.snapshot?.data)
      .toMatchObject({ machine: { x: '1' } });
    await addLearner();
    await expect.poll(() => membersAt('S2')).toEqual({ voters: [['S1']], learners: ['S2'] });
    expect(live.shown('S2')).toMatchObject({ machine: { x: '1' }, node: { electionTimer: null } });
    expect(live.saved.join()).toContain('"kind":"snapshot-installed"');
    await expect
      .poll(() => live.send('S2', 'SET z = 1'))
      .toEqual({ status: 503, body: { error: 'not-leader' } });
    await expect.poll(() => live.disagreements()).toEqual([]);
    expect(live.falseAlarms()).toEqual([]);
  });

  it('names the version that last used the data when another one fails', async () => {
    const { version } = program as EtcdBinary;
    await expect
      .poll(() => lastRecordedVersion(live.member('S1').tracker.disk.entries(1)))
      .toBeDefined();
    await live.end();
    const failing = join(folder, 'failing-etcd');
    const line =
      '{"level":"panic","msg":"execute job failed","panic":"unknown request","stacktrace":""}';
    writeFileSync(failing, `#!/bin/sh\necho '${line}' >&2\nexit 2\n`, { mode: 0o755 });
    const printed: string[] = [];
    live = await LiveEtcdCluster.start({ path: failing, version: '3.99.0' }, 1, {
      dataFolder: await prepareEtcdDataFolder(folder, 1),
      print: (sentence) => printed.push(sentence),
    });
    const minor = version.split('.', 2).join('.');
    await expect
      .poll(() => printed.join())
      .toContain(
        `S1 exited unexpectedly: unknown request\nIts data was last used by etcd ${minor}.`,
      );
  });

  it('ignores a change that etcd logs and then rejects', async () => {
    expect(await live.add('S1', true, live.dataFolder.servers['S1']?.url)).toBe(false);
    const { disk } = live.member('S1').tracker;
    await expect
      .poll(() => disk.entries(1).map(({ command }) => command))
      .toContain('refused change');
    await expect.poll(() => live.disagreements()).toEqual([]);
    expect(live.falseAlarms()).toEqual([]);
  });

  it('replaces a learner at the same address, promotes the new one, and restarts only these members', async () => {
    const url = await addLearner();
    await expect.poll(() => membersAt('S2')).toEqual({ voters: [['S1']], learners: ['S2'] });
    await changeVoters(['S1']);
    await addLearner(url);
    await changeVoters(['S1', 'S3']);
    await expect.poll(() => membersAt('S3')).toEqual({ voters: [['S1', 'S3']], learners: [] });
    await expect.poll(() => live.disagreements()).toEqual([]);
    expect(live.falseAlarms()).toEqual([]);
    await live.end();
    await start();
    expect(live.cluster.members.map(({ isRunning }) => isRunning)).toEqual([true, false, true]);
    await expect.poll(() => live.disagreements()).toEqual([]);
    expect(live.falseAlarms()).toEqual([]);
  });
});
