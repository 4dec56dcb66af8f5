import type { LineEdits } from '../../core/edits/editable-lines.js';
import type { CapabilityName } from '../../core/raft/capabilities.js';
import type { Origin } from '../../core/simulation/world.js';
import { MEASURED_PERIOD_MS } from '../bug-lab/measure-run.js';
import { BreadthFirstSearcher, movesTo, type SearchPath } from './breadth-first-searcher.js';
import { confirmInSimulation, type Counterexample } from './confirm-in-simulation.js';
import { confirmStall, findStallInMeasuredRuns, type Stall } from './confirm-stall.js';
import { racesFor } from './driver/drive-race.js';
import type { DrivenRun } from './driver/driven-run.js';
import { listMeasuredRuns } from './measure-edit-performance.js';
import { createModelCluster, type ModelCluster } from './model-cluster.js';
import { initialModelState } from './model-state.js';
import { RandomSearcher } from './random-searcher.js';
import {
  playRace,
  playRandomRun,
  playScriptedRun,
  toCounterexample,
  type Finding,
} from './search-simulation.js';
import { shrinkCounterexample } from './shrink-counterexample.js';
import { findStuckMajorities } from './stuck-majorities.js';

/** How much work a cluster gets. */
interface SearchBudget {
  /** The depth of the exhaustive search. Each further step takes 5 to 10 times as long. */
  readonly steps: number;
  readonly stepsWithFaults: number;
  /** The random runs of one batch, in the model and on the simulation. */
  readonly modelRuns: number;
  readonly simulatedRuns: number;
  /** The runs of one batch for each race of the cluster's capabilities. */
  readonly raceRuns: number;
}

/** The random runs are divided into batches, so that no size and no method has to wait long for its turn. */
export const RANDOM_BATCHES = 10;

/** Three servers get the most, because nearly every bug shows there. A change of members needs a fourth server. */
function budgetFor(nodes: number, hasCapabilities: boolean): SearchBudget {
  if (nodes < 3)
    return { steps: 6, stepsWithFaults: 4, modelRuns: 950, simulatedRuns: 50, raceRuns: 20 };
  if (nodes === 3)
    return { steps: 6, stepsWithFaults: 4, modelRuns: 550, simulatedRuns: 40, raceRuns: 40 };
  if (nodes === 4)
    return {
      steps: 4,
      stepsWithFaults: 3,
      modelRuns: hasCapabilities ? 600 : 60,
      simulatedRuns: 10,
      raceRuns: 30,
    };
  if (nodes === 5)
    return { steps: 3, stepsWithFaults: 3, modelRuns: 150, simulatedRuns: 6, raceRuns: 15 };
  return { steps: 2, stepsWithFaults: 1, modelRuns: 50, simulatedRuns: 4, raceRuns: 4 };
}

/**
 * A run that commits nothing tests little, so it uses less of the budget. This matters for an edit that nearly always
 * prevents progress, and is unsafe in the few runs in which it does not.
 */
const COST_OF_RUN_WITHOUT_COMMIT = 0.25;

/** Fixed, so that the same query always has the same result. */
const SEED = 1;

/**
 * The maximum number of counterexamples to replay in the simulation. Several may be needed, because real timers can
 * make a run of the model impossible.
 */
const MAX_CONFIRMATION_ATTEMPTS = 60;

/** How many random runs with a crash are shrunk, in order to find a short one. Later ones are passed over. */
const MAX_SHRUNK_CRASHES = 12;

/**
 * The search of one cluster size. Its budget and its random choices do not depend on the other sizes of a query. The
 * methods return only violations of safety. A crash is kept in `crash`, and the search goes on.
 */
export class ClusterSearch {
  /** The number of random runs without a violation of safety. */
  randomRuns = 0;
  /** The depth up to which no run of the model violates safety. */
  clearedSteps = 0;
  /** The first run found in which a majority gets stuck. */
  stall: Stall | null = null;
  /** The shortest run found in which a server crashes. */
  crash: Counterexample | null = null;
  readonly #cluster: ModelCluster;
  readonly #budget: SearchBudget;
  readonly #measuredRuns: readonly Origin[];
  readonly #random: RandomSearcher;
  readonly #withoutFaults: BreadthFirstSearcher;
  readonly #withFaults: BreadthFirstSearcher;
  readonly #seenMajorities = new Set<string>();
  #simulatedRuns = 0;
  #raceRuns = 0;
  #unconfirmedRuns = 0;
  #unconfirmedStalls = 0;
  #triedCrashes = 0;

