import type { SetupChange } from '../../../core/simulation/world.js';
import { compareSetups, type RepeatObstacle } from '../../../teaching/comparison/compare-setups.js';
import type { Raftarium } from '../store.js';

/**
 * Finds out why the open run cannot be repeated with a change. Only a run in which messages were chosen has to be played
 * for that. Yields its progress from 0 to 1.
 */
export function* findRepeatObstacle(
  raftarium: Raftarium,
  change: SetupChange,
): Generator<number, RepeatObstacle | 'none'> {
  if (raftarium.store.getState().liveSource !== null) return 'live';
  const [run, { id, actions }] = [raftarium.run(), raftarium.branch()];
  const commands = [...(run.origin.agenda ?? []), ...actions.map(({ timed }) => timed)];
  if (!run.isRecorded && !commands.some(({ command }) => 'exchange' in command)) return 'none';
  const compared = yield* compareSetups({ run, branch: id }, change);
  return typeof compared === 'string' ? compared : 'none';
}
