// @module-tag slow
import { describe, expect, it } from 'vitest';
import { httpNodeTexts } from '../../../src/node/http/user-facing-texts.js';
import { electLeader } from '../../support/real-processes.js';
import { InProcessCluster } from './in-process-cluster.js';

describe('POST /members', () => {
  it('replaces all members with joining processes, which find each other after a restart', async () => {
    const nodes = await InProcessCluster.startWithLeader(
      'joint-consensus,learners,snapshots',
      '--snapshot-after',
      '1',
    );
    await nodes.sendCommand('S1', 'SET x = 1');
    const addresses = await nodes.startJoining('S4', 'S5');
    expect(await nodes.client('S4').state()).toMatchObject({
      electionDeadline: null,
      currentTerm: 0,
    });
    const members = { voters: ['S4', 'S5'], learners: [], addresses };
    expect((await nodes.client('S2').post('/members', members)).body).toEqual(members);
    expect((await nodes.client('S1').state()).role).toBe('follower');
    await nodes.stop('S1', 'S2', 'S3', 'S4', 'S5');
    await Promise.all([nodes.start('S4', ['--peers=']), nodes.start('S5', ['--peers='])]);
    await electLeader(nodes.client('S5'));
    expect(await nodes.sendCommand('S5', 'GET x')).toMatchObject({ result: '1' });
    expect((await nodes.client('S5').state()).peers).toEqual({ S4: addresses['S4'] });
    expect((await nodes.client('S5').post('/members', members)).body).toEqual(members);
  });

  it('responds with 400 and appends nothing when a change is invalid', async () => {
    const nodes = await InProcessCluster.startWithLeader('single-server');
    await nodes.sendCommand('S1', 'SET x = 1');
    const four = ['S1', 'S2', 'S3', 'S4'];
    const { url } = nodes.client('S2');
    const invalidChanges = [
      [{ voters: [] }, httpNodeTexts.change['no-voters']],
      [{ voters: ['S1', 'S1'] }, httpNodeTexts.change['named-twice']],
      [{ voters: ['S1'] }, httpNodeTexts.change['too-many']],
      [{ voters: ['S1', 'S2'], learners: ['S3'] }, httpNodeTexts.change['no-learners']],
      [
        { voters: ['constructor'] },
        httpNodeTexts.invalidField('voters[0]', httpNodeTexts.name, false),
      ],
      [{ voters: four }, httpNodeTexts.noAddress('S4')],
      [{ voters: four, addresses: { S4: url } }, httpNodeTexts.sharedAddress(url)],
      [
        { voters: four, addresses: { S4: 'here' } },
        httpNodeTexts.invalidField('addresses', httpNodeTexts.addresses, false),
      ],
    ] as const;
    const replies = await Promise.all(
      invalidChanges.map(([body]) => nodes.client('S3').post('/members', body)),
    );
    expect(replies).toMatchObject(
      invalidChanges.map(([, error]) => ({ status: 400, body: { error } })),
    );
    expect((await nodes.client('S1').state()).lastLogIndex).toBe(2);
  });
});

it('a node responds with 421 and appends nothing when X-To names another node', async () => {
  const nodes = await InProcessCluster.startWithLeader('single-server');
  await nodes.sendCommand('S1', 'SET x = 1');
  const misdirected = await nodes
    .client('S1')
    .post('/request', { command: 'DEL x' }, { 'X-To': 'S4' });
  expect(misdirected.status).toBe(421);
  expect((await nodes.client('S1').state()).lastLogIndex).toBe(2);
});
