import type { Edits, LineName } from '../../core/edits/lines.js';
import type { CapabilityName } from '../../core/raft/capabilities.js';
import { AllRuns } from './breadth-first.js';
import { clusterOf } from './cluster.js';
import { lateMessagesFor } from './delayed-messages.js';
import { play, type Played } from './confirm-in-simulation.js';
import { RandomRuns } from './random.js';
import { shrink } from './shrink.js';

export interface Question {
  readonly edits: Edits;
  readonly capabilities: readonly CapabilityName[];
  /** Sizes of the clusters. */
  readonly nodes: readonly number[];
}

export interface Searched {
  readonly nodes: readonly number[];
  /** All runs with this number of steps were played with the smallest cluster. */
  readonly steps: number;
  readonly randomRuns: number;
}

/** The progress of a search, and finally its result. */
export interface Survival {
  readonly searched: Searched;
  /** The shortest counterexample so far. */
  readonly broken: Played | null;
}

export const USUAL_NODES = [3, 4, 5] as const;

export const MOST_STEPS = 6;

/**
 * The depth of the exhaustive search, indexed by the number of nodes. Each further step takes 5 to 10 times as long.
 */
const STEPS = [0, 6, 6, 6, 4, 3, 2, 2, 2, 2];

const STEPS_WITH_LATE = [0, 5, 5, 5, 3, 3, 1, 1, 1, 1];

/** Some random runs come before the exhaustive search, to find something quickly. The rest come after it. */
const [FIRST_RUNS, RANDOM_RUNS] = [500, 10_000];

/** Fixed, so that the same query always has the same result. */
const SEED = 1;

/** The simulation's timers can rule out a counterexample of the model, so several are tried, up to this limit. */
const MOST_PLAYED = 60;

/**
 * Searches for the shortest run that breaks a safety property, or crashes a node. Yields the state of the search every
 * few ms.
 */
export function* survivalOf(question: Question): Generator<Survival, Survival> {
  const search = new Search(question);
  for (const _ of search.work()) yield search.survival;
  return search.survival;
}

class Search {
  survival: Survival;
  readonly #random: readonly RandomRuns[];
  readonly #all: readonly AllRuns[];
  /** Random runs with a violation in the model but not in the simulation. They count neither way. */
  #doubtful = 0;

  constructor({ edits, capabilities, nodes }: Question) {
    this.survival = { searched: { nodes, steps: 0, randomRuns: 0 }, broken: null };
    const canBeLate = lateMessagesFor(Object.keys(edits) as LineName[], capabilities);
    const clusters = nodes.map((size) => clusterOf(size, edits, capabilities));
    // In Figure 2, the small clusters are searched so far that random runs add little.
    this.#random = clusters
      .slice(capabilities.length === 0 ? -1 : 0)
      .map((cluster) => new RandomRuns(cluster, canBeLate, SEED));
    this.#all = clusters.flatMap((cluster) => {
      const size = cluster.world.servers.length;
      const prompt = new AllRuns({ cluster, steps: STEPS[size] ?? 1, canBeLate: null });
      const late = new AllRuns({ cluster, steps: STEPS_WITH_LATE[size] ?? 1, canBeLate });
      return canBeLate === null ? [prompt] : [prompt, late];
    });
  }

  *work(): Generator<void, void> {
    yield* this.#randomly(FIRST_RUNS);
    // A run of the same length with fewer nodes is easier to follow.
    const longest = Math.min(MOST_STEPS, this.survival.broken?.steps.length ?? Infinity);
    for (let steps = 1; steps <= longest; steps++) {
      for (const runs of this.#all.filter(({ canGrow }) => canGrow)) {
        if (yield* this.#longer(runs, steps)) return;
      }
    }
    yield* this.#randomly(RANDOM_RUNS);
  }

  /** Returns true if a run of this length is a counterexample. */
  *#longer(runs: AllRuns, steps: number): Generator<void, boolean> {
    let found = 0;
    for (const moves of runs.longer()) {
      yield;
      if (moves === null || ++found > MOST_PLAYED) continue;
      const broken = yield* play(runs.scope.cluster, moves);
      if (broken === null) continue;
      this.survival = { ...this.survival, broken };
      return true;
    }
    const isCleared = found === 0 && this.survival.searched.steps === steps - 1;
    if (runs === this.#all[0] && isCleared) this.#note({ steps });
    return false;
  }

  /** Plays random runs until there are `total` in all, or until one is a counterexample. */
  *#randomly(total: number): Generator<void, void> {
    let { randomRuns } = this.survival.searched;
    while (this.survival.broken === null && randomRuns < total && this.#doubtful < MOST_PLAYED) {
      yield;
      const runs = this.#random[(randomRuns + this.#doubtful) % this.#random.length] as RandomRuns;
      const moves = runs.next();
      if (moves === null) {
        if (++randomRuns % FIRST_RUNS === 0) this.#note({ randomRuns });
        continue;
      }
      const broken = yield* play(runs.cluster, yield* shrink(runs.cluster, moves));
      if (broken === null) this.#doubtful++;
      else this.survival = { ...this.survival, broken };
    }
    this.#note({ randomRuns });
  }

  #note(progress: Partial<Searched>): void {
    this.survival = { ...this.survival, searched: { ...this.survival.searched, ...progress } };
  }
}
