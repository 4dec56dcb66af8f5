import { createEmptyNode, type NodeId } from '../../core/raft/node.js';
import {
  prevLogIndexIfPastLogEnd,
  type TraceFieldName,
  type SingleClusterTrace,
  type TraceStep,
} from '../traces/trace.js';
import { buildStepComparison, type TraceStepWithPriorState } from './build-step-comparison.js';
import { findLostPersistentState, AcknowledgementTracker } from './durability-checks.js';
import { createFinding, type Divergence, type JudgeFinding } from './finding.js';
import type { TraceViolation } from './violation.js';
import {
  initialKnownState,
  isStateFullyKnown,
  type KnownTraceNodeState,
} from './known-trace-node-state.js';
import { wouldReferenceNodeAccept } from './step-reference-node.js';
import { TraceSafetyMonitor } from './safety-monitor.js';
import { StalledReplicationDetector } from './stalled-replication-detector.js';
import { checkSentRequest } from './sent-request-checks.js';
import { MissedTimerResetDetector } from './missed-timer-reset-detector.js';
import { findMissingHeartbeats } from './missing-heartbeats.js';
import { DutyMonitor } from './duty-monitor.js';
import { findRecordingHabits } from './recording-habits.js';
import { RestartBounds } from './restart-bounds.js';
import { SavedStateEvidence } from './saved-state-evidence.js';
import { asUnchecked, placesOf, type UncheckedStep } from './unchecked-steps.js';
import { checkNextIndex, checkReplyTerm } from './reply-checks.js';

/** What is known about a recording's format and servers. */
export interface TraceStepCheckerOptions {
  readonly recordedFields: ReadonlySet<TraceFieldName>;
  /** True if servers record their steps before saving them to disk. */
  readonly logsBeforeSaving: boolean;
  /** True if there is enough to compare steps. Otherwise, only leaders and their terms are checked. */
  readonly isJudgeable: boolean;
  /** True if the servers wrote down their own messages. Otherwise, some are reconstructed, and heartbeats are missing. */
  readonly hasExactMessages: boolean;
  /** True if the servers are meant to forget everything when they restart. */
  readonly noDisk: boolean;
}

/**
 * Judges a recording step by step. Each step starts from the recorded state, so one bug does not make everything after
 * it look wrong.
 */
export class TraceStepChecker {
  /** The findings, in the order of their steps. */
  findings: readonly JudgeFinding[] = [];
  /** True once a server has restarted with nothing, as it does without a disk. */
  hasEmptyRestart = false;
  /** Comparable steps, with the state known before each. */
  readonly comparedSteps: TraceStepWithPriorState[] = [];
  /** True once a vote or a restart in a server's log file has been checked. */
  hasCheckedLoggedStep = false;
  readonly #options: TraceStepCheckerOptions;
  readonly #servers: readonly NodeId[];
  readonly #known = new Map<NodeId, KnownTraceNodeState>();
  readonly #stepsSinceStart = new Map<NodeId, TraceStep[]>();
  readonly #acknowledged = new AcknowledgementTracker();
  /** Pairs of a server and a term that it led, or may have led before it was first seen. */
  readonly #ledTerms = new Set<string>();
  readonly #safety: TraceSafetyMonitor;
  #repetitions = new StalledReplicationDetector();
  readonly #timers = new MissedTimerResetDetector();
  /** Null if messages are reconstructed, because a missing message would look like a failure to act. */
  readonly #duties: DutyMonitor | null;
  readonly #restartBounds: RestartBounds | null;
  readonly #evidence: SavedStateEvidence | null;
  readonly #uncheckedRestarts: TraceStep[] = [];
  readonly #found: JudgeFinding[] = [];

