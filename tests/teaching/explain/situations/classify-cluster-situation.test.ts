import { describe, expect, it } from 'vitest';
import { classifySituation } from '../../../../src/teaching/explain/situations/classify-cluster-situation.js';
import { CURRENT_LEADER_ALIAS } from '../../../../src/core/simulation/command.js';
import { findLeader } from '../../../../src/core/simulation/world.js';
import { neverReachedServer } from '../../../../src/external/observed/unreachable-servers.js';
import { TestRun } from '../../../support/test-run.js';

const runWithLeader = (nodes = 3) => new TestRun({ seed: 1, nodes }).untilLeader().pass(150);

describe('The situation of a cluster', () => {
  it('is not-begun before the first election', () => {
    expect(classifySituation(new TestRun({ seed: 1, nodes: 5 }).world)).toEqual({
      kind: 'not-begun',
      nodes: 5,
    });
  });

  it('names a leader that was never reached, until its followers have moved to a later term', () => {
    const run = runWithLeader();
    const leader = findLeader(run.world)?.id ?? '';
    const followers = run.world.servers.map(({ id }) => id).filter((id) => id !== leader);
    const situation = () =>
      classifySituation({
        ...run.world,
        servers: run.world.servers.map((server) =>
          server.id === leader ? neverReachedServer(leader, followers) : server,
        ),
      });
    expect(situation()).toEqual({ kind: 'unseen-leader', leader, term: 1, followers });
    run.do({ do: 'time-out', node: followers[0] ?? '' });
    expect(situation()).toMatchObject({ kind: 'campaign', term: 2 });
  });

  it('is a campaign while a candidate can still win', () => {
    const run = new TestRun({ seed: 1 }).pass(20);
    run.do({ do: 'time-out', node: 'S2' });
    expect(classifySituation(run.world)).toEqual({
      kind: 'campaign',
      candidates: ['S2'],
      term: 1,
      needed: 2,
      nodes: 3,
    });
  });

  it('is no-leader when the term’s winner has crashed and another candidate remains, as in Figure 8', () => {
    const run = new TestRun({ seed: 1, nodes: 5 }).pass(20);
    run.do({ do: 'partition', groups: [['S1'], ['S2', 'S3', 'S4', 'S5']] });
    run.do({ do: 'time-out', node: 'S5' });
    run.until(({ world }) => world.servers[4]?.node.leadership !== null);
    run.do({ do: 'kill', node: 'S5' });
    run.do({ do: 'time-out', node: 'S1' });
    expect(run.node('S1').candidacy).not.toBeNull();
    expect(classifySituation(run.world)).toEqual({ kind: 'no-leader' });
  });

  it('is a campaign while a voter can still decide between two candidates', () => {
    const run = new TestRun({ seed: 1 }).pass(20);
    run.do({ do: 'time-out', node: 'S2' });
    run.do({ do: 'time-out', node: 'S3' });
    expect(classifySituation(run.world)).toMatchObject({ kind: 'campaign', term: 1 });
  });

  it('is disconnected when two of four nodes have two votes each, and cannot reach each other', () => {
    const run = new TestRun({ seed: 1, nodes: 4, settings: { electionTimeout: [900, 1000] } }).pass(
      20,
    );
    run.do({ do: 'time-out', node: 'S1' });
    run.do({ do: 'time-out', node: 'S2' });
    run.setLinksBetween('cut', ['S1', 'S3'], ['S2', 'S4']);
    run.pass(100);
    expect(classifySituation(run.world)).toEqual({ kind: 'disconnected', needed: 3, nodes: 4 });
  });

  it('is steady when the leader has committed its whole log', () => {
    const run = runWithLeader();
    expect(classifySituation(run.world)).toEqual({
      kind: 'steady',
      leader: run.leader,
      term: 1,
      nodes: 3,
    });
  });

  it('is unheard when the leader is cut off from a majority, or frozen', () => {
    const run = runWithLeader(5);
    const { leader } = run;
    const [one = '', other = ''] = run.others;
    const unheard = { kind: 'unheard', leader, term: 1, nodes: 5 };
    run.do({ do: 'partition', groups: [[leader, one]] });
    expect(classifySituation(run.world)).toEqual({ ...unheard, reached: 2 });
    run.do({ do: 'heal-all' });
    run.do({ do: 'freeze', node: leader });
    expect(classifySituation(run.world)).toEqual({ ...unheard, reached: 0 });
    run.do({ do: 'thaw', node: leader });
    run.do({ do: 'cut', from: leader, to: one });
    run.do({ do: 'cut', from: other, to: leader });
    expect(classifySituation(run.world)).toMatchObject({ kind: 'steady' });
  });

  it('is replicating, with the count of copies, while an entry waits for a majority (§5.3)', () => {
    const run = runWithLeader(5);
    run.do({ do: 'request', to: CURRENT_LEADER_ALIAS, command: 'SET x = 1' });
    run.do({ do: 'request', to: CURRENT_LEADER_ALIAS, command: 'SET x = 2' });
    const entry = {
      kind: 'replicating',
      index: 1,
      leader: run.leader,
      command: 'SET x = 1',
      needed: 3,
      nodes: 5,
    };
    expect(classifySituation(run.world)).toEqual({ ...entry, copies: 1 });
    run.until(() =>
      run.factsOfKind('append-acknowledged').some(({ matchIndex }) => matchIndex >= 1),
    );
    expect(classifySituation(run.world)).toEqual({ ...entry, copies: 2 });
    run.pass(100);
    expect(classifySituation(run.world)).toMatchObject({ kind: 'steady' });
  });

  it('is withheld when a majority has an entry from an earlier term (§5.4.2)', () => {
    const log = ['SET x = 1', 'SET x = 2'].map((command) => ({ term: 1, command }));
    const disk = { currentTerm: 1, votedFor: null, log };
    const run = new TestRun({ seed: 1, disks: [disk, disk] }).untilLeader().pass(150);
    expect(classifySituation(run.world)).toEqual({
      kind: 'withheld',
      index: 2,
      isOnMajority: true,
      command: 'SET x = 2',
      entryTerm: 1,
      leader: run.leader,
      term: 2,
      isCommitted: false,
    });
  });

  it('is no-leader after the leader crashes and before any timeout', () => {
    const run = runWithLeader();
    run.do({ do: 'kill', node: run.leader });
    expect(classifySituation(run.world)).toEqual({ kind: 'no-leader' });
  });

  it('is no-majority when too few nodes are running', () => {
    const run = runWithLeader();
    for (const node of run.others) run.do({ do: 'kill', node });
    expect(classifySituation(run.world)).toEqual({ kind: 'no-majority', up: 1, needed: 2 });
  });
});
