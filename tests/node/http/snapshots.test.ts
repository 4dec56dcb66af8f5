// @module-tag slow
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  SnapshotAssembler,
  splitSnapshotIntoChunks,
  type SnapshotChunk,
} from '../../../src/node/http/snapshot-chunks.js';
import { httpNodeTexts } from '../../../src/node/http/user-facing-texts.js';
import { electLeader, reserveEndpoints, withNode } from '../../support/real-processes.js';
import { InProcessCluster } from './in-process-cluster.js';

const snapshotOf = (machine: object) => ({
  term: 1,
  leaderId: 'S3',
  lastIncludedIndex: 9,
  lastIncludedTerm: 1,
  lastConfig: null,
  data: { machine, sessions: {} },
});

/** Larger than a body may be, with characters that a chunk boundary can split. */
const LARGE = snapshotOf({ x: '"😀a'.repeat(200_000) });

describe('snapshots over HTTP', () => {
  it('bring data and sessions to a follower, and survive its restart', async () => {
    const nodes = await InProcessCluster.startWithLeader(
      'snapshots,sessions',
      '--snapshot-after',
      '2',
    );
    const add = (id: string) =>
      nodes.sendCommand(id, 'ADD __proto__ 1', { client: 'constructor', sequence: 7 });
    await nodes.stop('S3');
    const first = await add('S2');
    await nodes.sendCommand('S1', 'SET y = 1');
    await nodes.sendCommand('S1', 'SET y = 2');
    await nodes.start('S3');
    await nodes.waitForState('S3', ({ lastApplied }) => lastApplied === 3);
    await nodes.stop('S1', 'S3');
    expect(readFileSync(join(nodes.folder, 'S1', 'raft.log'), 'utf8')).not.toContain('SET y = 1');
    await Promise.all([nodes.start('S1'), nodes.start('S3')]);
    expect(await nodes.client('S1').state()).toMatchObject({
      lastIncludedIndex: 2,
      log: [{ command: 'SET y = 2' }],
      machine: { y: '1' },
    });
    await electLeader(nodes.client('S3'));
    expect(await add('S3')).toEqual(first);
    expect(await nodes.sendCommand('S3', 'GET __proto__')).toMatchObject({ result: '1' });
  });

  it('are taken on POST /compact, up to lastApplied', async () => {
    const nodes = await InProcessCluster.startWithLeader('snapshots,no-op');
    await nodes.sendCommand('S1', 'SET x = 1');
    const compact = async (body: object) => (await nodes.client('S1').post('/compact', body)).body;
    expect(await compact({ index: 3 })).toEqual({ error: httpNodeTexts.notApplied(2) });
    expect(await compact({ index: 1 })).toEqual({ lastIncludedIndex: 1 });
    expect(await compact({})).toEqual({ lastIncludedIndex: 2 });
  });

  it('are sent in chunks when they are large', async () => {
    const nodes = new InProcessCluster(await reserveEndpoints(3), ['--capabilities', 'snapshots']);
    await Promise.all([nodes.start('S1'), nodes.start('S2')]);
    for (const chunk of splitSnapshotIntoChunks(LARGE))
      await nodes.client('S1').post('/install_snapshot', chunk);
    await electLeader(nodes.client('S1'));
    const { machine } = await nodes.waitForState('S2', ({ lastApplied }) => lastApplied === 9);
    expect(machine).toEqual(LARGE.data.machine);
  });

  it('are not assembled from chunks that are out of order or from another request', () => {
    const [first, second, third] = splitSnapshotIntoChunks(LARGE) as [
      SnapshotChunk,
      SnapshotChunk,
      SnapshotChunk,
    ];
    const assembler = new SnapshotAssembler();
    const chunks = [second, first, third, { ...second, term: 2 }, second, { ...third, done: true }];
    expect(chunks.map((chunk) => assembler.add(chunk).ok)).toEqual([
      false,
      true,
      false,
      false,
      true,
      false,
    ]);
  });

  it.each([
    ['/install_snapshot', snapshotOf({ x: 1 }), 'data.machine'],
    ['/install_snapshot', { ...snapshotOf({}), lastIncludedTerm: 2 }, 'lastIncludedTerm'],
    ['/install_snapshot', { ...snapshotOf({}), lastConfig: { voters: [] } }, 'lastConfig.voters'],
    ['/request', { command: 'GET x', read: 'lease' }, 'A read by lease'],
    ['/compact', {}, 'A snapshot'],
  ])('%s responds with 400 to %j', (path, body, field) =>
    withNode(async (node) => {
      const error: unknown = expect.stringMatching(`^${field} `);
      expect(await node.post(path, body)).toMatchObject({ status: 400, body: { error } });
    }),
  );
});
