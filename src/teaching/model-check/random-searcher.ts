import { Dice } from './dice.js';
import type { ModelCluster } from './model-cluster.js';
import { riskScoreOf } from './risk-score.js';
import { hashModelState } from './state-hash.js';
import type { DelayFilter } from './message-delay-filter.js';
import { isLocalAction, type ModelAction, type ModelMove } from './model-move.js';
import { listPossibleActions, listFaultyVariants } from './possible-moves.js';
import { applyMove, initialModelState, receiverIndexOf, type ModelState } from './model-state.js';

/** A state and the moves that lead to it. */
interface SearchPath {
  readonly state: ModelState;
  readonly moves: readonly ModelMove[];
}

/** Probabilities that are drawn once for each run, so that runs differ in character. */
interface RunBias {
  /** Actions that are not listed have a default weight. */
  readonly actionWeights: Partial<Record<ModelAction['what'], number>>;
  readonly reachProbability: number;
  readonly faultProbability: number;
}

/** The minimum length of a random run, just beyond the depth of the exhaustive search. */
const MIN_STEPS = 7;

const MAX_STEPS = 14;

/** Plays seeded random runs. Many of them continue from the riskiest states found so far. */
export class RandomSearcher {
  readonly cluster: ModelCluster;
  readonly #canBeLate: DelayFilter | null;
  readonly #visited = new Set<number>();
  /** Saved starting points for later runs, indexed by risk score. */
  readonly #pathsByRisk: readonly SearchPath[][] = [[], [], [], []];
  readonly #dice: Dice;

  constructor(cluster: ModelCluster, canBeLate: DelayFilter | null, seed: number) {
    this.cluster = cluster;
    this.#canBeLate = canBeLate;
    this.#dice = new Dice(seed);
  }

  /** Plays the next run. Returns its moves if it ends in a violation. */
  next(): readonly ModelMove[] | null {
    let risk = 3;
    while (risk > 0 && (this.#pathsByRisk[risk]?.length === 0 || this.#dice.chance(0.35))) risk--;
    const candidates = this.#pathsByRisk[risk] ?? [];
    let path = this.#dice.pick(candidates) ?? { state: initialModelState(this.cluster), moves: [] };
    const bias = {
      actionWeights: {
        request: this.#dice.between(0.2, 1.2),
        beat: 0.4,
        restart: this.#dice.chance(0.3) ? 0.2 : 0.02,
        late: 0,
      },
      reachProbability: this.#dice.between(0.4, 0.75),
      faultProbability: this.#dice.between(0, 0.5),
    };
    const steps = Math.max(MIN_STEPS, path.moves.length + 2) + this.#dice.below(5);
    while (path.moves.length < Math.min(steps, MAX_STEPS)) {
      const { state, moves } = path;
      const move = this.#pickMove(state, bias);
      path = { state: applyMove(state, move), moves: [...moves, move] };
      if (path.state.violation !== null) return path.moves;
      this.#rememberIfRisky(path, state, move);
    }
    return null;
  }

  /**
   * Saves a risky state as a starting point for later runs. `riskScoreOf` cannot cover every capability. So with
   * capabilities, a state early in a run is also saved if an edit changed the result of the last move.
   */
  #rememberIfRisky(path: SearchPath, before: ModelState, move: ModelMove): void {
    if (path.moves.length >= MAX_STEPS - 1) return;
    const hasCapabilities = this.cluster.world.capabilities.length > 0;
    const countsAnyEffect = hasCapabilities && path.moves.length < MIN_STEPS;
    const risk =
      riskScoreOf(path.state) ||
      Number(countsAnyEffect && editAffectsMove(before, move, path.state));
    if (risk === 0) return;
    const hash = hashModelState(path.state);
    if (this.#visited.has(hash)) return;
    this.#visited.add(hash);
    this.#pathsByRisk[risk]?.push(path);
  }

  #pickMove(state: ModelState, bias: RunBias): ModelMove {
    const late = this.#pickLateArrival(state, bias);
    if (late !== null) return late;
    const move = this.#pickAction(state, bias);
    if (this.#canBeLate === null || !this.#dice.chance(bias.faultProbability)) return move;
    return this.#dice.pick(listFaultyVariants(state, move, this.#canBeLate)) ?? move;
  }

  /**
   * Randomly returns a move that delivers the delayed message, or null. Delivery is much more likely if an edited line
   * would change its result.
   */
  #pickLateArrival(state: ModelState, bias: RunBias): ModelMove | null {
    const { late } = state;
    if (late === null) return null;
    const node = receiverIndexOf(late);
    const alone: ModelMove = { action: { what: 'late' }, node, group: 1 << node, delay: null };
    const withoutEffect = this.cluster.world.capabilities.length === 0 ? 0.03 : 0.2;
    const hasEffect = editAffectsMove(state, alone, applyMove(state, alone));
    const probability = hasEffect ? 0.7 : withoutEffect;
    return this.#dice.chance(probability) ? { ...alone, group: this.#pickGroup(node, bias) } : null;
  }

  #pickAction(state: ModelState, bias: RunBias): ModelMove {
    const leaders = state.servers.flatMap(({ node }, i) => (node.leadership === null ? [] : [i]));
    const node =
      (this.#dice.chance(0.5) ? this.#dice.pick(leaders) : undefined) ??
      this.#dice.below(state.servers.length);
    const actions = listPossibleActions(state, node);
    const kinds = [...new Set(actions.map(({ what }) => what))];
    const weights = kinds.map((what) => bias.actionWeights[what] ?? 0.6);
    const kind = this.#dice.pickWeighted(kinds, weights);
    const action = this.#dice.pick(actions.filter(({ what }) => what === kind)) ?? {
      what: 'restart',
    };
    return {
      action,
      node,
      group: isLocalAction(action) ? 1 << node : this.#pickGroup(node, bias),
      delay: null,
    };
  }

  #pickGroup(node: number, { reachProbability }: RunBias): number {
    let group = 1 << node;
    for (let i = 0; i < this.cluster.world.servers.length; i++)
      if (this.#dice.chance(reachProbability)) group |= 1 << i;
    return group;
  }
}

/** True if correct Raft would have reached another state with this move. */
const editAffectsMove = (before: ModelState, move: ModelMove, reached: ModelState) =>
  hashModelState(reached) !== hashModelState(applyMove(before, move, before.cluster.correct));
