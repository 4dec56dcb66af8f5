import type { EditableLineName } from '../../../core/edits/editable-lines.js';
import type { CapabilityName } from '../../../core/raft/capabilities.js';
import type { RaftFact, RuleId } from '../../../core/raft/facts.js';
import type { OldVotersTallyField } from '../../../core/raft/quorum.js';
import type { Fact } from '../../../core/simulation/facts.js';
import type { PanicCause } from '../../../core/server/panic-cause.js';

type RaftFactKind = RaftFact['kind'];
type RaftFactOfKind<K extends RaftFactKind> = Extract<RaftFact, { kind: K }>;

/**
 * How a node executed a line of pseudocode. `asWritten` is false if the node deviated from the line. `values` is the
 * text shown with the line, such as `term = 3`.
 */
export interface LineExecution {
  readonly asWritten: boolean;
  readonly values: string;
  /** Set if the node crashed at this line. */
  readonly panics?: true;
}

/** A line of pseudocode. It ran if a fact cites one of its rules and yields a `LineExecution`. */
export interface PseudocodeLine {
  readonly depth: number;
  readonly text: string;
  readonly rules: readonly RuleId[];
  readonly executionFor: (fact: RaftFact, factsOfEvent: readonly Fact[]) => LineExecution | null;
  /** The line is shown only if the cluster has one of these capabilities. */
  readonly requires?: readonly CapabilityName[];
  /** A capability that intentionally replaces this line's behaviour with a line of its own. */
  readonly replacedBy?: CapabilityName;
  /** The rules that the user can edit at this line. */
  readonly editable?: readonly EditableLineName[];
  /** The kinds of panic that happen at this line. */
  readonly panicsDuring?: readonly PanicCause['during'][];
}

/** A box of Figure 2, or a part of one. */
export interface PseudocodeProcedure {
  readonly id: ProcedureId;
  /** Its name and arguments, or its trigger. */
  readonly head: string;
  readonly lines: readonly PseudocodeLine[];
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
 * Creates a line that runs for certain kinds of facts. `describe` returns the values to show, null if the line did not
 * run, or a `LineExecution` if the node may have deviated from it.
 */
export function codeLine<K extends RaftFactKind>(
  depth: number,
  text: string,
  rules: RuleId | readonly RuleId[],
  kinds: K | readonly K[],
  describe: (
    fact: RaftFactOfKind<K>,
    factsOfEvent: readonly Fact[],
  ) => string | LineExecution | null = () => '',
): PseudocodeLine {
  return {
    depth,
    text,
    rules: typeof rules === 'string' ? [rules] : rules,
    executionFor(fact, factsOfEvent) {
      const result = [kinds].flat().includes(fact.kind as K)
        ? describe(fact as RaftFactOfKind<K>, factsOfEvent)
        : null;
      return typeof result === 'string' ? lineExecution(true, result) : result;
    },
  };
}

export function lineExecution(asWritten: boolean, values: string): LineExecution {
  return { asWritten, values };
}

/** Formats a count against the majority needed, such as `2 ≥ 2`. A joint configuration gives `old 1 < 2, new 2 ≥ 2`. */
export function formatMajorityCheck(
  count: number,
  needed: number,
  { old }: OldVotersTallyField = {},
): string {
  const comparison = `${count} ${count >= needed ? '≥' : '<'} ${needed}`;
  return old === undefined
    ? comparison
    : `old ${formatMajorityCheck(old.count, old.needed)}, new ${comparison}`;
}

/** A line of a capability, which only clusters with that capability run. */
export function capabilityLine(
  capability: CapabilityName | readonly CapabilityName[],
  base: PseudocodeLine,
): PseudocodeLine {
  return { ...base, requires: [capability].flat() };
}

/** A line at which the user can edit these rules. */
export function editableLine(
  names: readonly EditableLineName[],
  base: PseudocodeLine,
): PseudocodeLine {
  return { ...base, editable: names };
}

/** A line at which a bug can crash the server. */
export function fallibleLine(
  panicsDuring: readonly PanicCause['during'][],
  base: PseudocodeLine,
): PseudocodeLine {
  return { ...base, panicsDuring };
}

/** A line without facts. It only structures the lines around it. */
export function structuralLine(depth: number, text: string): PseudocodeLine {
  return { depth, text, rules: [], executionFor: () => null };
}

/**
 * Returns how a line was executed in an event, or null if it did not run. A deviation from the line takes precedence.
 */
export function lineExecutionForFacts(
  { rules, executionFor }: PseudocodeLine,
  facts: readonly Fact[],
): LineExecution | null {
  const marks = facts.flatMap((fact) => {
    if (!('rule' in fact) || !rules.includes(fact.rule)) return [];
    return executionFor(fact, facts) ?? [];
  });
  if (marks.length === 0) return null;
  const asWritten = marks.every((one) => one.asWritten);
  const withValues = marks.filter((one) => one.asWritten === asWritten && one.values !== '');
  return lineExecution(asWritten, [...new Set(withValues.map(({ values }) => values))].join('; '));
}

export const capabilityLines = (
  capability: Parameters<typeof capabilityLine>[0],
  lines: readonly PseudocodeLine[],
): readonly PseudocodeLine[] => lines.map((one) => capabilityLine(capability, one));
