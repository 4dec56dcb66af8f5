import type { TimeoutNow } from './messages.js';
import { startElection } from './election.js';
import type { StepContext } from './step-context.js';

/** Handles a TimeoutNow RPC: a voter in the leader's term starts an election at once, without a pre-vote (D§3.10). */
export function receiveTimeoutNow(ctx: StepContext, { term, leaderId }: TimeoutNow): void {
  const { node } = ctx;
  if (term === node.currentTerm && node.electionTimer !== null) startElection(ctx, 'transfer');
  else {
    ctx.emit({
      kind: 'timeout-now-ignored',
      rule: 'transfer',
      node: node.id,
      leader: leaderId,
      term,
      currentTerm: node.currentTerm,
    });
  }
  ctx.reply = { term: ctx.node.currentTerm };
}
