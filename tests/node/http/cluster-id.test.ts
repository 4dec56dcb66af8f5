// @module-tag slow
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ChecksummedJsonLinesFile } from '../../../src/node/http/checksummed-json-lines-file.js';
import { pollUntil } from '../../../src/node/http/local-cluster.js';
import { httpNodeTexts } from '../../../src/node/http/user-facing-texts.js';
import { electLeader, reserveEndpoints } from '../../support/real-processes.js';
import { InProcessCluster } from './in-process-cluster.js';

const IDS = ['S1', 'S2', 'S3'];

function readFolder(nodes: InProcessCluster, id: string) {
  const file = new ChecksummedJsonLinesFile(join(nodes.folder, id, 'raft.log'));
  const [first, ...rest] = file.read().records as { clusterId?: string }[];
  return { file, first, rest };
}

const storedId = (nodes: InProcessCluster, id: string) => readFolder(nodes, id).first?.clusterId;

const waitForId = (nodes: InProcessCluster, id: string) =>
  pollUntil(`${id} to save an ID`, () => storedId(nodes, id) ?? null);

async function startClusterWithId(capabilities = ''): Promise<InProcessCluster> {
  const nodes = await InProcessCluster.startWithLeader(capabilities);
  await nodes.sendCommand('S1', 'SET x = 1');
  await Promise.all(IDS.map((id) => waitForId(nodes, id)));
  return nodes;
}

function captureWarnings(): readonly unknown[] {
  const warnings: unknown[] = [];
  const spy = vi
    .spyOn(process.stderr, 'write')
    .mockImplementation((text) => warnings.push(text) > 0);
  onTestFinished(() => spy.mockRestore());
  return warnings;
}

describe('a cluster’s ID', () => {
  it.each([
    ['a new cluster', false],
    ['a cluster with an ID', true],
  ])('protects a log from %s that has a wrong address', async (_, hasId) => {
    const warnings = captureWarnings();
    const victim = await startClusterWithId();
    await victim.stop(...IDS);
    await victim.start('S3');
    const other = hasId
      ? await startClusterWithId()
      : new InProcessCluster(await reserveEndpoints(3), []);
    await other.stop(...IDS);
    await other.start('S1', [
      '--peers',
      `S2=${other.client('S2').url},S3=${victim.client('S3').url}`,
    ]);
    await other.start('S2');
    // Makes S1's next term higher than the victim's.
    await other
      .client('S1')
      .post('/request_vote', { term: 5, candidateId: 'S2', lastLogIndex: 0, lastLogTerm: 0 });
    await electLeader(other.client('S1'));
    expect(await other.sendCommand('S1', 'SET y = 2')).toMatchObject({ result: '2' });
    await expect.poll(() => warnings).toContain(`${httpNodeTexts.wrongNodeAtAddress('S3')}\n`);
    expect(await victim.client('S3').state()).toMatchObject({
      leaderId: null,
      log: [{ command: 'SET x = 1' }],
    });
  });

  it('reaches a node that joins from a snapshot', async () => {
    const nodes = await startClusterWithId('joint-consensus,snapshots');
    await nodes.client('S1').post('/compact', {});
    const addresses = await nodes.startJoining('S4');
    await nodes.client('S1').post('/members', { voters: [...IDS, 'S4'], addresses });
    expect(await waitForId(nodes, 'S4')).toBe(storedId(nodes, 'S1'));
  });

  it('is not adopted from a leader that has committed nothing', async () => {
    const nodes = await InProcessCluster.startWithLeader('');
    await electLeader(nodes.client('S2'));
    await nodes.sendCommand('S2', 'SET x = 1');
    const ids = await Promise.all(IDS.map((id) => waitForId(nodes, id)));
    expect(new Set(ids).size).toBe(1);
  });

  it.each([[['S2']], [['S2', 'S3']], [IDS]])(
    'does not split a cluster in which the folders of %j have none',
    async (without) => {
      const nodes = await startClusterWithId();
      const original = storedId(nodes, 'S1');
      await nodes.stop(...IDS);
      for (const id of without) {
        const { file, first, rest } = readFolder(nodes, id);
        file.replace({ ...first, clusterId: undefined });
        for (const record of rest) file.append(record);
        file.close();
      }
      await Promise.all(IDS.map((id) => nodes.start(id)));
      for (const leader of ['S2', 'S3', 'S1']) {
        await electLeader(nodes.client(leader));
        await nodes.sendCommand(leader, `SET x = ${leader}`);
        await Promise.all(
          IDS.map((id) => nodes.waitForState(id, ({ machine }) => machine['x'] === leader)),
        );
      }
      const expected = without.includes('S1') ? undefined : original;
      expect(IDS.map((id) => storedId(nodes, id))).toEqual(IDS.map(() => expected));
    },
  );
});

it('a node warns when its port differs from the one in its log', async () => {
  const warnings = captureWarnings();
  const nodes = await startClusterWithId('joint-consensus');
  await nodes.client('S1').post('/members', { voters: ['S1', 'S2'] });
  await nodes.stop(...IDS);
  const [moved] = await reserveEndpoints(1);
  const { host, port } = new URL(moved?.url ?? '');
  await nodes.start('S2');
  await nodes.start('S1', ['--listen', host]);
  expect(warnings).toEqual([
    `${httpNodeTexts.otherAddressInLog('S1', nodes.client('S1').url, Number(port))}\n`,
  ]);
});
