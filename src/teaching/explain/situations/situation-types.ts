import type { RuleId } from '../../../core/raft/facts.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { LeaderUnreachableFromPage } from './unseen-leader.js';
import type { PendingEntryTally, VoterSetTally } from '../voter-tallies.js';

export interface HasTerm {
  readonly term: number;
}

/** A candidate with the votes that it has counted, or the support in a pre-vote. */
export interface CandidateTally extends HasTerm {
  readonly node: NodeId;
  readonly counts: readonly VoterSetTally[];
}

/** Situations that only capabilities cause, each with its rule. */
export type CapabilitySituation = { readonly rule: RuleId } & (
  | (HasTerm & { readonly kind: 'asking'; readonly node: NodeId; readonly currentTerm: number })
  | { readonly kind: 'handing-over'; readonly node: NodeId; readonly to: NodeId }
  | { readonly kind: 'catching-up'; readonly leader: NodeId; readonly learners: readonly NodeId[] }
  | (PendingEntryTally & HasTerm & { readonly kind: 'waiting'; readonly entryTerm: number })
  /** `counts` has the voters that the leader can reach. */
  | (HasTerm & {
      readonly kind: 'leading';
      readonly leader: NodeId;
      readonly counts: readonly VoterSetTally[];
      readonly voters: readonly NodeId[];
      readonly learners: readonly NodeId[];
    })
  | (CandidateTally & {
      readonly kind: 'campaign-among-voters';
      readonly candidates: readonly NodeId[];
    })
  /** A candidate has only one of two majorities. The voters of the other set have rejected it or not replied. */
  | (CandidateTally & {
      readonly kind: 'one-majority';
      readonly refused: readonly NodeId[];
      readonly silent: readonly NodeId[];
    })
  /** A candidate does not know that it is no longer a voter (D§4.2.3). */
  | { readonly kind: 'removed'; readonly node: NodeId }
  /** These servers still use the configuration that added them, although another entry was committed in its place. */
  | { readonly kind: 'change-undone'; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'voters-down'; readonly node: NodeId; readonly down: readonly NodeId[] }
);

/** The overall state of a cluster, with the numbers needed to describe it. */
export type ClusterSituation =
  | CapabilitySituation
  | { readonly kind: 'not-begun'; readonly nodes: number }
  | {
      readonly kind: 'no-majority';
      readonly up: number;
      readonly needed: number;
      /** The nodes that are up would be a majority if the leader removed one of the others (D§4.1). */
      readonly canRemoveOne?: true;
    }
  /** Enough nodes are up, but there is no leader, and cut links keep each of them from a majority. */
  | { readonly kind: 'disconnected'; readonly needed: number; readonly nodes: number }
  | (HasTerm & {
      readonly kind: 'campaign';
      readonly candidates: readonly NodeId[];
      readonly needed: number;
      readonly nodes: number;
    })
  | { readonly kind: 'no-leader' }
  | (LeaderUnreachableFromPage & { readonly kind: 'unseen-leader' })
  /** A majority depends on real servers that the page cannot reach. */
  | {
      readonly kind: 'partly-seen';
      readonly unseen: readonly NodeId[];
      readonly leading: (HasTerm & { readonly leader: NodeId }) | null;
    }
  /** The leader counts the copies of an entry from its own term. */
  | {
      readonly kind: 'replicating';
      readonly index: number;
      readonly leader: NodeId;
      readonly command: string;
      readonly copies: number;
      /** The leader cannot reach a majority. */
      readonly isUnheard?: true;
      readonly needed: number;
      readonly nodes: number;
    }
  /**
   * An entry from an earlier term cannot be committed until an entry from the leader's term is (§5.4.2). If several
   * entries are waiting, `index` is the last of them.
   */
  | (HasTerm & {
      readonly kind: 'withheld';
      readonly index: number;
      /** True if the leader has counted a majority of copies. */
      readonly isOnMajority: boolean;
      readonly command: string;
      readonly entryTerm: number;
      readonly leader: NodeId;
      /** True if the entry is already committed, which this leader cannot know. */
      readonly isCommitted: boolean;
    })
  | (HasTerm & {
      readonly kind: 'steady';
      readonly leader: NodeId;
      /** True if a majority has elected the leader since the last action. A world alone does not show this. */
      readonly hasJustWon?: boolean;
      readonly nodes: number;
    })
  /** A majority hears the leader and starts no election, but too few replies can get back. */
  | { readonly kind: 'no-replies'; readonly leader: NodeId }
  /** There is a leader, but it can reach too few nodes. The number includes the leader. */
  | (HasTerm & {
      readonly kind: 'unheard';
      readonly leader: NodeId;
      readonly reached: number;
      readonly nodes: number;
    });

/**
 * True if servers outside the configuration keep forcing elections. Explaining this takes priority over announcing each
 * new leader.
 */
export const isCausedByNonMembers = ({ kind }: ClusterSituation): boolean =>
  kind === 'removed' || kind === 'change-undone';
