import type { Cluster } from './cluster.js';
import type { Move } from './move.js';
import { deedsOf } from './moves.js';
import { after, firstState } from './state.js';

/** Removes moves, delays and receivers as long as a violation still occurs. */
export function* shrink(
  cluster: Cluster,
  moves: readonly Move[],
): Generator<void, readonly Move[]> {
  for (const variant of variantsOf(moves)) {
    yield;
    const shorter = untilHarm(cluster, variant);
    if (shorter !== null) return yield* shrink(cluster, shorter);
  }
  return moves;
}

/** Null if no violation occurs, or if a move is not possible. */
function untilHarm(cluster: Cluster, moves: readonly Move[]): readonly Move[] | null {
  let state = firstState(cluster);
  for (const [i, move] of moves.entries()) {
    const deed = JSON.stringify(move.deed);
    if (!deedsOf(state, move.node).some((one) => JSON.stringify(one) === deed)) return null;
    if (move.delay !== null && state.late !== null) return null;
    state = after(state, move);
    if (state.harm !== null) return moves.slice(0, i + 1);
  }
  return null;
}

function* variantsOf(moves: readonly Move[]): Generator<readonly Move[]> {
  for (const i of moves.keys()) yield moves.toSpliced(i, 1);
  for (const i of moves.keys()) {
    for (let k = 0; k < i; k++) yield moves.toSpliced(i, 1).toSpliced(k, 1);
  }
  for (const [i, move] of moves.entries()) {
    const { trips, ...whole } = move;
    if (move.delay !== null || trips !== undefined) yield moves.with(i, { ...whole, delay: null });
    for (let bit = 1; bit <= move.group; bit *= 2) {
      const isListener = (move.group & bit) !== 0 && bit !== 1 << move.node;
      if (isListener) yield moves.with(i, { ...move, group: move.group - bit });
    }
  }
}