  private constructor({ servers, steps }: SingleClusterTrace, options: TraceStepCheckerOptions) {
    this.#servers = servers;
    this.#options = options;
    const { hasExactMessages, recordedFields } = options;
    const habits = hasExactMessages ? findRecordingHabits(servers, steps, recordedFields) : null;
    this.#duties = habits && new DutyMonitor(habits);
    this.#restartBounds = habits && new RestartBounds(servers, habits);
    this.#evidence = options.logsBeforeSaving ? new SavedStateEvidence(servers, steps) : null;
    this.#safety = new TraceSafetyMonitor(
      servers.map((id) => createEmptyNode(id, this.#peersOf(id))),
      this.#evidence,
    );
  }

  /** Judges step by step; yields after each. */
  static *checkRecording(
    recording: SingleClusterTrace,
    options: TraceStepCheckerOptions,
  ): Generator<void, TraceStepChecker> {
    const checker = new TraceStepChecker(recording, options);
    for (const step of recording.steps) {
      if (step.logged) checker.#checkLoggedStep(step);
      else checker.#checkStep(step);
      yield;
    }
    checker.#finish(recording.steps);
    return checker;
  }

  #finish(steps: readonly TraceStep[]): void {
    // Report the violation itself if no finding explains it, because the trace may lack the detail to show its cause.
    const [violation] = this.violations;
    if (violation !== undefined && !this.#found.some(({ weight }) => weight === 'promise')) {
      this.#report(violation.step, { kind: 'promise-broken', violation });
    }
    // Drop `refused-again` findings if the trace was observed from outside. The observer sees a rejection arrive, but a
    // busy leader may repeat its request before reading the rejection.
    const isObservedFromOutside = this.#options.recordedFields.has('estimates');
    const found = this.#found.filter(
      ({ divergence }) => !isObservedFromOutside || divergence.kind !== 'refused-again',
    );
    const certain = this.#timers.withoutCoincidences(found);
    // Report a failure to act only for a step that has no other finding, which would be its cause or say the same.
    const reported = new Set(certain.map(({ step }) => step));
    const undone = this.#duties?.findings().filter(({ step }) => !reported.has(step)) ?? [];
    this.findings = sortByStep(
      [...certain, ...undone, ...this.#checkHeartbeats(steps, certain)],
      steps,
    );
  }

