import { becomeLeader } from '../raft/leader.js';
import type { StepClockAndTimeouts } from '../raft/messages.js';
import { lastLogTerm, type RaftNode } from '../raft/node.js';
import { FIGURE_2_RULES, type Rules } from '../raft/rules.js';
import { StepContext } from '../raft/step-context.js';

/**
 * The time of an initial leader's first heartbeat, in ms. It is not 0, because a run opens after its events at time 0.
 */
const FIRST_HEARTBEAT_AT = 1;

/** The node as a new leader of its term that has sent nothing yet. */
export function asInitialLeader(
  node: RaftNode,
  time: StepClockAndTimeouts,
  rules: Rules,
): RaftNode {
  const ctx = new StepContext(node, null, time, rules);
  becomeLeader(ctx);
  const heartbeatTimer = { ...ctx.newHeartbeatTimer(), deadline: FIRST_HEARTBEAT_AT };
  return {
    ...ctx.node,
    // Omit the new leader's no-op if the log already has an entry from this term, because a no-op must come first.
    log: lastLogTerm(node.log) === node.currentTerm ? node.log : ctx.node.log,
    commitIndex: node.commitIndex,
    leadership: { ...ctx.node.leadership!, heartbeatTimer, sent: {} },
  };
}

export const hasVotedFor = (voter: RaftNode, { id, currentTerm }: RaftNode): boolean =>
  voter.currentTerm === currentTerm && voter.votedFor === id;

/** True if the candidate's log is at least as up-to-date as the voter's (§5.4.1). */
export const isCandidateLogUpToDate = (candidate: RaftNode, voter: RaftNode): boolean =>
  FIGURE_2_RULES.isUpToDate(
    { index: candidate.log.length, term: lastLogTerm(candidate.log) },
    { index: voter.log.length, term: lastLogTerm(voter.log) },
  );
