import type { CapabilityFact } from './capability-facts.js';
import type { NodeId } from './node.js';
import type { OldVotersTallyField } from './quorum.js';
import type { RuleFactFields } from './rule-ids.js';

export { PAPER_SECTION_BY_RULE, type RuleFactFields, type RuleId } from './rule-ids.js';

/** With a buggy rule, a rejected request resets the election timer; correct Raft leaves it alone. */
export interface TimerResetOnRejectionFlag {
  readonly resetsTimer?: true;
}

/**
 * Something that happened in a step, with the rule that decided it and the values that the rule compared. All
 * explanations are built from facts, so they never repeat the algorithm. `WorldFact` has the simulation's facts.
 */
export type RaftFact =
  | CapabilityFact
  // Elections
  | (RuleFactFields<'followers-2' | 'candidates-4' | 'pre-vote' | 'transfer'> & {
      readonly kind: 'election-started';
      readonly term: number;
      /** The node's term before the election. */
      readonly before: number;
      /** The time in ms since the node's election timer was last reset. */
      readonly waited: number;
      /** Number of other nodes that it asks. */
      readonly asked: number;
    })
  | (RuleFactFields<'retry-rpc'> & {
      readonly kind: 'votes-requested-again';
      readonly term: number;
      readonly from: readonly NodeId[];
      /** True if the node only asks whether they would vote for it. */
      readonly isPreVote?: true;
    })
  | (RuleFactFields<'request-vote-2'> & {
      readonly kind: 'vote-granted';
      readonly candidate: NodeId;
      readonly term: number;
      /** The node's earlier vote in this term, or null if it had none. */
      readonly votedFor: NodeId | null;
      /** True if this resets its election timer. A leader has none. */
      readonly restartsTimer: boolean;
      /** With a buggy rule: the reason why correct Raft would have rejected the request. */
      readonly despite?: 'already-voted' | 'log-behind';
    })
  | (RuleFactFields<'request-vote-1'> &
      TimerResetOnRejectionFlag & {
        readonly kind: 'vote-refused';
        readonly reason: 'stale-term';
        readonly candidate: NodeId;
        readonly term: number;
        readonly currentTerm: number;
      })
  | (RuleFactFields<'request-vote-2'> &
      TimerResetOnRejectionFlag & {
        readonly kind: 'vote-refused';
        readonly reason: 'already-voted';
        readonly candidate: NodeId;
        readonly term: number;
        readonly votedFor: NodeId;
      })
  | (RuleFactFields<'request-vote-2'> &
      TimerResetOnRejectionFlag & {
        readonly kind: 'vote-refused';
        readonly reason: 'log-behind';
        readonly candidate: NodeId;
        readonly term: number;
        readonly lastLogIndex: number;
        readonly lastLogTerm: number;
        readonly ownLastLogIndex: number;
        readonly ownLastLogTerm: number;
        /** With a buggy rule: correct Raft would have accepted the candidate's log. */
        readonly despite?: 'up-to-date';
        /** With a buggy rule: the vote for another candidate that it overlooked. */
        readonly votedFor?: NodeId;
      })
  | (RuleFactFields<'learners'> &
      TimerResetOnRejectionFlag & {
        /** Only with a buggy rule: the node or the candidate is not a voter in the node's configuration. */
        readonly kind: 'vote-refused';
        readonly reason: 'not-a-voter';
        readonly candidate: NodeId;
        readonly term: number;
      })
  | (RuleFactFields<'check-quorum'> &
      TimerResetOnRejectionFlag & {
        readonly kind: 'vote-refused';
        readonly reason: 'has-leader';
        readonly candidate: NodeId;
        readonly term: number;
        /** The leader that the node has heard from, or null if it no longer knows which server that was. */
        readonly leader: NodeId | null;
        /** Time in ms since it heard from the leader; 0 if it leads itself. */
        readonly ago: number;
        /** With a buggy rule: it adopts the term anyway. */
        readonly despite?: 'adopts-term';
      })
  | (RuleFactFields<'candidates-2'> &
      OldVotersTallyField & {
        readonly kind: 'vote-counted';
        readonly voter: NodeId;
        readonly granted: boolean;
        readonly term: number;
        readonly votes: number;
        readonly needed: number;
        /** True if this voter had already given the same reply. */
        readonly again: boolean;
        /** With a buggy rule: the reply belongs to this earlier election, or its voter was already counted. */
        readonly despite?: { readonly requestTerm: number } | 'twice';
      })
  | (RuleFactFields<'candidates-2'> &
      OldVotersTallyField & {
        readonly kind: 'became-leader';
        readonly term: number;
        /** The number of votes that it received, or 0 if that is unknown. */
        readonly votes: number;
        readonly clusterSize: number;
        /** True if it keeps the matchIndex from its last time as leader; correct Raft starts at 0. */
        readonly remembers: boolean;
        /** The previous leader asked for this election (D§3.10). */
        readonly byTransfer?: true;
        /** With a buggy rule: there were too few votes, or the last one was from an earlier election. */
        readonly despite?: 'too-few' | 'late-vote';
      })
  | (RuleFactFields<'all-servers-2'> & {
      readonly kind: 'term-adopted';
      readonly from: number;
      readonly to: number;
      /** The node's previous role. A candidate or leader steps down. */
      readonly role: 'follower' | 'candidate' | 'leader';
    })
  | (RuleFactFields<'followers-1' | 'candidates-3'> & {
      readonly kind: 'leader-recognised';
      readonly leader: NodeId;
      readonly term: number;
      readonly bySnapshot?: true;
    })
  // Replication, the receiver
  | (RuleFactFields<'append-entries-1'> &
      TimerResetOnRejectionFlag & {
        readonly kind: 'append-refused';
        readonly reason: 'stale-term';
        readonly leader: NodeId;
        readonly term: number;
        readonly currentTerm: number;
      })
  | (RuleFactFields<'append-entries-2'> & {
      readonly kind: 'append-refused';
      readonly reason: 'no-entry' | 'other-term';
      readonly leader: NodeId;
      readonly term: number;
      readonly prevLogIndex: number;
      readonly prevLogTerm: number;
      readonly lastLogIndex: number;
      /** The term of the node's own entry at prevLogIndex, or null if it has none. */
      readonly ownTerm: number | null;
      /** The first index in its log with that term, if it sends the leader a hint (§5.3, end). */
      readonly conflictIndex?: number;
      /** Set if it sends the leader `lastLogIndex` as a hint. */
      readonly reportsLength?: true;
    })
  | (RuleFactFields<'append-entries-3'> & {
      readonly kind: 'entries-deleted';
      readonly from: number;
      readonly to: number;
      readonly ownTerm: number;
      /** The term of the leader's entry at `from`, or null if the request contains none. */
      readonly leaderTerm: number | null;
      /** With a buggy rule: nothing conflicted, or entries after the conflict were kept. */
      readonly despite?: 'no-conflict' | 'tail-kept';
    })
  | (RuleFactFields<'append-entries-2' | 'append-entries-4'> & {
      readonly kind: 'append-accepted';
      readonly leader: NodeId;
      readonly term: number;
      readonly prevLogIndex: number;
      readonly entries: number;
      /** The number of new entries in its log, and the index of the first. */
      readonly stored: number;
      readonly from: number;
      /** The node's lastIncludedIndex, if the snapshot has replaced the entry at prevLogIndex. */
      readonly snapshot?: number;
      /** The last index of its log, if the request has entries, ends before that index and changes nothing. */
      readonly kept?: number;
      /** The request's leaderCommit, if correct Raft ends up with another commitIndex. */
      readonly leaderCommit?: number;
      /** Set for the heartbeat of another system, which has no prevLogIndex to compare. */
      readonly uncompared?: true;
      /** With a buggy rule: the log did not match at prevLogIndex, or already contained the entries. */
      readonly despite?: 'no-match' | 'stored-already';
    })
  // Replication, the leader
  | (RuleFactFields<'leaders-1'> & { readonly kind: 'heartbeat-sent'; readonly term: number })
  | (RuleFactFields<'leaders-2' | 'no-op' | 'members'> & {
      readonly kind: 'entry-stored';
      readonly index: number;
      readonly term: number;
      readonly command: string;
      /** The number of nodes that get a request now. The others must first acknowledge earlier entries. */
      readonly sent: number;
      /** The number of those requests that were full before they reached this entry, if any were. */
      readonly fullRequests?: number;
      readonly others: number;
      /** With a buggy rule: a no-op has another term, or the leader is handing over. */
      readonly despite?: 'other-term' | 'transferring';
    })
  | (RuleFactFields<'leaders-3'> & {
      readonly kind: 'append-acknowledged';
      readonly follower: NodeId;
      readonly matchIndex: number;
      readonly before: number;
      /** The last index that the reply confirms, if that is below matchIndex. */
      readonly confirmed?: number;
      /** With a buggy rule: the reply was a rejection or from an earlier term, or it only confirms this index. */
      readonly despite?: 'refused' | 'older-term' | { readonly vouched: number };
    })
  | (RuleFactFields<'leaders-3'> & {
      readonly kind: 'next-index-lowered';
      readonly follower: NodeId;
      readonly nextIndex: number;
      readonly before: number;
      /** The node's lastIncludedIndex, if the snapshot has replaced the entry at nextIndex. */
      readonly snapshot?: number;
      /**
       * Set if the follower's hint accounts for nextIndex (§5.3, end). With `length`, the follower's log ends just
       * before nextIndex. With `shared-term`, the node's own entries from `conflictTerm` end there. With
       * `missing-term`, it has no such entries, and the follower's begin at nextIndex.
       */
      readonly hint?: 'length' | 'shared-term' | 'missing-term';
      readonly conflictTerm?: number;
    })
  | (RuleFactFields<'leaders-4'> &
      OldVotersTallyField & {
        readonly kind: 'committed';
        readonly from: number;
        readonly to: number;
        readonly copies: number;
        readonly clusterSize: number;
        /** With a buggy rule: the condition that correct Raft would have waited for. */
        readonly despite?: 'too-few' | 'earlier-term';
      })
  | (RuleFactFields<'leaders-4'> &
      OldVotersTallyField & {
        /** A majority has an entry from an earlier term, which does not commit it (§5.4.2). */
        readonly kind: 'commit-withheld';
        readonly index: number;
        readonly term: number;
        readonly command: string;
        readonly currentTerm: number;
        readonly copies: number;
        readonly clusterSize: number;
      })
  | (RuleFactFields<'append-entries-5'> & {
      readonly kind: 'commit-learned';
      readonly from: number;
      readonly to: number;
      readonly leaderCommit: number;
      /** With a buggy rule: the last index that the request confirms. */
      readonly despite?: { readonly vouched: number };
    })
  | (RuleFactFields<'all-servers-1'> & {
      readonly kind: 'applied';
      readonly from: number;
      readonly to: number;
    })
  // Late or misdirected messages
  | (RuleFactFields<'stale-reply'> & {
      readonly kind: 'reply-ignored';
      readonly reason: 'older-term' | 'election-over';
      readonly from: NodeId;
      readonly requestTerm: number;
      readonly currentTerm: number;
    })
  | (RuleFactFields<'pre-vote'> & {
      readonly kind: 'reply-ignored';
      readonly reason: 'asked-already';
      readonly from: NodeId;
      readonly requestTerm: number;
      readonly currentTerm: number;
    })
  | (RuleFactFields<'leaders-3'> & {
      /** A rejection from the current term belongs to an earlier attempt than the leader's current one. */
      readonly kind: 'rejection-ignored';
      readonly follower: NodeId;
      readonly prevLogIndex: number;
    })
  | (RuleFactFields<'client-to-leader'> & {
      readonly kind: 'not-leader';
      readonly leader: NodeId | null;
      readonly command: string;
      /** The server that is taking over, if the node is a leader that is handing over. */
      readonly successor?: NodeId;
    });
