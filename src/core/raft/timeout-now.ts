import type { TimeoutNow } from './messages.js';
import { startElection } from './request-vote.js';
import type { Turn } from './step-context.js';

/** D§3.10, the receiver: starts an election at once, without a pre-vote, if it is a voter in the leader's term. */
export function receiveTimeoutNow(turn: Turn, { term, leaderId }: TimeoutNow): void {
  const { node } = turn;
  if (term === node.currentTerm && node.electionTimer !== null) startElection(turn, 'transfer');
  else {
    turn.tell({
      kind: 'timeout-now-ignored',
      rule: 'transfer',
      node: node.id,
      leader: leaderId,
      term,
      currentTerm: node.currentTerm,
    });
  }
  turn.reply = { term: turn.node.currentTerm };
}
