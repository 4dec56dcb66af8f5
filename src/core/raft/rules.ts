import { DEFAULT_CAPABILITY_RULES, type CapabilityRules } from './capability-rules.js';
import type { AppendEntries, AppendEntriesReply, RpcPath } from './messages.js';
import {
  numberOfVoters,
  resetToEmptyNode,
  keepPersistentState,
  termAt,
  type Entry,
  type LogIndexByNode,
  type Log,
  type NodeId,
  type RaftNode,
  type Timer,
} from './node.js';

/**
 * The decisions of the paper, each as a small function with its section, grouped like the boxes of Figure 2.
 *
 * The node calls these for every decision, so a buggy Raft is `{ ...FIGURE_2_RULES, logMatches: () => true }`. Facts
 * compare such a decision with the correct one, and name the difference in `despite`.
 */
export interface Rules extends CapabilityRules {
  // State, and rules for all servers
  /** Figure 2, "Persistent state": the part of a node that survives a crash. */
  stateAfterCrash(node: RaftNode): RaftNode;
  /** §5.2, Candidates: the number of votes, or copies of an entry, that a cluster of this size needs. */
  majority(clusterSize: number): number;
  /** §5.1: detects requests from terms that are over. */
  isStale(requestTerm: number, currentTerm: number): boolean;
  /** §5.1, All servers 2: detects a higher term, which the node adopts. */
  isNewer(term: number, currentTerm: number): boolean;
  /** §5.1, All servers 2: detects a higher term in a reply. */
  replyHasNewerTerm(term: number, currentTerm: number, path: RpcPath): boolean;
  /** §5.1: accepts only replies to requests from the current term. */
  isCurrentReply(requestTerm: number, currentTerm: number, path: RpcPath): boolean;

  // RequestVote RPC, receiver
  /** §5.2, RequestVote 2: one vote per term, first come, first served. */
  mayVoteFor(votedFor: NodeId | null, candidateId: NodeId): boolean;
  /** §5.4.1, RequestVote 2: the later last term wins, then the longer log. Equal logs are good enough. */
  isUpToDate(candidate: LastLogIndexAndTerm, voter: LastLogIndexAndTerm): boolean;

  // AppendEntries RPC, receiver
  /** §5.3, AppendEntries 2: the consistency check. Checks bounds first. */
  logMatches(log: Log, prevLogIndex: number, prevLogTerm: number): boolean;
  /** §5.3, AppendEntries 3 and 4: the log after a successful check. */
  store(log: Log, prevLogIndex: number, entries: readonly Entry[]): Log;
  /** §5.3, AppendEntries 5: the follower's new commitIndex. */
  followerCommit(commitIndex: number, request: AppendEntries, log: Log): number;

  // Followers and candidates
  /** §5.2, Followers 2: decides if a reply to RequestVote resets the voter's election timer. */
  voteRestartsTimer(voteGranted: boolean): boolean;
  /** §5.2, Followers 2: decides if an AppendEntries resets the election timer, as one from the current leader does. */
  appendRestartsTimer(request: AppendEntries, currentTerm: number): boolean;
  /** §5.2, Candidates 1: the term of a new election. */
  electionTerm(currentTerm: number): number;
  /** §5.2, Candidates 2: adds a voter to those already counted. */
  countVote(granted: readonly NodeId[], voter: NodeId): readonly NodeId[];

  // Leaders
  /** §5.3, Leaders 3: the last index that a successful request confirms. */
  matchAfter(request: AppendEntries, log: Log): number;
  /** §5.3, Leaders 3: detects a rejection of entries that the leader has already stopped sending. */
  isLateRejection(
    request: AppendEntries,
    sentAt: number,
    nextIndex: number,
    since: number,
  ): boolean;
  /** §5.3, Leaders 3: the leader's next try after a rejection. */
  nextIndexAfterRejection(request: AppendEntries, reply: AppendEntriesReply, log: Log): number;
  /** §5.3, §5.4.2, Leaders 4: the leader's new commitIndex, from how far each server's log matches its own. */
  leaderCommit(
    commitIndex: number,
    matches: readonly number[],
    majority: number,
    log: Log,
    term: number,
  ): number;

