import { initialMembersOf } from '../../core/simulation/initial-members.js';
import type { Origin, World } from '../../core/simulation/world.js';

/** What a new run needs to have the same cluster and settings. */
export function setupOf(world: World): Omit<Origin, 'seed'> {
  const { servers, preset, settings, capabilities } = world;
  return {
    nodes: servers.length,
    preset,
    ...(capabilities.length > 0 && { capabilities }),
    ...initialMembersOf(world),
    settings,
  };
}
