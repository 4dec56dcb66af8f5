import type { Rules } from '../raft/rules.js';
import type { Edits } from './lines.js';
import { rulesFrom } from './compile-rules.js';

/** Figure 2 as it is. */
export const NO_EDITS: Edits = {};

const made = new WeakMap<Edits, Map<Rules, Rules>>();

/** A run asks for the same rules at every event. */
let last: { readonly rules: Rules; readonly edits: Edits; readonly edited: Rules } | null = null;

/** A set of rules with edited lines; the same object each time. Throws if a line cannot be read. */
export function withEdits(rules: Rules, edits: Edits): Rules {
  if (edits === NO_EDITS) return rules;
  if (last?.edits === edits && last.rules === rules) return last.edited;
  const known = made.get(edits) ?? new Map<Rules, Rules>();
  made.set(edits, known);
  const edited = known.get(rules) ?? { ...rules, ...rulesFrom(edits, rules) };
  known.set(rules, edited);
  last = { rules, edits, edited };
  return edited;
}
