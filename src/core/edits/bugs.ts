import type { LineEdits } from './editable-lines.js';
import { CAPABILITY_BUG_EDITS } from './capability-bugs.js';
import { withEdits } from './with-edits.js';
import type { Rules } from '../raft/rules.js';

/** Common bugs in Raft implementations, each as one or two edited lines of Figure 2. */
const FIGURE_2_BUG_EDITS = {
  // The five most likely bugs in a first Raft

  /**
   * §5.2: the leader sends heartbeats at the random election timeout instead of the heartbeat interval. A new leader
   * also keeps the timer from its election running.
   */
  'one-timer': { 'heartbeat-interval': 'electionTimeout', 'leader-timer': 'false' },
  /** §5.3: the leader counts entries from 0, its followers from 1. */
  'log-from-zero': { 'match-index': 'prevLogIndex + |entries| - 1' },
  /** §5.1: a reply's term is ignored. */
  'reply-term-ignored': { 'newer-reply': 'false' },
  /** §5.3: any reply from a follower counts as a success. */
  'reply-success-ignored': { success: 'true' },
  /** §5.3: the entry at prevLogIndex is read without checking that it exists. */
  'no-bounds-check': { 'log-matches': 'log[prevLogIndex].term = prevLogTerm' },

  // Elections

  /** §5.2: a node votes for every candidate that asks. */
  'votes-for-anyone': { vote: 'true' },
  /** Figure 2, persistent state: votedFor is not saved to disk. */
  'vote-forgotten': { 'disk-vote': 'null' },
  /** Figure 2, persistent state: neither currentTerm nor votedFor is saved to disk. */
  'term-forgotten': { 'disk-term': '0', 'disk-vote': 'null' },
  /** §5.2: half of the nodes count as a majority. */
  'half-is-majority': { majority: 'max(1, ⌊n / 2⌋)' },
  /** §5.4.1: logs are not compared. */
  'no-up-to-date-check': { 'up-to-date': 'true' },
  /** §5.4.1: the longer log wins, whatever its last term. */
  'longer-log-wins': { 'up-to-date': 'lastLogIndex ≥ myLastIndex' },
  /** §5.4.1: the later last term wins, however short the log. */
  'later-term-wins': { 'up-to-date': 'lastLogTerm ≥ myLastTerm' },
  /** §5.1: a vote from an earlier election counts in this one. */
  'late-votes-counted': { 'vote-reply': 'true' },
  /** §5.2: votes are counted instead of voters, so a duplicated reply counts twice. */
  'votes-counted-twice': { 'count-vote': 'true' },
  /** §5.2: a candidate that follows the leader of its term can vote again in that term. */
  'vote-freed-on-yielding': { 'vote-after-yielding': 'null' },
  /** §5.2: a candidate starts an election without a new term. */
  'candidate-keeps-term': { 'election-term': 'currentTerm' },
  /** §5.2: all election timeouts are equal. */
  'timeouts-not-random': { 'election-timeout': '150' },
  /** §5.2: only an AppendEntries with entries resets the election timer. */
  'heartbeats-do-not-count': { 'append-resets-timer': '|entries| > 0 and term ≥ currentTerm' },
  /** §5.1, §5.2: an AppendEntries from an older term is rejected, but still resets the election timer. */
  'old-terms-restart-timer': { 'append-resets-timer': 'true' },
  /** §5.2: rejecting a vote request also resets the voter's election timer. */
  'refusals-restart-timer': { 'vote-resets-timer': 'true' },

  // The log

  /** Figure 2, persistent state: the log is not saved to disk. */
  'log-forgotten': { 'disk-log': '0' },
  /** §5.3: a leader that steps down deletes its uncommitted entries, although others may have committed them. */
  'log-cut-on-stepping-down': { 'log-after-leading': 'commitIndex' },
  /** §5.3: heartbeats have no entries, so their consistency check is skipped. */
  'heartbeats-unchecked': { checked: '|entries| > 0' },
  /** §5.3: everything after prevLogIndex is deleted, even without a conflict. */
  'always-truncates': { conflict: 'true' },
  /** §5.3: a conflicting entry is replaced, but the entries after it stay. */
  'tail-kept': { 'delete-to': 'i' },
  /** §5.3: entries are appended at the end of the log, even if it already contains them. */
  'appends-blindly': { conflict: 'false', append: 'true' },

  // Commitment

  /** §5.4.2: an entry from an older term is committed because a majority has it. */
  'commits-old-terms': { commit: 'count(matchIndex[i] ≥ N) ≥ majority' },
  /**
   * §5.3, AppendEntries 5: "index of last new entry" is taken as the end of the follower's own log. Harmful only if
   * heartbeats are empty, which the paper allows.
   */
  'commits-own-tail': {
    'heartbeat-entries': '0',
    'follower-commit': 'max(commitIndex, min(leaderCommit, lastLogIndex))',
  },
  /** §5.3, AppendEntries 5: the follower copies the leader's commitIndex, even from an empty heartbeat. */
  'commits-blindly': {
    'heartbeat-entries': '0',
    'follower-commit': 'max(commitIndex, leaderCommit)',
  },
  /** §5.1: an acknowledgement from an earlier term moves matchIndex. */
  'late-acks-counted': { 'append-reply': 'true' },
  /**
   * §5.3: a successful reply sets matchIndex to the leader's last index, even if the request did not include all those
   * entries.
   */
  'match-is-last-index': { 'match-index': 'lastLogIndex' },
  /** Figure 2, "Reinitialized after election": a leader keeps the matchIndex from its last time as leader. */
  'match-not-reset': { 'first-match': 'oldMatchIndex' },
} as const satisfies Record<string, LineEdits>;

export const BUG_EDITS = { ...FIGURE_2_BUG_EDITS, ...CAPABILITY_BUG_EDITS } as const;

export type BugName = keyof typeof BUG_EDITS;

/** The bugs that need no capability. */
export const FIGURE_2_BUG_NAMES = Object.keys(FIGURE_2_BUG_EDITS) as readonly BugName[];

/** The most likely bugs in a first Raft. */
export const BEGINNER_BUG_NAMES: readonly BugName[] = [
  'one-timer',
  'log-from-zero',
  'reply-term-ignored',
  'reply-success-ignored',
  'no-bounds-check',
];

export const isBugName = (name: string): name is BugName => Object.hasOwn(BUG_EDITS, name);

/** Returns the rules with a bug's edits applied. The same arguments always give the same object. */
export const withBug = (rules: Rules, name: BugName): Rules => withEdits(rules, BUG_EDITS[name]);
