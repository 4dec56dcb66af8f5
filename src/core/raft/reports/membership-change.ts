import type { MembershipChangeRefusal } from '../capability-facts.js';
import { formatConfiguration, type Configuration } from '../configuration.js';
import { configurationOf, type NodeId, type RaftNode } from '../node.js';
import type { StepContext } from '../step-context.js';

export function reportChangeRefused(ctx: StepContext, reason: MembershipChangeRefusal): void {
  ctx.emit({ kind: 'configuration-refused', rule: 'members', node: ctx.node.id, reason });
}

/** Reports the configuration that the leader has just appended. */
export function reportConfigurationAppended(ctx: StepContext, before: Configuration): void {
  reportConfiguration(ctx, before, 'appended');
}

/** Reports that a follower has received a configuration, or has returned to an earlier one. Does nothing otherwise. */
export function reportIfConfigurationChanged(ctx: StepContext, oldNode: RaftNode): void {
  const { configured } = ctx.node.log;
  if (configured === oldNode.log.configured) return;
  const before = configurationOf(oldNode);
  const current = formatConfiguration(configurationOf(ctx.node));
  if (current === formatConfiguration(before)) return;
  const isRollback =
    current === formatConfiguration(configurationOf(oldNode, configured?.index ?? 0));
  reportConfiguration(ctx, before, isRollback ? 'fell-back' : 'received');
}

function reportConfiguration(
  ctx: StepContext,
  before: Configuration,
  how: 'appended' | 'received' | 'fell-back',
): void {
  const { node } = ctx;
  ctx.emit({
    kind: 'configured',
    rule: 'members',
    node: node.id,
    how,
    index: node.log.configured?.index ?? 0,
    configuration: configurationOf(node),
    before,
  });
}

/** Reports that the leader steps down because it is no longer a voter. */
export function reportLeaderRemoved(ctx: StepContext): void {
  const { id, currentTerm } = ctx.node;
  ctx.emit({ kind: 'stepped-down', rule: 'members', node: id, term: currentTerm });
}

export function reportCatchUpStarted(ctx: StepContext, learners: readonly NodeId[]): void {
  ctx.emit({ kind: 'catch-up-started', rule: 'learners', node: ctx.node.id, learners });
}

export function reportCaughtUp(
  ctx: StepContext,
  learners: readonly NodeId[],
  rounds: number,
): void {
  ctx.emit({ kind: 'caught-up', rule: 'learners', node: ctx.node.id, rounds, learners });
}

export function reportCatchUpFailed(
  ctx: StepContext,
  reason: 'silent' | 'too-slow',
  learners: readonly NodeId[],
  rounds: number,
): void {
  const node = ctx.node.id;
  ctx.emit({ kind: 'catch-up-failed', rule: 'learners', node, rounds, reason, learners });
}
