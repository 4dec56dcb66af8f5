import type { CaseDescription } from '../case-result.js';
import type { OtherServers } from './other-servers.js';
import type { TestedNode } from './tested-node.js';

/**
 * A case controls only timeouts, clients and the network. Every message that the node gets comes from a correct server
 * in the simulator, so a case cannot describe an impossible history.
 */
export interface Case extends CaseDescription {
  readonly servers: 3 | 5;
  /** Earlier cases. If one of them is broken, this one would only show its consequences. */
  readonly needs?: readonly string[];
  readonly option?: '--submit' | '--durable';
  /** True if a slow machine could cause a single failure. Such a case must fail several times, and never pass. */
  readonly dependsOnTiming?: true;
  /** True if the case also helps with a node that does not start elections yet. */
  readonly needsOnlyReplies?: true;
  play(node: TestedNode, others: OtherServers): Promise<void>;
}

/** Ends a case in which the node broke a rule. The message says what it did. */
export class BrokenRule extends Error {
  readonly correct: string;

  constructor(observed: string, correct: string) {
    super(observed);
    this.correct = correct;
  }
}

/** Ends a case that cannot show anything about this node. */
export class Undecided extends Error {}

/** Ends a case that may work on another attempt. */
export class Disturbed extends Undecided {}

/** `fraction` is from 0 (the least value) to 1 (the greatest). */
export function quantile(values: readonly number[], fraction: number): number {
  return values.toSorted((a, b) => a - b)[Math.round(fraction * (values.length - 1))] ?? 0;
}

export function gapsBetween(calls: readonly { readonly at: number }[]): number[] {
  return calls.slice(1).map(({ at }, i) => at - (calls[i]?.at ?? at));
}
