/*
 * A subject is what a headline's title says, as data. For example, `{ kind: 'read', result }` becomes "GET x
 * returned 1." `step-subject.ts` chooses the subject of a paused run, and `playing-subject.ts` that of a playing one.
 */
import type { Moment } from '../../core/history/moment.js';
import type { ReadResult } from '../../core/history/read-results.js';
import type { NodeId } from '../../core/raft/node.js';
import type { SafetyViolation } from '../../core/safety/safety-state.js';
import type { DeviationFact } from '../../core/simulation/deviation-fact.js';
import type { Fact } from '../../core/simulation/facts.js';
import type { World } from '../../core/simulation/world.js';
import type { ClosedEpisode, Episode } from '../episodes/episode-types.js';
import type { LatestAction } from '../episodes/latest-action.js';
import type { OpenQuestion } from '../episodes/open-question.js';
import type { ShownOutcome } from '../episodes/shown-outcome.js';
import type { EventSummary } from '../explain/event-summary.js';
import type { FailedElection } from '../explain/failed-election.js';
import type { RevivedElection } from '../explain/revived-election.js';
import type { Obstacle } from '../spans/obstacle.js';
import type { SpanChange } from '../spans/span-changes.js';
import type { WrongStepContext } from './wrong-step-context.js';

export type HeadlineSubject =
  | { readonly kind: 'violation'; readonly violation: SafetyViolation }
  /** A server does what correct Raft would not do. `world` is the one after that event, if it is known. */
  | {
      readonly kind: 'deviation';
      readonly deviation: DeviationFact;
      readonly world: World | null;
      readonly context: WrongStepContext | null;
    }
  | EventSubject
  /** The same decision in several events. Votes have one change for each candidate. */
  | {
      readonly kind: 'decision';
      readonly changes: readonly [SpanChange, ...SpanChange[]];
      readonly replacement: Replacement | null;
      readonly otherFacts: readonly Fact[];
      readonly obstacle: Obstacle | null;
      /** The last of these events. */
      readonly event: EventSummary;
    }
  | {
      readonly kind: 'failed-election';
      readonly failure: FailedElection;
      readonly obstacle: Obstacle | null;
    }
  /** Messages have changed nothing but the election timers of `resets`. */
  | { readonly kind: 'no-news'; readonly resets: readonly NodeId[]; readonly undelivered: number }
  /** A client has got the result of a read. `facts` are those of the same event. */
  | { readonly kind: 'read'; readonly result: ReadResult; readonly facts: readonly Fact[] }
  /** The title names the latest action. Unless `isBare` is set, the episode's question or state follows. */
  | {
      readonly kind: 'action';
      readonly action: LatestAction;
      readonly episode: Episode;
      readonly isBare: boolean;
    }
  | { readonly kind: 'question'; readonly question: OpenQuestion }
  | { readonly kind: 'outcome'; readonly outcome: ShownOutcome }
  /** A new leader has committed its no-op. `episode` says whether it has taken over from another. */
  | { readonly kind: 'no-op'; readonly leader: NodeId; readonly episode: ClosedEpisode }
  | { readonly kind: 'conclusion'; readonly episode: ClosedEpisode };

/** A subject, and the moment at which its reason is chosen. For a step, that is the moment after its main event. */
export interface SubjectAtMoment {
  readonly subject: HeadlineSubject;
  readonly moment: Moment;
}

interface EventSubject {
  readonly kind: 'event';
  readonly event: EventSummary;
  /** The other servers with the same main fact, for example after a command that restarts several. */
  readonly others: readonly NodeId[];
  /** True if a leader steps down before it does what the main fact says. */
  readonly stepsDown: boolean;
  readonly replacement: Replacement | null;
  /** What the servers have done in this step that the title leaves out. */
  readonly otherFacts: readonly Fact[];
  readonly obstacle: Obstacle | null;
  readonly revived: readonly RevivedElection[];
  /** The question that playback asks after this event, if the event is an action. */
  readonly asks: { readonly question: OpenQuestion; readonly action: LatestAction } | null;
}

/** The commands of the entry that a follower deletes, and of the one that it stores at the same index. */
export interface Replacement {
  readonly old: string;
  readonly next: string;
}

export type SubjectOf<Kind extends HeadlineSubject['kind']> = Extract<
  HeadlineSubject,
  { kind: Kind }
>;
