// @module-tag slow
import { execPath } from 'node:process';
import { expect, it, onTestFinished, vi } from 'vitest';
import { pollUntil } from '../../../src/node/http/local-cluster.js';
import { PeerDialects } from '../../../src/node/dialect/peer-dialects.js';
import { UserProgram } from '../../../src/node/processes/user-program.js';
import { electLeader, reserveEndpoints, withNode } from '../../support/real-processes.js';
import { createTempFolder, InProcessCluster } from './in-process-cluster.js';

it('follows the example node, and commits with it as the only follower', async () => {
  const endpoints = (await reserveEndpoints(2)).map(({ url }, id) => ({ id: `${id}`, url }));
  const nodes = new InProcessCluster(endpoints, []);
  await nodes.start('1');
  const addresses = endpoints.map(({ url }) => new URL(url).host);
  const place = { id: 0, addresses, data: createTempFolder() };
  const example = new UserProgram([execPath, 'examples/node.mjs'], place);
  onTestFinished(() => example.kill());
  await nodes.waitForState('1', ({ leaderId }) => leaderId === '0');
  await nodes.client('0').post('/submit', { command: 'SET x = 1' });
  await nodes.waitForState('1', ({ machine }) => machine['x'] === '1');

  // On a busy machine, the example node can time out and take over again.
  const reply = await pollUntil('a write', async () => {
    const node = nodes.client('1');
    if ((await node.state()).role !== 'leader') await electLeader(node);
    const { status, body } = await node.post('/request', { command: 'SET y = 2' });
    return status === 200 ? body : null;
  });
  expect(reply).toMatchObject({ result: '2' });
});

it('stores long commands, and replicates them even if together they exceed one body', async () => {
  const nodes = new InProcessCluster(await reserveEndpoints(3), []);
  await nodes.start('S1');
  // The test plays S3, a leader that is another implementation.
  const entries = ['a', 'b', 'c'].map((letter) => ({ term: 1, command: letter.repeat(400_000) }));
  const append = async (index: number) => {
    const { body } = await nodes.client('S1').post('/append_entries', {
      term: 1,
      leaderId: 'S3',
      prevLogIndex: index,
      prevLogTerm: Math.min(index, 1),
      entries: entries.slice(index, index + 1),
      leaderCommit: 0,
    });
    expect(body).toMatchObject({ success: true });
  };
  await append(0);
  await append(1);
  await append(2);
  await nodes.stop('S1');
  await Promise.all([nodes.start('S1'), nodes.start('S2')]);
  await electLeader(nodes.client('S1'));
  expect(await nodes.sendCommand('S1', 'SET x = 1')).toMatchObject({ result: '1' });
  expect((await nodes.client('S2').state()).log.slice(0, 3)).toEqual(entries);
});

it('replies with the request’s field naming, and reads null as no entries', () =>
  withNode(async (node) => {
    const pascal = { Term: 1, LeaderID: 'S2', PrevLogIndex: 0, PrevLogTerm: 0, LeaderCommit: 0 };
    const replyTo = async (path: string, body: object) => (await node.post(path, body)).body;
    expect(await replyTo('/append_entries', { ...pascal, Entries: null })).toMatchObject({
      Success: true,
    });
    await replyTo('/append_entries', { ...pascal, Entries: [{ Term: 1, Command: 'a' }] });
    expect((await node.state()).log).toEqual([{ term: 1, command: 'a' }]);
    const snake = { term: 2, candidate_id: 'S3', last_log_index: 1, last_log_term: 1 };
    expect(await replyTo('/request_vote', snake)).toEqual({ term: 2, vote_granted: true });
  }));

it('formats requests in each peer’s dialect', () => {
  const dialects = new PeerDialects();
  dialects.learn('0', { term: 1, leader_id: 0, prev_log_index: 0 });
  const request = { leaderId: '1', entries: [{ term: 1 }] };
  expect(dialects.spell('0', request)).toEqual({ leader_id: 1, entries: [{ term: 1 }] });
  expect(dialects.spell('2', request)).toEqual(request);
  expect([dialects.tryNumericIds('2', '1'), dialects.tryNumericIds('2', '1')]).toEqual([
    true,
    false,
  ]);
  expect(dialects.spell('2', request)).toEqual({ ...request, leaderId: 1 });
});

it('warns once for each peer whose requests it rejects', () =>
  withNode(async (node) => {
    const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    onTestFinished(() => stderr.mockRestore());
    const senders = ['S2', 'S2', 'S3', 7, 8];
    await Promise.all(senders.map((candidateId) => node.post('/request_vote', { candidateId })));
    expect(stderr.mock.calls.map(([text]) => String(text)).toSorted()).toEqual(
      ['S2', 'S3', 'an unknown sender'].map(
        (sender) =>
          `Warning: rejected a request to /request_vote from ${sender}: term is missing.\n`,
      ),
    );
  }));
