/*
 * The model checker, which searches for a run in which edited rules violate safety, crash a node or stall.
 *
 * It runs the real server code in a simplified model (model-state.ts), where one move is an action plus the messages
 * that follow from it. Seeded random runs come first, then a breadth-first search of short runs, then more random runs.
 * A counterexample is reported only if it also occurs in the simulation, with real timers.
 * The search is bounded, so finding nothing does not prove that the edits are safe.
 */
import type { LineEdits, EditableLineName } from '../../core/edits/editable-lines.js';
import type { CapabilityName } from '../../core/raft/capabilities.js';
import { isValidClusterSize } from '../../core/simulation/world.js';
import { BreadthFirstSearcher, movesTo, type SearchPath } from './breadth-first-searcher.js';
import { createModelCluster } from './model-cluster.js';
import { createDelayFilter } from './message-delay-filter.js';
import { confirmInSimulation, type Counterexample } from './confirm-in-simulation.js';
import { confirmStall, type Stall } from './confirm-stall.js';
import { initialModelState } from './model-state.js';
import { findStuckMajorities } from './stuck-majorities.js';
import { RandomSearcher } from './random-searcher.js';
import { shrinkCounterexample } from './shrink-counterexample.js';

export interface ModelCheckQuery {
  readonly edits: LineEdits;
  readonly capabilities: readonly CapabilityName[];
  /** Sizes of the clusters. The first is the one that coverage and performance refer to. */
  readonly nodes: readonly number[];
}

export interface SearchCoverage {
  readonly nodes: readonly number[];
  /** The depth, in steps, up to which the first cluster size was searched exhaustively. */
  readonly steps: number;
  readonly randomRuns: number;
}

/** The progress of a search, and finally its result. */
export interface ModelCheckResult {
  readonly searched: SearchCoverage;
  /** The shortest counterexample so far. */
  readonly broken: Counterexample | null;
  /** The first run found in which a majority gets stuck. Null if there is a counterexample, which matters more. */
  readonly stall: Stall | null;
}

type Verdict = 'unsafe' | 'crash' | 'stall' | 'nothing-found';

export function verdictOf({ broken, stall }: ModelCheckResult): Verdict {
  if (broken !== null) return broken.violation === 'panic' ? 'crash' : 'unsafe';
  return stall === null ? 'nothing-found' : 'stall';
}

export const DEFAULT_CLUSTER_SIZES = [3, 4, 5] as const;

/** Returns the default cluster sizes, plus `size` if the simulation supports it. */
export const defaultClusterSizesIncluding = (size: number): readonly number[] => [
  ...new Set([...DEFAULT_CLUSTER_SIZES, size].filter(isValidClusterSize)),
];

/** The size at which random runs find the most. Runs of larger clusters are slow. */
const BEST_RANDOM_SIZE = 5;

export const MAX_EXHAUSTIVE_STEPS = 6;

/**
 * The depth of the exhaustive search, indexed by the number of nodes. Each further step takes 5 to 10 times as long.
 */
const MAX_STEPS_BY_SIZE = [0, 6, 6, 6, 4, 3, 2, 2, 2, 2];

const MAX_STEPS_WITH_DELAYS_BY_SIZE = [0, 5, 5, 5, 3, 3, 1, 1, 1, 1];

/** Some random runs come before the exhaustive search, to find something quickly. The rest come after it. */
const [INITIAL_RANDOM_RUNS, TOTAL_RANDOM_RUNS] = [500, 10_000];

/** Fixed, so that the same query always has the same result. */
const SEED = 1;

/**
 * The maximum number of counterexamples to replay in the simulation. Several may be needed, because real timers can
 * make a run of the model impossible.
 */
const MAX_CONFIRMATION_ATTEMPTS = 60;

/**
 * Searches for the shortest run that breaks a safety property, or crashes a node. On the way, it looks for a majority
 * that gets stuck. Yields the state of the search every few ms.
 */
export function* searchForCounterexample(
  query: ModelCheckQuery,
): Generator<ModelCheckResult, ModelCheckResult> {
  const search = new CounterexampleSearch(query);
  for (const _ of search.run()) yield search.result;
  return search.result;
}

class CounterexampleSearch {
  result: ModelCheckResult;
  readonly #randomSearches: readonly RandomSearcher[];
  readonly #exhaustiveSearches: readonly BreadthFirstSearcher[];
  /**
   * The number of random runs whose violation the simulation did not reproduce. They are excluded from `randomRuns`.
   */
  #unconfirmed = 0;
  #unconfirmedStalls = 0;
  readonly #seenMajorities = new Set<string>();

