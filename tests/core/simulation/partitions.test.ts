import { describe, expect, it } from 'vitest';
import {
  findPartitionGroups,
  moveToNextPartitionGroup,
} from '../../../src/core/simulation/partition-groups.js';
import { linkName } from '../../../src/core/simulation/world.js';
import { TestRun } from '../../support/test-run.js';

const clusterWithLeader = (nodes = 3) => new TestRun({ seed: 1, nodes }).untilLeader().pass(150);

/** The directed links on which a message has been lost since a time. */
function lostSince(run: TestRun, time: number): readonly string[] {
  const lost = run.factsOfKind('message-lost').filter(({ at }) => at > time);
  const links = lost.map(({ from, to, leg }) =>
    leg === 'reply' ? linkName(to, from) : linkName(from, to),
  );
  return [...new Set(links)].toSorted();
}

describe('a link', () => {
  it('is cut both ways at once, and healed', () => {
    const run = clusterWithLeader();
    expect(run.do({ do: 'cut', from: 'S1', to: 'S2', both: true })).toMatchObject([
      { kind: 'link-cut', by: 'you', from: 'S1', to: 'S2', both: true },
    ]);
    expect(run.world.cuts.toSorted()).toEqual(['S1>S2', 'S2>S1']);
    expect(run.do({ do: 'heal', from: 'S2', to: 'S1', both: true })).toMatchObject([
      { kind: 'link-healed', from: 'S2', to: 'S1', both: true },
    ]);
    expect(run.world.cuts).toEqual([]);
  });

  it('can have its own latency in one direction only', () => {
    const run = clusterWithLeader();
    const { leader } = run;
    const [one = '', other = ''] = run.others;
    expect(
      run.do({ do: 'link', from: leader, to: one, latency: [80, 80], loss: null }),
    ).toMatchObject([{ kind: 'link-set', by: 'you', from: leader, to: one, latency: [80, 80] }]);
    const { time } = run.world;
    const latenciesByLink = new Map<string, Set<number>>();
    for (let i = 0; i < 200; i++) {
      run.next();
      for (const { from, to, sentAt, arrivesAt, reply } of run.world.exchanges) {
        if (sentAt <= time) continue;
        const record = (link: string, ms: number) =>
          latenciesByLink.set(link, (latenciesByLink.get(link) ?? new Set<number>()).add(ms));
        record(linkName(from, to), arrivesAt - sentAt);
        if (reply !== null) record(linkName(to, from), reply.arrivesAt - reply.sentAt);
      }
    }
    expect([...latenciesByLink.get(linkName(leader, one))!]).toEqual([80]);
    for (const link of [linkName(one, leader), linkName(leader, other)]) {
      expect(Math.max(...latenciesByLink.get(link)!)).toBeLessThanOrEqual(25);
    }
  });

  it('can have its own loss rate, which overrides the network’s', () => {
    const run = clusterWithLeader();
    const { leader } = run;
    const [one = '', other = ''] = run.others;
    run.do({ do: 'configure', settings: { loss: 0.9 } });
    for (const [from, to] of [
      [leader, other],
      [other, leader],
    ] as const) {
      run.do({ do: 'link', from, to, latency: null, loss: 0 });
    }
    const { time } = run.world;
    run.pass(2000);
    const lost = lostSince(run, time + 30);
    expect(lost).toContain(linkName(leader, one));
    expect(lost).not.toContain(linkName(leader, other));
    expect(lost).not.toContain(linkName(other, leader));
  });

  it('has no override after its latency and loss are reset', () => {
    const run = clusterWithLeader();
    run.do({ do: 'link', from: 'S1', to: 'S2', latency: [1, 2], loss: null });
    expect(run.world.oddities.links).toEqual({ 'S1>S2': { latency: [1, 2], loss: null } });
    run.do({ do: 'link', from: 'S1', to: 'S2', latency: null, loss: null });
    expect(run.world.oddities.links).toEqual({});
  });
});

