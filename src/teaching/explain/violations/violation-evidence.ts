import { crashedNodeOf } from '../../../core/history/fault-facts.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { SafetyViolation } from '../../../core/safety/check-safety.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { startsNewCluster, type World } from '../../../core/simulation/world.js';
import type { RunSource } from '../../../core/history/run-source.js';
import { MAX_LOOK_BACK_EVENTS } from '../branch-world-cache.js';
import {
  isStateMachineViolation,
  buildViolationProof,
  type ViolationProof,
} from './violation-proof.js';
import { divergesFromCorrectRaft } from '../replay-without-bugs.js';
import { Run } from '../../../core/history/run.js';
import {
  crashEvidenceStep,
  entryEvidenceStepsAt,
  keptEntryEvidenceSteps,
  stepLacksMajority,
  electionWonEvidenceStep,
  crashLosesEntries,
  restartEvidenceStep,
  type EvidenceStep,
} from './evidence-steps.js';
import { findLeaseBreakingTimeouts } from './lease-breaking-timeouts.js';

/** A step towards a violation: its time in ms, and its event number. */
export interface ViolationEvidence {
  readonly at: number;
  readonly event: number;
  /** True if correct Raft would have acted differently, or the step itself violates a property. */
  readonly wrong: boolean;
  readonly step: EvidenceStep;
}

/** The steps that led to a violation, the earliest first. In a long run, only its last part is searched. */
export function collectViolationEvidence(
  run: RunSource,
  branch: number,
  violation: SafetyViolation,
): readonly ViolationEvidence[] {
  const proof = buildViolationProof(run.at(branch, violation.event), violation);
  // Compare steps with correct Raft only in a simulation, because the steps of real processes cannot be replayed.
  const collector = new EvidenceCollector(
    violation,
    run instanceof Run ? divergesFromCorrectRaft : () => false,
  );
  let moment = run.at(branch, Math.max(0, violation.event - MAX_LOOK_BACK_EVENTS));
  while (moment.world.events < violation.event) {
    const before = moment;
    moment = run.next(branch, moment);
    collector.recordEvent(before.world, moment.world);
  }
  if (violation.property === 'fresh-reads') {
    const timeouts = findLeaseBreakingTimeouts(moment).map(
      ({ at, event, ...timeout }): ViolationEvidence => ({
        at,
        event,
        wrong: true,
        step: { kind: 'timeout', ...timeout },
      }),
    );
    return [...timeouts, ...selectReadEvidence(collector.evidence, violation)].toSorted(
      (a, b) => a.event - b.event,
    );
  }
  if (isStateMachineViolation(violation))
    return selectStateMachineEvidence(collector.evidence, violation);
  return proof?.kind === 'majorities'
    ? selectElectionEvidence(collector.evidence, proof)
    : selectEntryEvidence(collector.evidence, violation);
}

const answersLast = (a: EvidenceStep, b: EvidenceStep) =>
  Number(a.kind === 'answer') - Number(b.kind === 'answer');

/** Records every step that could matter to a violation while a run is replayed. */
class EvidenceCollector {
  evidence: ViolationEvidence[] = [];
  readonly #violation: SafetyViolation;
  readonly #diverges: typeof divergesFromCorrectRaft;
  /** The vote of each node in each term. */
  readonly #votes = new Map<string, NodeId>();

  constructor(violation: SafetyViolation, diverges: typeof divergesFromCorrectRaft) {
    this.#violation = violation;
    this.#diverges = diverges;
  }

