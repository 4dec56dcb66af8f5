import { readRoundField } from './follower-contact.js';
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
 * Sends each follower the entries from its nextIndex on, unless there are none or they are already in flight (Leaders
 * 3).
 */
export function sendEntries(ctx: StepContext, followers: readonly NodeId[]): void {
  for (const to of followers) sendAppendEntries(ctx, to, false);
}

/** Sends AppendEntries to every follower, even if there are no entries to send (Leaders 1). */
export function sendHeartbeats(ctx: StepContext): void {
  for (const to of followersOf(ctx.node)) sendAppendEntries(ctx, to, true);
}

/** Returns the first index of a request that ends at `upTo`, or null if the node cannot send such a request. */
export function firstIndexToSend(
  { leadership, log }: RaftNode,
  to: NodeId,
  upTo: number,
): number | null {
  const nextIndex = leadership?.nextIndex[to];
  if (nextIndex === undefined) return null;
  return log.has(nextIndex) && log.has(upTo) && nextIndex <= upTo ? nextIndex : null;
}

/** Sends a follower only some of the entries that it lacks (Leaders 3). */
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

/** Sends a follower its next entries. If there are none to send, only a heartbeat goes out. */
function sendAppendEntries(ctx: StepContext, to: NodeId, isHeartbeat: boolean): void {
  const { node, time, rules } = ctx;
  const { leadership, log } = node;
  if (leadership === null) return;
  const nextIndex = leadership.nextIndex[to] ?? 1;

  // [capability: snapshots] A snapshot has replaced the entries. The follower gets it if it rejects this heartbeat.
  if (nextIndex <= log.start) {
    if (isHeartbeat)
      ctx.send({ to, path: '/append_entries', body: buildAppendEntries(node, log.start, []) });
    return;
  }

  // Leaders 3: send the entries from nextIndex on, unless they are already in flight.
  const lastSent = leadership.sent[to];
  const isResend = lastSent !== undefined && lastSent.upTo >= nextIndex;
  const isInFlight = isResend && !isPresumedLost(lastSent, time);
  const prevLogIndex = nextIndex - 1;
  const { entriesPerRequest = MAX_ENTRIES_PER_REQUEST } = time;
  const upTo = isInFlight ? prevLogIndex : Math.min(prevLogIndex + entriesPerRequest, log.length);
  if (upTo < nextIndex && !isHeartbeat) return;
  const missing = log.slice(nextIndex, upTo);
  // [bug hook] In correct Raft, `entries` is always `missing`.
  const entries = isHeartbeat ? rules.heartbeatEntries(missing) : missing;
  ctx.send({ to, path: '/append_entries', body: buildAppendEntries(node, prevLogIndex, entries) });

  // Remember which entries are in flight.
  if (entries.length === 0) return;
  const sent = { upTo, since: isResend ? lastSent.since : time.now, at: time.now };
  ctx.editNode().leadership = { ...leadership, sent: { ...leadership.sent, [to]: sent } };
}

/** Checks whether entries have gone unanswered for a heartbeat interval, so that they must be sent again (§5.1). */
function isPresumedLost(
  sent: InFlightEntries,
  { now, heartbeatInterval }: StepClockAndTimeouts,
): boolean {
  return now >= sent.at + heartbeatInterval;
}

/** Builds an AppendEntries request for the entries that follow `prevLogIndex`. */
function buildAppendEntries(
  node: RaftNode,
  prevLogIndex: number,
  entries: readonly Entry[],
): AppendEntries {
  const { id, currentTerm, log, commitIndex } = node;
  return {
    term: currentTerm,
    leaderId: id,
    prevLogIndex,
    prevLogTerm: termAt(log, prevLogIndex),
    entries,
    leaderCommit: commitIndex,
    // [capability: read-index]
    ...readRoundField(node),
  };
}

/** Stores a follower's new nextIndex and matchIndex after a success (Leaders 3). */
export function advanceFollowerProgress(
  ctx: StepContext,
  leadership: LeaderVolatileState,
  follower: NodeId,
  nextIndex: number,
  matchIndex: number,
): void {
  const { start } = ctx.node.log;
  // [capability: snapshots] Once the follower is past the snapshot, rejections of earlier heartbeats no longer count.
  const passesSnapshot =
    start > 0 && nextIndex > start && (leadership.nextIndex[follower] ?? 1) <= start;
  ctx.editNode().leadership = {
    ...leadership,
    nextIndex: { ...leadership.nextIndex, [follower]: nextIndex },
    matchIndex: { ...leadership.matchIndex, [follower]: matchIndex },
    ...(passesSnapshot && { sent: { ...leadership.sent, [follower]: nothingInFlight(ctx.time) } }),
  };
}

/** Stores a follower's lower nextIndex after a rejection, and forgets the entries in flight to it (Leaders 3). */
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
