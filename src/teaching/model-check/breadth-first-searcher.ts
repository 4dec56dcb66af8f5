import type { ModelCluster } from './model-cluster.js';
import { hashModelState } from './state-hash.js';
import type { ModelMove } from './model-move.js';
import { listFaultyVariants, listPossibleMoves } from './possible-moves.js';
import { applyMove, initialModelState, type ModelState } from './model-state.js';

/** A state with the moves that lead to it, as a linked list from the last move to the first. */
export interface SearchPath {
  readonly state: ModelState;
  readonly last: ModelMove | null;
  readonly before: SearchPath | null;
}

interface SearchScope {
  readonly cluster: ModelCluster;
  /** The maximum number of steps in a searched run. */
  readonly steps: number;
  /** Whether moves may overlap, be cut short or delay a message. */
  readonly withFaults: boolean;
}

/** The number of moves to try before yielding, which takes about 1 ms. */
const MOVES_PER_SLICE = 64;

/** The move budget for one search depth. It is lower with capabilities, which make each move slower. */
const MAX_MOVES_PER_LEVEL = { figure2: 500_000, withCapabilities: 100_000 };

/**
 * Explores all runs of a cluster, the shortest first. States that differ only in the names of nodes count as one,
 * which keeps their number manageable.
 */
export class BreadthFirstSearcher {
  readonly scope: SearchScope;
  readonly #visited = new Set<number>();
  #frontier: readonly SearchPath[];
  #depth = 0;

  constructor(scope: SearchScope) {
    this.scope = scope;
    this.#frontier = [{ state: initialModelState(scope.cluster), last: null, before: null }];
  }

  /** The length of the longest runs that have been tried. */
  get depth(): number {
    return this.#depth;
  }

  /** True while there are runs left to extend. */
  get canGrow(): boolean {
    return this.#frontier.length > 0;
  }

  /**
   * Extends all runs by one move, and yields each run that ends in a violation or in a new state. It also yields null
   * regularly, so that the caller can keep the page responsive.
   */
  *searchNextLevel(): Generator<SearchPath | null, void> {
    const { cluster, steps, withFaults } = this.scope;
    const maxMoves =
      MAX_MOVES_PER_LEVEL[cluster.world.capabilities.length === 0 ? 'figure2' : 'withCapabilities'];
    let isLastLevel = ++this.#depth === steps;
    let [tried, nextLevelMoves] = [0, 0];
    const next: SearchPath[] = [];
    for (const before of this.#frontier) {
      const moves = listPossibleMoves(before.state, withFaults);
      // Delay no messages at the last depth, because there is no later move in which they could arrive.
      const variants =
        withFaults && !isLastLevel
          ? moves.flatMap((move) => listFaultyVariants(before.state, move))
          : [];
      for (const last of [...moves, ...variants.map(({ move }) => move)]) {
        if (++tried % MOVES_PER_SLICE === 0) yield null;
        const state = applyMove(before.state, last);
        const path = { state, last, before };
        if (state.violation !== null) yield path;
        else if (!isLastLevel && this.#markVisited(state)) {
          yield path;
          next.push(path);
          nextLevelMoves += listPossibleMoves(state, withFaults).length;
          isLastLevel = nextLevelMoves > maxMoves;
        }
      }
    }
    this.#frontier = isLastLevel ? [] : next;
  }

  #markVisited(state: ModelState): boolean {
    const hash = hashModelState(state);
    if (this.#visited.has(hash)) return false;
    this.#visited.add(hash);
    return true;
  }
}

export function movesTo({ last, before }: SearchPath): readonly ModelMove[] {
  return last === null || before === null ? [] : [...movesTo(before), last];
}
