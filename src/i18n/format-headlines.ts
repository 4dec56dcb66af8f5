import type { ClusterSituation } from '../teaching/explain/situations/situation-types.js';
import type { EpisodeResult } from '../teaching/episodes/episode-types.js';
import type { SafetyViolation } from '../core/safety/check-safety.js';
import type { EventSummary } from '../teaching/explain/event-summary.js';
import type { Fact } from '../core/simulation/facts.js';
import { leadershipPhrases } from './describe/leadership.js';
import { membershipPhrases } from './describe/members.js';
import { bugAndRealNodePhrases } from './describe/bugs-and-real-nodes.js';
import { capabilitySituationPhrases } from './describe/capability-situations.js';
import { snapshotPhrases } from './describe/snapshots.js';
import { brokenLeasePhrases, violationHeadlinePhrases } from './describe/violations.js';
import type { BriefFormOf } from './describe/brief-forms.js';
import { clientPhrases } from './describe/clients.js';
import { runSettingPhrases } from './describe/run-settings.js';
import type { countedRejectionPhrases } from './describe/deviations.js';
import type { demonstrationEndPhrases } from './describe/demonstration-end.js';
import { electionPhrases } from './describe/elections.js';
import type { serverStateChangePhrases } from './describe/event-changes.js';
import { eventPhrases, withForcedTimer } from './describe/event-phrases.js';
import { networkPhrases } from './describe/network.js';
import { nodeProcessPhrases } from './describe/node-processes.js';
import type { actionPhrase } from './describe/actions.js';
import type {
  commandAtIndexPhrase,
  entryByIndexPhrase,
  qualifiedCommandPhrase,
} from './describe/phrase-parts.js';
import type { newsPhrases } from './describe/side-effects.js';
import type {
  oldLeaderPhrases,
  shortStatePhrases,
  unacceptedRequestPhrase,
} from './describe/state-after-action.js';
import type * as episodeNotes from './describe/episode-notes.js';
import type { openQuestionPhrases, openQuestionReasons } from './describe/open-questions.js';
import { requestOutcomePhrases } from './describe/request-outcomes.js';
import type { lateWinPhrases, splitCountPhrase } from './describe/election-outcomes.js';
import { outcomePhrases } from './describe/outcomes.js';
import { replicationPhrases } from './describe/replication.js';
import { basicSituationPhrases } from './describe/basic-situations.js';
import type { endedMajorityPhrases, obstaclePhrases } from './describe/obstacles.js';
import type { timerResultPhrases } from './describe/timer-results.js';
import type * as spans from './describe/spans.js';
import type { earlierReadPhrase, otherReadPhrase } from './describe/read-results.js';
import {
  formatHeadline,
  type Phrase,
  type PhrasesReturnedBy,
  type PhraseTemplates,
  type Headline,
} from './phrases.js';

/** For each kind, a function that chooses a title and then its reasons. A missing kind fails the type check. */
type PhrasesByKind<Described extends { readonly kind: string }> = {
  readonly [Kind in Described['kind']]: (
    described: Extract<Described, { kind: Kind }>,
  ) => readonly Phrase[];
};

const byFactKind = {
  ...electionPhrases,
  ...replicationPhrases,
  ...nodeProcessPhrases,
  ...networkPhrases,
  ...clientPhrases,
  ...runSettingPhrases,
  ...leadershipPhrases,
  ...snapshotPhrases,
  ...membershipPhrases,
  ...bugAndRealNodePhrases,
} satisfies PhrasesByKind<Fact>;

const bySituationKind = {
  ...basicSituationPhrases,
  ...capabilitySituationPhrases,
} satisfies PhrasesByKind<ClusterSituation>;

const byOutcomeKind = { ...outcomePhrases, ...requestOutcomePhrases };

type FullFactPhrase = PhrasesReturnedBy<
  typeof byFactKind & typeof eventPhrases & { clauses: typeof serverStateChangePhrases }
>;

