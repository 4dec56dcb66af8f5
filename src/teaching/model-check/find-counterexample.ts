import type { LineEdits, EditableLineName } from '../../core/edits/editable-lines.js';
import type { CapabilityName } from '../../core/raft/capabilities.js';
import { BreadthFirstSearcher } from './breadth-first-searcher.js';
import { createModelCluster } from './model-cluster.js';
import { createDelayFilter } from './message-delay-filter.js';
import { confirmInSimulation, type Counterexample } from './confirm-in-simulation.js';
import { RandomSearcher } from './random-searcher.js';
import { shrinkCounterexample } from './shrink-counterexample.js';

export interface ModelCheckQuery {
  readonly edits: LineEdits;
  readonly capabilities: readonly CapabilityName[];
  /** Sizes of the clusters. */
  readonly nodes: readonly number[];
}

export interface SearchCoverage {
  readonly nodes: readonly number[];
  /** All runs with this number of steps were played with the smallest cluster. */
  readonly steps: number;
  readonly randomRuns: number;
}

/** The progress of a search, and finally its result. */
export interface ModelCheckResult {
  readonly searched: SearchCoverage;
  /** The shortest counterexample so far. */
  readonly broken: Counterexample | null;
}

export const DEFAULT_CLUSTER_SIZES = [3, 4, 5] as const;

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

/** The simulation's timers can rule out a counterexample of the model, so several are tried, up to this limit. */
const MAX_CONFIRMATION_ATTEMPTS = 60;

/**
 * Searches for the shortest run that breaks a safety property, or crashes a node. Yields the state of the search every
 * few ms.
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
  /** Random runs with a violation in the model but not in the simulation. They count neither way. */
  #unconfirmed = 0;

  constructor({ edits, capabilities, nodes }: ModelCheckQuery) {
    this.result = { searched: { nodes, steps: 0, randomRuns: 0 }, broken: null };
    const canBeLate = createDelayFilter(Object.keys(edits) as EditableLineName[], capabilities);
    const clusters = nodes.map((size) => createModelCluster(size, edits, capabilities));
    // In Figure 2, the small clusters are searched so far that random runs add little.
    this.#randomSearches = clusters
      .slice(capabilities.length === 0 ? -1 : 0)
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
    yield* this.#searchRandomly(INITIAL_RANDOM_RUNS);
    // A run of the same length with fewer nodes is easier to follow.
    const maxSteps = Math.min(MAX_EXHAUSTIVE_STEPS, this.result.broken?.steps.length ?? Infinity);
    for (let steps = 1; steps <= maxSteps; steps++) {
      for (const searcher of this.#exhaustiveSearches.filter(({ canGrow }) => canGrow)) {
        if (yield* this.#searchNextLevel(searcher, steps)) return;
      }
    }
    yield* this.#searchRandomly(TOTAL_RANDOM_RUNS);
  }

  /** Returns true if a run of this length is a counterexample. */
  *#searchNextLevel(searcher: BreadthFirstSearcher, steps: number): Generator<void, boolean> {
    let found = 0;
    for (const moves of searcher.searchNextLevel()) {
      yield;
      if (moves === null || ++found > MAX_CONFIRMATION_ATTEMPTS) continue;
      const broken = yield* confirmInSimulation(searcher.scope.cluster, moves);
      if (broken === null) continue;
      this.result = { ...this.result, broken };
      return true;
    }
    const isCleared = found === 0 && this.result.searched.steps === steps - 1;
    if (searcher === this.#exhaustiveSearches[0] && isCleared) this.#updateCoverage({ steps });
    return false;
  }

  /** Plays random runs until there are `total` in all, or until one is a counterexample. */
  *#searchRandomly(total: number): Generator<void, void> {
    let { randomRuns } = this.result.searched;
    while (
      this.result.broken === null &&
      randomRuns < total &&
      this.#unconfirmed < MAX_CONFIRMATION_ATTEMPTS
    ) {
      yield;
      const searcher = this.#randomSearches[
        (randomRuns + this.#unconfirmed) % this.#randomSearches.length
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
      else this.result = { ...this.result, broken };
    }
    this.#updateCoverage({ randomRuns });
  }

  #updateCoverage(progress: Partial<SearchCoverage>): void {
    this.result = { ...this.result, searched: { ...this.result.searched, ...progress } };
  }
}
