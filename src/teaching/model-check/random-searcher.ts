import { Dice } from './dice.js';
import type { ModelCluster } from './model-cluster.js';
import { isOccasionalRequest, riskOf } from './risk-score.js';
import { hashModelState } from './state-hash.js';
import { isLocalAction, type ModelAction, type ModelMove } from './model-move.js';
import { listPossibleActions, listFaultyVariants } from './possible-moves.js';
import {
  applyMove,
  initialModelState,
  receiverIndexOf,
  type ModelMessage,
  type ModelState,
} from './model-state.js';
import { capabilitiesNeededByEdits } from '../../core/edits/edit-requirements.js';

/** A state and the moves that lead to it. */
interface SearchPath {
  readonly state: ModelState;
  readonly moves: readonly ModelMove[];
  /** True if an edit is known to have changed the result of a move. */
  readonly isAffected: boolean;
}

/** The saved paths that end in states with the same signs of risk. */
interface StartingPoints {
  readonly score: number;
  readonly paths: SearchPath[];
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

interface SearchProfile {
  readonly maxSteps: number;
  /** The limit for each kind of risky state. Beyond it, shorter paths replace longer ones. */
  readonly maxSavedPaths: number;
  readonly followsFigure8: boolean;
}

/** The hardest bugs in the lines of Figure 2 need long variants of Figure 8. */
const DEEP_SEARCH: SearchProfile = { maxSteps: 32, maxSavedPaths: 20, followsFigure8: true };

/** Bugs in a capability need short runs, but there are many more kinds of move to choose from. */
const BROAD_SEARCH: SearchProfile = { maxSteps: 14, maxSavedPaths: 100, followsFigure8: false };

/** Plays seeded random runs. Many of them continue from the riskiest states found so far. */
export class RandomSearcher {
  readonly cluster: ModelCluster;
  /** The kinds of message that the edited rules have handled differently when they came late. */
  readonly #affectedKinds = new Set<string>();
  readonly #visited = new Set<number>();
  /** Saved starting points for later runs, by their signs of risk. */
  readonly #startsBySigns = new Map<string, StartingPoints>();
  readonly #dice: Dice;
  readonly #profile: SearchProfile;

  constructor(cluster: ModelCluster, seed: number) {
    this.cluster = cluster;
    this.#dice = new Dice(seed);
    const editsCapability = capabilitiesNeededByEdits(cluster.world.edits).length > 0;
    this.#profile = editsCapability ? BROAD_SEARCH : DEEP_SEARCH;
  }

