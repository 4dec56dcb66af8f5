import { describe, expect, it } from 'vitest';
import { roleOf } from '../../../src/core/raft/node.js';
import { TestRun } from '../../support/test-run.js';

const seeds = Array.from({ length: 1000 }, (_, seed) => seed);

describe('the first leader (§5.2, §9.3)', () => {
  it('is elected after about 205 ms, and in 99 % of runs within 450 ms', { tags: 'slow' }, () => {
    const times = seeds
      .map((seed) => new TestRun({ seed, settings: { latency: [5, 20] } }).untilLeader().world.time)
      .toSorted((a, b) => a - b);
    // The median of the earliest of three timeouts from 150–300 ms is 181 ms; a round trip is added to it.
    expect(times[500]).toBeGreaterThan(195);
    expect(times[500]).toBeLessThan(215);
    expect(times[990]).toBeGreaterThan(300);
    expect(times[990]).toBeLessThan(450);
  });

  it.each([1, 2, 3, 4, 5, 7, 9])('is elected and followed in a cluster of %i', (nodes) => {
    const run = new TestRun({ seed: 6, nodes }).untilLeader(5000).pass(500);
    const followers = run.others.map((id) => run.node(id));
    expect(followers.every(({ leaderId }) => leaderId === run.leader)).toBe(true);
    expect(followers.every((node) => roleOf(node) === 'follower')).toBe(true);
  });

  it('prevents further elections for ten seconds without faults', { tags: 'slow' }, () => {
    for (const seed of seeds.slice(0, 20)) {
      const run = new TestRun({ seed, nodes: 3 + 2 * (seed % 2) }).untilLeader().pass(200);
      const before = run.factsOfKind('election-started').length;
      run.pass(10_000);
      expect(run.factsOfKind('election-started').length).toBe(before);
      expect(run.factsOfKind('became-leader')).toHaveLength(1);
    }
  });
});

describe('a healthy leader with 1 % of the messages lost', { tags: 'slow' }, () => {
  it('is deposed about 0.7 times in 10 s, as one lost heartbeat can be enough', () => {
    // In 10 s, 200 heartbeats are sent, and 2 get lost. A third of the timeouts from 150–300 ms then expire before the
    // next one arrives, after 200 ms.
    const settings = { latency: [5, 20], loss: 0.01 } as const;
    const elections = seeds.slice(0, 100).map((seed) => {
      const run = new TestRun({ seed, settings }).untilLeader().pass(100);
      const before = run.factsOfKind('election-started').length;
      return run.pass(10_000).factsOfKind('election-started').length - before;
    });
    const mean = elections.reduce((sum, count) => sum + count) / elections.length;
    expect(mean).toBeGreaterThan(0.4);
    expect(mean).toBeLessThan(1.1);
  });
});

