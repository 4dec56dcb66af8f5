import { knownLeaderOf } from '../follower-contact.js';
import type { RequestVote } from '../messages.js';
import type { NodeId } from '../node.js';
import { tallyQuorum } from '../quorum.js';
import type { StepContext } from '../step-context.js';

/** Reports that the leader steps down, because only these nodes were in contact during the last `within` ms. */
export function reportQuorumLost(
  ctx: StepContext,
  reachable: readonly NodeId[],
  within: number,
): void {
  const { node } = ctx;
  const { count, size, joint } = tallyQuorum(node, reachable);
  ctx.emit({
    kind: 'stepped-down',
    rule: 'check-quorum',
    node: node.id,
    term: node.currentTerm,
    heard: count,
    clusterSize: size,
    ...joint,
    within,
  });
}

/** Reports a RequestVote that is ignored, because the node heard from a leader `ago` ms ago. */
export function reportCandidateIgnored(
  ctx: StepContext,
  { term, candidateId }: RequestVote,
  ago: number,
): void {
  const { node, rules } = ctx;
  ctx.emit({
    kind: 'vote-refused',
    rule: 'check-quorum',
    reason: 'has-leader',
    node: node.id,
    candidate: candidateId,
    term,
    leader: knownLeaderOf(node),
    ago,
    ...(rules.adoptsIgnoredTerm() && term > node.currentTerm && { despite: 'adopts-term' }),
  });
}
