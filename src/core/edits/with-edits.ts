import type { Rules } from '../raft/rules.js';
import type { Edits } from './lines.js';
import { rulesFrom } from './compile-rules.js';

export const NO_EDITS: Edits = {};

const made = new WeakMap<Edits, Map<Rules, Rules>>();

/**
 * A set of rules with edited lines. They are compiled once, so the result is the same object each time. Throws if a
 * line is invalid.
 */
export function withEdits(rules: Rules, edits: Edits): Rules {
  if (edits === NO_EDITS) return rules;
  const known = made.get(edits) ?? new Map<Rules, Rules>();
  made.set(edits, known);
  const edited = known.get(rules) ?? { ...rules, ...rulesFrom(edits, rules) };
  known.set(rules, edited);
  return edited;
}
