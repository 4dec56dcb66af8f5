/*
 * The judge compares a recorded run with the paper. For each recorded step, `TraceStepChecker` gives the same input to
 * our own Raft node, and reports differences that correct Raft does not allow as findings. Each comparison starts from
 * the recorded state, so one bug does not make all later steps look wrong. The safety properties are checked across
 * servers at the same time, and `DutyMonitor` finds actions that are due but stay undone.
 *
 * Checks whose fields the trace lacks are skipped and reported as gaps. Findings that may result from mixing the lines of
 * several lives or clusters are withheld. Finally, the most severe finding is matched against the known bugs.
 *
 * The command, the module and the page all take their result from `TraceVerdict.outcome`.
 */
import type { BugName } from '../../core/edits/bugs.js';
import { runGeneratorToEnd, scaleProgress } from '../../core/util/progress-generators.js';
import {
  hasExactMessages,
  isLogFile,
  type ClusterQuestion,
  type SingleClusterTrace,
  type Trace,
} from '../traces/trace.js';
import { FINDING_SEVERITIES, type JudgeFinding, type FindingSeverity } from './finding.js';
import { findCoverageGaps, isTraceJudgeable, type TraceCoverageGap } from './coverage-gaps.js';
import type { TraceViolation } from './violation.js';
import { TraceStepChecker } from './step-checker.js';
import { asUnchecked, findUncheckedSteps, type UncheckedStep } from './unchecked-steps.js';
import { findMatchingBugs } from './match-known-bugs.js';
import { MixedLivesFinder, type LifeDoubt } from './mixed-lives.js';

/** The result of judging a trace. */
export interface TraceVerdict extends ClusterFindings {
  /** `undecided` means that nothing is known to be wrong, but that no check could run or that steps are `unchecked`. */
  readonly outcome: 'right' | 'wrong' | 'undecided';
  readonly gaps: readonly TraceCoverageGap[];
  readonly noDisk: boolean;
}

/** The result of judging one reading of a trace. */
interface ClusterFindings {
  /** Wrong steps, in the order of the run. */
  readonly findings: readonly JudgeFinding[];
  /** Broken properties, each at its first occurrence. */
  readonly violations: readonly TraceViolation[];
  /** Known bugs that explain the most severe finding; usually one at most. */
  readonly matchingBugs: readonly BugName[];
  readonly unchecked: readonly UncheckedStep[];
  /** The most that any cluster allowed: checking `steps`, checking only the terms of `leaders`, or `nothing`. */
  readonly scope: 'steps' | 'leaders' | 'nothing';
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
  trace: Trace,
  { noDisk = false }: JudgeOptions = {},
): Generator<number, TraceVerdict> {
  const { recordings, question, recordedFields } = trace;
  const found = yield* question === null || question.split !== undefined
    ? judgeClusters(recordings, noDisk)
    : judgeBothReadings(question, noDisk);
  const unchecked = [...found.unchecked, ...findUncheckedSteps(trace)];
  const isComplete = found.scope !== 'nothing' && unchecked.length === 0;
  const outcome = countErrors(found.findings) > 0 ? 'wrong' : isComplete ? 'right' : 'undecided';
  return { ...found, outcome, unchecked, gaps: findCoverageGaps(recordedFields), noDisk };
}

/** True if the verdict depends on the answer to the trace's `ClusterQuestion`. */
export const needsClusterAnswer = ({ unchecked }: TraceVerdict): boolean =>
  unchecked.some(({ what }) => what === 'cluster');

/** Returns the violations, except one that is itself the most severe finding because its cause was not recorded. */
export function consequencesOf({ findings, violations }: TraceVerdict): readonly TraceViolation[] {
  const cause = mostSevereFinding(findings)?.divergence;
  return violations.filter((one) => cause?.kind !== 'promise-broken' || cause.violation !== one);
}

export const countErrors = (findings: readonly JudgeFinding[]): number =>
  findings.filter(({ weight }) => weight !== 'remark').length;

