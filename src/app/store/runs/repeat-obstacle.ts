import type { ComparisonChoice } from '../../../core/simulation/world.js';
import {
  compareSetups,
  compareUnderSeed,
  type RepeatObstacle,
} from '../../../teaching/comparison/compare-setups.js';
import type { Raftarium } from '../store.js';

/**
 * Finds out why the open run cannot be repeated with a change. Only a run in which messages were chosen, or one with
 * another seed, has to be played for that. Yields its progress from 0 to 1.
 */
export function* findRepeatObstacle(
  raftarium: Raftarium,
  { seed, ...change }: ComparisonChoice,
): Generator<number, RepeatObstacle | 'none'> {
  if (raftarium.store.getState().liveSource !== null) return 'live';
  const [run, { id, actions }] = [raftarium.run(), raftarium.branch()];
  const commands = [...(run.origin.agenda ?? []), ...actions.map(({ timed }) => timed)];
  const choosesMessages = commands.some(({ command }) => 'exchange' in command);
  if (!run.isRecorded && !choosesMessages && seed === undefined) return 'none';
  const own = yield* compareSetups({ run, branch: id }, change);
  const compared = typeof own === 'string' ? own : yield* compareUnderSeed(own, seed);
  return typeof compared === 'string' ? compared : 'none';
}
