import type { Deviations } from '../../core/history/deviations.js';
import type { Moment } from '../../core/history/moment.js';
import type { Entry, NodeId } from '../../core/raft/node.js';
import type { OldVotersTallyField, QuorumTally, VoterSets } from '../../core/raft/quorum.js';
import type { Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import type { World } from '../../core/simulation/world.js';

/**
 * A cell in a server's row of the log diagram. `column` is a log index (0 for an empty log), the server's term, or its
 * vote.
 */
export interface LogDiagramCellRef {
  readonly node: NodeId;
  readonly column: number | 'term' | 'vote';
}

/** An election timer has run out. */
export interface TimeoutAnnotation {
  readonly kind: 'ring';
  readonly node: NodeId;
}

/** A leader has stepped down, and loses its crown. */
export interface StepDownAnnotation {
  readonly kind: 'crown';
  readonly node: NodeId;
}

/** The votes that a candidate has counted, with its own. */
export interface TallyAnnotation {
  readonly kind: 'tally';
  readonly node: NodeId;
  readonly term: number;
  readonly voters: VoterSets;
  readonly granted: readonly NodeId[];
  readonly refused: readonly NodeId[];
  readonly isPreVote: boolean;
  readonly result: 'open' | 'elected' | 'split' | 'lost';
}

/** The index and term of an entry. Both are 0 for the end of an empty log. */
export interface LogEnd {
  readonly index: number;
  readonly term: number;
}

/** A server compares part of its state, usually with that of a message's sender. */
export interface CompareAnnotation extends LogDiagramCellRef {
  readonly kind: 'compare';
  readonly other: LogDiagramCellRef | null;
  /** Whether the check passed; null if the server only adopts a higher term. */
  readonly passes: boolean | null;
  /** The last entries that a voter compared. Set only for votes. */
  readonly logEnds?: { readonly own: LogEnd; readonly candidate: LogEnd };
}

/** An inclusive range of entries that are appended (`land`) or marked as committed (`fill`). */
export interface RangeAnnotation {
  readonly kind: 'land' | 'fill';
  readonly node: NodeId;
  readonly from: number;
  readonly to: number;
}

/** The copies of an entry that count for a majority, or the servers that have confirmed a leader's term. */
export interface QuorumCountAnnotation {
  readonly kind: 'count';
  readonly node: NodeId;
  readonly column: number | 'term';
  readonly counted: readonly NodeId[];
  /** True if the count commits the entry or confirms the term. */
  readonly isEnough: boolean;
}

/**
 * The entries that a follower has deleted. `index`, `entry` and the fields below describe the first deleted entry;
 * `following` lists the rest.
 */
export interface DeletionAnnotation {
  readonly kind: 'strike';
  readonly node: NodeId;
  readonly index: number;
  readonly entry: Entry;
  readonly following: readonly Entry[];
  /** Whether the deleted entry was committed, which takes a bug or a lost disk; null if unknown. */
  readonly wasCommitted: boolean | null;
  /** The number of logs with this entry, before and after the event. */
  readonly copies: { readonly before: number; readonly after: number };
  /** The leader whose entry replaces the deleted entry; null if nothing replaces it. */
  readonly leader: NodeId | null;
}

/** A leader has lowered its nextIndex for the follower `node`. */
export interface NextIndexAnnotation {
  readonly kind: 'next-index';
  readonly node: NodeId;
  readonly before: number;
  readonly index: number;
}

/** A yellow spot on a cell that the displayed text refers to. */
export interface SpotlightAnnotation extends LogDiagramCellRef {
  readonly kind: 'spot';
}

export interface IndexedEntry {
  readonly index: number;
  readonly entry: Entry;
}

/**
 * One of the two actions in a safety violation. For `has-after` and `had-after`, `term` is the term of the preceding log
 * entry.
 */
export type ViolatingServerAction =
  | { readonly did: 'won-term' | 'still-leads'; readonly term: number }
  | (IndexedEntry & {
      readonly did:
        | 'has-entry'
        | 'had-entry'
        | 'deleted-entry'
        | 'marked-committed'
        | 'applied-entry';
    })
  | (IndexedEntry & {
      readonly did: 'has-after' | 'had-after' | 'won-without';
      readonly term: number;
    })
  | { readonly did: 'applied-other'; readonly index: number }
  | {
      readonly did: 'computed';
      readonly index: number;
      readonly key: string;
      readonly value: string | null;
    };

/** Two acts that together violate a safety property. */
export interface ContradictionAnnotation {
  readonly kind: 'contradiction';
  readonly node: NodeId;
  /** The server that acted first. It can equal `node`. */
  readonly other: NodeId;
  /** The act of `other`, then that of `node`. */
  readonly acts: readonly [ViolatingServerAction, ViolatingServerAction];
  readonly places: readonly LogDiagramCellRef[];
}

export type Annotation =
  | ContradictionAnnotation
  | SpotlightAnnotation
  | TimeoutAnnotation
  | StepDownAnnotation
  | TallyAnnotation
  | CompareAnnotation
  | RangeAnnotation
  | QuorumCountAnnotation
  | DeletionAnnotation
  | NextIndexAnnotation;

/** The worlds around an event. */
export interface WorldsAroundEvent {
  readonly before: World;
  readonly after: World;
  /** The exchange whose message the event delivers; null if there is none. */
  readonly exchange: Exchange | null;
}

/** An entry that a scenario's or lesson's text refers to. */
export interface EntryReferencedByText {
  readonly kind: 'entry-named';
  readonly node: NodeId;
  readonly index: number;
  readonly entry: Entry;
  /** Whether the entry is committed; null if unknown. */
  readonly isCommitted: boolean | null;
  /** No server has ever marked it as committed. */
  readonly isUnmarked: boolean;
  /** How many of the voters in `node`'s configuration have the entry. */
  readonly tally: QuorumTally & { readonly joint: OldVotersTallyField };
  /** The leader, if it lacks the entry. */
  readonly leaderWithoutIt: NodeId | null;
}

/** A highlight target chosen by an author, used in place of a fact. */
type NamedTarget = EntryReferencedByText | { readonly kind: 'servers-named' };

export const isTargetReferencedByText = (fact: Fact | NamedTarget): fact is NamedTarget =>
  fact.kind === 'entry-named' || fact.kind === 'servers-named';

/** An event with its annotations. */
export interface AnnotatedEvent extends WorldsAroundEvent {
  /** The fact that the annotations and the verdict describe. */
  readonly fact: Fact | NamedTarget;
  /** The servers that get a yellow spot. */
  readonly highlightedServers: readonly NodeId[];
  readonly annotations: readonly Annotation[];
  /** True if correct Raft would have decided otherwise. */
  readonly isBug: boolean;
  /** The run's deviations up to this event. Omitted for a highlight target chosen by an author. */
  readonly deviations?: Deviations;
  /** True if these deviations can have made a leader count copies that do not exist. */
  readonly hasDoubtfulCopies?: boolean;
  /** True for an event that is only highlighted when the user steps to it, such as the reply to a heartbeat. */
  readonly isBackground?: boolean;
  /** True if the entry that a leader declines to mark as committed is in fact already committed. */
  readonly isWithheldCommitted?: boolean;
  /** True if playback should emphasize this event's deviation, usually because it leads to a violation. */
  readonly isDecisive?: boolean;
  /** How long playback pauses for the animation, in real ms at the default speed. It is 0 for a minor event. */
  readonly durationMs: number;
}

/** An annotated event that happened in the run, as opposed to a highlight target chosen by an author. */
export interface RunEvent extends AnnotatedEvent {
  readonly fact: Fact;
  /** The moment after the event. */
  readonly moment: Moment;
}

/** The annotations currently shown: those of one event and of similar events just before it. */
export interface Highlight {
  /** The newest event. Only its annotations are animated. */
  readonly latest: AnnotatedEvent;
  /** All events of the highlight, from the oldest to `latest`. */
  readonly events: readonly AnnotatedEvent[];
  /** The servers that get a yellow spot; none if there would be more than three. */
  readonly highlightedServers: readonly NodeId[];
  /** The visible struck-out entries, including those from earlier highlights. */
  readonly struckOutEntries: readonly DeletionAnnotation[];
  /** The candidates of a split vote, if that is the subject. Their tallies are highlighted, and no message is. */
  readonly splitCandidates?: readonly NodeId[];
}