  constructor(nodes: number, edits: LineEdits, capabilities: readonly CapabilityName[]) {
    const cluster = createModelCluster(nodes, edits, capabilities);
    this.#cluster = cluster;
    this.#budget = budgetFor(nodes, capabilities.length > 0);
    this.#measuredRuns = listMeasuredRuns({ nodes, edits, capabilities });
    const { steps, stepsWithFaults } = this.#budget;
    this.#random = new RandomSearcher(cluster, SEED);
    this.#withoutFaults = new BreadthFirstSearcher({ cluster, steps, withFaults: false });
    this.#withFaults = new BreadthFirstSearcher({
      cluster,
      steps: stepsWithFaults,
      withFaults: true,
    });
  }

  /** Plays the next random runs, first in the model and then on the simulation. */
  *playRandomBatch(): Generator<void, Counterexample | null> {
    return (
      (yield* this.playModelRuns()) ??
      (yield* this.#playRaces()) ??
      (yield* this.#playSimulatedRuns())
    );
  }

  /** Checks the runs that measure the performance of a cluster of this size. */
  *playMeasuredRuns(): Generator<void, Counterexample | null> {
    for (const origin of this.#measuredRuns) {
      const broken = yield* this.#judge(yield* playScriptedRun(origin, MEASURED_PERIOD_MS));
      if (broken !== null) return broken;
    }
    return null;
  }

  /** Tries all runs of the model with this number of steps and no faults. The shorter runs must have been tried. */
  *searchLevel(steps: number, looksForStall: boolean): Generator<void, Counterexample | null> {
    const start = { state: initialModelState(this.#cluster), last: null, before: null };
    if (steps === 1 && looksForStall)
      this.stall =
        (yield* this.#findStall(start)) ?? (yield* findStallInMeasuredRuns(this.#measuredRuns));
    return yield* this.#extend(this.#withoutFaults, steps, looksForStall);
  }

  /** Like `searchLevel`, but also tries the runs with faults. */
  *searchLevelWithFaults(steps: number): Generator<void, Counterexample | null> {
    const broken = yield* this.searchLevel(steps, false);
    return broken ?? (yield* this.#extend(this.#withFaults, steps, false));
  }

  *#extend(
    searcher: BreadthFirstSearcher,
    steps: number,
    looksForStall: boolean,
  ): Generator<void, Counterexample | null> {
    if (!searcher.canGrow || searcher.depth >= steps) return null;
    let [violations, crashes] = [0, 0];
    for (const path of searcher.searchNextLevel()) {
      yield;
      if (path === null) continue;
      if (path.state.violation === null) {
        if (looksForStall) this.stall ??= yield* this.#findStall(path);
        continue;
      }
      const isWorthConfirming =
        path.state.violation === 'panic'
          ? this.#isShorterCrash(steps) && ++crashes <= MAX_CONFIRMATION_ATTEMPTS
          : ++violations <= MAX_CONFIRMATION_ATTEMPTS;
      if (!isWorthConfirming) continue;
      const broken = this.#setCrashAside(yield* confirmInSimulation(this.#cluster, movesTo(path)));
      if (broken !== null) return broken;
    }
    const isCleared = violations === 0 && this.clearedSteps === steps - 1;
    if (searcher === this.#withoutFaults && isCleared) this.clearedSteps = steps;
    return null;
  }

  *#findStall(path: SearchPath): Generator<void, Stall | null> {
    if (this.#unconfirmedStalls >= MAX_CONFIRMATION_ATTEMPTS) return null;
    for (const majority of findStuckMajorities(path.state, this.#seenMajorities)) {
      const stall = yield* confirmStall(this.#cluster, movesTo(path), majority);
      if (stall !== null) return stall;
      this.#unconfirmedStalls++;
    }
    return null;
  }

  /** Plays the model's share of a batch, up to the first counterexample. */
  *playModelRuns(): Generator<void, Counterexample | null> {
    for (let i = 0; i < this.#budget.modelRuns; i++) {
      if (this.#unconfirmedRuns >= MAX_CONFIRMATION_ATTEMPTS) break;
      yield;
      const run = this.#random.next();
      const isCrash = run?.state.violation === 'panic';
      if (run === null || isCrash) this.randomRuns++;
      if (run === null || (isCrash && !this.#triesAnotherCrash())) continue;
      const needed = yield* shrinkCounterexample(this.#cluster, run.moves, isCrash);
      const broken = this.#setCrashAside(yield* confirmInSimulation(this.#cluster, needed));
      if (broken !== null) return broken;
      if (!isCrash) this.#unconfirmedRuns++;
    }
    return null;
  }

  /** Returns the counterexample in a run of the simulation. Such a run is slow to shrink, so one crash is enough. */
  *#judge(run: DrivenRun<Finding>): Generator<void, Counterexample | null> {
    if (run.finding === 'panic' && this.crash !== null) return null;
    return this.#setCrashAside(yield* toCounterexample(run));
  }

  /** Returns a violation of safety unchanged. For a crash, returns null, and keeps the crash if it is the shortest. */
  #setCrashAside(found: Counterexample | null): Counterexample | null {
    if (found?.violation !== 'panic') return found;
    if (this.#isShorterCrash(found.steps.length)) this.crash = found;
    return null;
  }

  #isShorterCrash(steps: number): boolean {
    return this.crash === null || steps < this.crash.steps.length;
  }

  #triesAnotherCrash(): boolean {
    const limit = this.crash === null ? MAX_CONFIRMATION_ATTEMPTS : MAX_SHRUNK_CRASHES;
    return ++this.#triedCrashes <= limit;
  }

  /** Returns a start with the page's default timing instead of the model's, so that timers also expire by themselves. */
  #startOfSimulatedRun(number: number): Origin {
    const { settings: _, ...start } = this.#cluster.origin;
    return { ...start, seed: SEED + number };
  }

  *#playRaces(): Generator<void, Counterexample | null> {
    for (const race of racesFor(this.#cluster.world.capabilities)) {
      for (let i = 0; i < this.#budget.raceRuns; i++) {
        yield;
        const run = playRace(this.#startOfSimulatedRun(this.#raceRuns++), race);
        const broken = yield* this.#judge(run);
        if (broken !== null) return broken;
        this.randomRuns++;
      }
    }
    return null;
  }

  *#playSimulatedRuns(): Generator<void, Counterexample | null> {
    for (let spent = 0; spent < this.#budget.simulatedRuns;) {
      yield;
      const run = playRandomRun(this.#startOfSimulatedRun(this.#simulatedRuns++));
      const hasCommitted = run.world.servers.some(({ node }) => node.commitIndex > 0);
      spent += hasCommitted ? 1 : COST_OF_RUN_WITHOUT_COMMIT;
      const broken = yield* this.#judge(run);
      if (broken !== null) return broken;
      this.randomRuns++;
    }
    return null;
  }
}
