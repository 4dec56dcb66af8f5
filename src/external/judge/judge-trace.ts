/*
 * The judge compares a recorded run with the paper. For each recorded step, `TraceStepChecker` gives the same input to
 * our own Raft node, and reports differences that correct Raft does not allow as findings. Each comparison starts from
 * the recorded state, so one bug does not make all later steps look wrong. The safety properties are checked across
 * servers at the same time, and `DutyMonitor` finds actions that are due but stay undone.
 *
 * Checks whose fields the trace lacks are skipped and reported as gaps. Finally, the most severe finding is matched
 * against the known bugs.
 */
import type { BugName } from '../../core/edits/bugs.js';
import { runGeneratorToEnd } from '../../core/util/progress-generators.js';
import type { Trace } from '../traces/trace.js';
import { FINDING_SEVERITIES, type JudgeFinding, type FindingSeverity } from './finding.js';
import { findCoverageGaps, isTraceJudgeable, type TraceCoverageGap } from './coverage-gaps.js';
import type { TraceViolation } from './violation.js';
import { TraceStepChecker } from './step-checker.js';
import { findLeadersWithoutTerm, type UncheckedStep } from './unchecked-steps.js';
import { findMatchingBugs } from './match-known-bugs.js';

/** The result of judging a trace. */
export interface TraceVerdict {
  /** Wrong steps, in the order of the run. */
  readonly findings: readonly JudgeFinding[];
  /** Broken properties, each at its first occurrence. */
  readonly violations: readonly TraceViolation[];
  /** Known bugs that explain the most severe finding; usually one at most. */
  readonly matchingBugs: readonly BugName[];
  readonly gaps: readonly TraceCoverageGap[];
  readonly unchecked: readonly UncheckedStep[];
  /** The number of steps that were compared with correct Raft. */
  readonly comparedSteps: number;
  readonly noDisk: boolean;
  /** True if a server restarted with nothing, which suggests that it has no disk. */
  readonly hasEmptyRestart: boolean;
}

/** Facts about the servers that a trace does not show. */
export interface JudgeOptions {
  /** True if the servers are meant to keep everything in memory. */
  readonly noDisk?: boolean | undefined;
}

/** Compares every step of a trace with correct Raft. */
export function judgeTrace(trace: Trace, options: JudgeOptions = {}): TraceVerdict {
  return runGeneratorToEnd(judgeTraceWithProgress(trace, options));
}

/** Like `judgeTrace`, but yields the progress from 0 to 1 after each step. */
export function* judgeTraceWithProgress(
  { recordings, recordedFields, sources }: Trace,
  { noDisk = false }: JudgeOptions = {},
): Generator<number, TraceVerdict> {
  const options = {
    recordedFields,
    logsBeforeSaving: sources.includes('etcd') || sources.includes('etcd-server'),
    isJudgeable: isTraceJudgeable(recordedFields),
    hasExactMessages:
      !recordedFields.has('estimates') &&
      sources.every((source) => source === 'own' || source === 'events'),
    noDisk,
  };
  const stepCount = recordings.reduce((sum, { steps }) => sum + steps.length, 0);
  const checkers: TraceStepChecker[] = [];
  let checkedCount = 0;
  for (const recording of recordings) {
    const work = TraceStepChecker.checkRecording(recording, options);
    let step = work.next();
    for (; step.done !== true; step = work.next()) yield checkedCount++ / stepCount;
    checkers.push(step.value);
  }
  const findings = checkers.flatMap((checker) => checker.findings);
  const mostSevere = mostSevereFinding(findings);
  const failedChecker = checkers.find(
    (checker) => mostSevere !== null && checker.findings.includes(mostSevere),
  );
  return {
    findings,
    violations: checkers.flatMap((checker) => checker.violations),
    matchingBugs:
      failedChecker === undefined || mostSevere === null
        ? []
        : findMatchingBugs(mostSevere, failedChecker, recordedFields),
    gaps: findCoverageGaps(recordedFields),
    unchecked: [
      // The gaps already tell the author of a recording to add the term.
      ...(sources.includes('own') ? [] : recordings).flatMap(({ steps }) =>
        findLeadersWithoutTerm(steps),
      ),
      ...checkers.flatMap((checker) => checker.unchecked),
    ],
    comparedSteps: checkers.reduce(
      (sum, one) => sum + one.comparedSteps.length + one.checkedLines,
      0,
    ),
    noDisk,
    hasEmptyRestart: checkers.some((checker) => checker.hasEmptyRestart),
  };
}

/** True if the trace had enough detail for at least one check. Otherwise, an empty list of findings proves nothing. */
export function isAnythingChecked(trace: Trace, verdict: TraceVerdict): boolean {
  return hasWrongStep(verdict) || verdict.comparedSteps > 0 || showsOnlyLeaders(trace);
}

export const hasWrongStep = ({ findings }: TraceVerdict): boolean =>
  findings.some(({ weight }) => weight !== 'remark');

/**
 * True if the trace is another program's log output and shows at least one leader. Such a trace can still be checked
 * for two leaders in one term.
 */
const showsOnlyLeaders = ({ sources, recordings }: Trace): boolean =>
  !sources.includes('own') &&
  recordings.some(({ steps }) => steps.some(({ state }) => state.role === 'leader'));

/** The first finding of the highest severity; null if there is none. */
export function mostSevereFinding(findings: readonly JudgeFinding[]): JudgeFinding | null {
  for (const weight of FINDING_SEVERITIES) {
    const first = findings.find((finding) => finding.weight === weight);
    if (first !== undefined) return first;
  }
  return null;
}

/** Findings of one severity, grouped by kind, in the order of their first occurrence. */
export function groupFindingsByKind(
  findings: readonly JudgeFinding[],
  weight: FindingSeverity,
): readonly (readonly [JudgeFinding, ...JudgeFinding[]])[] {
  const kinds = new Map<string, [JudgeFinding, ...JudgeFinding[]]>();
  for (const finding of findings) {
    if (finding.weight !== weight) continue;
    const group = kinds.get(finding.divergence.kind);
    if (group === undefined) kinds.set(finding.divergence.kind, [finding]);
    else group.push(finding);
  }
  return [...kinds.values()];
}
