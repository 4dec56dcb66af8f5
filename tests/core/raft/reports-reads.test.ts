import { describe, expect, it } from 'vitest';
import { withBug } from '../../../src/core/edits/bugs.js';
import { withCapabilities } from '../../../src/core/raft/capabilities.js';
import type { RaftInput } from '../../../src/core/raft/messages.js';
import type { RaftNode } from '../../../src/core/raft/node.js';
import { FIGURE_2_RULES } from '../../../src/core/raft/rules.js';
import {
  appendReply,
  AT,
  candidateWith,
  findFact,
  stepNode,
  voteReply,
} from '../../support/nodes.js';

const leases = withCapabilities(FIGURE_2_RULES, [
  'no-op',
  'check-quorum',
  'transfer',
  'read-index',
  'lease-reads',
]);

const after = (node: RaftNode, input: RaftInput) => stepNode(node, input, { rules: leases }).node;

/** S1 has won term 1, but has not committed its no-op. */
const newLeader = () => after(candidateWith(), voteReply('S2', { term: 1, voteGranted: true }));

/** S2 has confirmed the no-op, which starts a lease. */
const leader = () =>
  after(newLeader(), appendReply('S2', { term: 1, success: true }, { prevLogIndex: 1 }));

const yieldedLeader = () => after(leader(), { kind: 'transfer', to: 'S2' });

const read = (node: RaftNode, by: 'index' | 'lease', rules = leases, delay = 0) =>
  stepNode(
    node,
    { kind: 'read', call: 1, command: 'GET x', by },
    { rules, at: { ...AT, now: AT.now + delay } },
  );

describe('a read by lease (D§6.4.1)', () => {
  it('names the reason why it must ask a majority instead', () => {
    const late = read(leader(), 'lease', leases, AT.electionTimeout);
    expect(findFact(late, 'read-taken')).toHaveProperty('noLease', 'expired');
    expect(findFact(read(yieldedLeader(), 'lease'), 'read-taken')).toHaveProperty(
      'noLease',
      'has-yielded',
    );
  });

  it('has a "despite" only if a correct leader would have no lease', () => {
    const late = read(
      leader(),
      'lease',
      withBug(leases, 'lease-trusts-clock'),
      AT.electionTimeout - 1,
    );
    const yielded = read(yieldedLeader(), 'lease', withBug(leases, 'lease-outlives-transfer'));
    expect(findFact(late, 'read-by-lease')).toHaveProperty('despite', 'expired');
    expect(findFact(yielded, 'read-by-lease')).toHaveProperty('despite', 'has-yielded');
    expect(findFact(read(leader(), 'lease'), 'read-by-lease')).not.toHaveProperty('despite');
  });
});

/** S2 replies to the heartbeat of the read, without confirming any entry. */
function confirmedRead(node: RaftNode, rules = leases) {
  const reply = appendReply('S2', { term: 1, success: true }, { readRound: 1 });
  return findFact(stepNode(read(node, 'index', rules).node, reply, { rules }), 'read-confirmed');
}

describe('a read by index (D§6.4)', () => {
  it('has a "despite" only if the leader has committed nothing in its term, or has no majority', () => {
    const early = confirmedRead(newLeader(), withBug(leases, 'reads-before-first-commit'));
    const alone = read(leader(), 'index', withBug(leases, 'reads-unconfirmed'));
    expect(early).toHaveProperty('despite', 'no-commit-in-term');
    expect(findFact(alone, 'read-confirmed')).toMatchObject({ heard: 1, despite: 'too-few' });
    expect(confirmedRead(leader())).not.toHaveProperty('despite');
  });
});