  recordEvent(before: World, after: World): void {
    const { facts } = after.event;
    if (before.events === 0) this.#recordVotesOnDisks(before);
    if (startsNewCluster(after)) this.evidence = [];
    const factSteps = facts.flatMap((fact) => this.#stepOfFact(fact, before, after) ?? []);
    const steps = [...factSteps, ...this.#entrySteps(before, after)];
    for (const step of steps.toSorted(answersLast)) {
      const wrong = this.#isWrong(step, before, after);
      this.evidence.push({ at: after.time, event: after.events, wrong, step });
    }
  }

  #recordVotesOnDisks({ servers }: World): void {
    for (const { id, node } of servers)
      if (node.votedFor !== null) this.#votes.set(`${id} ${node.currentTerm}`, node.votedFor);
  }

  #stepOfFact(fact: Fact, before: World, after: World): EvidenceStep | null {
    const crashed = crashedNodeOf(fact);
    if (crashed !== null) return crashEvidenceStep(crashed, before, after);
    switch (fact.kind) {
      case 'mistake-set':
        if (fact.mistake === null) return null;
        return { kind: 'bug', mistake: fact.mistake, node: fact.node };
      case 'election-started':
        this.#votes.set(`${fact.node} ${fact.term}`, fact.node);
        return null;
      case 'vote-granted':
        return this.#recordVote(fact);
      case 'became-leader':
        return electionWonEvidenceStep(fact, before, after);
      case 'restarted':
        return restartEvidenceStep(fact.node, after);
      case 'snapshot-taken':
        return { kind: 'snapshot', node: fact.node, index: fact.lastIncludedIndex };
      case 'client-answered': {
        const { node, command, answer } = fact;
        return 'index' in answer ? { kind: 'answer', node, command, ...answer } : null;
      }
      case 'committed':
        // Keep a faulty commit at an earlier index if members can change, because a miscount there can cause a
        // violation at a later index.
        return fact.ofVoters && fact.despite && fact.to < (this.#violation.index ?? Infinity)
          ? { kind: 'capability', node: fact.node, fact }
          : null;
      case 'configured':
      case 'snapshot-installed':
      case 'timeout-now-sent':
      case 'read-confirmed':
      case 'read-by-lease':
        return { kind: 'capability', node: fact.node, fact };
      default:
        return null;
    }
  }

  #recordVote({
    node,
    candidate,
    term,
  }: Extract<Fact, { kind: 'vote-granted' }>): EvidenceStep | null {
    const before = this.#votes.get(`${node} ${term}`) ?? null;
    this.#votes.set(`${node} ${term}`, candidate);
    return before === candidate ? null : { kind: 'vote', node, candidate, term, before };
  }

  /**
   * Returns an event's steps at the violation's indexes. Log Matching also needs the previous index, where the logs
   * differ.
   */
  #entrySteps(before: World, after: World): readonly EvidenceStep[] {
    const { index, property, first, earlierLog } = this.#violation;
    if (index === null) return [];
    const indexes = property === 'log-matching' ? [index - 1, index] : [index];
    return [
      ...[first ?? [], indexes].flat().flatMap((one) => entryEvidenceStepsAt(one, before, after)),
      // No second log shows what an earlier log was compared with, so name the entry that they share.
      ...(earlierLog === undefined ? [] : keptEntryEvidenceSteps(index, before, after)),
    ];
  }

  #isWrong(step: EvidenceStep, before: World, after: World): boolean {
    if (step.kind === 'bug') return false;
    const isViolating = after.events === this.#violation.event;
    const diverges = () => this.#diverges(before, after, step.node);
    switch (step.kind) {
      case 'crash':
        return step.loses.length > 0;
      case 'restart':
        return isViolating || this.#hasLostDiskState(step.node) || diverges();
      case 'answer':
        return isViolating;
      case 'capability':
        return isViolating || 'despite' in step.fact || diverges();
      case 'vote':
        return step.before !== null || diverges();
      case 'leader':
        return isViolating || stepLacksMajority(step) || diverges();
      case 'commit': {
        const appliesWrongly = isViolating && isStateMachineViolation(this.#violation);
        return appliesWrongly || stepLacksMajority(step) || diverges();
      }
      default:
        return isViolating || diverges();
    }
  }

  #hasLostDiskState(node: NodeId): boolean {
    const crash = this.evidence.findLast(({ step }) => step.kind === 'crash' && step.node === node);
    return crash?.wrong === true;
  }
}

type MajoritiesProof = Extract<ViolationProof, { kind: 'majorities' }>;

/**
 * Selects the evidence for two leaders in one term: the votes for each leader, and the steps of nodes that voted for
 * both.
 */
function selectElectionEvidence(
  evidence: readonly ViolationEvidence[],
  { term, majorities, shared }: MajoritiesProof,
): readonly ViolationEvidence[] {
  const isVoteForLeader = (step: EvidenceStep) =>
    step.kind === 'vote' &&
    majorities.some(
      ({ leader, voters }) => step.candidate === leader && voters.includes(step.node),
    );
  const firstVote = (node: NodeId) =>
    evidence.find(({ step }) => isVoteForLeader(step) && step.node === node)?.event ?? 0;
  const configurations = lastConfigurations(
    evidence,
    majorities.map(({ leader }) => leader),
  );
  return evidence.filter((item) => {
    const { step, event } = item;
    switch (step.kind) {
      case 'vote':
        return isVoteForLeader(step) && (step.term === term || isLateVote(step, evidence, term));
      case 'leader':
        return step.term === term && majorities.some(({ leader }) => leader === step.node);
      case 'crash':
      case 'restart':
        return shared.includes(step.node) && event > firstVote(step.node);
      default:
        return step.kind === 'bug' || configurations.includes(item);
    }
  });
}