/** Keeps what is wrong under both readings. The question stays open if either reading has further errors or losses. */
function* judgeBothReadings(
  { ifLost, ifSplit, places }: ClusterQuestion,
  noDisk: boolean,
): Generator<number, ClusterFindings> {
  const lost = yield* scaleProgress(judgeClusters(ifLost, noDisk), 0, 0.5);
  const split = yield* scaleProgress(judgeClusters(ifSplit, noDisk), 0.5, 1);
  // Compare kinds instead of steps, because some errors are reported only for their first few steps.
  const kinds = new Set(lost.findings.map(({ divergence }) => divergence.kind));
  const isAlsoBroken = ({ property }: TraceViolation) =>
    lost.violations.some((violation) => violation.property === property);
  const findings = split.findings.filter(({ divergence }) =>
    divergence.kind === 'promise-broken'
      ? isAlsoBroken(divergence.violation)
      : kinds.has(divergence.kind),
  );
  const commonSteps = new Set(findings.map(({ step }) => step));
  const isOpen =
    countErrors(
      [...lost.findings, ...split.findings].filter(({ step }) => !commonSteps.has(step)),
    ) > 0 ||
    // The checks forgive what a server loses just before a crash, which can be all of a very short run.
    (lost.hasEmptyRestart && !noDisk);
  if (!isOpen) return lost;
  const keepsWorst = mostSevereFinding(findings) === mostSevereFinding(split.findings);
  return {
    ...split,
    findings,
    violations: split.violations.filter(isAlsoBroken),
    matchingBugs: keepsWorst ? split.matchingBugs : [],
    unchecked: [...asUnchecked('cluster', places), ...lost.unchecked],
    hasEmptyRestart: lost.hasEmptyRestart,
  };
}

function* judgeClusters(
  recordings: readonly SingleClusterTrace[],
  noDisk: boolean,
): Generator<number, ClusterFindings> {
  const stepCount = recordings.reduce((sum, { steps }) => sum + steps.length, 0);
  const checkers: TraceStepChecker[] = [];
  let checkedCount = 0;
  for (const recording of recordings) {
    const { recordedFields, sources } = recording;
    const work = TraceStepChecker.checkRecording(recording, {
      recordedFields,
      logsBeforeSaving: sources.includes('etcd') || sources.includes('etcd-server'),
      isJudgeable: isTraceJudgeable(recordedFields),
      hasExactMessages: hasExactMessages(recording),
      noDisk,
    });
    let step = work.next();
    for (; step.done !== true; step = work.next()) yield checkedCount++ / stepCount;
    checkers.push(step.value);
  }
  let mixedLives: MixedLivesFinder | undefined;
  const results = checkers.map((checker, i) => {
    if (countErrors(checker.findings) === 0) return checker;
    mixedLives ??= new MixedLivesFinder(recordings);
    return withoutDoubtful(checker, recordings[i]!, mixedLives.findDoubt(recordings[i]!));
  });
  const findings = results.flatMap((result) => result.findings);
  const mostSevere = mostSevereFinding(findings);
  const failed = results.findIndex(
    (result) => mostSevere !== null && result.findings.includes(mostSevere),
  );
  const hasCheckedSteps = checkers.some(
    (checker) => checker.comparedSteps.length > 0 || checker.hasCheckedLoggedStep,
  );
  return {
    findings,
    violations: results.flatMap((result) => result.violations),
    matchingBugs:
      mostSevere === null
        ? []
        : findMatchingBugs(mostSevere, checkers[failed]!, recordings[failed]!.recordedFields),
    unchecked: results.flatMap((result) => result.unchecked),
    scope: hasCheckedSteps ? 'steps' : recordings.some(showsLeaderInLog) ? 'leaders' : 'nothing',
    hasEmptyRestart: checkers.some((checker) => checker.hasEmptyRestart),
  };
}

type ClusterResult = Pick<ClusterFindings, 'findings' | 'violations' | 'unchecked'>;

/** Replaces what was found in the doubtful part of a cluster with an unchecked step. */
function withoutDoubtful(
  result: ClusterResult,
  { steps }: SingleClusterTrace,
  doubt: LifeDoubt | null,
): ClusterResult {
  if (doubt === null) return result;
  const trusted = new Set(steps.slice(0, doubt.from));
  return {
    findings: result.findings.filter(({ step }) => trusted.has(step)),
    violations: result.violations.filter(({ step }) => trusted.has(step)),
    unchecked: [...result.unchecked, { what: 'life', place: doubt.step.place }],
  };
}

/** True for a log file that shows a leader. Even without any other detail, it can show two leaders in one term. */
const showsLeaderInLog = (recording: SingleClusterTrace): boolean =>
  isLogFile(recording) && recording.steps.some(({ state }) => state.role === 'leader');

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
