import { recentlyHeardNodes } from './check-quorum.js';
import { updateLeaderCapabilityState } from './follower-contact.js';
import type { RaftInput } from './messages.js';
import { termAt, type PendingRead, type RaftNode } from './node.js';
import { sendHeartbeats } from './send-entries.js';
import { followersOf, hasQuorum, tallyQuorum, voterSetsOf } from './quorum.js';
import { FIGURE_2_RULES, type Rules } from './rules.js';
import type { StepContext } from './step-context.js';

type ReadInput = Extract<RaftInput, { kind: 'read' }>;

/**
 * Handles a read without adding a log entry (D§6.4). The leader notes its commitIndex, and replies once a majority has
 * confirmed that it still led after the read arrived.
 */
export function receiveRead(ctx: StepContext, { call, command, by }: ReadInput): void {
  const { node, time } = ctx;
  const capabilityState = node.leadership?.beyond;
  if (capabilityState == null) {
    const { id, leaderId: leader } = node;
    ctx.emit({ kind: 'not-leader', rule: 'client-to-leader', node: id, leader, command });
    return;
  }
  const readIndex = readIndexOf(ctx);
  const common = { node: node.id, command } as const;
  const left = by === 'lease' && readIndex !== null ? remainingLeaseMs(ctx) : 0;
  if (readIndex !== null && left > 0) {
    const fact = {
      kind: 'read-by-lease',
      rule: 'lease-reads',
      ...common,
      readIndex,
      left,
    } as const;
    if (isBeforeFirstCommit(ctx, readIndex)) ctx.emit({ ...fact, despite: 'no-commit-in-term' });
    else if (remainingLeaseMs(ctx, FIGURE_2_RULES) !== 0) ctx.emit(fact);
    else ctx.emit({ ...fact, despite: capabilityState.hasYielded ? 'has-yielded' : 'expired' });
    ctx.resolveRead({ call, command, readIndex });
    return;
  }
  updateLeaderCapabilityState(ctx, {
    reads: [...capabilityState.reads, { call, command, askedAt: time.now, readIndex }],
  });
  if (readIndex === null) {
    const { currentTerm: term } = node;
    ctx.emit({ kind: 'read-waits', rule: 'read-index', ...common, term });
  } else {
    const asked = followersOf(node).length;
    const fact = { kind: 'read-taken', rule: 'read-index', ...common, readIndex, asked } as const;
    const noLease = hasGivenUpLease(ctx.node, ctx.rules) ? 'has-yielded' : 'expired';
    ctx.emit(by === 'lease' ? { ...fact, noLease } : fact);
  }
  sendHeartbeats(ctx);
}

/**
 * Returns the leader's commitIndex for a read. Returns null until the leader has committed an entry from its own term,
 * because only then does it know everything that is committed.
 */
function readIndexOf({ node, rules }: StepContext): number | null {
  const { log, commitIndex, currentTerm } = node;
  return rules.knowsCommitted(termAt(log, commitIndex), currentTerm) ? commitIndex : null;
}

/** Detects a readIndex from before the leader's first commit, which only a buggy rule takes. */
const isBeforeFirstCommit = ({ node: { log, currentTerm } }: StepContext, readIndex: number) =>
  termAt(log, Math.max(readIndex, log.start)) !== currentTerm;

/**
 * Checks whether the leader has given up its lease by sending TimeoutNow. That message can arrive at any time in the
 * term, and the election that it starts does not wait for a lease to end.
 */
export const hasGivenUpLease = ({ leadership }: RaftNode, rules: Rules): boolean =>
  leadership?.beyond?.hasYielded === true && !rules.keepsLeaseInTransfer();

/** Returns the time in ms until the leader's lease ends. No other node can be elected before then (D§6.4.1). */
function remainingLeaseMs(ctx: StepContext, rules = ctx.rules): number {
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

/** Resolves the reads that a majority has confirmed. The others keep waiting. */
export function resolveConfirmedReads(ctx: StepContext): void {
  const { node, rules } = ctx;
  const pending = node.leadership?.beyond?.reads ?? [];
  if (pending.length === 0) return;
  const waiting: PendingRead[] = [];
  for (const read of pending) {
    const { call, command, askedAt } = read;
    const readIndex = read.readIndex ?? readIndexOf(ctx);
    const reachable = recentlyHeardNodes(node, (heardAt) => rules.confirmsRead(heardAt, askedAt));
    if (readIndex === null || !hasQuorum(voterSetsOf(node, rules), reachable, rules)) {
      waiting.push({ ...read, readIndex });
      continue;
    }
    ctx.resolveRead({ call, command, readIndex });
    const confirmed = recentlyHeardNodes(node, (heardAt) =>
      FIGURE_2_RULES.confirmsRead(heardAt, askedAt),
    );
    const { count, size, joint } = tallyQuorum(node, confirmed);
    ctx.emit({
      kind: 'read-confirmed',
      rule: 'read-index',
      node: node.id,
      command,
      readIndex,
      heard: count,
      clusterSize: size,
      ...joint,
      ...(isBeforeFirstCommit(ctx, readIndex) && { despite: 'no-commit-in-term' }),
      ...(!hasQuorum(voterSetsOf(node), confirmed) && { despite: 'too-few' }),
    });
  }
  updateLeaderCapabilityState(ctx, { reads: waiting });
}
