import type { Configuration, NodeId } from './configuration.js';
import type { ClientIdAndSequence } from './log.js';
import type { OldVotersTallyField } from './quorum.js';
import type { RuleFactFields } from './rule-ids.js';

/** Reasons why a node does not start a change of members. */
export type MembershipChangeRefusal =
  | 'not-leader'
  | 'no-voters'
  | 'named-twice'
  | 'unchanged'
  /** The cluster has no capability for learners, or none for changing its voters. */
  | 'no-learners'
  | 'fixed-voters'
  | 'transferring'
  | 'under-way'
  /** The last two reasons apply only to single-server changes. */
  | 'too-many'
  | 'no-commit-in-term';

/** Fields of all facts about a received InstallSnapshot. */
export interface SnapshotReceivedFactFields extends RuleFactFields<'snapshots'> {
  readonly leader: NodeId;
  readonly term: number;
  readonly lastIncludedIndex: number;
}

/** Facts that only capabilities cause. */
export type CapabilityFact =
  // Pre-vote (D§9.6): the term is the one that the node would start
  | (RuleFactFields<'pre-vote'> & {
      readonly kind: 'pre-vote-started';
      readonly term: number;
      readonly currentTerm: number;
      /** The time in ms since the node's election timer was last reset. */
      readonly waited: number;
      readonly asked: number;
    })
  | (RuleFactFields<'pre-vote'> & {
      readonly kind: 'pre-vote-granted';
      readonly candidate: NodeId;
      readonly term: number;
      /** Set if granting the pre-vote resets the election timer, which only a buggy rule does. */
      readonly resetsTimer?: true;
      /** With a buggy rule: the node is the leader, or has heard from one recently. */
      readonly despite?: 'has-leader';
    })
  | (RuleFactFields<'pre-vote'> & {
      readonly kind: 'pre-vote-refused';
      readonly reason: 'stale-term';
      readonly candidate: NodeId;
      readonly term: number;
      readonly currentTerm: number;
    })
  | (RuleFactFields<'pre-vote'> & {
      readonly kind: 'pre-vote-refused';
      readonly reason: 'has-leader';
      readonly candidate: NodeId;
      readonly term: number;
      readonly leader: NodeId | null;
      readonly ago: number;
    })
  | (RuleFactFields<'pre-vote'> & {
      readonly kind: 'pre-vote-refused';
      readonly reason: 'log-behind';
      readonly candidate: NodeId;
      readonly term: number;
      readonly lastLogIndex: number;
      readonly lastLogTerm: number;
      readonly ownLastLogIndex: number;
      readonly ownLastLogTerm: number;
    })
  | (RuleFactFields<'pre-vote'> &
      OldVotersTallyField & {
        readonly kind: 'pre-vote-counted';
        readonly voter: NodeId;
        readonly granted: boolean;
        readonly term: number;
        readonly votes: number;
        readonly needed: number;
        /** With a buggy rule: the election has started, so the reply counts as a vote. */
        readonly despite?: 'as-vote';
      })
  // The end of a leadership
  | (RuleFactFields<'check-quorum'> &
      OldVotersTallyField & {
        readonly kind: 'stepped-down';
        readonly term: number;
        /** The number of nodes, including the leader, that were in contact during the last `within` ms. */
        readonly heard: number;
        readonly clusterSize: number;
        readonly within: number;
      })
  | (RuleFactFields<'transfer'> & {
      readonly kind: 'transfer-started';
      readonly to: NodeId;
      readonly term: number;
      /** Number of entries that the other node lacks, as far as the leader knows. */
      readonly missing: number;
    })
  | (RuleFactFields<'transfer'> & {
      readonly kind: 'timeout-now-sent';
      readonly to: NodeId;
      readonly term: number;
      /** With a buggy rule: the other node has not confirmed every entry. */
      readonly despite?: 'behind';
    })
  | (RuleFactFields<'transfer'> & {
      readonly kind: 'timeout-now-ignored';
      readonly leader: NodeId;
      readonly term: number;
      readonly currentTerm: number;
    })
  | (RuleFactFields<'transfer'> & {
      readonly kind: 'transfer-given-up';
      readonly to: NodeId;
      readonly waited: number;
      /** The node's leadership ends in the same step. */
      readonly stepsDown?: true;
    })
  // Reads without log entries (D§6.4)
  | (RuleFactFields<'read-index'> & {
      readonly kind: 'read-taken';
      readonly command: string;
      readonly readIndex: number;
      readonly asked: number;
      /** The reason why the leader has no lease, if the client asked for a lease read. */
      readonly noLease?: 'has-yielded' | 'expired';
    })
  | (RuleFactFields<'read-index'> & {
      /** The leader has not committed an entry of its own term, so it cannot know everything that is committed. */
      readonly kind: 'read-waits';
      readonly command: string;
      readonly term: number;
    })
  | (RuleFactFields<'read-index'> &
      OldVotersTallyField & {
        readonly kind: 'read-confirmed';
        readonly command: string;
        readonly readIndex: number;
        /** Number of nodes that have followed the leader since the read arrived, including the leader. */
        readonly heard: number;
        readonly clusterSize: number;
        /** With a buggy rule: the condition that correct Raft would have waited for. */
        readonly despite?: 'no-commit-in-term' | 'too-few';
      })
  | (RuleFactFields<'read-index'> & {
      /** The read was served from the node's own state, which may be stale, because the client asked for that. */
      readonly kind: 'read-locally';
      readonly command: string;
      readonly lastApplied: number;
    })
  | (RuleFactFields<'lease-reads'> & {
      readonly kind: 'read-by-lease';
      readonly command: string;
      readonly readIndex: number;
      /** Time in ms until the lease ends. */
      readonly left: number;
      /** With a buggy rule: the reason for which correct Raft would not have used a lease. */
      readonly despite?: 'no-commit-in-term' | 'has-yielded' | 'expired';
    })
  // Snapshots (§7)
  | (RuleFactFields<'snapshots'> & {
      readonly kind: 'snapshot-taken';
      readonly lastIncludedIndex: number;
      readonly lastIncludedTerm: number;
      /** Number of entries that it deleted. */
      readonly entries: number;
    })
  | (RuleFactFields<'snapshots'> & {
      readonly kind: 'snapshot-sent';
      readonly follower: NodeId;
      /** The deleted entry that the leader would have sent next. Null if a real server did not report deleting it. */
      readonly nextIndex: number | null;
      readonly lastIncludedIndex: number;
      readonly lastIncludedTerm: number;
    })
  | (SnapshotReceivedFactFields & {
      readonly kind: 'snapshot-refused';
      readonly currentTerm: number;
    })
  | (SnapshotReceivedFactFields & {
      readonly kind: 'snapshot-ignored';
      readonly commitIndex: number;
    })
  | (SnapshotReceivedFactFields & {
      readonly kind: 'snapshot-installed';
      readonly lastIncludedTerm: number;
      /** Number of its entries that remain after the snapshot, and number of those that it deleted. */
      readonly kept: number;
      readonly discarded: number;
      /** With a buggy rule: the snapshot had nothing new, or the entries after it were wrongly kept or deleted. */
      readonly despite?: 'old' | 'tail-kept' | 'tail-deleted';
    })
  | (RuleFactFields<'snapshots'> & {
      readonly kind: 'snapshot-acknowledged';
      readonly follower: NodeId;
      readonly matchIndex: number;
      readonly before: number;
    })
  // Client sessions (D§6.3), reported by each server that applies the entry
  | (RuleFactFields<'sessions'> &
      ClientIdAndSequence & {
        readonly kind: 'client-registered';
        readonly index: number;
      })
  | (RuleFactFields<'sessions'> &
      ClientIdAndSequence & {
        readonly kind: 'duplicate-skipped';
        readonly index: number;
        readonly command: string;
        /** The index at which this number was executed, or null if the client's last executed number is another one. */
        readonly first: number | null;
      })
  // Members (§6, D§4)
  | (RuleFactFields<'members'> & {
      readonly kind: 'configured';
      /** A leader appends a configuration, and a follower receives one, or returns to an earlier one. */
      readonly how:
        | 'appended'
        | 'received'
        | 'fell-back'
        /** Only in observed clusters: etcd has applied the entry, or a recording names new voters. */
        | 'applied'
        | 'reported';
      /** The index of its entry or snapshot; 0 for the first configuration. */
      readonly index: number;
      readonly configuration: Configuration;
      readonly before: Configuration;
    })
  | (RuleFactFields<'members'> & {
      readonly kind: 'configuration-refused';
      readonly reason: MembershipChangeRefusal;
    })
  /** The leader has committed a configuration in which it is not a voter. */
  | (RuleFactFields<'members'> & {
      readonly kind: 'stepped-down';
      readonly term: number;
    })
  | (RuleFactFields<'learners'> & {
      readonly kind: 'catch-up-started';
      readonly learners: readonly NodeId[];
    })
  | (RuleFactFields<'learners'> & {
      readonly kind: 'caught-up';
      readonly learners: readonly NodeId[];
      readonly rounds: number;
    })
  /** The voters stay as they are, and these servers remain learners. */
  | (RuleFactFields<'learners'> & {
      readonly kind: 'catch-up-failed';
      readonly reason: 'silent' | 'too-slow' | 'stepped-down';
      readonly learners: readonly NodeId[];
      readonly rounds: number;
    });
