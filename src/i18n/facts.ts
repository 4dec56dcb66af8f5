import type { Situation } from '../teaching/explain/situation-types.js';
import type { Violation } from '../core/safety/safety.js';
import type { Fact } from '../core/simulation/facts.js';
import { beyond, type Beyond, type BeyondKind } from './describe/capabilities/all.js';
import { clients } from './describe/clients.js';
import { controls } from './describe/controls.js';
import { elections } from './describe/elections.js';

import { network } from './describe/network.js';
import { processes } from './describe/processes.js';
import { replication } from './describe/replication.js';
import { situations } from './describe/situations.js';
import { told, type Saying, type SayingsOf, type Texts, type Told } from './texts.js';

/** A title and its reasons for each kind of fact. A missing kind fails the type check. */
const facts = {
  ...elections,

  ...replication,
  ...processes,
  ...network,
  ...clients,
  ...controls,
} satisfies {
  readonly [Kind in Exclude<Fact['kind'], BeyondKind>]: (
    fact: Extract<Fact, { kind: Kind }>,
  ) => readonly Saying[];
};

/** The texts about Figure 2. Those that end in `-wrong` need a bug. */
export type PaperFactSaying = Exclude<SayingsOf<typeof facts>, Saying<`${string}-wrong`>>;
export type PaperSituationSaying = SayingsOf<typeof situations>;

/** All possible texts about facts and situations. */
export type FactSaying = SayingsOf<typeof facts> | SayingsOf<Beyond['facts']>;
export type SituationSaying = PaperSituationSaying | SayingsOf<Beyond['situations']>;
export type ViolationSaying = SayingsOf<Pick<Beyond, 'violation'>>;

/** The texts that only capabilities, bugs and real nodes need. */
export type BeyondSaying =
  | Exclude<FactSaying, Pick<PaperFactSaying, 'text'>>
  | Exclude<SituationSaying, Pick<PaperSituationSaying, 'text'>>
  | ViolationSaying;

/** The choice of a table; nothing if it leaves the choice to another. */
function chosen(table: object, about: Fact | Situation) {
  type Table = Partial<Record<string, (about: Fact | Situation) => readonly Saying[] | null>>;
  return (table as Table)[about.kind]?.(about);
}

/** The text about a fact in any language: its title, then its reasons. */
export function sayingsOf(fact: Fact): readonly Saying[] {
  return chosen(beyond.facts, fact) ?? chosen(facts, fact) ?? [];
}

/** The same for a situation. */
export function situationSayings(situation: Situation): readonly Saying[] {
  return chosen(beyond.situations, situation) ?? chosen(situations, situation) ?? [];
}

export function tellViolation(texts: Texts, violation: Violation): Told {
  return told(texts, beyond.violation(violation));
}

export function tell(texts: Texts, fact: Fact): Told {
  return told(texts, sayingsOf(fact));
}

export function tellSituation(texts: Texts, situation: Situation): Told {
  return told(texts, situationSayings(situation));
}
