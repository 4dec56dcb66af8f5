import { lastLogTerm, type NodeId, type RaftNode } from '../raft/node.js';
import { canLead, hasQuorum, otherVotersOf, voterSetsOf } from '../raft/quorum.js';
import type { RaftServer } from '../server/raft-server.js';
import { hasVotedFor, isCandidateLogUpToDate } from './initial-leader.js';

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
