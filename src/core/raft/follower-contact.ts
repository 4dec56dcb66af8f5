import type { LeaderCapabilityState, NodeId, RaftNode } from './node.js';
import type { StepContext } from './step-context.js';

/** A new leader's state for capabilities; null if no capability needs it. */
export function initialLeaderCapabilityState(ctx: StepContext): LeaderCapabilityState | null {
  const { rules, time } = ctx;
  const isNeeded =
    rules.checksQuorum() || rules.transfers() || rules.readsByIndex() || rules.hasLearners();
  if (!isNeeded) return null;
  return { since: time.now, heardAt: {}, transfer: null, hasYielded: false, reads: [] };
}

/** Does nothing unless the node leads and has such state. */
export function updateLeaderCapabilityState(
  ctx: StepContext,
  changes: Partial<LeaderCapabilityState>,
): void {
  const { leadership } = ctx.node;
  if (leadership?.beyond == null) return;
  ctx.editNode().leadership = { ...leadership, beyond: { ...leadership.beyond, ...changes } };
}

/** D§6.2: a reply proves that the follower still followed this leader when the request was sent. */
export function updateFollowerLastContact(
  ctx: StepContext,
  follower: NodeId,
  sentAt: number,
): void {
  const capabilityState = ctx.node.leadership?.beyond;
  if (capabilityState == null) return;
  const contactAt = ctx.rules.contactAt(sentAt, ctx.time.now);
  if (contactAt <= (capabilityState.heardAt[follower] ?? -Infinity)) return;
  updateLeaderCapabilityState(ctx, {
    heardAt: { ...capabilityState.heardAt, [follower]: contactAt },
  });
}

/** D§4.2.3: how long ago a node heard from a leader, if that is too recent to support a candidate; null otherwise. */
export function msSinceRecentLeader(ctx: StepContext, rules = ctx.rules): number | null {
  const { node, time } = ctx;
  const [minTimeout] = ctx.electionTimeouts();
  const ago = node.leadership === null ? time.now - (node.leaderHeardAt ?? -Infinity) : 0;
  return rules.hasRecentLeader(ago, minTimeout) ? ago : null;
}

export const knownLeaderOf = ({ id, leadership, leaderId }: RaftNode): NodeId | null =>
  leadership === null ? leaderId : id;
