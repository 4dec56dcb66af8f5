import { describe, expect, it } from 'vitest';
import { withEdits } from '../../../src/core/edits/with-edits.js';
import { withCapabilities } from '../../../src/core/raft/capabilities.js';
import { Log } from '../../../src/core/raft/log.js';
import type { RaftNode } from '../../../src/core/raft/node.js';
import { FIGURE_2_RULES } from '../../../src/core/raft/rules.js';
import { findFact, logOf, nodeWith, stepNode } from '../../support/nodes.js';

const snapshots = withCapabilities(FIGURE_2_RULES, ['snapshots']);

describe('a received snapshot of two entries from term 1', () => {
  const body = {
    term: 3,
    leaderId: 'S2',
    lastIncludedIndex: 2,
    lastIncludedTerm: 1,
    lastConfig: null,
    data: null,
  };
  const install = (log: Log, rules = snapshots) =>
    stepNode(nodeWith({ log }), { kind: 'request', path: '/install_snapshot', body }, { rules });

  it('is named as the way in which the follower learns of its leader', () => {
    expect(findFact(install(logOf()), 'leader-recognised')).toHaveProperty('bySnapshot', true);
  });

  it.each([
    ['tail-kept', 'true', logOf(1, 2, 2)],
    ['tail-deleted', 'false', logOf(1, 1, 2)],
  ])('reports %s only if an edited rule mistreats the entries after it', (despite, keeps, log) => {
    const edited = withEdits(snapshots, { 'keeps-entries': keeps });
    const fact = findFact(install(log, edited), 'snapshot-installed');
    expect(fact).toMatchObject({ rule: 'snapshots', lastIncludedIndex: 2, despite });
    expect(findFact(install(log), 'snapshot-installed')).not.toHaveProperty('despite');
    expect(findFact(install(log.truncate(2), edited), 'snapshot-installed')).not.toHaveProperty(
      'despite',
    );
  });
});

const compact = (node: RaftNode, index: number) =>
  stepNode(node, { kind: 'compact', index, data: null }, { rules: snapshots });

it('a second snapshot counts only the entries since the first', () => {
  const { node } = compact(nodeWith({ log: logOf(1, 1, 1), commitIndex: 3, lastApplied: 3 }), 1);
  expect(findFact(compact(node, 3), 'snapshot-taken')).toMatchObject({
    rule: 'snapshots',
    lastIncludedIndex: 3,
    entries: 2,
  });
});
