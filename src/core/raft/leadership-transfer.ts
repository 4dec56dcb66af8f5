import { updateLeaderCapabilityState } from './follower-contact.js';
import type { NodeId } from './node.js';
import { sendEntries } from './send-entries.js';
import { otherVotersOf } from './quorum.js';
import {
  reportTimeoutNowSent,
  reportTransferAborted,
  reportTransferStarted,
} from './reports/leadership-transfer.js';
import type { StepContext } from './step-context.js';

/** Starts a leadership transfer: the leader stops accepting commands and brings its successor up to date (D§3.10). */
export function startTransfer(ctx: StepContext, to: NodeId): void {
  const { node, time } = ctx;
  if (node.leadership?.beyond == null || !otherVotersOf(node).includes(to)) return;
  const until = time.now + time.electionTimeout;
  updateLeaderCapabilityState(ctx, { transfer: { to, since: time.now, until, isTold: false } });
  reportTransferStarted(ctx, to);
  sendEntries(ctx, [to]);
}

/** Sends TimeoutNow to the successor as soon as the successor's log is complete. */
export function continueTransfer(ctx: StepContext): void {
  const { node, rules } = ctx;
  const transfer = node.leadership?.beyond?.transfer;
  if (transfer == null || transfer.isTold) return;
  const { to } = transfer;
  if (!rules.isCaughtUp(node.leadership?.matchIndex[to] ?? 0, node.log.length)) return;
  updateLeaderCapabilityState(ctx, { transfer: { ...transfer, isTold: true }, hasYielded: true });
  ctx.send({ to, path: '/timeout_now', body: { term: node.currentTerm, leaderId: node.id } });
  reportTimeoutNowSent(ctx, to);
}

/**
 * Aborts a transfer that has lasted for an election timeout. The leader then accepts commands again, or steps down if
 * it has been removed.
 */
export function abortOverdueTransfer(ctx: StepContext): void {
  const { node, rules, time } = ctx;
  const transfer = node.leadership?.beyond?.transfer;
  if (transfer == null) return;
  const { to, since, until } = transfer;
  const waited = time.now - since;
  if (!rules.givesUpTransfer(waited, until - since)) return;
  updateLeaderCapabilityState(ctx, { transfer: null });
  reportTransferAborted(ctx, to, waited);
}
