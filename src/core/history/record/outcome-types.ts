import type { NodeId } from '../../raft/node.js';
import type { FactOfKind } from '../../simulation/facts.js';
import type { EntryQualifier } from '../equal-commands.js';
import type { EventTime } from '../event-age.js';
import type { MissingMajority } from '../majority-outlook.js';

/** The end of a small story in a run, with its moment, the servers involved, and one main reason. */
export type RunOutcome = ElectionOutcome | StepDown | WriteOutcome | StuckWrites | LogRepair;

export type ElectionOutcome = WonElection | SplitElection | LostElection;

export interface WonElection extends EventTime {
  readonly kind: 'won-election';
  readonly candidate: NodeId;
  readonly term: number;
  /** The servers whose votes it counted, including itself. */
  readonly voters: readonly NodeId[];
  /** The voters that were absent when an earlier outcome said that the candidate could not win without them. */
  readonly regained: readonly NodeId[];
}

/** No candidate of a term can win, because the votes went to different candidates. */
export interface SplitElection extends EventTime {
  readonly kind: 'split-election';
  readonly candidates: readonly NodeId[];
  /** The number of votes given to each of the candidates, in the same order. */
  readonly counts: readonly number[];
  readonly term: number;
  /** The servers that could not reply, if their votes could still decide the term. */
  readonly absent: readonly NodeId[];
}

export interface VoteRefusal {
  readonly voter: NodeId;
  readonly reason: FactOfKind<'vote-refused' | 'pre-vote-refused'>['reason'];
  readonly event: number;
}

/** A candidate has given up, or cannot win unless a fault is repaired. */
export interface LostElection extends EventTime {
  readonly kind: 'lost-election';
  readonly candidate: NodeId;
  readonly term: number;
  readonly isPreVote: boolean;
  readonly reason:
    | Exclude<VoteRefusal['reason'], 'not-a-voter'>
    | MissingMajority
    | 'too-few-votes';
  /** The refusals for this reason. Those that come after the loss is certain are added later. */
  readonly refusals: readonly VoteRefusal[];
  /** The servers that could not reply, if their votes could still elect the candidate. The loss is final without any. */
  readonly absent: readonly NodeId[];
  /** True if the candidate has no majority, and has been in a failed election since the last action. */
  readonly isRepeat: boolean;
}

export interface StepDown extends EventTime {
  readonly kind: 'step-down';
  readonly leader: NodeId;
  readonly reason: 'higher-term' | 'no-contact' | 'removed';
}

/** A client's write, as a leader stored it. */
export interface StoredWrite {
  /** The ID of the client's call. */
  readonly call: number;
  readonly command: string;
  readonly index: number;
  readonly term: number;
  /** Set in the outcome of a lost or stuck write, if another entry has the same command. */
  readonly qualifier?: EntryQualifier;
}

/**
 * Writes are committed by `leader`, or are lost because `leader` has committed a conflicting entry. Automatic requests
 * have no outcome.
 */
export interface WriteOutcome extends EventTime {
  readonly kind: 'committed-write' | 'lost-write';
  readonly leader: NodeId;
  readonly writes: readonly StoredWrite[];
}

/** The leader cannot commit these writes unless a fault is repaired. */
export interface StuckWrites extends Omit<WriteOutcome, 'kind'> {
  readonly kind: 'stuck-write';
  readonly reason: MissingMajority;
}

/** Followers that had missed entries, or had conflicting ones, have the leader's entries again. */
export interface LogRepair extends EventTime {
  readonly kind: 'log-repair';
  readonly leader: NodeId;
  readonly followers: readonly NodeId[];
  readonly deletions: readonly FactOfKind<'entries-deleted'>[];
}
