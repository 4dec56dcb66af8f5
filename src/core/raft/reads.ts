import { nodesConfirmingRead, updateLeaderCapabilityState } from './follower-contact.js';
import { remainingLeaseMs } from './lease.js';
import type { RaftInput } from './messages.js';
import { termAt, type PendingRead } from './node.js';
import { hasQuorum, voterSetsOf } from './quorum.js';
import { reportCommandRejected } from './reports/leader.js';
import { reportReadByLease, reportReadConfirmed, reportReadQueued } from './reports/reads.js';
import { sendHeartbeats } from './send-entries.js';
import type { StepContext } from './step-context.js';

type ReadInput = Extract<RaftInput, { kind: 'read' }>;

/**
 * Handles a read without adding a log entry (D§6.4). The leader notes its commitIndex, and replies once a majority has
 * confirmed that it still led after the read arrived.
 */
export function receiveRead(ctx: StepContext, { call, command, by }: ReadInput): void {
  const capabilityState = ctx.node.leadership?.beyond;
  if (capabilityState == null) return reportCommandRejected(ctx, command);
  const readIndex = readIndexOf(ctx);

  // [capability: lease-reads] While the lease lasts, the leader need not ask anyone (D§6.4.1).
  if (by === 'lease' && readIndex !== null && remainingLeaseMs(ctx) > 0) {
    reportReadByLease(ctx, command, readIndex);
    return ctx.resolveRead({ call, command, readIndex });
  }

  // Start a new round of heartbeats. A reply to an earlier round would not show that the node still leads.
  const round = capabilityState.readRound + 1;
  const read = { call, command, askedAt: ctx.time.now, round, readIndex };
  updateLeaderCapabilityState(ctx, { readRound: round, reads: [...capabilityState.reads, read] });
  reportReadQueued(ctx, read, by);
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

/** Resolves the reads that a majority has confirmed. The others keep waiting. */
export function resolveConfirmedReads(ctx: StepContext): void {
  const { node, rules } = ctx;
  const pending = node.leadership?.beyond?.reads ?? [];
  if (pending.length === 0) return;
  const waiting: PendingRead[] = [];
  for (const read of pending) {
    const readIndex = read.readIndex ?? readIndexOf(ctx);
    const confirming = nodesConfirmingRead(node, read, rules);
    if (readIndex === null || !hasQuorum(voterSetsOf(node, rules), confirming, rules)) {
      waiting.push({ ...read, readIndex });
      continue;
    }
    ctx.resolveRead({ call: read.call, command: read.command, readIndex });
    reportReadConfirmed(ctx, read, readIndex);
  }
  updateLeaderCapabilityState(ctx, { reads: waiting });
}
