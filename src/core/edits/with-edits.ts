import type { Rules } from '../raft/rules.js';
import type { Edits } from './lines.js';
import { rulesFrom } from './compile-rules.js';

/** Figure 2 as it is. */
export const NO_EDITS: Edits = {};

const made = new WeakMap<Edits, Map<Rules, Rules>>();

/** A set of rules with edited lines; the same object each time. Throws if a line cannot be read. */
export function withEdits(rules: Rules, edits: Edits): Rules {
  if (edits === NO_EDITS) return rules;
  const known = made.get(edits) ?? new Map<Rules, Rules>();
  made.set(edits, known);
  const edited = known.get(rules) ?? { ...rules, ...rulesFrom(edits, rules) };
  known.set(rules, edited);
  return edited;
}
