import type { Detail } from '../traces/trace.js';
import type { Case, Check } from './case.js';
import { INPUTS, role, termOf, timer, vote } from './election-checks.js';
import type { Divergence } from './finding.js';
import { applied, commit, log, matches } from './log-checks.js';
import { compacted, installed } from './snapshot-checks.js';

const NONE: readonly never[] = [];

/** All divergences of a step, each cause before its effect. */
export function differencesIn(one: Case): readonly Divergence[] {
  const term = termOf(one);
  // With a wrong term, all other values are meant for another term.
  if (term !== null) return [term];
  let differences: readonly Divergence[] = NONE;
  for (const check of checksFor(one.tells)) {
    const what = check(one);
    if (what !== null) differences = [...differences, what];
  }
  return differences;
}

const chosen = new WeakMap<ReadonlySet<Detail>, readonly Check[]>();

/** The checks for which the file records enough. */
function checksFor(tells: ReadonlySet<Detail>): readonly Check[] {
  let checks = chosen.get(tells);
  if (checks === undefined) {
    checks = CHECKS.filter(({ needs }) => needs.every((kind) => tells.has(kind))).map(
      ({ check }) => check,
    );
    chosen.set(tells, checks);
  }
  return checks;
}

/**
 * Each check lists the kinds of lines that can change the values it compares. If one is not recorded, it may explain a
 * difference.
 */
const CHECKS: readonly { readonly check: Check; readonly needs: readonly Detail[] }[] = [
  { check: vote, needs: INPUTS },
  { check: role, needs: INPUTS },
  { check: log, needs: ['request', 'log'] },
  { check: installed, needs: ['log'] },
  { check: compacted, needs: ['request'] },
  { check: matches, needs: ['reply'] },
  { check: commit, needs: ['request', 'reply'] },
  { check: applied, needs: [] },
  { check: timer, needs: ['request', 'timeout'] },
];
