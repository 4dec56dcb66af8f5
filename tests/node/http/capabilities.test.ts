// @module-tag slow
import { once } from 'node:events';
import { createServer } from 'node:http';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { pollUntil } from '../../../src/node/http/local-cluster.js';
import { httpNodeTexts } from '../../../src/node/http/user-facing-texts.js';
import { electLeader, reserveEndpoints } from '../../support/real-processes.js';
import { InProcessCluster } from './in-process-cluster.js';

describe('reads over HTTP', () => {
  it('append a log entry only when the client asks for one, also through a follower', async () => {
    const nodes = await InProcessCluster.startWithLeader('lease-reads');
    await nodes.sendCommand('S1', 'SET x = 1');
    const readOptions = [{}, { read: 'index' }, { read: 'lease' }];
    const replies = await Promise.all(
      readOptions.map((option) => nodes.sendCommand('S2', 'GET x', option)),
    );
    expect(replies).toEqual(readOptions.map(() => ({ index: 2, term: 1, result: '1' })));
    expect(await nodes.sendCommand('S2', 'GET x', { read: 'log' })).toMatchObject({ index: 3 });
    await nodes.client('S1').post('/fault/cut', {});
    expect(await nodes.sendCommand('S1', 'GET x')).toMatchObject({ result: '1' });
  });

  it('return a stale value from a deposed leader only when the client asks for a local read', async () => {
    const nodes = await InProcessCluster.startWithLeader('read-index');
    await nodes.sendCommand('S1', 'SET x = old');
    await nodes.waitForState('S2', ({ lastApplied }) => lastApplied === 2);
    await nodes.client('S1').post('/fault/cut', {});
    await electLeader(nodes.client('S2'));
    await nodes.sendCommand('S2', 'SET x = new');
    const read = nodes.sendCommand('S1', 'GET x');
    expect(await nodes.sendCommand('S1', 'GET x', { read: 'local' })).toMatchObject({
      result: 'old',
    });
    await nodes.client('S1').post('/fault/heal', {});
    const vote = { term: 2, candidateId: 'S2', lastLogIndex: 2, lastLogTerm: 1 };
    await nodes.client('S1').post('/request_vote', vote);
    expect(await read).not.toMatchObject({ result: 'old' });
  });

  it('do not wait for the heartbeat timer when many arrive at once', async () => {
    const nodes = await InProcessCluster.startWithLeader('read-index', '--heartbeat', '60000');
    const commands = Array.from({ length: 40 }, (_, i) => (i % 10 === 9 ? 'SET x = 1' : 'GET x'));
    const replies = await Promise.all(commands.map((command) => nodes.sendCommand('S1', command)));
    expect(replies).toMatchObject(commands.map(() => ({ term: 1 })));
  });
});

describe('POST /transfer', () => {
  it('responds once the target leads, whichever node gets the request', async () => {
    const nodes = await InProcessCluster.startWithLeader('transfer,pre-vote,check-quorum');
    const transfer = async (at: string, to: string) =>
      (await nodes.client(at).post('/transfer', { to })).body;
    expect(await transfer('S1', 'S2')).toEqual({ leader: 'S2', term: 2 });
    expect(await transfer('S1', 'S3')).toEqual({ leader: 'S3', term: 3 });
    expect(await transfer('S3', 'S3')).toEqual({ leader: 'S3', term: 3 });
    expect(await transfer('S3', 'S9')).toEqual({ error: 'to must be one of S3, S1, S2.' });
  });

  it('responds with 503 when the target is down and the leader gives up', async () => {
    const nodes = new InProcessCluster(await reserveEndpoints(3), ['--capabilities', 'transfer']);
    await nodes.start('S2');
    await nodes.start('S1', ['--election', '50-300']);
    await nodes.waitForState('S1', ({ role }) => role === 'leader');
    const { status, body } = await nodes.client('S1').post('/transfer', { to: 'S3' });
    expect([status, body]).toEqual([503, { error: 'given-up', leader: 'S1' }]);
  });
});

it('a node warns once about each peer with other capabilities or without a route', async () => {
  const warnings: unknown[] = [];
  const stderr = vi
    .spyOn(process.stderr, 'write')
    .mockImplementation((text) => warnings.push(text) > 0);
  // Without S5 and S6, S1 has no majority. So it keeps asking for pre-votes, even if some calls time out.
  const nodes = new InProcessCluster(await reserveEndpoints(6), ['--capabilities', 'pre-vote']);
  let calls = 0;
  const oldRelease = createServer((_, reply) => {
    calls++;
    reply.writeHead(404).end();
  });
  onTestFinished(() => {
    stderr.mockRestore();
    oldRelease.close();
  });
  await once(
    oldRelease.listen(Number(new URL(nodes.client('S4').url).port), '127.0.0.1'),
    'listening',
  );
  await nodes.start('S3');
  await nodes.start('S2', ['--capabilities', '']);
  await nodes.start('S1', ['--election', '50-300']);
  const expected = [
    `${httpNodeTexts.capabilityMismatch('S1', 'pre-vote', 'S2', '')}\n`,
    `${httpNodeTexts.unknownCall('S4', '/pre_vote')}\n`,
  ];
  await expect.poll(() => warnings).toEqual(expect.arrayContaining(expected));
  const callsSoFar = calls;
  await pollUntil('more calls', () => calls > callsSoFar + 3 || null);
  expect(warnings).toHaveLength(expected.length);
});

it.each([
  [{ client: 'web' }, 'sequence'],
  [{ sequence: 1 }, 'client'],
  [{ client: 7, sequence: 'first' }, 'client'],
])('a request with %j is invalid with sessions', async (fields, invalidField) => {
  const withSessions = await InProcessCluster.startWithLeader('sessions');
  expect(await withSessions.sendCommand('S1', 'SET x = 1', fields)).toEqual({
    error: expect.stringMatching(`^${invalidField} `),
  });
});

it('a node without sessions refuses a numbered request, and executes it once without the number', async () => {
  const nodes = await InProcessCluster.startWithLeader('');
  const request = { command: 'ADD n 1', client: 'C1' };
  for (const [id, sequence] of [
    ['S1', 1],
    ['S2', 1],
    ['S1', 0],
    ['S1', '1'],
  ] as const) {
    expect(await nodes.client(id).post('/request', { ...request, sequence })).toMatchObject({
      status: 400,
      body: {
        error: expect.stringMatching(/^sequence must be left out, .* --capabilities sessions\.$/),
      },
    });
  }
  expect(await nodes.sendCommand('S1', 'ADD n 1', request)).toEqual({
    index: 1,
    term: 1,
    result: '1',
  });
});

it('a leader without sessions refuses a numbered request that a follower with sessions forwards', async () => {
  const nodes = await InProcessCluster.startWithLeader('');
  await nodes.stop('S2');
  await nodes.start('S2', ['--capabilities=sessions']);
  await nodes.waitForState('S2', ({ leaderId }) => leaderId === 'S1');
  const request = { command: 'ADD n 1', client: 'C1', sequence: 1 };
  expect((await nodes.client('S2').post('/request', request)).status).toBe(400);
  expect((await nodes.client('S1').state()).log).toEqual([]);
});
