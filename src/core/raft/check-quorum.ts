import type { NodeId, RaftNode } from './node.js';
import { followersOf, hasQuorum, tallyQuorum, voterSetsOf } from './quorum.js';
import { clearLeaderState } from './term-and-role-changes.js';
import type { StepContext } from './step-context.js';

/** The leader and all followers whose latest contact passes a test. */
export function recentlyHeardNodes(
  node: RaftNode,
  isRecent: (at: number) => boolean,
): readonly NodeId[] {
  const heardAt = node.leadership?.beyond?.heardAt ?? {};
  return [node.id, ...followersOf(node).filter((peer) => isRecent(heardAt[peer] ?? -Infinity))];
}

/** D§6.2: a leader steps down if no majority has replied for an election timeout. */
export function stepDownWithoutQuorum(ctx: StepContext): void {
  const { node, rules, time } = ctx;
  const capabilityState = node.leadership?.beyond;
  if (capabilityState == null || !rules.checksQuorum()) return;
  const [, maxTimeout] = ctx.electionTimeouts();
  const since = time.now - maxTimeout;
  if (capabilityState.since > since) return;
  const reachable = recentlyHeardNodes(node, (heardAt) => heardAt > since);
  if (hasQuorum(voterSetsOf(node, rules), reachable, rules)) return;
  const { count, size, joint } = tallyQuorum(node, reachable);
  ctx.emit({
    kind: 'stepped-down',
    rule: 'check-quorum',
    node: node.id,
    term: node.currentTerm,
    heard: count,
    clusterSize: size,
    ...joint,
    within: maxTimeout,
  });
  stepDown(ctx);
}

/** Makes a leader a follower in its own term. */
export function stepDown(ctx: StepContext): void {
  ctx.editNode().leaderId = null;
  ctx.startElectionTimer();
  clearLeaderState(ctx);
}
