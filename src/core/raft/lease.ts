import { recentlyHeardNodes } from './follower-contact.js';
import type { RaftNode } from './node.js';
import { hasQuorum, voterSetsOf } from './quorum.js';
import type { Rules } from './rules.js';
import type { StepContext } from './step-context.js';

/**
 * Checks whether the leader has given up its lease by sending TimeoutNow. That message can arrive at any time in the
 * term, and the election that it starts does not wait for a lease to end.
 */
export const hasGivenUpLease = ({ leadership }: RaftNode, rules: Rules): boolean =>
  leadership?.beyond?.hasYielded === true && !rules.keepsLeaseInTransfer();

/** Returns the time in ms until the leader's lease ends. No other node can be elected before then (D§6.4.1). */
export function remainingLeaseMs(ctx: StepContext, rules = ctx.rules): number {
  const { node, time } = ctx;
  const capabilityState = node.leadership?.beyond;
  if (capabilityState == null || hasGivenUpLease(node, rules)) return 0;
  const [minTimeout] = ctx.electionTimeouts();
  const lease = rules.leaseDuration(minTimeout);
  const contactTimes = [time.now, ...Object.values(capabilityState.heardAt)].toSorted(
    (a, b) => b - a,
  );
  const quorumContactAt = contactTimes.find((contactAt) => {
    const reachable = recentlyHeardNodes(node, (heardAt) => heardAt >= contactAt);
    return hasQuorum(voterSetsOf(node, rules), reachable, rules);
  });
  return quorumContactAt === undefined ? 0 : Math.max(0, quorumContactAt + lease - time.now);
}
