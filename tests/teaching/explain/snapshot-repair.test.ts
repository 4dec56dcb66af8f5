import { describe, expect, it } from 'vitest';
import type { Exchange } from '../../../src/core/simulation/exchange.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import {
  findNextIndexInSnapshot,
  isRejectedInSnapshot,
} from '../../../src/teaching/explain/snapshot-repair.js';
import { crash, playWithLeader, write } from '../../support/short-runs.js';

/** S1's snapshot ends with entry 2. S2 has both entries, and S3 only the first. */
const worldWithSnapshot = () =>
  playWithLeader([write(1), 25, crash('S3'), write(2), 25, { do: 'compact', node: 'S1' }], {
    capabilities: ['snapshots'],
  }).world;

describe('With a snapshot up to entry 2,', () => {
  it.each([
    ['no-entry', 0, false],
    ['no-entry', 1, true],
    ['other-term', 2, true],
    ['no-entry', 3, false],
    ['stale-term', 2, false],
  ])('a rejection (%s) at entry %i needs the snapshot: %s', (reason, prevLogIndex, isNeeded) => {
    const fact = { kind: 'append-refused', node: 'S3', leader: 'S1', reason, prevLogIndex } as Fact;
    expect(isRejectedInSnapshot(fact, worldWithSnapshot())).toBe(isNeeded);
  });

  it.each([
    ['a heartbeat to a follower that lacks entry 2', 'S1', 'S3', 2, 0, 2],
    ['a heartbeat to a follower that has entry 2', 'S1', 'S2', 2, 0, null],
    ['a heartbeat that checks a later entry', 'S1', 'S3', 3, 0, null],
    ['a request with an entry', 'S1', 'S3', 2, 1, null],
    ['a heartbeat from a server that no longer leads', 'S2', 'S3', 0, 0, null],
  ])('the note on nextIndex is right for %s', (_, from, to, prevLogIndex, count, nextIndex) => {
    const request = { prevLogIndex, entries: Array.from({ length: count }) };
    expect(
      findNextIndexInSnapshot({ from, to, request } as unknown as Exchange, worldWithSnapshot()),
    ).toBe(nextIndex);
  });
});
