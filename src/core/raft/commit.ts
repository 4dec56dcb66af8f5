import type { NodeId, RaftNode } from './node.js';
import { hasQuorum, nodesWithEntry, matchIndexesOf, tallyQuorum, voterSetsOf } from './quorum.js';
import { whyNotCommittable, type Rules } from './rules.js';
import type { StepContext } from './step-context.js';

/**
 * Leaders 4: commits what a majority has, if it is from the current term (§5.4.2). In a joint configuration, each set of
 * voters needs its own majority (§6).
 */
export function advanceCommitIndex(ctx: StepContext): void {
  const { node, rules } = ctx;
  if (node.leadership === null) return;
  const from = node.commitIndex;
  const to = Math.min(
    ...voterSetsOf(node, rules).map((set) => commitIndexForVoters(set, node, rules)),
  );
  if (to === from) return;
  const { count: copies, size: clusterSize, joint } = tallyQuorum(node, nodesWithEntry(node, to));
  const lacksOldMajority = joint.old !== undefined && joint.old.count < joint.old.needed;
  const despite = lacksOldMajority ? 'too-few' : whyNotCommittable(node, to, copies);
  ctx.emit({
    kind: 'committed',
    rule: 'leaders-4',
    node: node.id,
    from,
    to,
    copies,
    clusterSize,
    ...joint,
    ...(despite !== null && { despite }),
  });
  commitAndApply(ctx, to);
}

function commitIndexForVoters(set: readonly NodeId[], leader: RaftNode, rules: Rules): number {
  const { id, commitIndex, log, currentTerm } = leader;
  const counted = rules.outsiderCountsItself() && !set.includes(id) ? [id, ...set] : set;
  const matches = matchIndexesOf(counted, leader);
  return rules.leaderCommit(commitIndex, matches, rules.majority(set.length), log, currentTerm);
}

/** All servers 1: applies committed entries in the order of the log. */
export function commitAndApply(ctx: StepContext, commitIndex: number): void {
  const node = ctx.editNode();
  ctx.emit({
    kind: 'applied',
    rule: 'all-servers-1',
    node: node.id,
    from: node.lastApplied,
    to: commitIndex,
  });
  node.commitIndex = commitIndex;
  node.lastApplied = commitIndex;
}

/** §5.4.2: with this follower, a majority now has an entry from an earlier term, which does not commit it. */
export function emitOldTermNotCommitted(ctx: StepContext, index: number, follower: NodeId): void {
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
