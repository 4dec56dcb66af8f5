import type { NodeId } from '../../core/raft/node.js';
import type { Violation } from '../../core/safety/safety.js';
import type { Fact } from '../../core/simulation/facts.js';
import { beginsCluster, type World } from '../../core/simulation/world.js';
import type { Chronicle } from '../../core/history/run-source.js';
import { LOOK_BACK } from './past.js';
import { isOfState, proofOf, type Proof } from './proof.js';
import { divergesAt } from './right-step.js';
import { Run } from '../../core/history/run.js';
import {
  endStep,
  entrySteps,
  lacksMajority,
  leaderStep,
  losesEntries,
  restartStep,
  type Step,
} from './steps.js';

/** A step towards a violation: its time in ms, and its event number. */
export interface Evidence {
  readonly at: number;
  readonly event: number;
  /** True if correct Raft would have acted differently, or the step itself violates a property. */
  readonly wrong: boolean;
  readonly step: Step;
}

/** The steps that led to a violation, the earliest first. In a long run, only its last part is searched. */
export function evidenceOf(
  run: Chronicle,
  branch: number,
  violation: Violation,
): readonly Evidence[] {
  const proof = proofOf(run.at(branch, violation.event), violation);
  // The steps of real processes cannot be replayed for comparison.
  const witness = new Witness(violation, run instanceof Run ? divergesAt : () => false);
  let moment = run.at(branch, Math.max(0, violation.event - LOOK_BACK));
  while (moment.world.events < violation.event) {
    const before = moment;
    moment = run.next(branch, moment);
    witness.see(before.world, moment.world);
  }
  if (violation.property === 'fresh-reads') return ofRead(witness.seen, violation);
  if (isOfState(violation)) return ofState(witness.seen, violation);
  return proof?.kind === 'majorities'
    ? ofElections(witness.seen, proof)
    : ofEntry(witness.seen, violation);
}

/** Records every step that could matter to a violation while a run is replayed. */
class Witness {
  seen: Evidence[] = [];
  readonly #violation: Violation;
  readonly #diverges: typeof divergesAt;
  /** The vote of each node in each term. */
  readonly #votes = new Map<string, NodeId>();

  constructor(violation: Violation, diverges: typeof divergesAt) {
    this.#violation = violation;
    this.#diverges = diverges;
  }

  see(before: World, after: World): void {
    const { facts } = after.event;
    if (beginsCluster(after)) this.seen = [];
    const told = facts.flatMap((fact) => this.#told(fact, before, after) ?? []);
    const steps = [...told, ...this.#entries(before, after)];
    for (const step of steps.toSorted(
      (a, b) => Number(a.kind === 'answer') - Number(b.kind === 'answer'),
    )) {
      const wrong = this.#isWrong(step, before, after);
      this.seen.push({ at: after.time, event: after.events, wrong, step });
    }
  }

  #told(fact: Fact, before: World, after: World): Step | null {
    switch (fact.kind) {
      case 'mistake-set':
        if (fact.mistake === null) return null;
        return { kind: 'mistake', mistake: fact.mistake, node: fact.node };
      case 'election-started':
        this.#votes.set(`${fact.node} ${fact.term}`, fact.node);
        return null;
      case 'vote-granted':
        return this.#vote(fact);
      case 'became-leader':
        return leaderStep(fact, before, after);
      case 'killed':
      case 'wiped':
      case 'panicked':
        return endStep(fact.node, before, after);
      case 'restarted':
        return restartStep(fact.node, after);
      case 'snapshot-taken':
        return { kind: 'snapshot', node: fact.node, index: fact.lastIncludedIndex };
      case 'client-answered': {
        const { node, command, answer } = fact;
        return 'index' in answer ? { kind: 'answer', node, command, ...answer } : null;
      }
      case 'committed':
        // A miscounted configuration can cause a violation at a later index.
        return fact.ofVoters && fact.despite && fact.to < (this.#violation.index ?? Infinity)
          ? { kind: 'beyond', node: fact.node, fact }
          : null;
      case 'configured':
      case 'snapshot-installed':
      case 'timeout-now-sent':
      case 'read-confirmed':
      case 'read-by-lease':
        return { kind: 'beyond', node: fact.node, fact };
      default:
        return null;
    }
  }

  #vote({ node, candidate, term }: Extract<Fact, { kind: 'vote-granted' }>): Step | null {
    const before = this.#votes.get(`${node} ${term}`) ?? null;
    this.#votes.set(`${node} ${term}`, candidate);
    return before === candidate ? null : { kind: 'vote', node, candidate, term, before };
  }

  /** If logs have the same index and term but differ, the entry before tells them apart. */
  #entries(before: World, after: World): readonly Step[] {
    const { index, property, first } = this.#violation;
    if (index === null) return [];
    const indexes = property === 'log-matching' ? [index - 1, index] : [index];
    return [first ?? [], indexes].flat().flatMap((one) => entrySteps(one, before, after));
  }

