import { describe, expect, it } from 'vitest';
import type { RaftNode } from '../../../src/core/raft/node.js';
import { Log } from '../../../src/core/raft/log.js';
import {
  EMPTY_SAFETY_CHECKER_STATE,
  checkSafety,
  PAPER_SAFETY_PROPERTIES,
  type SafetyViolation,
} from '../../../src/core/safety/check-safety.js';
import { worldWithNodes } from '../../support/manual-cluster.js';
import { entryAt, leaderWith, logOf, nodeWith } from '../../support/nodes.js';

const s1 = (changes: Partial<RaftNode> = {}) => nodeWith({ id: 'S1', ...changes });
const s2 = (changes: Partial<RaftNode> = {}) => nodeWith({ id: 'S2', ...changes });
const leader = (id: string, changes: Partial<RaftNode> = {}) => leaderWith({ id, ...changes });

const applied = (make: typeof s1, term: number) =>
  make({ currentTerm: 9, log: logOf(term), commitIndex: 1, lastApplied: 1 });

/** The violations in a series of hand-made worlds, each given by its nodes. */
function violations(...moments: readonly (readonly RaftNode[])[]): readonly SafetyViolation[] {
  const worlds = moments.map((nodes, i) => ({
    ...worldWithNodes(...nodes),
    time: i * 10,
    events: i,
  }));
  return worlds.reduce(
    (state, world, i) => (i === 0 ? state : checkSafety(state, worlds[i - 1]!, world)),
    EMPTY_SAFETY_CHECKER_STATE,
  ).violations;
}

