import { describe, expect, it } from 'vitest';
import { diffLogs } from '../../../src/core/raft/diff-logs.js';
import { isSameEntry, Log } from '../../../src/core/raft/log.js';
import { firstIndexToSend } from '../../../src/core/raft/send-entries.js';
import { entriesFrom, leaderWith, logOf, nodeWith, stepNode } from '../../support/nodes.js';

const SNAPSHOT = { lastIncludedIndex: 2, lastIncludedTerm: 1, lastConfig: null, data: {} };

describe('An entry', () => {
  const entry = { term: 1, command: 'ADD x 1', session: { client: 'C1', sequence: 1 } };

  it('is the same as its copy', () => {
    expect(isSameEntry(entry, structuredClone(entry))).toBe(true);
  });

  it.each([
    { term: 2 },
    { command: 'ADD x 2' },
    { session: { client: 'C2', sequence: 1 } },
    { session: { client: 'C1', sequence: 2 } },
  ])('differs from one with %j', (changes) => {
    expect(isSameEntry(entry, { ...entry, ...changes })).toBe(false);
  });
});

describe('The difference between two logs', () => {
  it.each([
    [[1, 1], [1, 2], { from: 2, stored: 1, deletedTo: 2 }],
    [[1, 1, 1], [1], { from: 2, stored: 0, deletedTo: 3 }],
    [[1, 1, 3], [1, 2, 3, 3], { from: 2, stored: 2, deletedTo: 2 }],
    [[1, 1, 1], [2, 2, 2], { from: 1, stored: 3, deletedTo: 3 }],
  ])('%j and %j is %j', (before, after, change) => {
    expect(diffLogs(logOf(...before), logOf(...after), 0)).toEqual(change);
  });

  it('leaves out what a snapshot in either log has replaced', () => {
    const [whole, compacted] = [logOf(1, 1, 1), Log.of(entriesFrom(3, 2), SNAPSHOT)];
    expect(diffLogs(whole, compacted, 0)).toEqual({ from: 3, stored: 1, deletedTo: 3 });
    expect(diffLogs(compacted, whole, 0)).toEqual({ from: 3, stored: 1, deletedTo: 3 });
  });
});

describe('Sending only some entries', () => {
  const log = Log.of(entriesFrom(3, 1, 1), SNAPSHOT);

  it.each([
    [3, 3, 3],
    [4, 3, null],
    [3, 5, null],
    [2, 3, null],
  ])('with nextIndex %i up to index %i starts at %j', (next, upTo, first) => {
    expect(firstIndexToSend(leaderWith({ log }, { next: { S2: next } }), 'S2', upTo)).toBe(first);
  });

  it('remembers them as in flight', () => {
    const leader = leaderWith({ log }, { next: { S2: 3 } });
    const { node } = stepNode(leader, { kind: 'send', to: 'S2', upTo: 3 });
    expect(node.leadership?.sent).toMatchObject({ S2: { upTo: 3 } });
  });

  it('sends nothing from a follower, or to a follower that has them', () => {
    for (const node of [nodeWith({ log }), leaderWith({ log })])
      expect(stepNode(node, { kind: 'send', to: 'S2', upTo: 3 }).sends).toEqual([]);
  });
});