/**
 * True if a vote from an earlier term was the voter's last reply to this candidate, so it was counted in a later term.
 */
function isLateVote(
  vote: Extract<EvidenceStep, { kind: 'vote' }>,
  evidence: readonly ViolationEvidence[],
  term: number,
) {
  const last = evidence.findLast(
    ({ step }) =>
      step.kind === 'vote' && step.node === vote.node && step.candidate === vote.candidate,
  );
  return last?.step === vote && vote.term < term;
}

/** The history of an entry, and the election of a leader without it. */
function selectEntryEvidence(
  evidence: readonly ViolationEvidence[],
  violation: SafetyViolation,
): readonly ViolationEvidence[] {
  const { property, nodes, term } = violation;
  const [, leader] = nodes;
  const isElection = property === 'leader-completeness';
  const configurations = lastConfigurations(evidence, nodes);
  return evidence.filter((item) => {
    const { step, event, wrong } = item;
    switch (step.kind) {
      case 'bug':
        return true;
      case 'vote':
        return isElection && step.candidate === leader && step.term === term;
      case 'leader':
        return isElection && step.node === leader && step.term === term;
      case 'crash':
        return crashLosesEntries(step);
      case 'restart':
        return evidence.some(
          (other) =>
            other.step.kind === 'crash' &&
            other.wrong &&
            other.event < event &&
            other.step.node === step.node,
        );
      case 'loss':
        // Omit the loss if a crash in the same event already explains it.
        return !evidence.some((other) => other.event === event && other.step.kind === 'crash');
      case 'apply':
        return property === 'state-machine-safety' && nodes.includes(step.node);
      case 'entry':
      case 'kept':
        return property !== 'log-matching' || nodes.includes(step.node);
      case 'commit':
        return true;
      case 'capability':
        return (
          configurations.includes(item) ||
          (wrong && ['snapshot-installed', 'committed'].includes(step.fact.kind))
        );
      case 'snapshot':
      case 'timeout':
      case 'answer':
        return false;
    }
  });
}

/** The latest configurations of these nodes, and any that correct Raft would not have appended. */
function lastConfigurations(
  evidence: readonly ViolationEvidence[],
  nodes: readonly NodeId[],
): readonly ViolationEvidence[] {
  const configured = evidence.filter(
    ({ step }) => step.kind === 'capability' && step.fact.kind === 'configured',
  );
  // Keep two configurations per node, because a joint change consists of two entries.
  const last = nodes.flatMap((node) =>
    configured.filter(({ step }) => step.node === node).slice(-2),
  );
  return configured.filter((item) => item.wrong || last.includes(item));
}

/** The write that a read missed, the change of leader, and the read itself. */
function selectReadEvidence(
  evidence: readonly ViolationEvidence[],
  { index, event, term }: SafetyViolation,
): readonly ViolationEvidence[] {
  const read = evidence.findLast(
    ({ step }) => step.kind === 'capability' && step.fact.kind.startsWith('read-'),
  );
  const written = evidence.find(({ step }) => step.kind === 'answer' && step.index >= (index ?? 0));
  return evidence.filter((item) => {
    const { step } = item;
    if (step.kind === 'leader' || step.kind === 'restart') return step.term >= term;
    if (step.kind === 'answer') return item === written || item.event === event;
    if (step.kind === 'capability' && step.fact.kind === 'timeout-now-sent')
      return step.fact.term === term;
    return item === read || step.kind === 'bug' || step.kind === 'commit';
  });
}

/**
 * Selects the evidence for a wrong state or reply: the entries involved, and the steps (such as snapshots) that
 * produced the faulty node's state.
 */
function selectStateMachineEvidence(
  evidence: readonly ViolationEvidence[],
  { nodes }: SafetyViolation,
): readonly ViolationEvidence[] {
  const [, node] = nodes;
  const isSnapshot = ({ step }: ViolationEvidence) => step.kind === 'snapshot';
  const nodeEvidence = evidence.filter(({ step }) => step.node === node);
  const origins = [
    evidence.findLast((item) => isSnapshot(item) && item.wrong),
    nodeEvidence.findLast(isSnapshot),
    nodeEvidence.findLast(
      ({ step }) => step.kind === 'capability' && step.fact.kind === 'snapshot-installed',
    ),
    nodeEvidence.findLast(({ step }) => step.kind === 'restart'),
  ];
  return evidence.filter((item) => {
    const { step } = item;
    if (step.kind === 'apply') return nodes.includes(step.node);
    return origins.includes(item) || step.kind === 'bug' || step.kind === 'commit';
  });
}
