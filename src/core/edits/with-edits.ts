import type { Rules } from '../raft/rules.js';
import type { LineEdits } from './editable-lines.js';
import { compileEditedRules } from './compile-rules.js';

export const NO_EDITS: LineEdits = {};

/** Caches compiled rules, keyed by edits, base rules and cluster size. */
const rulesCache = new WeakMap<LineEdits, Map<Rules, Rules[]>>();

/**
 * Returns the rules with the edited lines applied. The result is cached, so it is the same object each time. Throws if
 * a line is invalid. `clusterSize` is the value of `n`, which the known bugs do not need.
 */
export function withEdits(rules: Rules, edits: LineEdits, clusterSize = 0): Rules {
  if (edits === NO_EDITS) return rules;
  const byBaseRules = rulesCache.get(edits) ?? new Map<Rules, Rules[]>();
  rulesCache.set(edits, byBaseRules);
  const bySize = byBaseRules.get(rules) ?? [];
  byBaseRules.set(rules, bySize);
  bySize[clusterSize] ??= { ...rules, ...compileEditedRules(edits, rules, clusterSize) };
  return bySize[clusterSize];
}
