import type { Branch } from '../../../core/history/run-source.js';
import { findTimeoutAfterScript } from '../../../core/history/script-timing.js';
import { initialMembersOf } from '../../../core/simulation/initial-members.js';
import type { Origin, World } from '../../../core/simulation/world.js';

/** What a new run needs to have the same cluster and settings. */
export function clusterSetupOf(origin: Origin, branch: Branch, world: World): Omit<Origin, 'seed'> {
  const { servers, preset, settings, capabilities } = world;
  const electionTimeout = findTimeoutAfterScript(origin, branch, world) ?? settings.electionTimeout;
  return {
    nodes: servers.length,
    preset,
    ...(capabilities.length > 0 && { capabilities }),
    ...initialMembersOf(world),
    settings: { ...settings, electionTimeout },
  };
}

/**
 * Combines the initial logs of `start` with the settings of `setup`. Returns null if `start` has no initial logs, or if
 * those logs do not fit the cluster in `setup`.
 */
export function withInitialLogs(setup: Origin, start: Origin): Origin | null {
  const { nodes = 3, preset, members, settings = {}, capabilities = [], seed } = setup;
  const fits =
    start.disks?.length === nodes &&
    preset !== 'memory-only' &&
    (members ?? start.members) === undefined;
  return fits ? { ...start, preset: 'figure-2', seed, settings, capabilities } : null;
}
