import { describe, expect, it } from 'vitest';
import { withBug } from '../../../src/core/edits/bugs.js';
import type { RaftNode } from '../../../src/core/raft/node.js';
import { FIGURE_2_RULES } from '../../../src/core/raft/rules.js';
import {
  candidateWith,
  findFact,
  leaderWith,
  logOf,
  nodeWith,
  requestVote,
  stepNode,
  voteReply,
} from '../../support/nodes.js';

const yes = (term: number) => voteReply('S2', { term, voteGranted: true });

const refusal = (node: RaftNode, rules = FIGURE_2_RULES) =>
  findFact(stepNode(node, requestVote(), { rules }), 'vote-refused');

describe('a voter', () => {
  const hasVoted = nodeWith({ currentTerm: 1, votedFor: 'S3' });

  it.each([
    ['votes-for-anyone', hasVoted, 'already-voted'],
    ['no-up-to-date-check', nodeWith({ currentTerm: 1, log: logOf(1) }), 'log-behind'],
  ] as const)(
    'with %s names the reason to refuse the vote that it grants',
    (bug, node, despite) => {
      const result = stepNode(node, requestVote(), { rules: withBug(FIGURE_2_RULES, bug) });
      expect(findFact(result, 'vote-granted')).toMatchObject({ despite });
    },
  );

  it('with longer-log-wins reports that it refuses an up-to-date candidate', () => {
    const request = requestVote({ term: 3, lastLogIndex: 1, lastLogTerm: 2 });
    const rules = withBug(FIGURE_2_RULES, 'longer-log-wins');
    const result = stepNode(nodeWith({ log: logOf(1, 1) }), request, { rules });
    expect(findFact(result, 'vote-refused')).toMatchObject({ despite: 'up-to-date' });
  });

  it('resets its timer on a refusal only with a bug, and only if it has a timer', () => {
    const buggy = withBug(FIGURE_2_RULES, 'refusals-restart-timer');
    expect(refusal(hasVoted, buggy)).toHaveProperty('resetsTimer', true);
    expect(refusal(hasVoted)).not.toHaveProperty('resetsTimer');
    expect(refusal(leaderWith(), buggy)).not.toHaveProperty('resetsTimer');
  });
});

describe('a candidate', () => {
  it('with late-votes-counted reports the vote from an earlier term, and the win that it brings', () => {
    const rules = withBug(FIGURE_2_RULES, 'late-votes-counted');
    const result = stepNode(candidateWith({ currentTerm: 2 }), yes(1), { rules });
    expect(findFact(result, 'vote-counted')).toMatchObject({ despite: { requestTerm: 1 } });
    expect(findFact(result, 'became-leader')).toMatchObject({ despite: 'late-vote' });
  });

  it('reports a duplicated vote as counted twice only with a bug', () => {
    const { node } = stepNode(candidateWith({ peers: ['S2', 'S3', 'S4', 'S5'] }), yes(1));
    const buggy = stepNode(node, yes(1), { rules: withBug(FIGURE_2_RULES, 'votes-counted-twice') });
    expect(findFact(buggy, 'vote-counted')).toMatchObject({ despite: 'twice' });
    expect(findFact(buggy, 'became-leader')).toMatchObject({ despite: 'too-few' });
    expect(findFact(stepNode(node, yes(1)), 'vote-counted')).not.toHaveProperty('despite');
  });
});