  // Additions that the paper suggests outside Figure 2
  /**
   * D§4.2.1: decides if a follower with too short a log reports its length, which saves the leader from
   * trying every index.
   */
  hintsLogLength(): boolean;
  /** D§4.2.1: detects a rejection for which the follower reports its length instead of a conflict. */
  isTooShort(prevLogIndex: number, lastLogIndex: number): boolean;
  /** §5.3, end; D§4.2.1: decides if a follower with a conflicting entry reports where the entry's term begins. */
  hintsConflict(): boolean;
  /** §8: the term of the empty entry that a new leader appends, which commits earlier entries; null if it appends none. */
  firstEntryTerm(currentTerm: number, log: Log): number | null;

  // Hooks for bugs: correct Raft has nothing to decide here
  /** §5.2: the duration of a new election timer, from the random one. */
  electionTimeout(randomTimeout: number, heartbeatInterval: number): number;
  /** §5.2, Leaders 1: the time between heartbeats. Correct Raft does not use the election timeout here. */
  heartbeatInterval(heartbeatInterval: number, electionTimeout: number): number;
  /** §5.2: a new leader's timer. Correct Raft uses the fresh one, not the rest of the election timer. */
  leaderTimer(fresh: Timer, electionTimer: Timer | null): Timer;
  /** §5.2: the vote of a candidate that follows the leader of its own term. */
  voteAfterYielding(votedFor: NodeId | null): NodeId | null;
  /** §5.3, AppendEntries 2: decides if a request must pass the consistency check. */
  isChecked(request: AppendEntries): boolean;
  /** §5.3, Leaders 3: detects a success. */
  isSuccess(reply: AppendEntriesReply): boolean;
  /** §5.2, §5.3, Leaders 1: the missing entries that a heartbeat carries. All of them, as a retry. */
  heartbeatEntries(missing: readonly Entry[]): readonly Entry[];
  /** §5.3: the log of a leader after it steps down. Correct Raft keeps all of it, committed or not. */
  logAfterStepDown(log: Log, commitIndex: number): Log;
  /**
   * Figure 2, "Reinitialized after election": the matchIndex that a leader keeps after it steps down; null for none.
   */
  matchIndexAfterStepDown(matchIndex: LogIndexByNode): LogIndexByNode | null;
  /** §8: decides if the state machine accepts a new leader's empty entry. If not, the process crashes. */
  appliesNoOp(): boolean;
}

export interface LastLogIndexAndTerm {
  readonly index: number;
  readonly term: number;
}

/**
 * §5.3, AppendEntries 3: the first index at which the log and the request have different terms. Missing entries are not
 * a conflict: a late request can be shorter than a log that a later request has already extended.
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

/** The number of servers that have the entry at an index, from how far each one's log matches. */
export function countEntryReplicas(index: number, matches: readonly number[]): number {
  let copies = 0;
  for (const match of matches) if (match >= index) copies++;
  return copies;
}

