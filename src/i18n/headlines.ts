import type { ClusterSituation } from '../teaching/explain/situation-types.js';
import type { SafetyViolation } from '../core/safety/check-safety.js';
import type { Fact } from '../core/simulation/facts.js';
import { leadershipPhrases } from './describe/leadership.js';
import { membershipPhrases } from './describe/members.js';
import { bugAndRealNodePhrases } from './describe/bugs-and-real-nodes.js';
import { capabilitySituationPhrases } from './describe/capability-situations.js';
import { snapshotPhrases } from './describe/snapshots.js';
import { violationPhrases } from './describe/violations.js';
import { clientPhrases } from './describe/clients.js';
import { runSettingPhrases } from './describe/run-settings.js';
import { electionPhrases } from './describe/elections.js';
import { networkPhrases } from './describe/network.js';
import { processPhrases } from './describe/processes.js';
import { replicationPhrases } from './describe/replication.js';
import { figure2SituationPhrases } from './describe/situations.js';
import {
  formatHeadline,
  type Phrase,
  type PhrasesReturnedBy,
  type TextTable,
  type Headline,
} from './phrases.js';

/** For each kind, a function that chooses a title and then its reasons. A missing kind fails the type check. */
type PhrasesByKind<Subject extends { readonly kind: string }> = {
  readonly [Kind in Subject['kind']]: (
    subject: Extract<Subject, { kind: Kind }>,
  ) => readonly Phrase[];
};

const byFactKind = {
  ...electionPhrases,
  ...replicationPhrases,
  ...processPhrases,
  ...networkPhrases,
  ...clientPhrases,
  ...runSettingPhrases,
  ...leadershipPhrases,
  ...snapshotPhrases,
  ...membershipPhrases,
  ...bugAndRealNodePhrases,
} satisfies PhrasesByKind<Fact>;

const bySituationKind = {
  ...figure2SituationPhrases,
  ...capabilitySituationPhrases,
} satisfies PhrasesByKind<ClusterSituation>;

export type FactPhrase = PhrasesReturnedBy<typeof byFactKind>;
export type SituationPhrase = PhrasesReturnedBy<typeof bySituationKind>;
export type ViolationPhrase = PhrasesReturnedBy<{ violation: typeof violationPhrases }>;

/** Every phrase that a language's headline texts must define. */
export type HeadlinePhrase = FactPhrase | SituationPhrase | ViolationPhrase;

/** The title, then its reasons. */
export function factPhrases(fact: Fact): readonly Phrase[] {
  const choose = byFactKind[fact.kind] as (fact: Fact) => readonly Phrase[];
  return choose(fact);
}

/** The title, then its reasons. */
export function situationPhrases(situation: ClusterSituation): readonly Phrase[] {
  const choose = bySituationKind[situation.kind] as (
    situation: ClusterSituation,
  ) => readonly Phrase[];
  return choose(situation);
}

export function formatFact(texts: TextTable, fact: Fact): Headline {
  return formatHeadline(texts, factPhrases(fact));
}

export function formatSituation(texts: TextTable, situation: ClusterSituation): Headline {
  return formatHeadline(texts, situationPhrases(situation));
}

export function formatViolation(texts: TextTable, violation: SafetyViolation): Headline {
  return formatHeadline(texts, violationPhrases(violation));
}
