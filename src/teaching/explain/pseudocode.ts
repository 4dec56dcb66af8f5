import type { LineName } from '../../core/edits/lines.js';
import type { CapabilityName } from '../../core/raft/capabilities.js';
import type { RaftFact, RuleId } from '../../core/raft/facts.js';
import type { Joint } from '../../core/raft/quorum.js';
import type { Fact } from '../../core/simulation/facts.js';

type Kind = RaftFact['kind'];
type Of<K extends Kind> = Extract<RaftFact, { kind: K }>;

/** How a node executed a line: whether it did what the line says, and any values, with the names of Figure 2. */
export interface Mark {
  readonly asWritten: boolean;
  readonly values: string;
}

/** A line ran if a fact cites one of its rules and `markFor` returns a mark for that fact. */
export interface Line {
  readonly depth: number;
  readonly text: string;
  readonly rules: readonly RuleId[];
  readonly told: (fact: RaftFact) => Mark | null;
  /** The line is shown only if the cluster has one of these capabilities. */
  readonly beyond?: readonly CapabilityName[];
  /** A capability that does something else here by design, and has its own line for that. */
  readonly unless?: CapabilityName;
  /** The rules that the user can edit at this line. */
  readonly editable?: readonly LineName[];
}

/** A box of Figure 2, or a part of one. */
export interface Procedure {
  readonly id: ProcedureId;
  /** Its name and arguments, or its trigger. */
  readonly head: string;
  readonly lines: readonly Line[];
}

export type ProcedureId =
  | 'election'
  | 'request-vote'
  | 'vote-reply'
  | 'leader'
  | 'client'
  | 'append-entries'
  | 'append-reply'
  | 'commit'
  | 'apply'
  | 'terms'
  | 'pre-vote'
  | 'check-quorum'
  | 'transfer'
  | 'reads'
  | 'snapshots'
  | 'install-snapshot'
  | 'sessions'
  | 'members'
  | 'learners';

/**
 * A line that runs with certain kinds of facts. `describe` returns its values, null if the line did not run after all,
 * or a mark if the node did something else.
 */
export function line<K extends Kind>(
  depth: number,
  text: string,
  rules: RuleId | readonly RuleId[],
  kinds: K | readonly K[],
  told: (fact: Of<K>) => string | Mark | null = () => '',
): Line {
  return {
    depth,
    text,
    rules: typeof rules === 'string' ? [rules] : rules,
    told(fact) {
      const said = [kinds].flat().includes(fact.kind as K) ? told(fact as Of<K>) : null;
      return typeof said === 'string' ? mark(true, said) : said;
    },
  };
}

/** A mark with values. They belong to the line only if the node did what it says. */
export function mark(asWritten: boolean, values: string): Mark {
  return { asWritten, values };
}

/** Compares a count with a majority, and in a joint configuration also that of the old voters. */
export function enough(count: number, needed: number, { old }: Joint = {}): string {
  const compared = `${count} ${count >= needed ? '≥' : '<'} ${needed}`;
  return old === undefined ? compared : `old ${enough(old.count, old.needed)}, new ${compared}`;
}

/** A line of a capability, which only clusters with that capability run. */
export function beyond(capability: CapabilityName | readonly CapabilityName[], given: Line): Line {
  return { ...given, beyond: [capability].flat() };
}

/** A line at which the user can edit these rules. */
export function editable(names: readonly LineName[], base: Line): Line {
  return { ...base, editable: names };
}

/** A line without facts. It only structures the lines around it. */
export function silent(depth: number, text: string): Line {
  return { depth, text, rules: [], told: () => null };
}

/** The mark of a line for an event; null if it did not run. A node that did something else takes precedence. */
export function markOf({ rules, told }: Line, facts: readonly Fact[]): Mark | null {
  const marks = facts.flatMap((fact) => {
    if (!('rule' in fact) || !rules.includes(fact.rule)) return [];
    return told(fact) ?? [];
  });
  if (marks.length === 0) return null;
  const asWritten = marks.every((one) => one.asWritten);
  const telling = marks.filter((one) => one.asWritten === asWritten && one.values !== '');
  return mark(asWritten, [...new Set(telling.map(({ values }) => values))].join('; '));
}

export const ofAll = (
  capability: Parameters<typeof beyond>[0],
  lines: readonly Line[],
): readonly Line[] => lines.map((one) => beyond(capability, one));
