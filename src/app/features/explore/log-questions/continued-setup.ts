import { initialMembersOf } from '../../../../core/simulation/initial-members.js';
import type { World } from '../../../../core/simulation/world.js';
import { freePlayRunOf } from '../../../store/playback/suspended-run.js';
import type { Raftarium } from '../../../store/store.js';

/**
 * Returns the world of the user's own run, even while a scenario is open. "Continue from here" copies its settings from
 * this world, because a scenario's timing only suits that scenario's script.
 */
export const freePlayWorldOf = (raftarium: Raftarium): World =>
  freePlayRunOf(raftarium.captureRun()).position.playhead.moment.world;

type SetupPart = 'memoryOnly' | 'spareServers' | 'bugs';

/**
 * Lists the parts of the user's setup that "Continue from here" discards. The answers about the logs assume that all
 * servers vote, have disks and have no bugs.
 */
export function settingsLostOnContinue(world: World): readonly SetupPart[] {
  const parts: SetupPart[] = [];
  if (world.preset === 'memory-only') parts.push('memoryOnly');
  if (initialMembersOf(world).members !== undefined) parts.push('spareServers');
  if (Object.keys({ ...world.edits, ...world.oddities.mistakes }).length > 0) parts.push('bugs');
  return parts;
}
