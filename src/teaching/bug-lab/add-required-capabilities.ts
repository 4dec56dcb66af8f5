import {
  areCapabilitiesCompatible,
  withRequiredCapabilities,
  type CapabilityName,
} from '../../core/raft/capabilities.js';
import type { SimulationCommand } from '../../core/simulation/command.js';
import { initialMembersOf } from '../../core/simulation/initial-members.js';
import { type World } from '../../core/simulation/world.js';

/**
 * Returns the command that restarts the cluster with the required capabilities added, or null if it already has them.
 */
export function commandToAddCapabilities(
  required: readonly CapabilityName[],
  world: World,
): SimulationCommand | null {
  const { servers, preset, capabilities } = world;
  if (required.every((capability) => capabilities.includes(capability))) return null;
  return {
    do: 'cluster',
    nodes: servers.length,
    preset,
    capabilities: mergeCompatibleCapabilities(required, capabilities),
    ...initialMembersOf(world),
  };
}

/** The required capabilities, and those of the current ones that are compatible with them. */
export function mergeCompatibleCapabilities(
  required: readonly CapabilityName[],
  current: readonly CapabilityName[],
): readonly CapabilityName[] {
  const kept = current.filter((capability) => areCapabilitiesCompatible([capability, ...required]));
  return withRequiredCapabilities([...kept, ...required]);
}
