import type { TraceFieldName } from '../traces/trace.js';
import type { StepComparison, StepCheck } from './step-comparison.js';
import {
  TERM_CHANGING_EVENTS,
  checkRole,
  checkTerm,
  checkElectionTimer,
  checkVote,
} from './election-checks.js';
import type { Divergence } from './finding.js';
import { checkLastApplied, checkCommitIndex, checkLog, checkMatchIndex } from './log-checks.js';
import {
  checkOwnSnapshot,
  checkInstalledSnapshot,
  checkSnapshotAgainstApplied,
} from './snapshot-checks.js';

const NONE: readonly never[] = [];

/** All divergences of a step, each cause before its effect. */
export function findDivergences(comparison: StepComparison): readonly Divergence[] {
  const termDivergence = checkTerm(comparison);
  // If the term is wrong, comparing the other values is meaningless.
  if (termDivergence !== null) return [termDivergence];
  let divergences: readonly Divergence[] = NONE;
  for (const check of applicableChecks(comparison.recordedFields)) {
    const divergence = check(comparison);
    if (divergence !== null) divergences = [...divergences, divergence];
  }
  return divergences;
}

const checksCache = new WeakMap<ReadonlySet<TraceFieldName>, readonly StepCheck[]>();

/** Returns the checks whose required fields the trace records. */
function applicableChecks(recordedFields: ReadonlySet<TraceFieldName>): readonly StepCheck[] {
  let checks = checksCache.get(recordedFields);
  if (checks === undefined) {
    checks = CHECKS.filter(({ needs }) => needs.every((kind) => recordedFields.has(kind))).map(
      ({ check }) => check,
    );
    checksCache.set(recordedFields, checks);
  }
  return checks;
}

/**
 * The checks, each with the events and fields that it needs. A check is skipped if any is missing from the trace,
 * because an unrecorded event could explain a difference.
 */
const CHECKS: readonly { readonly check: StepCheck; readonly needs: readonly TraceFieldName[] }[] =
  [
    { check: checkVote, needs: TERM_CHANGING_EVENTS },
    { check: checkRole, needs: TERM_CHANGING_EVENTS },
    { check: checkLog, needs: ['request', 'log'] },
    { check: checkInstalledSnapshot, needs: ['log'] },
    { check: checkSnapshotAgainstApplied, needs: ['log'] },
    { check: checkOwnSnapshot, needs: ['request'] },
    { check: checkMatchIndex, needs: ['reply'] },
    { check: checkCommitIndex, needs: ['request', 'reply'] },
    { check: checkLastApplied, needs: [] },
    { check: checkElectionTimer, needs: ['request', 'timeout'] },
  ];
