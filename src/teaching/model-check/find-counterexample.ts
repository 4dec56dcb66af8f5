/*
 * The model checker, which searches for a run in which edited rules violate safety, crash a node or stall.
 *
 * It runs the real server code in a simplified model (model-state.ts), where one move is an action plus the messages
 * that follow from it. The model leaves some behaviour out, so the search also plays random runs on the simulation itself.
 * Batches of random runs alternate with the levels of a breadth-first search of short runs.
 * If they find nothing, trials check that every server and every kind of request makes progress.
 * A counterexample is reported only if it occurs in the simulation, with real timers.
 * The search is bounded, so finding nothing does not prove that the edits are safe.
 */
import { isValidClusterSize } from '../../core/simulation/world.js';
import { ClusterSearch, RANDOM_BATCHES } from './cluster-search.js';
import type { Counterexample } from './confirm-in-simulation.js';
import type { Stall } from './confirm-stall.js';
import type { ModelCheckQuery } from './model-check-query.js';
import { searchForMissedGoal, type MissedGoal } from './search-progress.js';

export type { ModelCheckQuery };

export interface SearchCoverage {
  readonly nodes: readonly number[];
  /** The depth, in steps, up to which the first cluster size was searched exhaustively. */
  readonly steps: number;
  readonly randomRuns: number;
}

/** The progress of a search, and finally its result. */
export interface ModelCheckResult {
  readonly searched: SearchCoverage;
  /** The shortest violation of safety so far. Without one, it is the shortest crash. */
  readonly broken: Counterexample | null;
  /** The first run found in which a majority, a server or a request gets stuck. Null if there is a counterexample. */
  readonly stall: Stall | MissedGoal | null;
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

export const MAX_EXHAUSTIVE_STEPS = 6;

/** How often the random search goes on after a counterexample that is too long for the exhaustive search. */
const MAX_SHORTENING_PASSES = 12;

/**
 * Searches for the shortest run that breaks a safety property. On the way, it looks for a node that crashes and for a
 * stall. Yields the state of the search every few ms.
 */
export function* searchForCounterexample(
  query: ModelCheckQuery,
): Generator<ModelCheckResult, ModelCheckResult> {
  const search = new CounterexampleSearch(query);
  for (const _ of search.run()) yield search.result;
  return search.result;
}

/**
 * Lets the searches of all sizes take turns. They share nothing, and none is cut short until safety is violated,
 * so adding a size cannot lose one.
 */
class CounterexampleSearch {
  readonly #query: ModelCheckQuery;
  readonly #searches: readonly ClusterSearch[];
  #searched: SearchCoverage;
  /** The shortest violation of safety so far. */
  #unsafeRun: Counterexample | null = null;
  /** What the trials of progress have found. */
  #ofTrials: Pick<ModelCheckResult, 'broken' | 'stall'> | null = null;

  constructor(query: ModelCheckQuery) {
    const { edits, capabilities, nodes } = query;
    this.#query = query;
    this.#searches = nodes.map((size) => new ClusterSearch(size, edits, capabilities));
    this.#searched = { nodes, steps: 0, randomRuns: 0 };
  }

  /** Includes a crash or a stall as soon as it is found, because the rest of that turn can take seconds. */
  get result(): ModelCheckResult {
    const broken = this.#unsafeRun ?? this.#shortestCrash;
    const stall = this.#searches.find((search) => search.stall !== null)?.stall ?? null;
    return {
      searched: this.#searched,
      broken,
      stall: broken === null ? stall : null,
      ...this.#ofTrials,
    };
  }

  *run(): Generator<void, void> {
    for (let batch = 1; batch <= RANDOM_BATCHES; batch++) {
      yield* this.#takeTurns((search) => search.playRandomBatch());
      if (batch === 1) yield* this.#takeTurns((search) => search.playMeasuredRuns());
      if (this.#unsafeRun !== null) return yield* this.#shortenRandomRun(this.#unsafeRun);
      yield* this.#takeTurns((search) =>
        search.searchLevel(batch, verdictOf(this.result) === 'nothing-found'),
      );
      if (this.#unsafeRun !== null) return yield* this.#shorten(batch - 1);
    }
    if (verdictOf(this.result) === 'nothing-found')
      this.#ofTrials = yield* searchForMissedGoal(this.#query);
  }

  /** The shortest crash of all sizes. Of two equally long ones, it is that of the earlier size. */
  get #shortestCrash(): Counterexample | null {
    const crashes = this.#searches.flatMap(({ crash }) => crash ?? []);
    return crashes.toSorted((a, b) => a.steps.length - b.steps.length)[0] ?? null;
  }

  /** Gives each size a turn, unless safety is violated. */
  *#takeTurns(
    play: (search: ClusterSearch) => Generator<void, Counterexample | null>,
  ): Generator<void, void> {
    for (const search of this.#searches) {
      if (this.#unsafeRun !== null) return;
      this.#unsafeRun = yield* play(search);
      this.#searched = {
        nodes: this.#searched.nodes,
        steps: this.#searches[0]?.clearedSteps ?? 0,
        randomRuns: this.#searches.reduce((sum, { randomRuns }) => sum + randomRuns, 0),
      };
    }
  }

  /** Looks for a shorter counterexample than one that was found at random. */
  *#shortenRandomRun(first: Counterexample): Generator<void, void> {
    const search = this.#searches[this.#searched.nodes.indexOf(first.origin.nodes ?? 0)]!;
    let best = first;
    for (let i = 0; i < MAX_SHORTENING_PASSES && best.steps.length > MAX_EXHAUSTIVE_STEPS; i++) {
      const other = yield* search.playModelRuns();
      if (other === null || other.steps.length >= best.steps.length) continue;
      best = other;
      this.#unsafeRun = best;
    }
    // Include the known length, because an equally long run with fewer nodes is easier to follow.
    // A run of the model is easier to follow than a run by hand, even if it has more steps.
    yield* this.#shorten(best.steps.every((step) => 'move' in step) ? best.steps.length : Infinity);
  }

  /**
   * Replaces the counterexample with the shortest one of up to `maxSteps` steps. Only this search tries all faults,
   * because they multiply the number of runs, and random runs find such bugs sooner.
   */
  *#shorten(maxSteps: number): Generator<void, void> {
    for (let steps = 1; steps <= Math.min(MAX_EXHAUSTIVE_STEPS, maxSteps); steps++) {
      for (const search of this.#searches) {
        const broken = yield* search.searchLevelWithFaults(steps);
        if (broken === null) continue;
        this.#unsafeRun = broken;
        return;
      }
    }
  }
}
