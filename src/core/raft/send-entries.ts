import type { AppendEntries, StepClockAndTimeouts } from './messages.js';
import {
  termAt,
  type Entry,
  type LeaderVolatileState,
  type NodeId,
  type RaftNode,
  type InFlightEntries,
} from './node.js';
import { followersOf } from './quorum.js';
import type { StepContext } from './step-context.js';

/** Limit for the entries in one request, so that messages don't grow with the log. */
export const MAX_ENTRIES_PER_REQUEST = 100;

/**
 * Leaders 3: sends each follower all entries from its nextIndex on, unless there are none or they are already in
 * flight.
 */
export function sendEntries(ctx: StepContext, followers: readonly NodeId[]): void {
  for (const to of followers) sendAppendEntries(ctx, to, false);
}

/** Leaders 1: the same for all followers, with an empty request if there is nothing to send. */
export function sendHeartbeats(ctx: StepContext): void {
  for (const to of followersOf(ctx.node)) sendAppendEntries(ctx, to, true);
}

/** Leaders 3 says where a request starts, but not where it ends. Returns null if the node cannot send up to `upTo`. */
export function firstIndexToSend(
  { leadership, log }: RaftNode,
  to: NodeId,
  upTo: number,
): number | null {
  const nextIndex = leadership?.nextIndex[to];
  if (nextIndex === undefined) return null;
  return log.has(nextIndex) && log.has(upTo) && nextIndex <= upTo ? nextIndex : null;
}

/** Leaders 3: sends a follower only some of the entries that it lacks. */
export function sendEntriesUpTo(ctx: StepContext, to: NodeId, upTo: number): void {
  const { node, time } = ctx;
  const { leadership, log } = node;
  const first = firstIndexToSend(node, to, upTo);
  if (leadership === null || first === null) return;
  const body = buildAppendEntries(node, first - 1, log.slice(first, upTo));
  ctx.send({ to, path: '/append_entries', body });
  const sent = { upTo, since: time.now, at: time.now };
  ctx.editNode().leadership = { ...leadership, sent: { ...leadership.sent, [to]: sent } };
}

function sendAppendEntries(ctx: StepContext, to: NodeId, isHeartbeat: boolean): void {
  const { node, time, rules } = ctx;
  const { leadership, log } = node;
  if (leadership === null) return;
  const nextIndex = leadership.nextIndex[to] ?? 1;
  if (nextIndex <= log.start) {
    // The entries are gone. If the follower rejects this heartbeat, it gets the snapshot.
    if (isHeartbeat)
      ctx.send({ to, path: '/append_entries', body: buildAppendEntries(node, log.start, []) });
    return;
  }
  const lastSent = leadership.sent[to];
  const isResend = lastSent !== undefined && lastSent.upTo >= nextIndex;
  const isInFlight = isResend && !isPresumedLost(lastSent, time);
  const prevLogIndex = nextIndex - 1;
  const upTo = isInFlight
    ? prevLogIndex
    : Math.min(prevLogIndex + MAX_ENTRIES_PER_REQUEST, log.length);
  if (upTo < nextIndex && !isHeartbeat) return;
  const missing = log.slice(nextIndex, upTo);
  const entries = isHeartbeat ? rules.heartbeatEntries(missing) : missing;
  ctx.send({ to, path: '/append_entries', body: buildAppendEntries(node, prevLogIndex, entries) });
  if (entries.length === 0) return;
  const sent = { upTo, since: isResend ? lastSent.since : time.now, at: time.now };
  ctx.editNode().leadership = { ...leadership, sent: { ...leadership.sent, [to]: sent } };
}

/** §5.1, "servers retry RPCs": entries without a reply after a heartbeat interval count as lost. */
function isPresumedLost(
  sent: InFlightEntries,
  { now, heartbeatInterval }: StepClockAndTimeouts,
): boolean {
  return now >= sent.at + heartbeatInterval;
}

/** A request with the entries after an index, and with the previous one for the consistency check (§5.3). */
function buildAppendEntries(
  { id, currentTerm, log, commitIndex }: RaftNode,
  prevLogIndex: number,
  entries: readonly Entry[],
): AppendEntries {
  return {
    term: currentTerm,
    leaderId: id,
    prevLogIndex,
    prevLogTerm: termAt(log, prevLogIndex),
    entries,
    leaderCommit: commitIndex,
  };
}

/** Leaders 3: records what the follower confirmed. */
export function advanceFollowerProgress(
  ctx: StepContext,
  leadership: LeaderVolatileState,
  follower: NodeId,
  nextIndex: number,
  matchIndex: number,
): void {
  const { start } = ctx.node.log;
  // Heartbeats asked for the snapshot's last index until now, so their rejections no longer count.
  const passesSnapshot =
    start > 0 && nextIndex > start && (leadership.nextIndex[follower] ?? 1) <= start;
  ctx.editNode().leadership = {
    ...leadership,
    nextIndex: { ...leadership.nextIndex, [follower]: nextIndex },
    matchIndex: { ...leadership.matchIndex, [follower]: matchIndex },
    ...(passesSnapshot && { sent: { ...leadership.sent, [follower]: nothingInFlight(ctx.time) } }),
  };
}

/** Leaders 3: records a rejection. Nothing is in flight to this follower anymore. */
export function lowerNextIndex(
  ctx: StepContext,
  leadership: LeaderVolatileState,
  follower: NodeId,
  nextIndex: number,
): void {
  ctx.editNode().leadership = {
    ...leadership,
    nextIndex: { ...leadership.nextIndex, [follower]: nextIndex },
    sent: { ...leadership.sent, [follower]: nothingInFlight(ctx.time) },
  };
}

const nothingInFlight = ({ now }: StepClockAndTimeouts): InFlightEntries => ({
  upTo: 0,
  since: now,
  at: now,
});
