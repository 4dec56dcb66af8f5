import { emptyNode, type NodeId } from '../../core/raft/node.js';
import type { Detail, Recording, Step } from '../traces/trace.js';
import { compare, type Heard } from './compare.js';
import { forgottenBy, Words } from './durability-checks.js';
import { findingOf, type Divergence, type Finding } from './finding.js';
import type { Harm } from './violation.js';
import { firstKnown, isTold, type Known } from './known.js';
import { saysYes } from './reference-step.js';
import { Promises } from './safety-monitor.js';
import { Repetitions } from './repetitions.js';
import { misstatementIn } from './sending.js';
import { Timers } from './timers.js';

/** Properties shared by all recordings of a trace. */
export interface Given {
  readonly tells: ReadonlySet<Detail>;
  /** True if servers record their steps before saving them to disk. */
  readonly writesLater: boolean;
  /** True if there is enough to compare steps. Otherwise, only leaders and their terms are checked. */
  readonly isJudgeable: boolean;
}

/**
 * Judges a recording step by step. Each step starts from the recorded state, so one bug does not make everything after
 * it look wrong.
 */
export class Hearing {
  /** In the order of the steps. */
  findings: readonly Finding[] = [];
  /** Comparable steps, with the state known before each. */
  readonly heard: Heard[] = [];
  readonly #given: Given;
  readonly #servers: readonly NodeId[];
  readonly #known = new Map<NodeId, Known>();
  readonly #lives = new Map<NodeId, Step[]>();
  readonly #words = new Words();
  /** Pairs of a server and a term that it led, or may have led before it was first seen. */
  readonly #led = new Set<string>();
  readonly #promises: Promises;
  #repetitions = new Repetitions();
  readonly #timers = new Timers();
  readonly #found: Finding[] = [];

  private constructor({ servers }: Recording, given: Given) {
    this.#servers = servers;
    this.#given = given;
    this.#promises = new Promises(servers.map((id) => emptyNode(id, this.#peersOf(id))));
  }

  /** Judges step by step; yields after each. */
  static *of(recording: Recording, given: Given): Generator<void, Hearing> {
    const hearing = new Hearing(recording, given);
    for (const step of recording.steps) {
      hearing.#hear(step);
      yield;
    }
    hearing.#conclude(recording.steps);
    return hearing;
  }

  #conclude(steps: readonly Step[]): void {
    // There may be too few records to find the reason.
    const [harm] = this.harms;
    if (harm !== undefined && !this.#found.some(({ weight }) => weight === 'promise')) {
      this.#find(harm.step, { kind: 'promise-broken', harm });
    }
    // From outside, a rejection is seen when it arrives. A busy leader may repeat its request before it reads that.
    const isWatched = this.#given.tells.has('estimates');
    const found = this.#found.filter(({ what }) => !isWatched || what.kind !== 'refused-again');
    this.findings = inOrder(this.#timers.sure(found), steps);
  }

  /** Broken properties, each at its first occurrence. */
  get harms(): readonly Harm[] {
    return this.#promises.harms;
  }

  #hear(step: Step): void {
    this.#words.hear(step);
    const { node, event, state } = step;
    const life = this.#lives.get(node) ?? [];
    const before = this.#known.get(node);
    const { isJudgeable } = this.#given;
    const { isAfterGap } = step;
    if (isAfterGap) this.#repetitions = new Repetitions();
    const isKnown =
      isJudgeable && !isAfterGap && before !== undefined && isTold(before, this.#given.tells);
    if (!isKnown || life.at(-1)?.life !== step.life) {
      if (event === 'start' && !isAfterGap && isJudgeable)
        this.#find(step, forgottenBy(life, step, this.#words, this.#given.writesLater));
      this.#lives.set(node, [step]);
      this.#know(firstKnown(step, this.#peersOf(node)));
      return;
    }
    life.push(step);
    if (event === 'send') {
      // Another step may have been in progress, which would explain changes in the state.
      const hasLed = this.#led.has(`${node} ${state.currentTerm}`);
      this.#find(step, misstatementIn(step, this.#given.tells, hasLed));
      this.#found.push(...this.#repetitions.ofLeader(step, before));
    } else this.#know(this.#judge({ before, step }));
  }

  /** Compares a step with correct Raft, and returns the known state after it. */
  #judge(heard: Heard): Known {
    const { before, step } = heard;
    const { differences, after } = compare(heard, this.#given.tells);
    for (const what of differences) this.#find(step, what);
    this.#found.push(
      ...this.#repetitions.ofLeader(step, after),
      ...this.#repetitions.ofFollower(step, () => saysYes(before, step)),
    );
    if (step.state.deadline !== before.state.deadline) this.#timers.restarted(step);
    this.heard.push(heard);
    return after;
  }

  #know(known: Known): void {
    const { node, joinedIn } = known;
    // It may have led the term in which it was first seen.
    const mayHaveLed = node.leadership !== null || joinedIn === node.currentTerm;
    if (mayHaveLed) this.#led.add(`${node.id} ${node.currentTerm}`);
    this.#known.set(known.node.id, known);
    this.#promises.see(known.step, known.node);
  }

  #peersOf(id: NodeId): readonly NodeId[] {
    return this.#servers.filter((other) => other !== id);
  }

  #find(step: Step, what: Divergence | null): void {
    if (what !== null) this.#found.push(findingOf(step, what));
  }
}

/** Some findings are noticed later than they happen. */
function inOrder(findings: readonly Finding[], steps: readonly Step[]): readonly Finding[] {
  if (findings.length < 2) return findings;
  const places = new Map(steps.map((step, i) => [step, i]));
  const placeOf = ({ step }: Finding) => places.get(step) ?? 0;
  return findings.toSorted((a, b) => placeOf(a) - placeOf(b));
}
