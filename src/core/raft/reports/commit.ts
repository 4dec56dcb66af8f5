import { numberOfVoters, termAt, type NodeId, type RaftNode } from '../node.js';
import { hasQuorum, nodesWithEntry, tallyQuorum, voterSetsOf } from '../quorum.js';
import { FIGURE_2_RULES } from '../rules.js';
import type { StepContext } from '../step-context.js';

/** Reports that the leader commits the entries up to `to`. Call it before commitIndex changes. */
export function reportCommitted(ctx: StepContext, to: number): void {
  const { node } = ctx;
  const { count: copies, size: clusterSize, joint } = tallyQuorum(node, nodesWithEntry(node, to));
  const lacksOldMajority = joint.old !== undefined && joint.old.count < joint.old.needed;
  const despite = lacksOldMajority ? 'too-few' : whyNotCommittable(node, to, copies);
  ctx.emit({
    kind: 'committed',
    rule: 'leaders-4',
    node: node.id,
    from: node.commitIndex,
    to,
    copies,
    clusterSize,
    ...joint,
    ...(despite !== null && { despite }),
  });
}

/**
 * Returns the reason why correct Raft would not commit an index with this number of copies (§5.3, §5.4.2), or null if
 * it would.
 */
export function whyNotCommittable(
  node: RaftNode,
  index: number,
  copies: number,
): 'too-few' | 'earlier-term' | null {
  if (copies < FIGURE_2_RULES.majority(numberOfVoters(node))) return 'too-few';
  // A buggy count can point past the end of the log.
  const isOlder = node.log.has(index) && termAt(node.log, index) < node.currentTerm;
  return isOlder ? 'earlier-term' : null;
}

/** Reports that the entries up to `commitIndex` are applied. Call it before lastApplied changes. */
export function reportApplied(ctx: StepContext, commitIndex: number): void {
  const { node } = ctx;
  ctx.emit({
    kind: 'applied',
    rule: 'all-servers-1',
    node: node.id,
    from: node.lastApplied,
    to: commitIndex,
  });
}

/**
 * Reports an entry that has reached a majority with this follower's copy, but stays uncommitted because it is from an
 * earlier term (§5.4.2). Does nothing for any other entry.
 */
export function reportIfCommitWithheld(ctx: StepContext, index: number, follower: NodeId): void {
  const { node } = ctx;
  const isFromEarlierTerm = node.log.has(index) && node.log.at(index).term < node.currentTerm;
  if (index <= node.commitIndex || !isFromEarlierTerm) return;
  const holders = nodesWithEntry(node, index);
  const otherHolders = holders.filter((id) => id !== follower);
  const voters = voterSetsOf(node);
  const completesMajority = hasQuorum(voters, holders) && !hasQuorum(voters, otherHolders);
  if (!completesMajority) return;
  const { term, command } = node.log.at(index);
  const { count: copies, size: clusterSize, joint } = tallyQuorum(node, holders);
  ctx.emit({
    kind: 'commit-withheld',
    rule: 'leaders-4',
    node: node.id,
    index,
    term,
    command,
    currentTerm: node.currentTerm,
    copies,
    clusterSize,
    ...joint,
  });
}