describe('the five properties (Figure 3)', () => {
  it('are all listed', () => {
    expect(PAPER_SAFETY_PROPERTIES).toHaveLength(5);
  });

  describe('Election Safety (§5.2)', () => {
    it('is broken by two leaders of one term at one time', () => {
      const found = violations([s1(), s2()], [leader('S1'), s2()], [leader('S1'), leader('S2')]);
      expect(found).toEqual([
        {
          property: 'election-safety',
          at: 20,
          event: 2,
          nodes: ['S1', 'S2'],
          term: 1,
          index: null,
        },
      ]);
    });

    it('is broken by two leaders of one term one after the other', () => {
      const found = violations(
        [s1(), s2()],
        [leader('S1'), s2()],
        [s1(), s2()],
        [s1(), leader('S2')],
      );
      expect(found.map(({ property }) => property)).toEqual(['election-safety']);
    });

    it('holds for leaders of different terms at one time', () => {
      const both = [leader('S1', { currentTerm: 1 }), leader('S2', { currentTerm: 2 })];
      expect(violations([s1(), s2()], [leader('S1'), s2()], both)).toEqual([]);
    });
  });

  describe('Leader Append-Only (§5.3)', () => {
    const before = leader('S1', { currentTerm: 2, log: logOf(1, 2) });

    it.each([
      ['deletes', logOf(1)],
      ['overwrites', logOf(1, 1)],
    ])('is broken by a leader that %s an entry of its log', (_, log) => {
      const found = violations([before], [{ ...before, log }]);
      expect(found).toContainEqual({
        property: 'leader-append-only',
        at: 10,
        event: 1,
        nodes: ['S1'],
        term: 2,
        index: 2,
      });
    });

    it('holds for a leader that appends, and for a follower that deletes', () => {
      expect(violations([before], [{ ...before, log: before.log.append(entryAt(3, 2)) }])).toEqual(
        [],
      );
      expect(violations([before], [s1({ currentTerm: 3, log: logOf(1) })])).toEqual([]);
    });
  });

  describe('Log Matching (§5.3)', () => {
    it('is broken by two commands of one index and term', () => {
      const other = Log.of([{ term: 1, command: 'SET x = other' }]);
      const found = violations(
        [s1(), s2()],
        [s1({ log: logOf(1) }), s2()],
        [s1({ log: logOf(1) }), s2({ log: other })],
      );
      expect(found).toEqual([
        { property: 'log-matching', at: 20, event: 2, nodes: ['S1', 'S2'], term: 1, index: 1 },
      ]);
    });

    it('is broken by a second command of one index and term after the first was lost', () => {
      const other = Log.of([{ term: 1, command: 'SET x = other' }]);
      const found = violations(
        [s1(), s2()],
        [s1({ log: logOf(1) }), s2()],
        [s1(), s2({ log: other })],
      );
      const violation = { at: 20, event: 2, nodes: ['S1', 'S2'], term: 1, index: 1 };
      expect(found).toEqual([
        { property: 'log-matching', ...violation, earlierLog: { previousTerms: null } },
      ]);
    });

    it('is broken by the same entry after different previous entries', () => {
      const found = violations(
        [s1(), s2()],
        [s1({ log: logOf(1, 3) }), s2()],
        [s1({ log: logOf(1, 3) }), s2({ log: logOf(2, 3) })],
      );
      expect(found).toMatchObject([{ property: 'log-matching', term: 3, index: 2 }]);
    });

    it('holds for different terms at an index, and for one log being shorter', () => {
      const logs = [s1({ log: logOf(1, 1, 1) }), s2({ log: logOf(1, 2) })];
      expect(violations([s1(), s2()], logs)).toEqual([]);
    });
  });

  describe('Leader Completeness (§5.4)', () => {
    const committing = leader('S1', { currentTerm: 1, log: logOf(1) });
    const committed = { ...committing, commitIndex: 1 };

    it('is broken by a later leader that lacks a committed entry', () => {
      const later = leader('S2', { currentTerm: 2 });
      const found = violations(
        [s1(), s2()],
        [committing, s2()],
        [committed, s2()],
        [committed, later],
      );
      expect(found).toEqual([
        {
          property: 'leader-completeness',
          at: 30,
          event: 3,
          nodes: ['S1', 'S2'],
          term: 2,
          index: 1,
        },
      ]);
    });

    it('is broken by a later leader that has another entry in its place', () => {
      const later = leader('S2', { currentTerm: 3, log: logOf(2, 3) });
      const found = violations(
        [s1(), s2()],
        [committing, s2()],
        [committed, s2()],
        [committed, later],
      );
      expect(found).toMatchObject([{ property: 'leader-completeness', term: 3, index: 1 }]);
    });

    it('is broken when an entry is committed that an existing later leader lacks', () => {
      const later = leader('S2', { currentTerm: 2 });
      const found = violations(
        [s1(), s2()],
        [committing, s2()],
        [committing, later],
        [committed, later],
      );
      expect(found).toMatchObject([
        { property: 'leader-completeness', nodes: ['S1', 'S2'], term: 2, index: 1 },
      ]);
    });

    it('uses the right indexes for entries that were committed before the check began', () => {
      // S1 is first seen as a follower that knows two commits, and leads when it commits a third entry.
      const known = s1({ currentTerm: 1, log: logOf(1, 1, 2), commitIndex: 2 });
      const leads = leader('S1', { currentTerm: 2, log: logOf(1, 1, 2), commitIndex: 2 });
      const commits = { ...leads, commitIndex: 3 };
      const next = (...terms: number[]) => leader('S2', { currentTerm: 3, log: logOf(...terms) });
      const found = (later: RaftNode) =>
        violations([s1(), s2()], [known, s2()], [leads, s2()], [commits, s2()], [commits, later]);
      expect(found(next(1, 1, 2))).toEqual([]);
      expect(found(next(1, 1))).toMatchObject([{ property: 'leader-completeness', index: 3 }]);
    });

    it('holds if later leaders have the entry, even if an earlier one does not', () => {
      const later = leader('S2', { currentTerm: 2, log: logOf(1, 2) });
      expect(
        violations([s1(), s2()], [committing, s2()], [committed, s2()], [committed, later]),
      ).toEqual([]);
      const five = leader('S1', { currentTerm: 5, log: logOf(5) });
      const earlier = leader('S2', { currentTerm: 4 });
      expect(
        violations([five, s2()], [{ ...five, commitIndex: 1 }, s2()], [five, earlier]),
      ).toEqual([]);
    });
  });

  describe('State Machine Safety (§5.4.3)', () => {
    it('is broken by different entries applied at one index', () => {
      const found = violations(
        [s1(), s2()],
        [applied(s1, 1), s2()],
        [applied(s1, 1), applied(s2, 2)],
      );
      expect(found).toEqual([
        {
          property: 'state-machine-safety',
          at: 20,
          event: 2,
          nodes: ['S1', 'S2'],
          term: 2,
          index: 1,
        },
      ]);
    });

    it('is broken by a node that applies an entry that it does not have', () => {
      const nothing = s2({ commitIndex: 1, lastApplied: 1 });
      const found = violations([s1(), s2()], [applied(s1, 1), s2()], [applied(s1, 1), nothing]);
      expect(found).toMatchObject([
        { property: 'state-machine-safety', nodes: ['S1', 'S2'], index: 1 },
      ]);
    });

    it('is broken by a log that differs only before the last applied entry', () => {
      const log = logOf(1, 1, 2);
      const other = Log.of([entryAt(1, 3), ...log.slice(2)]);
      const restarted = s1({ currentTerm: 9, log });
      const again = { ...restarted, commitIndex: 3, lastApplied: 3 };
      const found = violations(
        [restarted, s2({ log: other })],
        [again, s2({ log: other })],
        [restarted, s2({ log: other })],
        [again, s2({ log: other })],
        [again, s2({ log: other, commitIndex: 3, lastApplied: 3 })],
      );
      expect(found).toMatchObject([
        { property: 'state-machine-safety', nodes: ['S1', 'S2'], index: 1 },
      ]);
    });

    it('holds when nodes apply the same entries, also again after a restart', () => {
      const restarted = s1({ currentTerm: 9, log: logOf(1) });
      expect(
        violations(
          [s1(), s2()],
          [applied(s1, 1), s2()],
          [restarted, applied(s2, 1)],
          [applied(s1, 1), applied(s2, 1)],
        ),
      ).toEqual([]);
    });
  });
});
