import type { TimeoutNow } from './messages.js';
import { startElection } from './election.js';
import { reportTimeoutNowIgnored } from './reports/leadership-transfer.js';
import type { StepContext } from './step-context.js';

/** Handles a TimeoutNow RPC: a voter in the leader's term starts an election at once, without a pre-vote (D§3.10). */
export function receiveTimeoutNow(ctx: StepContext, request: TimeoutNow): void {
  const { node } = ctx;
  if (request.term === node.currentTerm && node.electionTimer !== null)
    startElection(ctx, 'transfer');
  else reportTimeoutNowIgnored(ctx, request);
  ctx.reply = { term: ctx.node.currentTerm };
}
