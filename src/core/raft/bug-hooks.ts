import type { AppendEntriesReply } from './messages.js';
import type { Entry, Log, LogIndexByNode, NodeId, RaftNode, Timer } from './node.js';

/**
 * The places where correct Raft has nothing to decide, but implementations often go wrong. Each function does the
 * correct thing, and exists only so that a bug can replace it. A parameter that starts with `_` is passed for the bug.
 */
export const DEFAULT_BUG_HOOKS = {
  /** Returns the duration of a new election timer (§5.2). */
  electionTimeout(randomTimeout: number, _heartbeatInterval: number): number {
    return randomTimeout;
  },

  /** Returns the time between heartbeats (Leaders 1). */
  heartbeatInterval(heartbeatInterval: number, _electionTimeout: number): number {
    return heartbeatInterval;
  },

  /** Returns a new leader's first heartbeat timer. */
  leaderTimer(fresh: Timer, _electionTimer: Timer | null): Timer {
    return fresh;
  },

  /** Returns the vote of a candidate after it accepts another server as the leader of its term (Candidates 3). */
  voteAfterYielding(votedFor: NodeId | null): NodeId | null {
    return votedFor;
  },

  /** Decides whether a request must pass the consistency check (AppendEntries 2). */
  isChecked(): boolean {
    return true;
  },

  /** Decides whether the leader treats a reply as a success (Leaders 3). */
  isSuccess(reply: AppendEntriesReply): boolean {
    return reply.success;
  },

  /** Returns the entries to send with a heartbeat, which also serves as a retry (§5.3). */
  heartbeatEntries(missing: readonly Entry[]): readonly Entry[] {
    return missing;
  },

  /** Returns the log that a leader keeps when it steps down, including its uncommitted entries. */
  logAfterStepDown(log: Log, _commitIndex: number): Log {
    return log;
  },

  /** Returns the matchIndex that a leader remembers when it steps down, or null to forget it. */
  matchIndexAfterStepDown(_matchIndex: LogIndexByNode): LogIndexByNode | null {
    return null;
  },

  /** Returns the matchIndex with which a new leader begins. A correct node remembers none, so this is 0. */
  firstMatchIndex({ rememberedMatch }: RaftNode, follower: NodeId): number {
    return rememberedMatch?.[follower] ?? 0;
  },

  /** Decides whether the state machine accepts a new leader's empty entry (§8). If it does not, the process crashes. */
  appliesNoOp(): boolean {
    return true;
  },

  /** Decides whether edited lines apply when a server replays its log. They do not in runs before file version 8. */
  replaysWithEdits(): boolean {
    return true;
  },
};

export type BugHooks = typeof DEFAULT_BUG_HOOKS;
