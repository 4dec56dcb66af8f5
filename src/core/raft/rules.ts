import { DEFAULT_BUG_HOOKS, type BugHooks } from './bug-hooks.js';
import { DEFAULT_CAPABILITY_RULES, type CapabilityRules } from './capability-rules.js';
import type {
  AppendEntries,
  AppendEntriesReply,
  RaftInput,
  RequestVote,
  RpcPath,
} from './messages.js';
import {
  keepPersistentState,
  resetToEmptyNode,
  lastLogIndex,
  lastLogTerm,
  termAt,
  type Entry,
  type Log,
  type NodeId,
  type RaftNode,
} from './node.js';

/**
 * The decisions of Figure 2, grouped like its boxes, and two checks for late replies that the figure leaves out.
 * The procedures in this folder call them as `rules.NAME`.
 *
 * A parameter that starts with `_` is not needed by correct Raft. It is passed for rules that replace this one.
 */
const FIGURE_2_DECISIONS = {
  // State

  /** Returns what is left of a node after a crash: currentTerm, votedFor and the log. */
  stateAfterCrash(node: RaftNode): RaftNode {
    return keepPersistentState(node);
  },

  // AppendEntries RPC

  /** Checks whether a request is from an earlier term (AppendEntries 1, RequestVote 1, §5.1). */
  isStale(requestTerm: number, currentTerm: number): boolean {
    return requestTerm < currentTerm;
  },

  /** Checks whether the log has the entry that precedes the request's entries (AppendEntries 2, §5.3). */
  logMatches(log: Log, prevLogIndex: number, prevLogTerm: number): boolean {
    return prevLogIndex <= log.length && termAt(log, prevLogIndex) === prevLogTerm;
  },

  /** Returns the log with the request's entries stored in it (§5.3). */
  store(log: Log, prevLogIndex: number, entries: readonly Entry[]): Log {
    // AppendEntries 3: delete the first conflicting entry and everything after it.
    const conflict = firstConflictIndex(log, prevLogIndex, entries);
    let stored = conflict === null ? log : log.truncate(conflict - 1);

    // AppendEntries 4: append the entries that the log does not have yet.
    const newEntries = entries.slice(stored.length - prevLogIndex);
    for (const entry of newEntries) stored = stored.append(entry);
    return stored;
  },

  /** Returns the follower's new commitIndex, which never decreases (AppendEntries 5). */
  followerCommit(commitIndex: number, request: AppendEntries, _log: Log): number {
    const lastNewIndex = request.prevLogIndex + request.entries.length;
    return Math.max(commitIndex, Math.min(request.leaderCommit, lastNewIndex));
  },

  // RequestVote RPC

  /** Checks that the node has not voted for another candidate in this term (RequestVote 2, §5.2). */
  mayVoteFor(votedFor: NodeId | null, candidateId: NodeId): boolean {
    return votedFor === null || votedFor === candidateId;
  },

  /** Checks whether the candidate's log is at least as up-to-date as the voter's (RequestVote 2, §5.4.1). */
  isUpToDate(candidate: LastLogIndexAndTerm, voter: LastLogIndexAndTerm): boolean {
    return (
      candidate.term > voter.term ||
      (candidate.term === voter.term && candidate.index >= voter.index)
    );
  },

  // Rules for all servers

  /** Checks whether the node must adopt a term (All servers 2, §5.1). */
  isNewer(term: number, currentTerm: number): boolean {
    return term > currentTerm;
  },

  /** Checks whether the node must adopt the term of a reply (All servers 2, §5.1). */
  replyHasNewerTerm(term: number, currentTerm: number, _path: RpcPath): boolean {
    return term > currentTerm;
  },

  /** Checks whether a reply belongs to a request from the current term. Other replies are ignored (D§B.2). */
  isCurrentReply(requestTerm: number, currentTerm: number, _path: RpcPath): boolean {
    return requestTerm === currentTerm;
  },

  // Followers

  /** Decides whether an AppendEntries resets the election timer (Followers 2, §5.2). */
  appendRestartsTimer(request: AppendEntries, currentTerm: number): boolean {
    return request.term >= currentTerm;
  },

  /** Decides whether replying to a RequestVote resets the election timer (Followers 2, §5.2). */
  voteRestartsTimer(voteGranted: boolean): boolean {
    return voteGranted;
  },

  // Candidates

  /** Returns the term of a new election (Candidates 1, §5.2). */
  electionTerm(currentTerm: number): number {
    return currentTerm + 1;
  },

  /** Adds a voter to those that have granted their vote. Each voter counts once (Candidates 2, §5.2). */
  countVote(granted: readonly NodeId[], voter: NodeId): readonly NodeId[] {
    return granted.includes(voter) ? granted : [...granted, voter];
  },

  /** Returns how many votes, or copies of an entry, are a majority (Candidates 2, Leaders 4). */
  majority(clusterSize: number): number {
    return Math.floor(clusterSize / 2) + 1;
  },

  // Leaders

  /** Returns the last index that a successful request confirms (Leaders 3, §5.3). */
  matchAfter(request: AppendEntries): number {
    return request.prevLogIndex + request.entries.length;
  },

  /**
   * Checks whether a rejection is about an earlier attempt than the current one, which began at the time `since`. It
   * does not consult matchIndex, because a follower's disk may have lost entries that it confirmed.
   */
  isLateRejection(
    request: AppendEntries,
    sentAt: number,
    nextIndex: number,
    since: number,
  ): boolean {
    return sentAt < since || request.prevLogIndex !== nextIndex - 1;
  },

  /**
   * Returns the nextIndex to try after a rejection: one lower, or further back if the reply says where the follower's log
   * ends (Leaders 3, §5.3).
   */
  nextIndexAfterRejection(
    { prevLogIndex }: AppendEntries,
    reply: AppendEntriesReply,
    _log: Log,
  ): number {
    // [capability: fast-backup] If the reply says where the follower's log ends, go straight there.
    const { lastLogIndex: followerLastIndex = prevLogIndex } = reply;

    // Leaders 3: decrement nextIndex. The rejected request had prevLogIndex = nextIndex - 1.
    return Math.max(1, Math.min(prevLogIndex, followerLastIndex + 1));
  },

  /** Returns the leader's new commitIndex, given the matchIndex of every voter (Leaders 4, §5.3). */
  leaderCommit(
    commitIndex: number,
    matches: readonly number[],
    majority: number,
    log: Log,
    term: number,
  ): number {
    let majorityIndex = commitIndex;
    for (const match of matches) {
      if (match > majorityIndex && countEntryReplicas(match, matches) >= majority)
        majorityIndex = match;
    }
    // §5.4.2: an entry from an older term is only committed together with a later one from the current term.
    const commits = majorityIndex > commitIndex && termAt(log, majorityIndex) === term;
    return commits ? majorityIndex : commitIndex;
  },
};

