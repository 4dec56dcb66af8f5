import { describe, expect, it } from 'vitest';
import { roleOf } from '../../../src/core/raft/node.js';
import { FIGURE_2_RULES, type Rules } from '../../../src/core/raft/rules.js';
import type { ManualCluster } from '../../support/manual-cluster.js';
import { FIGURE_8_IDS, playFigure8D, playFigure8ToC } from '../../support/figure-8.js';
import { termsOf } from '../../support/nodes.js';

/** Violates §5.4.2: commits entries from older terms by counting copies. */
const countsOldTerms: Rules = {
  ...FIGURE_2_RULES,
  leaderCommit: (commitIndex, matches, majority) =>
    Math.max(commitIndex, matches.toSorted((a, b) => b - a)[majority - 1] ?? 0),
};

const terms = (cluster: ManualCluster) => FIGURE_8_IDS.map((id) => termsOf(cluster.node(id).log));

describe('Figure 8 (§5.4.2)', () => {
  it('reaches (c): a majority has an entry from term 2, and the leader is in term 4', () => {
    const cluster = playFigure8ToC(FIGURE_2_RULES);
    expect(terms(cluster)).toEqual([[1, 2], [1, 2], [1, 2], [1], [1, 3]]);
    expect(cluster.node('S1').currentTerm).toBe(4);
    expect(roleOf(cluster.node('S1'))).toBe('leader');
  });

  it('does not commit that entry by counting replicas, so overwriting it in (d) is safe', () => {
    const cluster = playFigure8ToC(FIGURE_2_RULES);
    expect(cluster.node('S1').commitIndex).toBe(0);
    playFigure8D(cluster);
    expect(roleOf(cluster.node('S5'))).toBe('leader');
    cluster.command('S5', 'SET x = 5');
    cluster.deliverAllAmong('S2', 'S3', 'S4', 'S5');
    expect(termsOf(cluster.node('S2').log)).toEqual([1, 3, 5]);
    expect(cluster.node('S5').commitIndex).toBe(3);
    expect(cluster.brokenProperties).toEqual([]);
  });

  it('commits it together with an entry from term 4, after which S5 cannot win: (e)', () => {
    const cluster = playFigure8ToC(FIGURE_2_RULES);
    cluster.command('S1', 'SET x = 4');
    cluster.deliverAllAmong('S1', 'S2', 'S3');
    expect(cluster.node('S1').commitIndex).toBe(3);
    playFigure8D(cluster);
    expect(roleOf(cluster.node('S5'))).toBe('candidate');
    expect(cluster.brokenProperties).toEqual([]);
  });

  describe('when entries from older terms are committed by counting replicas', () => {
    it('commits the entry from term 2 in (c)', () => {
      const cluster = playFigure8ToC(countsOldTerms);
      expect(cluster.node('S1').commitIndex).toBe(2);
      expect(cluster.brokenProperties).toEqual([]);
    });

    it('breaks Leader Completeness with S5 as leader, in (d), and State Machine Safety after it', () => {
      const cluster = playFigure8ToC(countsOldTerms);
      playFigure8D(cluster);
      expect(roleOf(cluster.node('S5'))).toBe('leader');
      expect(cluster.safety.violations).toMatchObject([
        { property: 'leader-completeness', nodes: ['S1', 'S5'], term: 5, index: 2 },
        { property: 'state-machine-safety', nodes: ['S1', 'S5'], term: 3, index: 2 },
      ]);
    });
  });
});
