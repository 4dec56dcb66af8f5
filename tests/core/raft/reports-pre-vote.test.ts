import { describe, expect, it } from 'vitest';
import { withBug } from '../../../src/core/edits/bugs.js';
import { withEdits } from '../../../src/core/edits/with-edits.js';
import { withCapabilities } from '../../../src/core/raft/capabilities.js';
import type { RaftInput } from '../../../src/core/raft/messages.js';
import type { RaftNode } from '../../../src/core/raft/node.js';
import { FIGURE_2_RULES } from '../../../src/core/raft/rules.js';
import { AT, candidateWith, DEADLINE, findFact, nodeWith, stepNode } from '../../support/nodes.js';

const preVote = withCapabilities(FIGURE_2_RULES, ['pre-vote']);
const request = { term: 1, candidateId: 'S2', lastLogIndex: 0, lastLogTerm: 0 };

const grant = (node: RaftNode, rules = preVote) =>
  findFact(
    stepNode(node, { kind: 'request', path: '/pre_vote', body: request }, { rules }),
    'pre-vote-granted',
  );

describe('a granted pre-vote', () => {
  it('resets the timer only with a bug', () => {
    expect(grant(nodeWith(), withBug(preVote, 'pre-vote-restarts-timer'))).toHaveProperty(
      'resetsTimer',
      true,
    );
    expect(grant(nodeWith())).not.toHaveProperty('resetsTimer');
  });

  it('has a "despite" only if the node has just heard from a leader', () => {
    const follower = nodeWith({ leaderId: 'S3', leaderHeardAt: AT.now - 10 });
    expect(grant(follower, withEdits(preVote, { 'hears-leader': 'false' }))).toHaveProperty(
      'despite',
      'has-leader',
    );
    expect(grant(nodeWith())).not.toHaveProperty('despite');
  });
});

const expire = (node: RaftNode, now: number) =>
  stepNode(node, DEADLINE, { rules: preVote, at: { ...AT, now } });

const preCandidate = () => expire(nodeWith(), 1100).node;

const yes = (from: string): RaftInput => ({
  kind: 'reply',
  from,
  path: '/pre_vote',
  request: { ...request, candidateId: 'S1' },
  sentAt: AT.now,
  body: { term: 0, voteGranted: true },
});

describe('a pre-candidate', () => {
  it('reports that the requests it repeats are pre-votes', () => {
    expect(findFact(expire(preCandidate(), 1150), 'votes-requested-again')).toHaveProperty(
      'isPreVote',
      true,
    );
  });

  it('names the pre-vote as the cause of its election', () => {
    const result = stepNode(preCandidate(), yes('S2'), { rules: preVote });
    expect(findFact(result, 'pre-vote-counted')).not.toHaveProperty('despite');
    expect(findFact(result, 'election-started')).toMatchObject({ rule: 'pre-vote', term: 1 });
  });

  it('with pre-vote-is-vote reports a pre-vote that counts in the election', () => {
    const result = stepNode(candidateWith(), yes('S3'), {
      rules: withBug(preVote, 'pre-vote-is-vote'),
    });
    expect(findFact(result, 'pre-vote-counted')).toHaveProperty('despite', 'as-vote');
  });
});
