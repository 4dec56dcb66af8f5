import type { NodeId } from '../../raft/node.js';
import type { FactOfKind } from '../../simulation/facts.js';
import type { EntryQualifier } from '../equal-commands.js';
import type { EventTime } from '../event-age.js';
import type { MissingMajority } from '../majority-outlook.js';
import type { TimedFact } from '../timed-fact.js';
import type { ReadResult } from '../read-results.js';

/** How an item of the record has ended or got stuck: the time, the servers involved, and one main reason. */
export type RunOutcome =
  | ElectionOutcome
  | StepDown
  | CommittedWrites
  | LostWrites
  | StuckWrites
  | ServedRead
  | StuckRead
  | Deletions
  | LogRepair;

interface Started {
  /** The fact with which it began, such as a timeout or a client's request. This is also its cause. */
  readonly start: TimedFact;
}

export type ElectionOutcome = WonElection | SplitElection | LostElection;

export interface WonElection extends EventTime, Started {
  readonly kind: 'won-election';
  readonly candidate: NodeId;
  readonly term: number;
  /** The servers whose votes it counted, including itself. */
  readonly voters: readonly NodeId[];
  /** The voters that were absent when an earlier outcome said that the candidate could not win without them. */
  readonly regained: readonly NodeId[];
}

/** No candidate of a term can win, because the votes went to different candidates. */
export interface SplitElection extends EventTime, Started {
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
export interface LostElection extends EventTime, Started {
  readonly kind: 'lost-election';
  readonly candidate: NodeId;
  readonly term: number;
  readonly isPreVote: boolean;
  readonly reason:
    | Exclude<VoteRefusal['reason'], 'not-a-voter'>
    | MissingMajority
    | 'too-few-votes'
    | 'later-term'
    | 'crashed';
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
  /** True if a running server was asking for votes at that time. */
  readonly isDuringElection: boolean;
}

/** A client's write, as a leader stored it. Automatic requests are left out. */
export interface StoredWrite extends Started {
  readonly command: string;
  readonly index: number;
  readonly term: number;
  /** True if its leader had not yet committed the write before it. */
  readonly isOverlapping: boolean;
  /** Set in the outcome of a lost or stuck write, if another entry has the same command. */
  readonly qualifier?: EntryQualifier;
}

interface Writes extends EventTime {
  readonly leader: NodeId;
  /** There is at least one, and the oldest is first. */
  readonly writes: readonly StoredWrite[];
}

export interface CommittedWrites extends Writes {
  readonly kind: 'committed-write';
}

/** The writes are lost, because `leader` has committed a conflicting entry. */
export interface LostWrites extends Writes {
  readonly kind: 'lost-write';
}

/** The leader cannot commit these writes unless a fault is repaired. */
export interface StuckWrites extends Writes {
  readonly kind: 'stuck-write';
  readonly reason: MissingMajority;
}

/** A server has replied to a read. If a follower has forwarded the read, this comes again when the reply arrives. */
export interface ServedRead extends EventTime, Started {
  readonly kind: 'served-read';
  readonly node: NodeId;
  readonly key: string;
  /** What the client got, or null while the reply is on its way. */
  readonly result: ReadResult | null;
  /** The kind of fact that allowed the reply, or null if a bug allowed it or the fact was not observed. */
  readonly by: 'read-confirmed' | 'read-by-lease' | 'read-locally' | 'committed' | null;
}

/** A leader has taken a read that it cannot answer unless a fault is repaired. */
export interface StuckRead extends EventTime, Started {
  readonly kind: 'stuck-read';
  readonly leader: NodeId;
  readonly term: number;
  readonly key: string;
  readonly reason: MissingMajority;
}

/** Followers that had missed entries, or had conflicting ones, have the leader's entries again. */
export interface LogRepair extends EventTime, Started {
  readonly kind: 'log-repair';
  readonly leader: NodeId;
  readonly followers: readonly NodeId[];
  readonly deletions: readonly FactOfKind<'entries-deleted'>[];
}

/** A follower has deleted entries, and the repair is not over. It lists all deletions of that repair so far. */
export interface Deletions extends EventTime {
  readonly kind: 'deletion';
  readonly deletions: LogRepair['deletions'];
}
