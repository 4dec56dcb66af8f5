import type { TimeoutNow } from '../messages.js';
import type { NodeId } from '../node.js';
import { canLead } from '../quorum.js';
import type { StepContext } from '../step-context.js';

export function reportTransferStarted(ctx: StepContext, to: NodeId): void {
  const { node } = ctx;
  ctx.emit({
    kind: 'transfer-started',
    rule: 'transfer',
    node: node.id,
    to,
    term: node.currentTerm,
    missing: node.log.length - (node.leadership?.matchIndex[to] ?? 0),
  });
}

export function reportTimeoutNowSent(ctx: StepContext, to: NodeId): void {
  const { node } = ctx;
  ctx.emit({
    kind: 'timeout-now-sent',
    rule: 'transfer',
    node: node.id,
    to,
    term: node.currentTerm,
    ...(node.leadership?.matchIndex[to] !== node.log.length && { despite: 'behind' }),
  });
}

/** Reports that the leader gives up a transfer after `waited` ms. */
export function reportTransferAborted(ctx: StepContext, to: NodeId, waited: number): void {
  const { node, rules } = ctx;
  ctx.emit({
    kind: 'transfer-given-up',
    rule: 'transfer',
    node: node.id,
    to,
    waited,
    ...(!canLead(node, rules) && { stepsDown: true }),
  });
}

export function reportTimeoutNowIgnored(ctx: StepContext, { term, leaderId }: TimeoutNow): void {
  const { node } = ctx;
  ctx.emit({
    kind: 'timeout-now-ignored',
    rule: 'transfer',
    node: node.id,
    leader: leaderId,
    term,
    currentTerm: node.currentTerm,
  });
}
