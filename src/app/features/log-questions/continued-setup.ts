import { initialMembersOf } from '../../../core/simulation/initial-members.js';
import type { World } from '../../../core/simulation/world.js';
import { ownRunOf } from '../../store/modes/covered-run.js';
import type { Raftarium } from '../../store/store.js';

/**
 * Returns the world of the user's own run, whose setup "Continue from here" keeps. A scenario's setup is not used,
 * because its timing only suits its script.
 */
export const ownWorldOf = (raftarium: Raftarium): World =>
  ownRunOf(raftarium.runToCover()).position.playhead.moment.world;

type SetupPart = 'memoryOnly' | 'spareServers' | 'bugs';

/** The parts of a setup that are not kept, because the answers assume correct voters with disks. */
export function droppedSetupParts(world: World): readonly SetupPart[] {
  const parts: SetupPart[] = [];
  if (world.preset === 'memory-only') parts.push('memoryOnly');
  if (initialMembersOf(world).members !== undefined) parts.push('spareServers');
  if (Object.keys({ ...world.edits, ...world.oddities.mistakes }).length > 0) parts.push('bugs');
  return parts;
}
