import type { ReadRoundField, ReplyInput } from './messages.js';
import type { LeaderCapabilityState, NodeId, PendingRead, RaftNode } from './node.js';
import { followersOf, hasQuorum, voterSetsOf } from './quorum.js';
import { FIGURE_2_RULES, type Rules } from './rules.js';
import type { StepContext } from './step-context.js';

/** Returns the extra state that capabilities need in a new leader, or null if none of them needs it. */
export function initialLeaderCapabilityState(ctx: StepContext): LeaderCapabilityState | null {
  const { rules, time } = ctx;
  const isNeeded =
    rules.checksQuorum() || rules.transfers() || rules.readsByIndex() || rules.hasLearners();
  if (!isNeeded) return null;
  return {
    since: time.now,
    heardAt: {},
    transfer: null,
    hasYielded: false,
    readRound: 0,
    heardRound: {},
    reads: [],
  };
}

/** Updates the leader's capability state. Does nothing if the node has no such state. */
export function updateLeaderCapabilityState(
  ctx: StepContext,
  changes: Partial<LeaderCapabilityState>,
): void {
  const { leadership } = ctx.node;
  if (leadership?.beyond == null) return;
  ctx.editNode().leadership = { ...leadership, beyond: { ...leadership.beyond, ...changes } };
}

/**
 * Records a contact with a follower. Its reply proves that it followed this leader when the request was sent (D§6.2).
 */
export function updateFollowerLastContact(
  ctx: StepContext,
  { from: follower, request, sentAt }: ReplyInput<'/append_entries' | '/install_snapshot'>,
): void {
  const capabilityState = ctx.node.leadership?.beyond;
  if (capabilityState == null) return;
  const { heardAt, heardRound, reads } = capabilityState;

  // [bug hook] `contactAt` is `sentAt` in correct Raft. With another time, the reply counts for the round of that time.
  const contactAt = ctx.rules.contactAt(sentAt, ctx.time.now);
  const round =
    contactAt === sentAt
      ? request.readRound
      : reads.findLast(({ askedAt }) => askedAt <= contactAt)?.round;

  if (contactAt > (heardAt[follower] ?? -Infinity))
    updateLeaderCapabilityState(ctx, { heardAt: { ...heardAt, [follower]: contactAt } });
  if (round !== undefined && round > (heardRound[follower] ?? 0))
    updateLeaderCapabilityState(ctx, { heardRound: { ...heardRound, [follower]: round } });
}

/** Returns the field that marks a request as sent after all reads that are waiting, if there are any. */
export function readRoundField({ leadership }: RaftNode): ReadRoundField | undefined {
  const newestRead = leadership?.beyond?.reads.at(-1);
  return newestRead && { readRound: newestRead.round };
}

/** Returns the leader and all followers whose latest contact passes a test. */
export function recentlyHeardNodes(
  node: RaftNode,
  isRecent: (at: number) => boolean,
): readonly NodeId[] {
  const heardAt = node.leadership?.beyond?.heardAt ?? {};
  return [node.id, ...followersOf(node).filter((peer) => isRecent(heardAt[peer] ?? -Infinity))];
}

/** Returns the latest time, up to `now`, since which a leader has heard from a majority; undefined if it never has. */
export function lastMajorityContact(node: RaftNode, rules: Rules, now: number): number | undefined {
  const heardSince = (at: number) => recentlyHeardNodes(node, (heardAt) => heardAt >= at);
  return [now, ...Object.values(node.leadership?.beyond?.heardAt ?? {})]
    .toSorted((a, b) => b - a)
    .find((at) => hasQuorum(voterSetsOf(node, rules), heardSince(at), rules));
}

/** Returns the leader and the followers that have confirmed a read (D§6.4). */
export function nodesConfirmingRead(
  node: RaftNode,
  read: PendingRead,
  rules: Rules = FIGURE_2_RULES,
): readonly NodeId[] {
  const { heardRound = {}, heardAt = {} } = node.leadership?.beyond ?? {};
  const confirms = (peer: NodeId) =>
    rules.confirmsRead(heardRound[peer] ?? 0, read.round, heardAt[peer] ?? -Infinity, read.askedAt);
  return [node.id, ...followersOf(node).filter(confirms)];
}

/**
 * Returns the time in ms since the node heard from a leader. Returns null if that was long enough ago for the node to
 * support a candidate (D§4.2.3).
 */
export function msSinceRecentLeader(ctx: StepContext, rules = ctx.rules): number | null {
  const { node, time } = ctx;
  const [minTimeout] = ctx.electionTimeouts();
  const ago = node.leadership === null ? time.now - (node.leaderHeardAt ?? -Infinity) : 0;
  return rules.hasRecentLeader(ago, minTimeout) ? ago : null;
}

export const knownLeaderOf = ({ id, leadership, leaderId }: RaftNode): NodeId | null =>
  leadership === null ? leaderId : id;