export type FactPhrase = FullFactPhrase | BriefFormOf<FullFactPhrase>;
export type SituationPhrase = PhrasesReturnedBy<typeof bySituationKind>;
export type OutcomePhrase =
  | PhrasesReturnedBy<
      typeof byOutcomeKind & { lateWin: typeof lateWinPhrases; splitCount: typeof splitCountPhrase }
    >
  | ReturnType<typeof otherReadPhrase | typeof earlierReadPhrase>;
export type OpenQuestionPhrase = PhrasesReturnedBy<{
  opening: typeof openQuestionPhrases;
  reasons: typeof openQuestionReasons;
}>;
export type ActionPhrase = PhrasesReturnedBy<{
  action: typeof actionPhrase;
  state: typeof shortStatePhrases;
  oldLeader: typeof oldLeaderPhrases;
  request: typeof unacceptedRequestPhrase;
}>;
export type SideEffectPhrase = PhrasesReturnedBy<{ effect: typeof newsPhrases }>;
export type EpisodeNotePhrase = PhrasesReturnedBy<typeof episodeNotes>;
export type TimerResultPhrase = PhrasesReturnedBy<{ result: typeof timerResultPhrases }>;
export type SpanPhrase = PhrasesReturnedBy<
  typeof spans & { obstacle: typeof obstaclePhrases; ended: typeof endedMajorityPhrases }
>;
export type ViolationPhrase = PhrasesReturnedBy<{
  violation: typeof violationHeadlinePhrases;
  lease: typeof brokenLeasePhrases;
}>;

/** Every phrase that a language's headline texts must define. */
export type HeadlinePhrase =
  | FactPhrase
  | SpanPhrase
  | TimerResultPhrase
  | SituationPhrase
  | OpenQuestionPhrase
  | ActionPhrase
  | SideEffectPhrase
  | ReturnType<typeof entryByIndexPhrase>
  | ReturnType<typeof commandAtIndexPhrase | typeof qualifiedCommandPhrase>
  | EpisodeNotePhrase
  | PhrasesReturnedBy<{
      end: typeof demonstrationEndPhrases;
      rejection: typeof countedRejectionPhrases;
    }>
  | OutcomePhrase
  | ViolationPhrase;

/** Returns the headline phrases for a fact: the title, then its reasons. */
export function factHeadlinePhrases(fact: Fact): readonly Phrase[] {
  const choose = byFactKind[fact.kind] as (fact: Fact) => readonly Phrase[];
  return choose(fact);
}

/** Returns the headline phrases for an event's main fact, extended or replaced according to the rest of the event. */
export function eventHeadlinePhrases(event: EventSummary): readonly Phrase[] {
  const own = factHeadlinePhrases(event.mainFact);
  const phrases = eventPhrases.replacement(event) ?? [
    ...own.slice(0, 1),
    ...eventPhrases.firstReasons(event),
    ...(eventPhrases.ownReasons(event) ?? own.slice(1)),
    ...eventPhrases.lastReasons(event),
  ];
  return withForcedTimer(event, phrases);
}

/** Returns the headline phrases for the cluster's situation: the title, then its reasons. */
export function situationHeadlinePhrases(situation: ClusterSituation): readonly Phrase[] {
  const choose = bySituationKind[situation.kind] as (
    situation: ClusterSituation,
  ) => readonly Phrase[];
  return choose(situation);
}

/** Returns the headline phrases for an outcome: the title, then its reasons. */
export function outcomeHeadlinePhrases(outcome: EpisodeResult): readonly Phrase[] {
  const choose = byOutcomeKind[outcome.kind] as (outcome: EpisodeResult) => readonly Phrase[];
  return choose(outcome);
}

export function formatFactHeadline(texts: PhraseTemplates, fact: Fact): Headline {
  return formatHeadline(texts, factHeadlinePhrases(fact));
}

export function formatSituationHeadline(
  texts: PhraseTemplates,
  situation: ClusterSituation,
): Headline {
  return formatHeadline(texts, situationHeadlinePhrases(situation));
}

export function formatViolationHeadline(
  texts: PhraseTemplates,
  violation: SafetyViolation,
): Headline {
  return formatHeadline(texts, violationHeadlinePhrases(violation));
}
