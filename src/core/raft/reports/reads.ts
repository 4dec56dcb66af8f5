import { remainingLeaseMs, hasGivenUpLease } from '../lease.js';
import type { ReadConfirmationMethod } from '../messages.js';
import { termAt, type PendingRead } from '../node.js';
import { followersOf, hasQuorum, tallyQuorum, voterSetsOf } from '../quorum.js';
import { nodesConfirmingRead } from '../follower-contact.js';
import { FIGURE_2_RULES } from '../rules.js';
import type { StepContext } from '../step-context.js';

/** Reports a read that the leader serves at once, because its lease has not ended. */
export function reportReadByLease(ctx: StepContext, command: string, readIndex: number): void {
  const { id: node, leadership } = ctx.node;
  const fact = {
    kind: 'read-by-lease',
    rule: 'lease-reads',
    node,
    command,
    readIndex,
    left: remainingLeaseMs(ctx),
  } as const;
  if (isBeforeFirstCommit(ctx, readIndex)) ctx.emit({ ...fact, despite: 'no-commit-in-term' });
  else if (remainingLeaseMs(ctx, FIGURE_2_RULES) !== 0) ctx.emit(fact);
  else ctx.emit({ ...fact, despite: leadership?.beyond?.hasYielded ? 'has-yielded' : 'expired' });
}

/** Reports a read that must wait for a majority, and perhaps also for the leader's first commit. */
export function reportReadQueued(
  ctx: StepContext,
  { command, readIndex }: PendingRead,
  by: ReadConfirmationMethod,
): void {
  const { node, rules } = ctx;
  const common = { rule: 'read-index', node: node.id, command } as const;
  if (readIndex === null)
    return ctx.emit({ kind: 'read-waits', ...common, term: node.currentTerm });
  const asked = followersOf(node).length;
  const fact = { kind: 'read-taken', ...common, readIndex, asked } as const;
  const noLease = hasGivenUpLease(node, rules) ? 'has-yielded' : 'expired';
  ctx.emit(by === 'lease' ? { ...fact, noLease } : fact);
}

export function reportReadConfirmed(ctx: StepContext, read: PendingRead, readIndex: number): void {
  const { node } = ctx;
  const confirming = nodesConfirmingRead(node, read);
  const { count, size, joint } = tallyQuorum(node, confirming);
  ctx.emit({
    kind: 'read-confirmed',
    rule: 'read-index',
    node: node.id,
    command: read.command,
    readIndex,
    heard: count,
    clusterSize: size,
    ...joint,
    ...(isBeforeFirstCommit(ctx, readIndex) && { despite: 'no-commit-in-term' }),
    ...(!hasQuorum(voterSetsOf(node), confirming) && { despite: 'too-few' }),
  });
}

/** Detects a readIndex from before the leader's first commit, which only a buggy rule takes. */
const isBeforeFirstCommit = ({ node: { log, currentTerm } }: StepContext, readIndex: number) =>
  termAt(log, Math.max(readIndex, log.start)) !== currentTerm;