  /** Plays the next run. Returns it if it ends in a violation. */
  next(): Pick<SearchPath, 'state' | 'moves'> | null {
    let path = this.#pickStart();
    const bias = {
      actionWeights: {
        request: this.#dice.between(0.2, 1.2),
        'two-requests': this.#dice.between(0, 0.5),
        beat: 0.4,
        restart: this.#dice.chance(0.3) ? 0.2 : 0.02,
        late: 0,
      },
      reachProbability: this.#dice.between(0.4, 0.75),
      faultProbability: this.#dice.between(0, 0.5),
    };
    const steps = Math.max(MIN_STEPS, path.moves.length + 2) + this.#dice.below(5);
    while (path.moves.length < Math.min(steps, this.#profile.maxSteps)) {
      path = extendPath(path, this.#pickMove(path, bias));
      if (path.state.violation !== null) return path;
      this.#rememberIfRisky(path);
    }
    return null;
  }

  /** Picks the start of a run. Riskier states are preferred, and so are short paths to them. */
  #pickStart(): SearchPath {
    const kinds = [...this.#startsBySigns.values()];
    const weights = kinds.map(({ score }) => score);
    const kind = this.#dice.chance(0.3) ? undefined : this.#dice.pickWeighted(kinds, weights);
    if (kind === undefined)
      return { state: initialModelState(this.cluster), moves: [], isAffected: false };
    const [one, other] = [this.#dice.pick(kind.paths)!, this.#dice.pick(kind.paths)!];
    return one.moves.length <= other.moves.length ? one : other;
  }

  /** Saves a path as a starting point for later runs, if its state is risky or an edit has affected it. */
  #rememberIfRisky(path: SearchPath): void {
    const { maxSteps, maxSavedPaths, followsFigure8 } = this.#profile;
    if (path.moves.length >= maxSteps - 1) return;
    const risk = riskOf(path.state, followsFigure8);
    const score = path.isAffected ? 3 * risk.score + 2 : risk.score;
    if (score === 0) return;
    const hash = hashModelState(path.state);
    if (this.#visited.has(hash)) return;
    this.#visited.add(hash);
    const key = `${risk.signs} ${path.isAffected}`;
    const { paths } = this.#startsBySigns.get(key) ?? { paths: [] };
    this.#startsBySigns.set(key, { score, paths });
    const slot = paths.length < maxSavedPaths ? paths.length : this.#dice.below(maxSavedPaths);
    if (path.moves.length <= (paths[slot]?.moves.length ?? Infinity)) paths[slot] = path;
  }

  #pickMove({ state, moves: earlier }: SearchPath, bias: RunBias): ModelMove {
    const late = this.#pickLateArrival(state, bias);
    if (late !== null) return late;
    const move = this.#pickSecondAttempt(state, earlier.at(-1)) ?? this.#pickAction(state, bias);
    if (!this.#dice.chance(bias.faultProbability)) return move;
    const variants = listFaultyVariants(state, move);
    const weights = variants.map(({ late }) => this.#weightOf(late));
    const moves = [move, ...variants.map((variant) => variant.move)];
    return this.#dice.pickWeighted(moves, [1, ...weights]) ?? move;
  }

  /**
   * Any message can be late. But most votes and heartbeats are harmless, so these are rarely delayed until that has
   * made a difference to the edited rules.
   */
  #weightOf(late: ModelMessage | null): number {
    if (late === null || this.#affectedKinds.has(kindOf(late))) return 10;
    return isOccasionalRequest(late) ? 10 : 0.05;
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
    // Trying the message out is costly, so do it less often for a kind that has never had an effect.
    if (this.#weightOf(late) < 1 && this.#dice.chance(0.6)) return null;
    const withoutEffect = this.cluster.world.capabilities.length === 0 ? 0.03 : 0.2;
    const hasEffect = editAffectsMove(state, alone, applyMove(state, alone));
    if (hasEffect) this.#affectedKinds.add(kindOf(late));
    const probability = hasEffect ? 0.7 : withoutEffect;
    return this.#dice.chance(probability) ? { ...alone, group: this.#pickGroup(node, bias) } : null;
  }

  /** Often repeats an election that was lost, because the candidate may only have been behind in its term. */
  #pickSecondAttempt(state: ModelState, last: ModelMove | undefined): ModelMove | null {
    if (last?.action.what !== 'time-out') return null;
    const { action, node, group } = last;
    const canRepeat = listPossibleActions(state, node).some(({ what }) => what === action.what);
    return canRepeat && this.#profile.followsFigure8 && this.#dice.chance(0.4)
      ? { action, node, group, delay: null }
      : null;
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

/**
 * Adds a move to a path. `riskOf` cannot cover every capability. So with capabilities, the early moves are also
 * compared with correct Raft, which doubles their cost.
 */
function extendPath({ state: before, moves, isAffected }: SearchPath, move: ModelMove): SearchPath {
  const state = applyMove(before, move);
  const isCompared = before.cluster.world.capabilities.length > 0 && moves.length < MIN_STEPS;
  return {
    state,
    moves: [...moves, move],
    isAffected: isAffected || (isCompared && editAffectsMove(before, move, state)),
  };
}

/** Classifies a message by its RPC and direction, by whether the request has entries, and by whether a reply agrees. */
function kindOf({ request: { path, body }, reply }: ModelMessage): string {
  const hasEntries = 'entries' in body && body.entries.length > 0;
  return `${path} ${hasEntries} ${reply === null ? 'request' : Object.values(reply).includes(true)}`;
}

/** True if correct Raft would have reached another state with this move. */
const editAffectsMove = (before: ModelState, move: ModelMove, reached: ModelState) =>
  hashModelState(reached) !== hashModelState(applyMove(before, move, before.cluster.correct));
