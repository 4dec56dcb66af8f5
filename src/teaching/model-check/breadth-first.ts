import type { Cluster } from './cluster.js';
import { keyOf } from './state-hash.js';
import type { CanBeLate } from './delayed-messages.js';
import type { Move } from './move.js';
import { movesFrom } from './moves.js';
import { after, firstState, type State } from './state.js';

/** A state with the moves that lead to it, as a linked list from the last move to the first. */
interface Reached {
  readonly state: State;
  readonly last: Move | null;
  readonly before: Reached | null;
}

interface Scope {
  readonly cluster: Cluster;
  /** Runs with more steps are not searched. */
  readonly steps: number;
  readonly canBeLate: CanBeLate | null;
}

/** About 1 ms of work. */
const AT_ONCE = 64;

/** With capabilities, each move takes longer. */
const MOST_TRIES = { figure2: 500_000, beyond: 100_000 };

/**
 * Explores all runs of a cluster, the shortest first. States that differ only in the names of nodes count as one,
 * which keeps their number manageable.
 */
export class AllRuns {
  readonly scope: Scope;
  readonly #seen = new Set<number>();
  #reached: readonly Reached[];
  #steps = 0;

  constructor(scope: Scope) {
    this.scope = scope;
    this.#reached = [{ state: firstState(scope.cluster), last: null, before: null }];
  }

  /** False once the runs are as long as they can get. */
  get canGrow(): boolean {
    return this.#reached.length > 0;
  }

  /** Extends all runs by one move. Yields each run that ends in a violation, and null for a pause. */
  *longer(): Generator<readonly Move[] | null, void> {
    const { cluster, steps, canBeLate } = this.scope;
    const most = MOST_TRIES[cluster.world.capabilities.length === 0 ? 'figure2' : 'beyond'];
    let isLast = ++this.#steps === steps;
    let [tried, toTry] = [0, 0];
    const next: Reached[] = [];
    for (const before of this.#reached) {
      // A delayed message arrives in a later move, so the last move delays none.
      for (const last of movesFrom(before.state, isLast ? null : canBeLate)) {
        if (++tried % AT_ONCE === 0) yield null;
        const state = after(before.state, last);
        const reached = { state, last, before };
        if (state.harm !== null) yield movesTo(reached);
        else if (!isLast && this.#isNew(state)) {
          next.push(reached);
          toTry += movesFrom(state, null).length;
          isLast = toTry > most;
        }
      }
    }
    this.#reached = isLast ? [] : next;
  }

  #isNew(state: State): boolean {
    const key = keyOf(state);
    if (this.#seen.has(key)) return false;
    this.#seen.add(key);
    return true;
  }
}

function movesTo({ last, before }: Reached): readonly Move[] {
  return last === null || before === null ? [] : [...movesTo(before), last];
}