describe('an election', () => {
  it('replaces a crashed leader within a second, in a higher term', () => {
    const run = new TestRun({ seed: 3 }).untilLeader().pass(500);
    const { leader } = run;
    const { currentTerm } = run.node(leader);
    const { time } = run.world;
    run.do({ do: 'kill', node: leader });
    run.untilLeader(2000);
    expect(run.leader).not.toBe(leader);
    expect(run.node(run.leader).currentTerm).toBeGreaterThan(currentTerm);
    expect(run.world.time - time).toBeLessThan(1000);
  });

  it('is repeated in ever higher terms without a majority', () => {
    const run = new TestRun({ seed: 3 });
    run.do({ do: 'kill', node: 'S1' });
    run.do({ do: 'kill', node: 'S2' });
    run.pass(3000);
    expect(run.factsOfKind('became-leader')).toEqual([]);
    expect(roleOf(run.node('S3'))).toBe('candidate');
    expect(run.node('S3').currentTerm).toBeGreaterThanOrEqual(10);
    // The retries of an election stay in its term (§5.1).
    expect(run.factsOfKind('votes-requested-again').length).toBeGreaterThan(3);
  });

  it('ends in a split vote when all nodes time out together, and a later one succeeds (§5.2)', () => {
    const run = new TestRun({ seed: 5 }).pass(100);
    for (const node of ['S1', 'S2', 'S3']) run.do({ do: 'time-out', node });
    run.untilLeader();
    const inTerm1 = run.factsOfKind('vote-refused').filter(({ term }) => term === 1);
    expect(inTerm1).toHaveLength(6);
    for (const { reason } of inTerm1) expect(reason).toBe('already-voted');
    expect(run.factsOfKind('became-leader')).toHaveLength(1);
    expect(run.factsOfKind('became-leader')[0]?.term).toBeGreaterThan(1);
    expect(
      run.factsOfKind('election-started').filter(({ rule }) => rule === 'candidates-4'),
    ).not.toEqual([]);
  });

  it('succeeds in the same term when lost requests are retried (§5.1)', () => {
    const run = new TestRun({ seed: 5, settings: { electionTimeout: [900, 1000] } }).pass(100);
    run.do({ do: 'time-out', node: 'S1' });
    for (const { id } of run.world.exchanges) run.do({ do: 'drop', exchange: id });
    run.untilLeader(400);
    expect(run.factsOfKind('votes-requested-again')).toMatchObject([
      { node: 'S1', from: ['S2', 'S3'] },
    ]);
    expect(run.factsOfKind('became-leader')).toMatchObject([{ node: 'S1', term: 1 }]);
  });

  it('deposes a leader that comes back from a minority', () => {
    const run = new TestRun({ seed: 9, nodes: 5 }).untilLeader().pass(200);
    const { leader } = run;
    const [companion = '', ...rest] = run.others;
    run.setLinksBetween('cut', [leader, companion], rest);
    run.pass(1500);
    expect(roleOf(run.node(leader))).toBe('leader');
    expect(run.leader).not.toBe(leader);
    run.setLinksBetween('heal', [leader, companion], rest);
    run.pass(300);
    expect(roleOf(run.node(leader))).toBe('follower');
    expect(run.node(leader).leaderId).toBe(run.leader);
    expect(
      run
        .factsOfKind('term-adopted')
        .some(({ node, role }) => node === leader && role === 'leader'),
    ).toBe(true);
  });

  it('keeps changing the leader in a partial mesh, in rising terms', () => {
    const run = new TestRun({ seed: 2, nodes: 5 });
    for (const [a, b] of [
      ['S4', 'S1'],
      ['S4', 'S3'],
      ['S4', 'S5'],
      ['S5', 'S1'],
      ['S5', 'S2'],
    ] as const) {
      run.setLinksBetween('cut', [a], [b]);
    }
    run.pass(10_000);
    const terms = run.factsOfKind('became-leader').map(({ term }) => term);
    expect(terms.length).toBeGreaterThan(3);
    expect(terms).toEqual(terms.toSorted((a, b) => a - b));
  });

  it('does not start while a leader can send but not receive, although nothing commits', () => {
    const run = new TestRun({ seed: 2 }).untilLeader().pass(200);
    const { leader } = run;
    for (const from of run.others) run.do({ do: 'cut', from, to: leader });
    run.do({ do: 'request', to: leader, command: 'SET x = 1' });
    run.pass(5000);
    expect(run.leader).toBe(leader);
    expect(run.factsOfKind('became-leader')).toHaveLength(1);
    for (const { node } of run.world.servers) {
      expect(node.log.length).toBe(1);
      expect(node.commitIndex).toBe(0);
    }
  });
});

describe('two votes in one term (memory-only)', () => {
  it('are cast by a node that restarts, and violate Election Safety (§5.2)', () => {
    const run = new TestRun({ seed: 1, preset: 'memory-only' }).pass(50);
    run.do({ do: 'time-out', node: 'S1' });
    run.do({ do: 'time-out', node: 'S2' });
    run.setLinksBetween('cut', ['S1'], ['S2']);
    const late = run.world.exchanges.find(({ from, to }) => from === 'S2' && to === 'S3');
    run.do({ do: 'delay', exchange: late?.id ?? 0, by: 60 });
    run.untilLeader();
    run.do({ do: 'kill', node: 'S3' });
    run.do({ do: 'restart', node: 'S3' });
    run.pass(150);
    expect(run.factsOfKind('became-leader')).toMatchObject([
      { node: 'S1', term: 1 },
      { node: 'S2', term: 1 },
    ]);
    expect(run.safety.violations).toMatchObject([
      { property: 'election-safety', nodes: ['S1', 'S2'], term: 1 },
    ]);
  });
});
