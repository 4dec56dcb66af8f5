import { describe, expect, it } from 'vitest';
import { withBug } from '../../../src/core/edits/bugs.js';
import { withCapabilities } from '../../../src/core/raft/capabilities.js';
import type { RaftInput } from '../../../src/core/raft/messages.js';
import { FIGURE_2_RULES } from '../../../src/core/raft/rules.js';
import {
  appendEntries,
  candidateWith,
  findFact,
  nodeWith,
  requestVote,
  stepNode,
  voteReply,
} from '../../support/nodes.js';

const rules = withCapabilities(FIGURE_2_RULES, ['no-op', 'learners', 'joint-consensus']);
const addS4: RaftInput = {
  kind: 'reconfigure',
  members: { voters: ['S1', 'S2', 'S3', 'S4'], learners: [] },
};

describe('a request to change the members', () => {
  it.each([
    ['follower', nodeWith()],
    ['candidate', candidateWith()],
  ])('is refused by a %s', (_, node) => {
    const result = stepNode(node, addS4, { rules });
    expect(result.facts).toEqual([
      { kind: 'configuration-refused', rule: 'members', node: 'S1', reason: 'not-leader' },
    ]);
    expect(result.node).toEqual(node);
  });

  it('makes a leader report the new server that must catch up (D§4.2.1)', () => {
    const { node } = stepNode(candidateWith(), voteReply('S2', { term: 1, voteGranted: true }), {
      rules,
    });
    const fact = findFact(stepNode(node, addS4, { rules }), 'catch-up-started');
    expect(fact).toMatchObject({ rule: 'learners', learners: ['S4'] });
  });
});

function receive(voters: string[]) {
  const entry = {
    term: 1,
    command: 'MEMBERS',
    configuration: { voters: [voters], learners: [] },
  };
  return findFact(
    stepNode(nodeWith(), appendEntries({ entries: [entry] }), { rules }),
    'configured',
  );
}

describe('a follower', () => {
  it('reports a received configuration only if it differs from the one before', () => {
    expect(receive(['S1', 'S2'])).toMatchObject({ rule: 'members', how: 'received', index: 1 });
    expect(receive(['S1', 'S2', 'S3'])).toBeUndefined();
  });
});

it('a learner with learner-refuses-vote reports why it refuses a vote', () => {
  const learner = nodeWith({ firstConfiguration: { voters: [['S2', 'S3']], learners: ['S1'] } });
  const result = stepNode(learner, requestVote(), {
    rules: withBug(rules, 'learner-refuses-vote'),
  });
  expect(findFact(result, 'vote-refused')).toMatchObject({
    rule: 'learners',
    reason: 'not-a-voter',
  });
});
