import type { NodeId, RaftNode } from './node.js';
import { matchIndexesOf, voterSetsOf } from './quorum.js';
import { reportApplied, reportCommitted } from './reports/commit.js';
import type { Rules } from './rules.js';
import type { StepContext } from './step-context.js';

/** Raises the leader's commitIndex as far as its followers' progress allows. */
export function advanceCommitIndex(ctx: StepContext): void {
  const { node, rules } = ctx;
  if (node.leadership === null) return;

  // Leaders 4: commit up to the last entry that a majority has, if that entry is from the current term (§5.3, §5.4.2).
  // [capability: joint-consensus] Figure 2 has one set of voters. If there are two, each needs its own majority (§6).
  const commitIndex = Math.min(
    ...voterSetsOf(node, rules).map((set) => commitIndexForVoters(set, node, rules)),
  );
  if (commitIndex === node.commitIndex) return;
  reportCommitted(ctx, commitIndex);
  commitAndApply(ctx, commitIndex);
}

/** Returns the commitIndex that Leaders 4 allows for one set of voters. */
function commitIndexForVoters(set: readonly NodeId[], leader: RaftNode, rules: Rules): number {
  const { id, commitIndex, log, currentTerm } = leader;
  // [bug hook] Correct Raft counts only the servers in `set`.
  const counted = rules.outsiderCountsItself() && !set.includes(id) ? [id, ...set] : set;
  const matches = matchIndexesOf(counted, leader);
  return rules.leaderCommit(commitIndex, matches, rules.majority(set.length), log, currentTerm);
}

/** Sets commitIndex, and marks the entries up to it as applied. */
export function commitAndApply(ctx: StepContext, commitIndex: number): void {
  const node = ctx.editNode();
  node.commitIndex = commitIndex;

  // All servers 1: lastApplied catches up with commitIndex. After this step, the server executes the commands (§5.3).
  if (commitIndex <= node.lastApplied) return;
  reportApplied(ctx, commitIndex);
  node.lastApplied = commitIndex;
}