type Figure2Decisions = typeof FIGURE_2_DECISIONS;

/**
 * Every decision that a node makes. Capabilities and bugs replace some of them: for example, `{ ...FIGURE_2_RULES,
 * logMatches: () => true }` is a Raft without the consistency check.
 */
export interface Rules extends Figure2Decisions, CapabilityRules, BugHooks {
  /** Returns the edited rules for one step, from which they read their variables. */
  readonly inStep?: (step: StepInProgress) => Partial<Rules>;
}

/** A node's state so far in a step, and the input that it handles. A leader that a run starts with has no input. */
export interface StepInProgress {
  readonly node: RaftNode;
  readonly input: RaftInput | null;
}

export const rulesInStep = (rules: Rules, step: StepInProgress): Rules =>
  rules.inStep === undefined ? rules : { ...rules, ...rules.inStep(step) };

/** Raft as Figure 2 of the extended paper defines it, without capabilities or bugs. */
export const FIGURE_2_RULES: Rules = {
  ...FIGURE_2_DECISIONS,
  ...DEFAULT_CAPABILITY_RULES,
  ...DEFAULT_BUG_HOOKS,
};

/** The rules of a node that saves nothing to disk. They are unsafe: after a crash, it can vote twice in one term. */
export const MEMORY_ONLY_RULES: Rules = {
  ...FIGURE_2_RULES,
  stateAfterCrash: resetToEmptyNode,
  // After a restart, the log is empty. Finding that out one index at a time would take minutes for a long log.
  hintsLogLength: () => true,
};

export interface LastLogIndexAndTerm {
  readonly index: number;
  readonly term: number;
}

/** Checks whether the log that a RequestVote describes is at least as up-to-date as the voter's log (§5.4.1). */
export function isCandidateUpToDate(request: RequestVote, voter: RaftNode, rules: Rules): boolean {
  const { log } = voter;
  return rules.isUpToDate(
    { index: request.lastLogIndex, term: request.lastLogTerm },
    { index: lastLogIndex(log), term: lastLogTerm(log) },
  );
}

/**
 * Returns the first index at which the log and the request have different terms, or null if there is none. Missing
 * entries are not a conflict: a late request can be shorter than a log that a later request has already extended.
 */
export function firstConflictIndex(
  log: Log,
  prevLogIndex: number,
  entries: readonly Entry[],
): number | null {
  const overlap = Math.min(entries.length, log.length - prevLogIndex);
  for (let i = 0; i < overlap; i++) {
    const index = prevLogIndex + 1 + i;
    if (termAt(log, index) !== entries[i]?.term) return index;
  }
  return null;
}

/** Counts the servers that have the entry at an index, given the matchIndex of each. */
export function countEntryReplicas(index: number, matches: readonly number[]): number {
  let copies = 0;
  for (const match of matches) if (match >= index) copies++;
  return copies;
}