  constructor({ edits, capabilities, nodes }: ModelCheckQuery) {
    this.result = { searched: { nodes, steps: 0, randomRuns: 0 }, broken: null, stall: null };
    const canBeLate = createDelayFilter(Object.keys(edits) as EditableLineName[], capabilities);
    const clusters = nodes.map((size) => createModelCluster(size, edits, capabilities));
    // Without capabilities, skip random runs for small clusters, because the exhaustive search already covers them
    // deeply.
    const minSize = capabilities.length === 0 ? Math.min(BEST_RANDOM_SIZE, Math.max(...nodes)) : 1;
    this.#randomSearches = clusters
      .filter(({ world }) => world.servers.length >= minSize)
      .map((cluster) => new RandomSearcher(cluster, canBeLate, SEED));
    this.#exhaustiveSearches = clusters.flatMap((cluster) => {
      const size = cluster.world.servers.length;
      const withoutDelays = new BreadthFirstSearcher({
        cluster,
        steps: MAX_STEPS_BY_SIZE[size] ?? 1,
        canBeLate: null,
      });
      const withDelays = new BreadthFirstSearcher({
        cluster,
        steps: MAX_STEPS_WITH_DELAYS_BY_SIZE[size] ?? 1,
        canBeLate,
      });
      return canBeLate === null ? [withoutDelays] : [withoutDelays, withDelays];
    });
  }

  *run(): Generator<void, void> {
    yield* this.#searchRandomly(this.#randomSearches, INITIAL_RANDOM_RUNS);
    for (const { scope } of this.#exhaustiveSearches)
      yield* this.#lookForStall({
        state: initialModelState(scope.cluster),
        last: null,
        before: null,
      });
    // Include the length of the known counterexample, because an equally long run with fewer nodes is easier to follow.
    const maxSteps = Math.min(MAX_EXHAUSTIVE_STEPS, this.result.broken?.steps.length ?? Infinity);
    for (let steps = 1; steps <= maxSteps; steps++) {
      for (const searcher of this.#exhaustiveSearches.filter(({ canGrow }) => canGrow)) {
        if (yield* this.#searchNextLevel(searcher, steps)) return;
      }
    }
    const fast = this.#randomSearches.filter(
      ({ cluster }) => cluster.world.servers.length <= BEST_RANDOM_SIZE,
    );
    yield* this.#searchRandomly(fast.length > 0 ? fast : this.#randomSearches, TOTAL_RANDOM_RUNS);
  }

  /** Returns true if a run of this length is a counterexample. */
  *#searchNextLevel(searcher: BreadthFirstSearcher, steps: number): Generator<void, boolean> {
    let found = 0;
    for (const path of searcher.searchNextLevel()) {
      yield;
      if (path === null) continue;
      if (path.state.violation === null) {
        if (searcher.scope.canBeLate === null) yield* this.#lookForStall(path);
        continue;
      }
      if (++found > MAX_CONFIRMATION_ATTEMPTS) continue;
      const broken = yield* confirmInSimulation(searcher.scope.cluster, movesTo(path));
      if (broken === null) continue;
      this.result = { ...this.result, broken, stall: null };
      return true;
    }
    const isCleared = found === 0 && this.result.searched.steps === steps - 1;
    if (searcher === this.#exhaustiveSearches[0] && isCleared) this.#updateCoverage({ steps });
    return false;
  }

  *#lookForStall(path: SearchPath): Generator<void, void> {
    if (verdictOf(this.result) !== 'nothing-found') return;
    if (this.#unconfirmedStalls >= MAX_CONFIRMATION_ATTEMPTS) return;
    for (const majority of findStuckMajorities(path.state, this.#seenMajorities)) {
      const stall = yield* confirmStall(path.state.cluster, movesTo(path), majority);
      if (stall !== null) {
        this.result = { ...this.result, stall };
        return;
      }
      this.#unconfirmedStalls++;
    }
  }

  /** Plays random runs until there are `total` in all, or until one is a counterexample. */
  *#searchRandomly(searchers: readonly RandomSearcher[], total: number): Generator<void, void> {
    let { randomRuns } = this.result.searched;
    while (
      this.result.broken === null &&
      randomRuns < total &&
      this.#unconfirmed < MAX_CONFIRMATION_ATTEMPTS
    ) {
      yield;
      const searcher = searchers[
        (randomRuns + this.#unconfirmed) % searchers.length
      ] as RandomSearcher;
      const moves = searcher.next();
      if (moves === null) {
        if (++randomRuns % INITIAL_RANDOM_RUNS === 0) this.#updateCoverage({ randomRuns });
        continue;
      }
      const broken = yield* confirmInSimulation(
        searcher.cluster,
        yield* shrinkCounterexample(searcher.cluster, moves),
      );
      if (broken === null) this.#unconfirmed++;
      else this.result = { ...this.result, broken, stall: null };
    }
    this.#updateCoverage({ randomRuns });
  }

  #updateCoverage(progress: Partial<SearchCoverage>): void {
    this.result = { ...this.result, searched: { ...this.result.searched, ...progress } };
  }
}