  #isWrong(step: Step, before: World, after: World): boolean {
    switch (step.kind) {
      case 'mistake':
        return false;
      case 'end':
        return step.loses.length > 0;
      case 'restart':
        if (this.#hasLost(step.node) || this.#breaks(after)) return true;
        break;
      case 'answer':
        return this.#breaks(after);
      case 'beyond':
        if ('despite' in step.fact || this.#breaks(after)) return true;
        break;
      case 'vote':
        if (step.before !== null) return true;
        break;
      case 'leader':
        if (this.#breaks(after) || lacksMajority(step)) return true;
        break;
      case 'commit':
        if (lacksMajority(step) || (isOfState(this.#violation) && this.#breaks(after))) return true;
        break;
      default:
        if (this.#breaks(after)) return true;
    }
    return this.#diverges(before, after, step.node);
  }

  #breaks({ events }: World): boolean {
    return events === this.#violation.event;
  }

  #hasLost(node: NodeId): boolean {
    const end = this.seen.findLast(({ step }) => step.kind === 'end' && step.node === node);
    return end?.wrong === true;
  }
}

type Majorities = Extract<Proof, { kind: 'majorities' }>;

/** The votes of both leaders' voters, and what happened to nodes that voted for both. */
function ofElections(
  seen: readonly Evidence[],
  { term, majorities, shared }: Majorities,
): readonly Evidence[] {
  const voted = (step: Step) =>
    step.kind === 'vote' &&
    majorities.some(
      ({ leader, voters }) => step.candidate === leader && voters.includes(step.node),
    );
  const firstVote = (node: NodeId) =>
    seen.find(({ step }) => voted(step) && 'node' in step && step.node === node)?.event ?? 0;
  const configurations = lastConfigurations(
    seen,
    majorities.map(({ leader }) => leader),
  );
  return seen.filter((one) => {
    const { step, event } = one;
    switch (step.kind) {
      case 'vote':
        return voted(step) && (step.term === term || isLate(step, seen, term));
      case 'leader':
        return step.term === term && majorities.some(({ leader }) => leader === step.node);
      case 'end':
      case 'restart':
        return shared.includes(step.node) && event > firstVote(step.node);
      default:
        return step.kind === 'mistake' || configurations.includes(one);
    }
  });
}

/**
 * True if a vote from an earlier term was the voter's last reply to this candidate, so it was counted in a later term.
 */
function isLate(vote: Extract<Step, { kind: 'vote' }>, seen: readonly Evidence[], term: number) {
  const last = seen.findLast(
    ({ step }) =>
      step.kind === 'vote' && step.node === vote.node && step.candidate === vote.candidate,
  );
  return last?.step === vote && vote.term < term;
}

/** The history of an entry, and the election of a leader without it. */
function ofEntry(seen: readonly Evidence[], violation: Violation): readonly Evidence[] {
  const { property, nodes, term } = violation;
  const [, leader] = nodes;
  const isElection = property === 'leader-completeness';
  const configurations = lastConfigurations(seen, nodes);
  return seen.filter((one) => {
    const { step, event, wrong } = one;
    switch (step.kind) {
      case 'mistake':
        return true;
      case 'vote':
        return isElection && step.candidate === leader && step.term === term;
      case 'leader':
        return isElection && step.node === leader && step.term === term;
      case 'end':
        return losesEntries(step);
      case 'restart':
        return seen.some(
          (other) =>
            other.step.kind === 'end' &&
            other.wrong &&
            other.event < event &&
            other.step.node === step.node,
        );
      case 'loss':
        // The crash explains it already.
        return !seen.some((other) => other.event === event && other.step.kind === 'end');
      case 'apply':
        return property === 'state-machine-safety' && nodes.includes(step.node);
      case 'entry':
        return property !== 'log-matching' || nodes.includes(step.node);
      case 'commit':
        return true;
      case 'beyond':
        return (
          configurations.includes(one) ||
          (wrong && ['snapshot-installed', 'committed'].includes(step.fact.kind))
        );
      case 'snapshot':
      case 'answer':
        return false;
    }
  });
}

/** The latest configurations of these nodes, and any that correct Raft would not have appended. */
function lastConfigurations(
  seen: readonly Evidence[],
  nodes: readonly NodeId[],
): readonly Evidence[] {
  const all = seen.filter(({ step }) => step.kind === 'beyond' && step.fact.kind === 'configured');
  // The entry of a joint configuration and the one after it belong together.
  const last = nodes.flatMap((node) => all.filter(({ step }) => step.node === node).slice(-2));
  return all.filter((one) => one.wrong || last.includes(one));
}

/** The write that a read missed, the change of leader, and the read itself. */
function ofRead(seen: readonly Evidence[], { index, event, term }: Violation): readonly Evidence[] {
  const read = seen.findLast(
    ({ step }) => step.kind === 'beyond' && step.fact.kind.startsWith('read-'),
  );
  const written = seen.find(({ step }) => step.kind === 'answer' && step.index >= (index ?? 0));
  return seen.filter((one) => {
    const { step } = one;
    if (step.kind === 'leader' || step.kind === 'restart') return step.term >= term;
    if (step.kind === 'answer') return one === written || one.event === event;
    if (step.kind === 'beyond' && step.fact.kind === 'timeout-now-sent')
      return step.fact.term === term;
    return one === read || step.kind === 'mistake' || step.kind === 'commit';
  });
}

/** The entries in question, and where the state of the node that went wrong came from. */
function ofState(seen: readonly Evidence[], { nodes }: Violation): readonly Evidence[] {
  const [, node] = nodes;
  const isSnapshot = ({ step }: Evidence) => step.kind === 'snapshot';
  const own = seen.filter(({ step }) => step.node === node);
  const origins = [
    seen.findLast((one) => isSnapshot(one) && one.wrong),
    own.findLast(isSnapshot),
    own.findLast(({ step }) => step.kind === 'beyond' && step.fact.kind === 'snapshot-installed'),
    own.findLast(({ step }) => step.kind === 'restart'),
  ];
  return seen.filter((one) => {
    const { step } = one;
    if (step.kind === 'apply') return nodes.includes(step.node);
    return origins.includes(one) || step.kind === 'mistake' || step.kind === 'commit';
  });
}
