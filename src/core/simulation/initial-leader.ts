import { becomeLeader } from '../raft/leader.js';
import type { StepClockAndTimeouts } from '../raft/messages.js';
import { lastLogTerm, type NodeId, type RaftNode } from '../raft/node.js';
import { canLead, hasQuorum, otherVotersOf, voterSetsOf } from '../raft/quorum.js';
import { FIGURE_2_RULES, type Rules } from '../raft/rules.js';
import { StepContext } from '../raft/step-context.js';
import type { RaftServer } from '../server/raft-server.js';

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

/** The reason why a server cannot be the leader at the start of a run. */
export type InitialLeaderProblem =
  | 'unknown-server'
  | 'not-a-voter'
  | 'only-voter'
  | 'term-zero'
  | 'no-own-vote'
  | 'lacks-own-entry'
  | 'too-few-votes'
  | 'behind-voters';

/**
 * Returns why the disks rule out a server as the initial leader, or null if they allow it. A server in a later term no
 * longer records its vote, so it is assumed to have voted for the leader.
 */
export function findInitialLeaderProblem(
  servers: readonly RaftServer[],
  id: NodeId,
): InitialLeaderProblem | null {
  const nodes = servers.map(({ node }) => node);
  const leader = nodes.find((node) => node.id === id);
  if (leader === undefined) return 'unknown-server';
  if (!canLead(leader)) return 'not-a-voter';
  if (otherVotersOf(leader).length === 0) return 'only-voter';
  const term = leader.currentTerm;
  if (term === 0) return 'term-zero';
  if (leader.votedFor !== id) return 'no-own-vote';
  const lacksOwnEntry = nodes.some(
    (node) => lastLogTerm(node.log) === term && !isCandidateLogUpToDate(leader, node),
  );
  if (lacksOwnEntry) return 'lacks-own-entry';
  const isMajority = (voters: readonly RaftNode[]): boolean =>
    hasQuorum(
      voterSetsOf(leader),
      voters.map((node) => node.id),
    );
  const inLaterTerm = nodes.filter((node) => node.currentTerm > term);
  const voted = nodes.filter((node) => hasVotedFor(node, leader));
  if (!isMajority([...inLaterTerm, ...voted])) return 'too-few-votes';
  const allowedToVote = voted.filter((node) => isCandidateLogUpToDate(leader, node));
  return isMajority([...inLaterTerm, ...allowedToVote]) ? null : 'behind-voters';
}
