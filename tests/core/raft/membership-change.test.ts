import { describe, expect, it } from 'vitest';
import type { CapabilityName } from '../../../src/core/raft/capabilities.js';
import { formatConfiguration } from '../../../src/core/raft/configuration.js';
import { configurationOf } from '../../../src/core/raft/node.js';
import { commitAdds, ledByS1 } from '../../support/led-cluster.js';
import type { TestRun } from '../../support/test-run.js';

const cluster = (...capabilities: CapabilityName[]) =>
  ledByS1({ nodes: 5, members: ['S1', 'S2', 'S3'], capabilities });
const nodeIds = (digits: string) => Array.from(digits, (digit) => `S${digit}`);
const changeMembers = (run: TestRun, voters: string, learners = '') =>
  run.do({ do: 'reconfigure', voters: nodeIds(voters), learners: nodeIds(learners) }).at(-1);
const configurationText = (run: TestRun, id: string) =>
  formatConfiguration(configurationOf(run.node(id)));
const configurationEntries = (run: TestRun, id: string) =>
  [...run.node(id).log].flatMap(({ command, configuration }) => (configuration ? [command] : []));

it('a server outside the cluster gets nothing and starts no election', () => {
  const run = cluster('joint-consensus').pass(2000);
  expect(run.node('S4')).toMatchObject({ currentTerm: 0, electionTimer: null });
  expect(run.do({ do: 'time-out', node: 'S4' })).toMatchObject([{ reason: 'not-a-voter' }]);
});

describe('joint consensus (§6)', () => {
  it('commits the joint and then the new configuration, after which a removed leader steps down', () => {
    const run = cluster('joint-consensus', 'pre-vote');
    changeMembers(run, '345');
    run.pass(2000);
    expect(configurationEntries(run, 'S4')).toEqual([
      'MEMBERS S1,S2,S3 + S3,S4,S5',
      'MEMBERS S3,S4,S5',
    ]);
    expect(run.factsOfKind('committed')[1]).toMatchObject({
      to: 2,
      copies: 2,
      old: { count: 3, needed: 2 },
    });
    expect(run.factsOfKind('stepped-down')).toMatchObject([{ node: 'S1', rule: 'members' }]);
    expect(run.safety.committed.at(3).node).toBe('S1');
    expect(run.node('S1').electionTimer).toBeNull();
    expect(nodeIds('345')).toContain(run.leader);
  });

  it.each(['23', '45'])('commits nothing with three of five servers while %s are down', (down) => {
    const run = cluster('joint-consensus');
    for (const node of nodeIds(down)) run.do({ do: 'kill', node });
    changeMembers(run, '145');
    expect(run.pass(1000).node('S1').commitIndex).toBe(1);
    expect(changeMembers(run, '1')).toMatchObject({ reason: 'under-way' });
  });

  it('is finished by the next leader', () => {
    const run = cluster('joint-consensus', 'pre-vote');
    changeMembers(run, '234');
    run.pass(15).do({ do: 'kill', node: 'S1' });
    expect(configurationText(run.pass(2000), 'S4')).toBe('MEMBERS S2,S3,S4');
  });

  it('is undone when its entry is overwritten', () => {
    const run = cluster('joint-consensus');
    run.do({ do: 'partition', groups: [['S1']] });
    expect(changeMembers(run, '145')).toMatchObject({
      kind: 'configured',
      how: 'appended',
      index: 2,
    });
    run.pass(1000).do({ do: 'partition', groups: [nodeIds('45')] });
    expect(configurationText(run.pass(500), 'S1')).toBe('MEMBERS S1,S2,S3');
    expect(run.factsOfKind('configured').at(-1)).toMatchObject({
      node: 'S1',
      how: 'fell-back',
      index: 0,
    });
  });

  it('reaches a new server through a snapshot', () => {
    const run = cluster('joint-consensus', 'snapshots');
    run.do({ do: 'kill', node: 'S4' });
    changeMembers(run, '1234');
    commitAdds(run, 25).do({ do: 'restart', node: 'S4' });
    expect([configurationEntries(run.pass(500), 'S4'), configurationText(run, 'S4')]).toEqual([
      [],
      'MEMBERS S1,S2,S3,S4',
    ]);
    expect(run.node('S4').electionTimer).not.toBeNull();
  });
});

describe('one server at a time (D§4.1)', () => {
  it('needs one entry for each change', () => {
    const run = cluster('single-server');
    changeMembers(run, '1234');
    changeMembers(run.pass(100), '124');
    expect(configurationEntries(run.pass(100), 'S4')).toEqual([
      'MEMBERS S1,S2,S3,S4',
      'MEMBERS S1,S2,S4',
    ]);
  });

  it.each([
    ['124', '', 'too-many'],
    ['', '', 'no-voters'],
    ['1233', '', 'named-twice'],
    ['321', '', 'unchanged'],
    ['123', '4', 'no-learners'],
  ])('rejects the voters "%s" with the learners "%s": %s', (voters, learners, reason) => {
    expect(changeMembers(cluster('single-server'), voters, learners)).toMatchObject({
      kind: 'configuration-refused',
      reason,
    });
  });

  it("waits for the leader's first commit", () => {
    const run = cluster('single-server');
    run.do({ do: 'kill', node: 'S1' });
    expect(changeMembers(run.untilLeader(), '23')).toMatchObject({ reason: 'no-commit-in-term' });
  });
});

describe('a learner (D§4.2.1)', () => {
  it('gets entries, but does not count and starts no election', () => {
    const run = cluster('learners');
    changeMembers(run, '123', '45');
    run.pass(100).do({ do: 'partition', groups: [nodeIds('23')] });
    expect([commitAdds(run, 1).node('S4').log.length, run.node('S1').commitIndex]).toEqual([2, 1]);
    expect(run.node('S4').electionTimer).toBeNull();
  });

  it('becomes a voter once it has caught up', () => {
    const run = cluster('learners', 'single-server');
    changeMembers(run, '1234');
    expect(configurationEntries(run.pass(200), 'S4')).toEqual([
      'MEMBERS S1,S2,S3 LEARNERS S4',
      'MEMBERS S1,S2,S3,S4',
    ]);
    expect(run.factsOfKind('caught-up')).toMatchObject([{ learners: ['S4'], rounds: 1 }]);
  });

  it('is not promoted while it is down, and can be removed again', () => {
    const run = cluster('learners', 'single-server');
    run.do({ do: 'kill', node: 'S4' });
    changeMembers(run, '1234');
    expect(run.pass(3200).factsOfKind('catch-up-failed')).toMatchObject([{ reason: 'silent' }]);
    expect(changeMembers(run, '123')).toMatchObject({ configuration: { learners: [] } });
  });

  it('is not promoted if it cannot keep up', { tags: 'slow' }, () => {
    const run = cluster('learners', 'single-server');
    run.do({ do: 'link', from: 'S1', to: 'S4', latency: [480, 480], loss: null });
    run.do({ do: 'stream', to: 'S1', every: 90 });
    changeMembers(run, '1234');
    expect(run.pass(7000).factsOfKind('catch-up-failed')).toMatchObject([
      { reason: 'too-slow', rounds: 10 },
    ]);
  });
});
