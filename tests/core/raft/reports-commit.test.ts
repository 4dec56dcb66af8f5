import { describe, expect, it } from 'vitest';
import { withBug } from '../../../src/core/edits/bugs.js';
import { withEdits } from '../../../src/core/edits/with-edits.js';
import { withCapabilities } from '../../../src/core/raft/capabilities.js';
import { Log } from '../../../src/core/raft/log.js';
import type { RaftNode } from '../../../src/core/raft/node.js';
import { FIGURE_2_RULES } from '../../../src/core/raft/rules.js';
import { appendReply, findFact, leaderWith, logOf, stepNode } from '../../support/nodes.js';

/** S1 leads five servers in term 3. Only its last entry is from that term. */
const leader = (match: Record<string, number>, commitIndex = 0) =>
  leaderWith(
    { peers: ['S2', 'S3', 'S4', 'S5'], currentTerm: 3, log: logOf(1, 2, 3), commitIndex },
    { match },
  );

/** S2 confirms the entries up to an index. */
const confirm = (node: RaftNode, prevLogIndex: number, rules = FIGURE_2_RULES) =>
  stepNode(node, appendReply('S2', { term: 3, success: true }, { prevLogIndex }), { rules });

describe('a withheld commit (§5.4.2)', () => {
  it('is reported when a copy completes a majority for an entry from an earlier term', () => {
    const fact = findFact(confirm(leader({ S3: 2 }), 2), 'commit-withheld');
    expect(fact).toMatchObject({ index: 2, term: 2, currentTerm: 3, copies: 3, clusterSize: 5 });
  });

  it.each([
    ['there is no majority yet', leader({})],
    ['there was a majority before', leader({ S3: 2, S4: 2 })],
    ['the entry is already committed', leader({ S3: 2 }, 2)],
  ])('is not reported if %s', (_, node) => {
    expect(confirm(node, 2).facts).toMatchObject([{ kind: 'append-acknowledged' }]);
  });

  it('is not reported for an entry from the current term that an edited rule holds back', () => {
    const neverCommits = withEdits(FIGURE_2_RULES, { commit: 'false' });
    const { facts } = confirm(leader({ S3: 3 }), 3, neverCommits);
    expect(facts).toMatchObject([{ kind: 'append-acknowledged' }]);
  });
});

describe('a commit', () => {
  it('has no "despite" if a majority has an entry from the current term', () => {
    const fact = findFact(confirm(leader({ S3: 3 }), 3), 'committed');
    expect(fact).toMatchObject({ to: 3, copies: 3 });
    expect(fact).not.toHaveProperty('despite');
  });

  it.each([
    ['half-is-majority', 3, {}, 'too-few'],
    ['commits-old-terms', 2, { S3: 2 }, 'earlier-term'],
  ] as const)('names the broken condition with %s', (bug, index, match, despite) => {
    const result = confirm(leader(match), index, withBug(FIGURE_2_RULES, bug));
    expect(findFact(result, 'committed')).toMatchObject({ to: index, despite });
  });

  it('in a joint configuration has too few copies only without a majority of the old voters (§6)', () => {
    const configuration = {
      voters: [
        ['S1', 'S3', 'S4'],
        ['S1', 'S2', 'S5'],
      ],
      learners: [],
    };
    const log = Log.of([{ term: 3, command: 'MEMBERS', configuration }]);
    const rules = withBug(withCapabilities(FIGURE_2_RULES, ['joint-consensus']), 'one-majority');
    const commitWith = (match: Record<string, number>) =>
      findFact(confirm({ ...leader(match), log }, 1, rules), 'committed');
    expect(commitWith({ S5: 1 })).toMatchObject({ old: { count: 1 }, despite: 'too-few' });
    expect(commitWith({ S3: 1 })).not.toHaveProperty('despite');
  });
});
