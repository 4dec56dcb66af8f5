import type { Rules } from '../raft/rules.js';
import type { LineEdits } from './editable-lines.js';
import { compileEditedRules } from './compile-rules.js';

export const NO_EDITS: LineEdits = {};

const rulesCache = new WeakMap<LineEdits, Map<Rules, Rules>>();

/**
 * A set of rules with edited lines. They are compiled once, so the result is the same object each time. Throws if a
 * line is invalid.
 */
export function withEdits(rules: Rules, edits: LineEdits): Rules {
  if (edits === NO_EDITS) return rules;
  const byBaseRules = rulesCache.get(edits) ?? new Map<Rules, Rules>();
  rulesCache.set(edits, byBaseRules);
  const edited = byBaseRules.get(rules) ?? { ...rules, ...compileEditedRules(edits, rules) };
  byBaseRules.set(rules, edited);
  return edited;
}
