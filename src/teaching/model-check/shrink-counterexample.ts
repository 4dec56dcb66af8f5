import { deepEqual } from 'fast-equals';
import type { ModelCluster } from './model-cluster.js';
import type { ModelMove } from './model-move.js';
import { listPossibleActions } from './possible-moves.js';
import { applyMove, initialModelState } from './model-state.js';

/**
 * Removes moves, overlaps, delays and receivers as long as a violation still occurs. A violation of safety is never
 * traded for a crash.
 */
export function* shrinkCounterexample(
  cluster: ModelCluster,
  moves: readonly ModelMove[],
  acceptsCrash: boolean,
): Generator<void, readonly ModelMove[]> {
  for (const variant of simplerVariantsOf(moves)) {
    yield;
    const shorter = movesUntilViolation(cluster, variant, acceptsCrash);
    if (shorter !== null) return yield* shrinkCounterexample(cluster, shorter, acceptsCrash);
  }
  return moves;
}

/** Returns the moves up to the first violation, or null if none occurs or a move is impossible. */
function movesUntilViolation(
  cluster: ModelCluster,
  moves: readonly ModelMove[],
  acceptsCrash: boolean,
): readonly ModelMove[] | null {
  let state = initialModelState(cluster);
  for (const [i, move] of moves.entries()) {
    if (!listPossibleActions(state, move.node).some((one) => deepEqual(one, move.action)))
      return null;
    if (move.delay !== null && state.late !== null) return null;
    state = applyMove(state, move);
    if (state.violation === 'panic' && !acceptsCrash) return null;
    if (state.violation !== null) return moves.slice(0, i + 1);
  }
  return null;
}

function* simplerVariantsOf(moves: readonly ModelMove[]): Generator<readonly ModelMove[]> {
  for (const i of moves.keys()) yield moves.toSpliced(i, 1);
  for (const i of moves.keys()) {
    for (let k = 0; k < i; k++) yield moves.toSpliced(i, 1).toSpliced(k, 1);
  }
  for (const [i, move] of moves.entries()) {
    if (move.action.what === 'two-requests')
      yield moves.with(i, { ...move, action: { what: 'request' } });
    if (move.action.what === 'early-beat')
      yield moves.with(i, { ...move, action: { what: 'beat' } });
    const { trips, ...uncut } = move;
    if (move.delay !== null || trips !== undefined) yield moves.with(i, { ...uncut, delay: null });
    for (let bit = 1; bit <= move.group; bit *= 2) {
      const isReceiver = (move.group & bit) !== 0 && bit !== 1 << move.node;
      if (isReceiver) yield moves.with(i, { ...move, group: move.group - bit });
    }
  }
}
