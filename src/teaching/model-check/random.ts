import type { Cluster } from './cluster.js';
import { dangerOf } from './risk-score.js';
import { keyOf } from './state-hash.js';
import type { CanBeLate } from './delayed-messages.js';
import { isSolitary, type Deed, type Move } from './move.js';
import { deedsOf, mishapsOf } from './moves.js';
import { after, firstState, receiverOf, type State } from './state.js';

/** A state and the moves that lead to it. */
interface Reached {
  readonly state: State;
  readonly moves: readonly Move[];
}

/** Probabilities that are drawn once for each run, so that runs differ in character. */
interface Habits {
  /** Actions that are not listed have a default weight. */
  readonly deeds: Partial<Record<Deed['what'], number>>;
  readonly company: number;
  readonly delays: number;
}

/** Longer than the runs that the exhaustive search covers. */
const SHORTEST = 7;

const LONGEST = 14;

/** Plays seeded random runs. Many of them continue from the riskiest states found so far. */
export class RandomRuns {
  readonly cluster: Cluster;
  readonly #canBeLate: CanBeLate | null;
  readonly #seen = new Set<number>();
  /** Indexed by risk score. */
  readonly #dangerous: readonly Reached[][] = [[], [], [], []];
  #state: number;

  constructor(cluster: Cluster, canBeLate: CanBeLate | null, seed: number) {
    this.cluster = cluster;
    this.#canBeLate = canBeLate;
    this.#state = seed;
  }

  /** Plays the next run. Returns its moves if it ends in a violation. */
  next(): readonly Move[] | null {
    let danger = 3;
    while (danger > 0 && (this.#dangerous[danger]?.length === 0 || this.#draw() < 0.35)) danger--;
    const known = this.#dangerous[danger] ?? [];
    let reached = this.#one(known) ?? { state: firstState(this.cluster), moves: [] };
    const habits = {
      deeds: {
        request: 0.2 + this.#draw(),
        beat: 0.4,
        restart: this.#draw() < 0.3 ? 0.2 : 0.02,
        late: 0,
      },
      company: 0.4 + 0.35 * this.#draw(),
      delays: 0.5 * this.#draw(),
    };
    const steps = Math.max(SHORTEST, reached.moves.length + 2) + this.#below(5);
    while (reached.moves.length < Math.min(steps, LONGEST)) {
      const { state, moves } = reached;
      const move = this.#move(state, habits);
      reached = { state: after(state, move), moves: [...moves, move] };
      if (reached.state.harm !== null) return reached.moves;
      this.#note(reached, state, move);
    }
    return null;
  }

  /** The risks of capabilities are too varied to list, so with them any effect of an edit counts as one. */
  #note(reached: Reached, before: State, move: Move): void {
    if (reached.moves.length >= LONGEST - 1) return;
    const isBeyond = this.cluster.world.capabilities.length > 0;
    const danger =
      dangerOf(reached.state) ||
      (isBeyond && reached.moves.length < SHORTEST && matters(before, move, reached.state) ? 1 : 0);
    if (danger === 0) return;
    const key = keyOf(reached.state);
    if (this.#seen.has(key)) return;
    this.#seen.add(key);
    this.#dangerous[danger]?.push(reached);
  }

  #move(state: State, habits: Habits): Move {
    const late = this.#arrival(state, habits);
    if (late !== null) return late;
    const move = this.#deed(state, habits);
    if (this.#canBeLate === null || this.#draw() >= habits.delays) return move;
    return this.#one(mishapsOf(state, move, this.#canBeLate)) ?? move;
  }

  /** Lets a late message arrive, mostly when the edited line makes a difference. */
  #arrival(state: State, habits: Habits): Move | null {
    const { late } = state;
    if (late === null) return null;
    const node = receiverOf(late);
    const alone: Move = { deed: { what: 'late' }, node, group: 1 << node, delay: null };
    const isPatient = this.cluster.world.capabilities.length === 0;
    return this.#draw() <
      (matters(state, alone, after(state, alone)) ? 0.7 : isPatient ? 0.03 : 0.2)
      ? { ...alone, group: this.#groupOf(node, habits) }
      : null;
  }

  #deed(state: State, habits: Habits): Move {
    const leaders = state.servers.flatMap(({ node }, i) => (node.leadership === null ? [] : [i]));
    const node =
      (this.#draw() < 0.5 ? this.#one(leaders) : undefined) ?? this.#below(state.servers.length);
    const deeds = deedsOf(state, node);
    const kinds = [...new Set(deeds.map(({ what }) => what))];
    const weights = kinds.map((what) => habits.deeds[what] ?? 0.6);
    let drawn = this.#draw() * weights.reduce((sum, weight) => sum + weight);
    const kind = kinds[weights.findIndex((weight) => (drawn -= weight) <= 0)];
    const deed = this.#one(deeds.filter(({ what }) => what === kind)) ?? { what: 'restart' };
    return {
      deed,
      node,
      group: isSolitary(deed) ? 1 << node : this.#groupOf(node, habits),
      delay: null,
    };
  }

  #groupOf(node: number, { company }: Habits): number {
    let group = 1 << node;
    for (let i = 0; i < this.cluster.world.servers.length; i++)
      if (this.#draw() < company) group |= 1 << i;
    return group;
  }

  #one<T>(items: readonly T[]): T | undefined {
    return items[this.#below(items.length)];
  }

  #below(count: number): number {
    return Math.floor(this.#draw() * count);
  }

  /** The next random number, from 0 (included) to 1 (excluded): Mulberry32. */
  #draw(): number {
    this.#state = (this.#state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(this.#state ^ (this.#state >>> 15), 1 | this.#state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  }
}

/** True if correct Raft would have reached another state with this move. */
const matters = (before: State, move: Move, reached: State) =>
  keyOf(reached) !== keyOf(after(before, move, before.cluster.correct));