describe('a partition', () => {
  it('loses messages between groups only, and the majority elects a new leader', () => {
    const run = clusterWithLeader(5);
    const { leader } = run;
    const [one = '', ...rest] = run.others;
    expect(run.do({ do: 'partition', groups: [[leader, one]] })).toMatchObject([
      { kind: 'partitioned', by: 'you', groups: [[leader, one], rest] },
    ]);
    const { time } = run.world;
    run.pass(3000);
    const across = [leader, one].flatMap((a) => rest.map((b) => [linkName(a, b), linkName(b, a)]));
    for (const link of lostSince(run, time)) expect(across.flat()).toContain(link);
    expect(lostSince(run, time).length).toBeGreaterThan(2);
    // The old leader continues in the minority; the majority has its own (§5.4).
    expect(run.node(leader).leadership).not.toBeNull();
    expect(run.node(one).leaderId).toBe(leader);
    expect(rest).toContain(run.leader);
  });

  it('loses the messages in flight between groups', () => {
    const run = new TestRun({ seed: 1 }).untilLeader();
    const [one = ''] = run.others;
    expect(run.world.exchanges.some(({ to, lost }) => to === one && !lost)).toBe(true);
    run.do({ do: 'partition', groups: [[one]] });
    expect(run.world.exchanges.some(({ to, lost }) => to === one && !lost)).toBe(false);
  });

  it('replaces earlier cuts within a group', () => {
    const run = clusterWithLeader(4);
    run.do({ do: 'cut', from: 'S1', to: 'S2' });
    run.do({ do: 'partition', groups: [['S1', 'S2']] });
    expect(run.world.cuts).not.toContain('S1>S2');
    expect(run.world.cuts).toHaveLength(8);
  });

  it('elects no leader when none of three groups has a majority', () => {
    const run = clusterWithLeader(5);
    run.do({
      do: 'partition',
      groups: [
        ['S1', 'S2'],
        ['S3', 'S4'],
      ],
    });
    const { facts } = run;
    const factCount = facts.length;
    run.pass(3000);
    expect(facts.slice(factCount).filter(({ kind }) => kind === 'became-leader')).toEqual([]);
    expect(findPartitionGroups(run.world)).toEqual([['S1', 'S2'], ['S3', 'S4'], ['S5']]);
  });

  it('is removed by heal-all', () => {
    const run = clusterWithLeader();
    run.do({ do: 'partition', groups: [['S1']] });
    expect(run.do({ do: 'heal-all' })).toMatchObject([{ kind: 'network-healed', by: 'you' }]);
    expect(run.world.cuts).toEqual([]);
  });
});

describe('the groups of a cluster', () => {
  it('match the groups of a partition', () => {
    const run = clusterWithLeader(5);
    run.do({ do: 'partition', groups: [['S4', 'S1'], ['S5']] });
    expect(findPartitionGroups(run.world)).toEqual([['S1', 'S4'], ['S2', 'S3'], ['S5']]);
  });

  it('split once single cuts have removed the last path', () => {
    const run = clusterWithLeader();
    run.do({ do: 'cut', from: 'S1', to: 'S2', both: true });
    expect(findPartitionGroups(run.world)).toEqual([['S1', 'S2', 'S3']]);
    run.do({ do: 'cut', from: 'S1', to: 'S3' });
    expect(findPartitionGroups(run.world)).toEqual([['S1', 'S2', 'S3']]);
    run.do({ do: 'cut', from: 'S3', to: 'S1' });
    expect(findPartitionGroups(run.world)).toEqual([['S1'], ['S2', 'S3']]);
  });

  it('change as a node is moved to the next group, to its own, and back to the first', () => {
    const all = [['S1', 'S2', 'S3']];
    const alone = moveToNextPartitionGroup(all, 'S2');
    expect(alone).toEqual([['S1', 'S3'], ['S2']]);
    expect(moveToNextPartitionGroup(alone, 'S2')).toEqual(all);
    const two = moveToNextPartitionGroup(alone, 'S1');
    expect(two).toEqual([['S3'], ['S1', 'S2']]);
    const three = moveToNextPartitionGroup(two, 'S1');
    expect(three).toEqual([['S3'], ['S2'], ['S1']]);
    expect(moveToNextPartitionGroup(three, 'S1')).toEqual([['S1', 'S3'], ['S2']]);
    expect(moveToNextPartitionGroup(three, 'S3')).toEqual([['S2', 'S3'], ['S1']]);
  });

  it('are a single group in a partial mesh', () => {
    const run = clusterWithLeader(5);
    for (const [from, to] of [
      ['S4', 'S1'],
      ['S4', 'S3'],
      ['S4', 'S5'],
      ['S5', 'S1'],
      ['S5', 'S2'],
    ] as const) {
      run.do({ do: 'cut', from, to, both: true });
    }
    expect(findPartitionGroups(run.world)).toEqual([['S1', 'S2', 'S3', 'S4', 'S5']]);
  });
});
