import type { Situation } from '../teaching/explain/situation-types.js';
import type { Violation } from '../core/safety/safety.js';
import type { Fact } from '../core/simulation/facts.js';
import { leadership } from './describe/capabilities/leadership.js';
import { members } from './describe/capabilities/members.js';
import { otherRafts } from './describe/capabilities/other-rafts.js';
import { capabilitySituationPhrases } from './describe/capabilities/situations.js';
import { snapshots } from './describe/capabilities/snapshots.js';
import { violationPhrases } from './describe/capabilities/violations.js';
import { clients } from './describe/clients.js';
import { controls } from './describe/controls.js';
import { elections } from './describe/elections.js';
import { network } from './describe/network.js';
import { processes } from './describe/processes.js';
import { replication } from './describe/replication.js';
import { situations } from './describe/situations.js';
import { told, type Saying, type SayingsOf, type Texts, type Told } from './texts.js';

/** For each kind, a function that chooses a title and then its reasons. A missing kind fails the type check. */
type PhrasesByKind<Subject extends { readonly kind: string }> = {
  readonly [Kind in Subject['kind']]: (
    subject: Extract<Subject, { kind: Kind }>,
  ) => readonly Saying[];
};

const byFactKind = {
  ...elections,
  ...replication,
  ...processes,
  ...network,
  ...clients,
  ...controls,
  ...leadership,
  ...snapshots,
  ...members,
  ...otherRafts,
} satisfies PhrasesByKind<Fact>;

const bySituationKind = {
  ...situations,
  ...capabilitySituationPhrases,
} satisfies PhrasesByKind<Situation>;

export type FactSaying = SayingsOf<typeof byFactKind>;
export type SituationSaying = SayingsOf<typeof bySituationKind>;
export type ViolationSaying = SayingsOf<{ violation: typeof violationPhrases }>;

/** Every phrase that a language's headline texts must define. */
export type HeadlinePhrase = FactSaying | SituationSaying | ViolationSaying;

/** The title, then its reasons. */
export function sayingsOf(fact: Fact): readonly Saying[] {
  const choose = byFactKind[fact.kind] as (fact: Fact) => readonly Saying[];
  return choose(fact);
}

/** The title, then its reasons. */
export function situationSayings(situation: Situation): readonly Saying[] {
  const choose = bySituationKind[situation.kind] as (situation: Situation) => readonly Saying[];
  return choose(situation);
}

export function tell(texts: Texts, fact: Fact): Told {
  return told(texts, sayingsOf(fact));
}

export function tellSituation(texts: Texts, situation: Situation): Told {
  return told(texts, situationSayings(situation));
}

export function tellViolation(texts: Texts, violation: Violation): Told {
  return told(texts, violationPhrases(violation));
}
