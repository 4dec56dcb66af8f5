import { becomeLeader } from '../raft/leader.js';
import type { StepClockAndTimeouts } from '../raft/messages.js';
import { lastLogTerm, type NodeId, type RaftNode } from '../raft/node.js';
import { canLead, hasQuorum, otherVotersOf, voterSetsOf } from '../raft/quorum.js';
import { FIGURE_2_RULES, type Rules } from '../raft/rules.js';
import { StepContext } from '../raft/step-context.js';
import type { RaftServer } from '../server/raft-server.js';

/** In ms. A run opens after its events at time 0, and this one should still be to come. */
const FIRST_HEARTBEAT_AT = 1;

/** The node as a new leader of its term that has sent nothing yet. */
export function asInitialLeader(
  node: RaftNode,
  time: StepClockAndTimeouts,
  rules: Rules,
): RaftNode {
  const ctx = new StepContext(node, time, rules);
  becomeLeader(ctx);
  const heartbeatTimer = { ...ctx.newHeartbeatTimer(), deadline: FIRST_HEARTBEAT_AT };
  return {
    ...ctx.node,
    // A no-op can only be the first entry of its term.
    log: lastLogTerm(node.log) === node.currentTerm ? node.log : ctx.node.log,
    commitIndex: node.commitIndex,
    leadership: { ...ctx.node.leadership!, heartbeatTimer, sent: {} },
  };
}

export const hasVotedFor = (voter: RaftNode, { id, currentTerm }: RaftNode): boolean =>
  voter.currentTerm === currentTerm && voter.votedFor === id;

/** §5.4.1: true if the logs allow this vote. */
export const isUpToDateFor = (candidate: RaftNode, voter: RaftNode): boolean =>
  FIGURE_2_RULES.isUpToDate(
    { index: candidate.log.length, term: lastLogTerm(candidate.log) },
    { index: voter.log.length, term: lastLogTerm(voter.log) },
  );

/** True if the disks fit a server's election by others. A server in a later term no longer shows its vote. */
export function canStartAsLeader(servers: readonly RaftServer[], id: NodeId): boolean {
  const nodes = servers.map(({ node }) => node);
  const leader = nodes.find((node) => node.id === id);
  if (leader?.votedFor !== id || !canLead(leader)) return false;
  const term = leader.currentTerm;
  const lacksOwnEntry = nodes.some(
    (node) => lastLogTerm(node.log) === term && !isUpToDateFor(leader, node),
  );
  if (term === 0 || lacksOwnEntry || otherVotersOf(leader).length === 0) return false;
  const voters = nodes.filter(
    (node) => node.currentTerm > term || (hasVotedFor(node, leader) && isUpToDateFor(leader, node)),
  );
  return hasQuorum(
    voterSetsOf(leader),
    voters.map((node) => node.id),
  );
}
