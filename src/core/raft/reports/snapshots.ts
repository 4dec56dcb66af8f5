import type { SnapshotReceivedFactFields } from '../capability-facts.js';
import type { Snapshot } from '../log.js';
import type { InstallSnapshot } from '../messages.js';
import { termAt, type NodeId } from '../node.js';
import type { StepContext } from '../step-context.js';

/** Reports a snapshot of the entries up to `index`. Call it before the log changes. */
export function reportSnapshotTaken(ctx: StepContext, index: number): void {
  const { id, log } = ctx.node;
  ctx.emit({
    kind: 'snapshot-taken',
    rule: 'snapshots',
    node: id,
    lastIncludedIndex: index,
    lastIncludedTerm: termAt(log, index),
    entries: index - log.start,
  });
}

export function reportSnapshotSent(
  ctx: StepContext,
  follower: NodeId,
  nextIndex: number,
  { lastIncludedIndex, lastIncludedTerm }: Snapshot,
): void {
  ctx.emit({
    kind: 'snapshot-sent',
    rule: 'snapshots',
    node: ctx.node.id,
    follower,
    nextIndex,
    lastIncludedIndex,
    lastIncludedTerm,
  });
}

/** Reports that a snapshot was rejected because it is from an earlier term. */
export function reportSnapshotRefused(ctx: StepContext, request: InstallSnapshot): void {
  const { currentTerm } = ctx.node;
  ctx.emit({ kind: 'snapshot-refused', ...receivedFields(ctx, request), currentTerm });
}

/** Reports that a snapshot has nothing new for its receiver. */
export function reportSnapshotIgnored(ctx: StepContext, request: InstallSnapshot): void {
  const { commitIndex } = ctx.node;
  ctx.emit({ kind: 'snapshot-ignored', ...receivedFields(ctx, request), commitIndex });
}

/** Reports an accepted snapshot. Call it before the log and commitIndex change. */
export function reportSnapshotInstalled(
  ctx: StepContext,
  request: InstallSnapshot,
  keepsTail: boolean,
  hasLastEntry: boolean,
): void {
  const { log, commitIndex } = ctx.node;
  const { lastIncludedIndex, lastIncludedTerm } = request;
  const tailLength = Math.max(0, log.length - lastIncludedIndex);
  const kept = keepsTail ? tailLength : 0;
  const fact = {
    kind: 'snapshot-installed',
    ...receivedFields(ctx, request),
    lastIncludedTerm,
    kept,
    discarded: log.length - log.start - kept,
  } as const;
  if (lastIncludedIndex <= commitIndex) ctx.emit({ ...fact, despite: 'old' });
  else if (keepsTail === hasLastEntry || tailLength === 0) ctx.emit(fact);
  else ctx.emit({ ...fact, despite: keepsTail ? 'tail-kept' : 'tail-deleted' });
}

function receivedFields(
  { node }: StepContext,
  { term, leaderId: leader, lastIncludedIndex }: InstallSnapshot,
): SnapshotReceivedFactFields {
  return { rule: 'snapshots', node: node.id, leader, term, lastIncludedIndex };
}

/** Reports a follower's reply to a snapshot. `before` is the previous matchIndex. */
export function reportSnapshotAcknowledged(
  ctx: StepContext,
  follower: NodeId,
  before: number,
  matchIndex: number,
): void {
  const node = ctx.node.id;
  ctx.emit({
    kind: 'snapshot-acknowledged',
    rule: 'snapshots',
    node,
    follower,
    matchIndex,
    before,
  });
}
