import { describe, expect, it } from 'vitest';
import type { Snapshot } from '../../../src/core/raft/log.js';
import type { RaftNode } from '../../../src/core/raft/node.js';
import { stateInSnapshot } from '../../../src/core/server/state-machine-state.js';
import { commitAdds, ledByS1 } from '../../support/led-cluster.js';
import {
  appendEntries,
  appendReply,
  entriesFrom,
  findFact,
  FRESH_TIMER,
  leaderWith,
  logOf,
  nodeWith,
  OLD_TIMER,
  stepNode,
  termsOf,
} from '../../support/nodes.js';

const snapshotUpTo = (lastIncludedIndex: number, lastIncludedTerm: number): Snapshot => ({
  lastIncludedIndex,
  lastIncludedTerm,
  lastConfig: null,
  data: null,
});

const cluster = (snapshotAfter: number) =>
  ledByS1({ capabilities: ['snapshots'], settings: { snapshotAfter } });

function installSnapshot(node: Partial<RaftNode>, snapshot: Snapshot, term = 3) {
  const body = { term, leaderId: 'S2', ...snapshot };
  return stepNode(nodeWith({ currentTerm: 3, ...node }), {
    kind: 'request',
    path: '/install_snapshot',
    body,
  });
}

describe('a log with a snapshot', () => {
  const fullLog = logOf(1, 1, 2, 3);
  const log = fullLog.withSnapshot(snapshotUpTo(2, 1));

  it('keeps its indexes, and drops the compacted entries', () => {
    expect([log.start, log.length, log.at(3), log.slice(1, 3), log.slice(1, 1)]).toEqual([
      2,
      4,
      fullLog.at(3),
      [fullLog.at(3)],
      [],
    ]);
    expect(() => log.at(2)).toThrow(RangeError);
    expect(log.truncate(0).length).toBe(2);
  });

  it('extends only the log from which it was compacted', () => {
    expect([fullLog, logOf(1, 1, 1), logOf(1, 1, 2, 3, 3)].map((one) => log.extends(one))).toEqual([
      true,
      false,
      false,
    ]);
  });

  it('accepts an AppendEntries that starts inside the snapshot', () => {
    const node = nodeWith({ currentTerm: 3, log });
    const long = stepNode(node, appendEntries({ term: 3, entries: entriesFrom(1, 1, 1, 2, 3, 3) }));
    expect([termsOf(long.node.log), long.reply]).toEqual([
      [2, 3, 3],
      { term: 3, success: true, matchIndex: 5 },
    ]);
    const short = stepNode(node, appendEntries({ term: 3, entries: entriesFrom(1, 1) }));
    expect(short.node.log).toBe(log);
    expect(short.reply).toMatchObject({ success: true, matchIndex: 1 });
  });
});

describe('InstallSnapshot (Figure 13)', () => {
  const log = logOf(1, 1, 2, 2);

  it('keeps the entries after the snapshot when its last entry matches', () => {
    const result = installSnapshot({ log }, snapshotUpTo(3, 2));
    expect(findFact(result, 'snapshot-installed')).toMatchObject({ kept: 1, discarded: 3 });
    expect(result.node).toMatchObject({ commitIndex: 3, lastApplied: 3, log: { length: 4 } });
  });

  it('deletes a log that conflicts with it', () => {
    expect(
      findFact(installSnapshot({ log }, snapshotUpTo(3, 3)), 'snapshot-installed'),
    ).toMatchObject({
      kept: 0,
      discarded: 4,
    });
  });

  it('only resets the timer if it has nothing new', () => {
    const { node, facts } = installSnapshot({ log, commitIndex: 3 }, snapshotUpTo(3, 2));
    expect([node.log.start, node.electionTimer, facts.at(-1)?.kind]).toEqual([
      0,
      FRESH_TIMER,
      'snapshot-ignored',
    ]);
  });

  it('changes nothing if it is from an old term', () => {
    const { node, reply, facts } = installSnapshot({ log }, snapshotUpTo(3, 2), 2);
    expect([node.log.start, node.electionTimer, reply, facts[0]?.kind]).toEqual([
      0,
      OLD_TIMER,
      { term: 3 },
      'snapshot-refused',
    ]);
  });
});

it('a leader ignores the rejection of a heartbeat that overtook its snapshot', () => {
  const snapshot = snapshotUpTo(2, 1);
  const leader = leaderWith(
    { log: logOf(1, 1).withSnapshot(snapshot), commitIndex: 2 },
    { next: { S2: 1 } },
  );
  const request = { term: 1, leaderId: 'S1', ...snapshot };
  const { node } = stepNode(leader, {
    kind: 'reply',
    from: 'S2',
    path: '/install_snapshot',
    request,
    sentAt: 900,
    body: { term: 1 },
  });
  const late = stepNode(
    node,
    appendReply('S2', { term: 1, success: false }, { prevLogIndex: 2 }, 950),
  );
  expect([late.node.leadership?.nextIndex['S2'], late.sends]).toEqual([3, []]);
});

describe('a cluster with snapshots', () => {
  it('compacts each log at its own time', () => {
    const result = commitAdds(cluster(5), 7).factsOfKind('snapshot-taken');
    expect(result.map(({ node, lastIncludedIndex }) => `${node} ${lastIncludedIndex}`)).toEqual([
      'S1 5',
      'S2 5',
      'S3 5',
    ]);
    expect(result[0]!.at).toBeLessThan(result[1]!.at);
  });

  it('refuses to compact entries that are not applied, or are compacted already', () => {
    const run = commitAdds(cluster(0), 5).pass(200);
    expect(run.do({ do: 'compact', node: 'S2', index: 6 })).toMatchObject([
      { reason: 'not-applied' },
    ]);
    run.do({ do: 'compact', node: 'S2', index: 3 });
    expect(run.do({ do: 'compact', node: 'S2', index: 3 })).toMatchObject([
      { reason: 'nothing-to-compact' },
    ]);
  });

  it('saves the state at the chosen index, and restarts from it', () => {
    const run = commitAdds(cluster(0), 5).pass(200);
    run.do({ do: 'compact', node: 'S2', index: 3 });
    expect(stateInSnapshot(run.node('S2').log.snapshot).machine).toEqual({ x: '3' });
    run.do({ do: 'kill', node: 'S2' });
    run.do({ do: 'restart', node: 'S2' });
    expect(run.server('S2')).toMatchObject({ machine: { x: '3' }, node: { lastApplied: 3 } });
    expect(run.pass(200).server('S2').machine).toEqual({ x: '5' });
  });

  it('sends one snapshot to a follower that returns, even over a slow link', () => {
    const run = cluster(10);
    run.do({ do: 'kill', node: 'S3' });
    run.do({ do: 'link', from: 'S1', to: 'S3', latency: [200, 200], loss: null });
    commitAdds(run, 32).pass(1000).do({ do: 'restart', node: 'S3' });
    expect(run.pass(1500).factsOfKind('snapshot-sent')).toMatchObject([
      { follower: 'S3', lastIncludedIndex: 30 },
    ]);
    expect(run.factsOfKind('snapshot-acknowledged')).toMatchObject([{ before: 0, matchIndex: 30 }]);
    expect(run.server('S3').machine).toEqual({ x: '32' });
  });
});
