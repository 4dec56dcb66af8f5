import { describe, expect, it } from 'vitest';
import type { Fact, FactOfKind } from '../../../src/core/simulation/facts.js';
import { createWorld } from '../../../src/core/simulation/world.js';
import { findRestraints } from '../../../src/teaching/explain/restraints.js';

/** Finds the restraints of an event in term 3, after which S1 and S2 have these terms in their logs, and S3 is down. */
function restraintsOf(facts: readonly object[], commitIndex: number, terms = [1, 1, 2, 3]) {
  const log = terms.map((term) => ({ term, command: 'SET x = 1' }));
  const disk = { currentTerm: 3, votedFor: null, log };
  const world = createWorld({ seed: 1, disks: [disk, disk, disk] });
  return findRestraints({
    ...world,
    event: { ...world.event, facts: facts as Fact[] },
    servers: world.servers.map((server) => ({
      ...server,
      status: server.id === 'S3' ? 'down' : 'up',
      node: { ...server.node, commitIndex },
    })),
  });
}

const limited = (leaderCommit: number, unproven: number) => ({
  kind: 'commit-limited',
  node: 'S2',
  leaderCommit,
  end: 2,
  unproven,
});
const commitKept = (commitIndex: number) => ({ kind: 'commit-kept', node: 'S2', commitIndex });

describe('A follower with four entries, after a request with entry 2,', () => {
  type Change = Partial<FactOfKind<'append-accepted'>>;
  const accepted = {
    kind: 'append-accepted',
    node: 'S2',
    leader: 'S1',
    prevLogIndex: 1,
    entries: 1,
    stored: 0,
  };
  const heartbeat = { prevLogIndex: 2, entries: 0 };

  it.each<[string, Change, number, object]>([
    ['commits only what is proven', { leaderCommit: 3 }, 2, limited(3, 1)],
    ['counts as unproven only entries that it has', { leaderCommit: 9 }, 2, limited(9, 2)],
    [
      'keeps its later entries',
      { kept: 4 },
      0,
      { kind: 'entries-kept', node: 'S2', first: 3, last: 4 },
    ],
    ['keeps a commitIndex beyond the request', { leaderCommit: 4 }, 3, commitKept(3)],
    ['keeps a commitIndex above leaderCommit', { leaderCommit: 1 }, 2, commitKept(2)],
    ['keeps its commitIndex if the request begins the log', { prevLogIndex: 0 }, 3, commitKept(3)],
  ])('%s', (_, change, commitIndex, restraint) => {
    expect(restraintsOf([{ ...accepted, ...change }], commitIndex)).toEqual([restraint]);
  });

  it.each<[string, Change, number]>([
    ['its commitIndex is beyond it', heartbeat, 3],
    ['it has a lower leaderCommit', { ...heartbeat, leaderCommit: 1 }, 2],
  ])('keeps its entries and its commitIndex after a heartbeat if %s', (_, change, commitIndex) => {
    expect(restraintsOf([{ ...accepted, ...change }], commitIndex)).toEqual([
      { kind: 'entries-kept', node: 'S2', first: 3, last: 4 },
      commitKept(commitIndex),
    ]);
  });

  it.each<[string, Change, number]>([
    ['it commits the whole request', {}, 2],
    ['leaderCommit is the end of the request', { leaderCommit: 2 }, 2],
    ['it commits less than is proven', { leaderCommit: 3 }, 1],
    ['the request reaches the end of the leader’s log', { prevLogIndex: 3, kept: 5 }, 0],
    ['the leader is unknown', { leader: 'S9', kept: 4 }, 0],
    ['it stores the entry', { stored: 1, leaderCommit: 1 }, 2],
    ['it has a bug', { despite: 'no-match' }, 3],
    ['it has crashed', { node: 'S3' }, 3],
    ['it is unknown', { node: 'S9' }, 3],
    ['a real server compares nothing', { uncompared: true }, 3],
    ['a recording lacks prevLogIndex', { prevLogIndex: -1 }, 3],
  ])('shows no restraint when %s', (_, change, commitIndex) => {
    expect(restraintsOf([{ ...accepted, ...change }], commitIndex)).toEqual([]);
  });

  it('does not claim to keep a commitIndex that has just risen', () => {
    expect(restraintsOf([accepted, { kind: 'commit-learned' }], 3)).toEqual([]);
  });
});

describe('A leader, after a reply that confirms entry 3 from term 2,', () => {
  type Change = Partial<FactOfKind<'append-acknowledged'>>;
  const acknowledged = {
    kind: 'append-acknowledged',
    node: 'S1',
    follower: 'S2',
    matchIndex: 3,
    before: 2,
  };

  it('does not commit it', () => {
    expect(restraintsOf([acknowledged], 2)).toEqual([
      { kind: 'older-term', node: 'S1', index: 3, term: 2, currentTerm: 3 },
    ]);
  });

  it('keeps a higher matchIndex', () => {
    expect(restraintsOf([{ ...acknowledged, confirmed: 3, matchIndex: 4, before: 4 }], 0)).toEqual([
      { kind: 'match-kept', node: 'S1', follower: 'S2', confirmed: 3, matchIndex: 4 },
    ]);
  });

  it.each<[string, Change, number]>([
    ['it knew of the copy', { before: 3 }, 0],
    ['the entry is committed', {}, 3],
    ['the reply also confirms an entry of its own term', { matchIndex: 4 }, 0],
    ['the reply confirms more than it has', { matchIndex: 5 }, 0],
    ['it is unknown', { node: 'S9' }, 0],
  ])('shows no restraint when %s', (_, change, commitIndex) => {
    expect(restraintsOf([{ ...acknowledged, ...change }], commitIndex)).toEqual([]);
  });

  it('leaves the reply that completes a majority to its own fact', () => {
    expect(restraintsOf([acknowledged, { kind: 'commit-withheld' }], 0)).toEqual([]);
  });

  it('does not call the entry older if a recording lacks its term', () => {
    expect(restraintsOf([acknowledged], 0, [0, 0, 0])).toEqual([]);
  });

  it('shows no restraint for a snapshot', () => {
    expect(restraintsOf([{ ...acknowledged, kind: 'snapshot-acknowledged' }], 0)).toEqual([]);
  });
});
