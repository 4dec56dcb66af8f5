import type { AppendEntries } from '../messages.js';
import { roleOf, type NodeId } from '../node.js';
import type { StepContext } from '../step-context.js';

/** Reports a higher term. Call it before the term and the role change. */
export function reportTermAdopted(ctx: StepContext, term: number): void {
  const { node } = ctx;
  ctx.emit({
    kind: 'term-adopted',
    rule: 'all-servers-2',
    node: node.id,
    from: node.currentTerm,
    to: term,
    role: roleOf(node),
  });
}

/** Reports that the node follows the request's sender. Call it before the role changes. */
export function reportLeaderAccepted(
  ctx: StepContext,
  request: Pick<AppendEntries, 'leaderId'>,
): void {
  const { node } = ctx;
  ctx.emit({
    kind: 'leader-recognised',
    rule: node.candidacy === null ? 'followers-1' : 'candidates-3',
    node: node.id,
    leader: request.leaderId,
    term: node.currentTerm,
    ...('lastIncludedIndex' in request && { bySnapshot: true }),
  });
}

export function reportReplyIgnored(
  ctx: StepContext,
  reason: 'older-term' | 'election-over',
  from: NodeId,
  requestTerm: number,
): void {
  const { node } = ctx;
  ctx.emit({
    kind: 'reply-ignored',
    rule: 'stale-reply',
    reason,
    node: node.id,
    from,
    requestTerm,
    currentTerm: node.currentTerm,
  });
}

/**
 * Reports the work that ends when a leader steps down: a transfer whose TimeoutNow has not been sent, and a catch-up of
 * learners. Both exist only in this leader's memory, so the next leader cannot continue them.
 */
export function reportAbandonedWork(ctx: StepContext): void {
  const { id: node, leadership } = ctx.node;
  const { transfer, catchUp } = leadership?.beyond ?? {};
  if (transfer?.isTold === false) {
    const { to, since } = transfer;
    const waited = ctx.time.now - since;
    ctx.emit({ kind: 'transfer-given-up', rule: 'transfer', node, to, waited, stepsDown: true });
  }
  if (catchUp !== undefined) {
    const { learners, round: rounds } = catchUp;
    ctx.emit({
      kind: 'catch-up-failed',
      rule: 'learners',
      node,
      reason: 'stepped-down',
      learners,
      rounds,
    });
  }
}