/** The rules of Figure 2 in the extended paper. */
export const FIGURE_2_RULES: Rules = {
  ...DEFAULT_CAPABILITY_RULES,

  // State, and rules for all servers
  stateAfterCrash: keepPersistentState,
  majority: (clusterSize) => Math.floor(clusterSize / 2) + 1,
  isStale: (requestTerm, currentTerm) => requestTerm < currentTerm,
  isNewer: (term, currentTerm) => term > currentTerm,
  replyHasNewerTerm: (term, currentTerm) => term > currentTerm,
  isCurrentReply: (requestTerm, currentTerm) => requestTerm === currentTerm,

  // RequestVote RPC, receiver
  mayVoteFor: (votedFor, candidateId) => votedFor === null || votedFor === candidateId,
  isUpToDate: (candidate, voter) =>
    candidate.term > voter.term ||
    (candidate.term === voter.term && candidate.index >= voter.index),

  // AppendEntries RPC, receiver
  logMatches: (log, prevLogIndex, prevLogTerm) =>
    prevLogIndex <= log.length && termAt(log, prevLogIndex) === prevLogTerm,
  store(log, prevLogIndex, entries) {
    if (entries.length === 0) return log;
    const conflict = firstConflictIndex(log, prevLogIndex, entries);
    let stored = conflict === null ? log : log.truncate(conflict - 1);
    const newEntries = entries.slice(stored.length - prevLogIndex);
    for (const entry of newEntries) stored = stored.append(entry);
    return stored;
  },
  followerCommit: (commitIndex, request) =>
    Math.max(
      commitIndex,
      Math.min(request.leaderCommit, request.prevLogIndex + request.entries.length),
    ),

  // Followers and candidates
  voteRestartsTimer: (voteGranted) => voteGranted,
  appendRestartsTimer: ({ term }, currentTerm) => term >= currentTerm,
  electionTerm: (currentTerm) => currentTerm + 1,
  countVote: (granted, voter) => (granted.includes(voter) ? granted : [...granted, voter]),

  // Leaders
  matchAfter: (request) => request.prevLogIndex + request.entries.length,
  // Earlier confirmations don't count, because the follower's disk may have lost those entries.
  isLateRejection: ({ prevLogIndex }, sentAt, nextIndex, since) =>
    sentAt < since || prevLogIndex !== nextIndex - 1,
  nextIndexAfterRejection: ({ prevLogIndex }, { lastLogIndex = prevLogIndex }) =>
    Math.max(1, Math.min(prevLogIndex, lastLogIndex + 1)),
  leaderCommit(commitIndex, matches, majority, log, term) {
    let majorityIndex = commitIndex;
    for (const match of matches) {
      if (match > majorityIndex && countEntryReplicas(match, matches) >= majority)
        majorityIndex = match;
    }
    // §5.4.2: an entry from an older term is only committed together with a later one from the current term.
    const commits = majorityIndex > commitIndex && termAt(log, majorityIndex) === term;
    return commits ? majorityIndex : commitIndex;
  },

  // Additions that the paper suggests outside Figure 2
  hintsLogLength: () => false,
  isTooShort: (prevLogIndex, lastLogIndex) => prevLogIndex > lastLogIndex,
  hintsConflict: () => false,
  firstEntryTerm: () => null,

  // Hooks for bugs: correct Raft has nothing to decide here
  electionTimeout: (randomTimeout) => randomTimeout,
  heartbeatInterval: (heartbeatInterval) => heartbeatInterval,
  leaderTimer: (fresh) => fresh,
  voteAfterYielding: (votedFor) => votedFor,
  isChecked: () => true,
  isSuccess: (reply) => reply.success,
  heartbeatEntries: (missing) => missing,
  logAfterStepDown: (log) => log,
  matchIndexAfterStepDown: () => null,
  appliesNoOp: () => true,
};

/** The smallest possible node, which saves nothing to disk. Unsafe after a crash: it can vote twice in one term. */
export const MEMORY_ONLY_RULES: Rules = {
  ...FIGURE_2_RULES,
  stateAfterCrash: resetToEmptyNode,
  // After a restart, the log is empty. Finding that out one index at a time would take minutes for a long log.
  hintsLogLength: () => true,
};

/**
 * The reason why correct Raft would not commit an index with this number of copies (§5.3, §5.4.2); null if it would.
 */
export function whyNotCommittable(
  node: RaftNode,
  index: number,
  copies: number,
): 'too-few' | 'earlier-term' | null {
  if (copies < FIGURE_2_RULES.majority(numberOfVoters(node))) return 'too-few';
  // A buggy count can point past the end of the log.
  const isOlder = node.log.has(index) && termAt(node.log, index) < node.currentTerm;
  return isOlder ? 'earlier-term' : null;
}
