import { describe, expect, it } from 'vitest';
import { words } from '../../../src/node/http/words.js';
import { elect } from '../../support/real-processes.js';
import { Nodes } from './nodes.js';

describe('POST /members', () => {
  it('replaces all members with joining processes, which find each other after a restart', async () => {
    const nodes = await Nodes.led('joint-consensus,learners,snapshots', '--snapshot-after', '1');
    await nodes.ask('S1', 'SET x = 1');
    const addresses = await nodes.join('S4', 'S5');
    expect(await nodes.at('S4').state()).toMatchObject({ electionDeadline: null, currentTerm: 0 });
    const members = { voters: ['S4', 'S5'], learners: [], addresses };
    expect((await nodes.at('S2').post('/members', members)).body).toEqual(members);
    expect((await nodes.at('S1').state()).role).toBe('follower');
    await nodes.stop('S1', 'S2', 'S3', 'S4', 'S5');
    await Promise.all([nodes.start('S4', ['--peers=']), nodes.start('S5', ['--peers='])]);
    await elect(nodes.at('S5'));
    expect(await nodes.ask('S5', 'GET x')).toMatchObject({ result: '1' });
    expect((await nodes.at('S5').state()).peers).toEqual({ S4: addresses['S4'] });
    expect((await nodes.at('S5').post('/members', members)).body).toEqual(members);
  });

  it('responds with 400 and appends nothing when a change is invalid', async () => {
    const nodes = await Nodes.led('single-server');
    await nodes.ask('S1', 'SET x = 1');
    const four = ['S1', 'S2', 'S3', 'S4'];
    const { url } = nodes.at('S2');
    const wrong = [
      [{ voters: [] }, words.change['no-voters']],
      [{ voters: ['S1', 'S1'] }, words.change['named-twice']],
      [{ voters: ['S1'] }, words.change['too-many']],
      [{ voters: ['S1', 'S2'], learners: ['S3'] }, words.change['no-learners']],
      [{ voters: ['constructor'] }, words.wrong('voters[0]', words.name, false)],
      [{ voters: four }, words.noAddress('S4')],
      [{ voters: four, addresses: { S4: url } }, words.sharedAddress(url)],
      [
        { voters: four, addresses: { S4: 'here' } },
        words.wrong('addresses', words.addresses, false),
      ],
    ] as const;
    const replies = await Promise.all(wrong.map(([body]) => nodes.at('S3').post('/members', body)));
    expect(replies).toMatchObject(wrong.map(([, error]) => ({ status: 400, body: { error } })));
    expect((await nodes.at('S1').state()).lastLogIndex).toBe(2);
  });
});

it('a node responds with 421 and appends nothing when X-To names another node', async () => {
  const nodes = await Nodes.led('single-server');
  await nodes.ask('S1', 'SET x = 1');
  const misdirected = await nodes.at('S1').post('/request', { command: 'DEL x' }, { 'X-To': 'S4' });
  expect(misdirected.status).toBe(421);
  expect((await nodes.at('S1').state()).lastLogIndex).toBe(2);
});
