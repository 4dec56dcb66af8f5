import type { AppendEntries, At } from './messages.js';
import {
  termAt,
  type Entry,
  type Leadership,
  type NodeId,
  type RaftNode,
  type Sent,
} from './node.js';
import { followersOf } from './quorum.js';
import type { Turn } from './step-context.js';

/** Limit for the entries in one request, so that messages don't grow with the log. */
export const MAX_ENTRIES = 100;

/**
 * Leaders 3: sends each follower all entries from its nextIndex on, unless there are none or they are already in
 * flight.
 */
export function sendEntries(turn: Turn, followers: readonly NodeId[]): void {
  send(turn, followers, false);
}

/** Leaders 1: the same for all followers, with an empty request if there is nothing to send. */
export function sendHeartbeats(turn: Turn): void {
  send(turn, followersOf(turn.node), true);
}

function send(turn: Turn, followers: readonly NodeId[], isHeartbeat: boolean): void {
  const { node, at, rules } = turn;
  const { leadership, log } = node;
  if (leadership === null) return;
  const { nextIndex, matchIndex, heartbeatTimer, beyond } = leadership;
  let sent: Record<NodeId, Sent> | null = null;
  let body: AppendEntries | null = null;
  for (const to of followers) {
    const next = nextIndex[to] ?? 1;
    if (next <= log.start) {
      // The entries are gone. If the follower rejects this heartbeat, it gets the snapshot.
      if (isHeartbeat)
        turn.send({ to, path: '/append_entries', body: requestAfter(node, log.start, []) });
      continue;
    }
    const before = leadership.sent[to];
    const isAgain = before !== undefined && before.upTo >= next;
    const isOnItsWay = isAgain && !isLate(before, at);
    const upTo = isOnItsWay ? next - 1 : Math.min(next - 1 + MAX_ENTRIES, log.length);
    if (upTo < next && !isHeartbeat) continue;
    // Followers that lack the same entries share one request body.
    if (body?.prevLogIndex !== next - 1 || body.entries.length !== upTo + 1 - next) {
      const missing = log.slice(next, upTo);
      body = requestAfter(node, next - 1, isHeartbeat ? rules.heartbeatEntries(missing) : missing);
    }
    turn.send({ to, path: '/append_entries', body });
    if (body.entries.length === 0) continue;
    sent ??= { ...leadership.sent };
    sent[to] = { upTo, since: isAgain ? before.since : at.now, at: at.now };
  }
  if (sent !== null) {
    turn.edit().leadership = { nextIndex, matchIndex, heartbeatTimer, sent, beyond };
  }
}

/** §5.1, "servers retry RPCs": entries without a reply after a heartbeat interval count as lost. */
function isLate(sent: Sent, { now, heartbeatInterval }: At): boolean {
  return now >= sent.at + heartbeatInterval;
}

/** A request with the entries after an index, and with the previous one for the consistency check (§5.3). */
function requestAfter(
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
export function advanceTo(
  turn: Turn,
  leadership: Leadership,
  follower: NodeId,
  nextIndex: number,
  matchIndex: number,
): void {
  const { start } = turn.node.log;
  // Heartbeats asked for the snapshot's last index until now, so their rejections no longer count.
  const passesSnapshot =
    start > 0 && nextIndex > start && (leadership.nextIndex[follower] ?? 1) <= start;
  turn.edit().leadership = {
    nextIndex: withValue(leadership.nextIndex, follower, nextIndex),
    matchIndex: withValue(leadership.matchIndex, follower, matchIndex),
    heartbeatTimer: leadership.heartbeatTimer,
    sent: passesSnapshot
      ? withValue(leadership.sent, follower, nothingSince(turn.at))
      : leadership.sent,
    beyond: leadership.beyond,
  };
}

/** Leaders 3: records a rejection. Nothing is in flight to this follower anymore. */
export function goBackTo(
  turn: Turn,
  leadership: Leadership,
  follower: NodeId,
  nextIndex: number,
): void {
  turn.edit().leadership = {
    nextIndex: withValue(leadership.nextIndex, follower, nextIndex),
    matchIndex: leadership.matchIndex,
    heartbeatTimer: leadership.heartbeatTimer,
    sent: withValue(leadership.sent, follower, nothingSince(turn.at)),
    beyond: leadership.beyond,
  };
}

const nothingSince = ({ now }: At): Sent => ({ upTo: 0, since: now, at: now });

function withValue<T>(
  values: Readonly<Record<NodeId, T>>,
  follower: NodeId,
  value: T,
): Readonly<Record<NodeId, T>> {
  // In two steps, because a computed key after a spread takes V8 twice as long.
  const changed = { ...values };
  changed[follower] = value;
  return changed;
}