  #checkHeartbeats(
    steps: readonly TraceStep[],
    found: readonly JudgeFinding[],
  ): readonly JudgeFinding[] {
    const { recordedFields, hasExactMessages } = this.#options;
    const isRecorded = hasExactMessages && recordedFields.has('send') && recordedFields.has('time');
    // Do not blame the leader if a follower fails to reset its timer, because that follower starts elections despite
    // heartbeats.
    const isFollowersFault = found.some(
      ({ divergence }) => divergence.kind === 'timer-not-restarted',
    );
    return isRecorded && !isFollowersFault ? findMissingHeartbeats(steps) : [];
  }

  /** Broken properties, each at its first occurrence. */
  get violations(): readonly TraceViolation[] {
    return this.#safety.violations;
  }

  get unchecked(): readonly UncheckedStep[] {
    return [
      ...asUnchecked('restart', placesOf(this.#uncheckedRestarts)),
      ...asUnchecked('vote', placesOf(this.#safety.uncheckedVotes)),
    ];
  }

  /**
   * Checks only what no missing line could explain: two leaders or votes in a term, a vote for a log that is behind, and
   * a saved term that is lost in a restart.
   */
  #checkLoggedStep(step: TraceStep): void {
    const { node, event, reply } = step;
    const { recordedFields } = this.#options;
    const earlier = this.#stepsSinceStart.get(node) ?? [];
    // Without times, the parts of an excerpt can be in any order.
    const isInOrder = recordedFields.has('time') && step.at > (earlier.at(-1)?.at ?? 0);
    if (event === 'start' && isInOrder) this.#checkRestart(step, earlier);
    const { currentTerm } = step.state;
    const isCheckable =
      event === 'timeout' || reply !== null || (event === 'start' && earlier.length > 0);
    this.hasCheckedLoggedStep ||= isCheckable && currentTerm !== undefined;
    earlier.push(step);
    this.#stepsSinceStart.set(node, event === 'start' ? [step] : earlier);
    const known = initialKnownState(step, this.#peersOf(node));
    if (event === 'request' && reply !== null) {
      const { divergences } = buildStepComparison({ before: known, step }, recordedFields);
      this.#report(step, divergences.find(({ kind }) => kind === 'vote-given') ?? null);
    }
    this.#remember(known);
  }

  #checkStep(step: TraceStep): void {
    this.#acknowledged.recordReply(step);
    const { node, event, state } = step;
    const stepsSinceStart = this.#stepsSinceStart.get(node) ?? [];
    const before = this.#known.get(node);
    const { isJudgeable } = this.#options;
    const { isAfterGap } = step;
    if (step.hasPanicked)
      this.#report(step, { kind: 'panicked', missingIndex: prevLogIndexIfPastLogEnd(step) });
    if (isAfterGap) this.#repetitions = new StalledReplicationDetector();
    const isKnown =
      isJudgeable &&
      !isAfterGap &&
      before !== undefined &&
      isStateFullyKnown(before, this.#options.recordedFields);
    if (!isKnown || stepsSinceStart.at(-1)?.incarnation !== step.incarnation) {
      if (event === 'start' && !isAfterGap && isJudgeable)
        this.#checkRestart(step, stepsSinceStart);
      if (event === 'start' && isKnown)
        this.#report(step, this.#restartBounds?.check(before, step) ?? null);
      this.#duties?.beginAt(step);
      this.#stepsSinceStart.set(node, [step]);
      this.#remember(initialKnownState(step, this.#peersOf(node)));
      return;
    }
    stepsSinceStart.push(step);
    if (event === 'send') {
      // Check only the sent request and not the changes in state, which a concurrent step may have caused.
      const hasLed = this.#ledTerms.has(`${node} ${state.currentTerm}`);
      this.#report(step, checkSentRequest(step, this.#options.recordedFields, hasLed));
      this.#found.push(...this.#repetitions.checkLeader(step, before));
      this.#duties?.observeSend(step);
      if (!this.#hasLostState) this.#safety.checkElectionSafety(step);
    } else this.#remember(this.#compare({ before, step }));
  }

  /** True once a server has forgotten its state by design. From then on, Raft guarantees no safety. */
  get #hasLostState(): boolean {
    return this.#options.noDisk && this.hasEmptyRestart;
  }

  #checkRestart(step: TraceStep, earlierSteps: readonly TraceStep[]): void {
    const { logsBeforeSaving, noDisk } = this.#options;
    const termBefore = earlierSteps.at(-1)?.state.currentTerm ?? 0;
    // A log file may not give the term at a start.
    const term = step.state.currentTerm ?? (step.logged ? termBefore : 0);
    this.hasEmptyRestart ||= termBefore > 0 && term === 0;
    if (noDisk) return;
    if (step.logged) return this.#checkLoggedRestart(step, earlierSteps, termBefore);
    const lost = findLostPersistentState(
      earlierSteps,
      step,
      this.#acknowledged,
      logsBeforeSaving,
      this.#servers,
    );
    this.#report(step, lost);
  }

  #checkLoggedRestart(step: TraceStep, earlier: readonly TraceStep[], termBefore: number): void {
    const is = step.state.currentTerm;
    if (is === undefined) return;
    const was = this.#evidence?.savedTerm(earlier, step) ?? 0;
    if (is < was) this.#report(step, { kind: 'term-forgotten', was, is });
    else if (is < termBefore) this.#uncheckedRestarts.push(step);
  }

  /** Compares a step with correct Raft, and returns the known state after it. */
  #compare(context: TraceStepWithPriorState): KnownTraceNodeState {
    const { before, step } = context;
    const { divergences, after } = buildStepComparison(context, this.#options.recordedFields);
    this.comparedSteps.push(context);
    // A step that panicked is incomplete, so its differences are not reported.
    if (step.hasPanicked) return after;
    for (const divergence of divergences) {
      // Allow a lower matchIndex after a server without a disk has restarted, because that server really lost entries.
      const isByDesign = this.#hasLostState && divergence.kind === 'match-lowered';
      if (!isByDesign) this.#report(step, divergence);
    }
    if (this.#options.hasExactMessages) {
      if (!this.#options.recordedFields.has('replyWithoutTerm'))
        this.#report(step, checkReplyTerm(step, before.state));
      this.#report(step, checkNextIndex(step, before.state));
    }
    this.#found.push(
      ...this.#repetitions.checkLeader(step, after),
      ...this.#repetitions.checkFollower(step, () => wouldReferenceNodeAccept(before, step)),
    );
    this.#duties?.observeStep(before, step, after);
    if (step.state.deadline !== before.state.deadline) this.#timers.recordReset(step);
    return after;
  }

  #remember(known: KnownTraceNodeState): void {
    const { node, firstSeenTerm } = known;
    // The server may have been leader of the term in which it was first seen.
    const mayHaveLed = node.leadership !== null || firstSeenTerm === node.currentTerm;
    if (mayHaveLed) this.#ledTerms.add(`${node.id} ${node.currentTerm}`);
    this.#known.set(known.node.id, known);
    this.#restartBounds?.observe(known);
    if (!this.#hasLostState) this.#safety.observeStep(known.step, known.node);
  }

  #peersOf(id: NodeId): readonly NodeId[] {
    return this.#servers.filter((other) => other !== id);
  }

  #report(step: TraceStep, divergence: Divergence | null): void {
    if (divergence !== null) this.#found.push(createFinding(step, divergence));
  }
}

/** Sorts findings by their step, because some are detected later than they happen. */
function sortByStep(
  findings: readonly JudgeFinding[],
  steps: readonly TraceStep[],
): readonly JudgeFinding[] {
  if (findings.length < 2) return findings;
  const positions = new Map(steps.map((step, i) => [step, i]));
  const positionOf = ({ step }: JudgeFinding) => positions.get(step) ?? 0;
  return findings.toSorted((a, b) => positionOf(a) - positionOf(b));
}
