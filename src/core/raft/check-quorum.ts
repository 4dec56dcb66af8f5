import { msSinceRecentLeader, recentlyHeardNodes } from './follower-contact.js';
import type { RequestVote } from './messages.js';
import { hasQuorum, voterSetsOf } from './quorum.js';
import { reportCandidateIgnored, reportQuorumLost } from './reports/check-quorum.js';
import type { StepContext } from './step-context.js';
import { adoptNewerTerm, clearLeaderState } from './term-and-role-changes.js';

/** Makes the leader step down if no majority has replied within an election timeout (D§6.2). */
export function stepDownWithoutQuorum(ctx: StepContext): void {
  const { node, rules, time } = ctx;
  const capabilityState = node.leadership?.beyond;
  if (capabilityState == null || !rules.checksQuorum()) return;
  const [, maxTimeout] = ctx.electionTimeouts();
  const since = time.now - maxTimeout;
  if (capabilityState.since > since) return;
  const reachable = recentlyHeardNodes(node, (heardAt) => heardAt > since);
  if (hasQuorum(voterSetsOf(node, rules), reachable, rules)) return;
  reportQuorumLost(ctx, reachable, maxTimeout);
  stepDown(ctx);
}

/** Makes a leader a follower in its own term. */
export function stepDown(ctx: StepContext): void {
  ctx.editNode().leaderId = null;
  ctx.startElectionTimer();
  clearLeaderState(ctx);
}

/**
 * Rejects a RequestVote if the node has recently heard from a leader, so that a returning node cannot depose that
 * leader (D§4.2.3). Returns true if it rejected the request.
 */
export function tryIgnoreCandidate(ctx: StepContext, request: RequestVote): boolean {
  const { term, transfer } = request;
  const { node, rules } = ctx;
  // A node that has learned of the term in another way must not vote either, or it would break its leader's lease.
  const isUndecided = node.leaderId === null && node.votedFor === null;
  const couldVote = term > node.currentTerm || (term === node.currentTerm && isUndecided);
  if (!rules.ignoresCandidates() || transfer === true || !couldVote) return false;
  const ago = msSinceRecentLeader(ctx);
  if (ago === null) return false;
  reportCandidateIgnored(ctx, request, ago);
  // [bug hook] Correct Raft keeps its own term.
  if (rules.adoptsIgnoredTerm()) adoptNewerTerm(ctx, term);
  ctx.reply = { term: ctx.node.currentTerm, voteGranted: false };
  return true;
}
