import { capabilitiesNeededByEdits } from '../../core/edits/editable-lines.js';
import { BUG_EDITS, type BugName } from '../../core/edits/bugs.js';
import {
  areCapabilitiesCompatible,
  withRequiredCapabilities,
} from '../../core/raft/capabilities.js';
import type { SimulationCommand } from '../../core/simulation/command.js';
import { initialMembersOf } from '../../core/simulation/initial-members.js';
import { type World } from '../../core/simulation/world.js';

/** The command that starts the same cluster with the capabilities that a bug needs; null if it has them. */
export function clusterCommandForBug(bug: BugName, world: World): SimulationCommand | null {
  const { servers, preset, capabilities } = world;
  const required = capabilitiesNeededByEdits(BUG_EDITS[bug]);
  if (required.every((capability) => capabilities.includes(capability))) return null;
  const kept = capabilities.filter((capability) =>
    areCapabilitiesCompatible([capability, ...required]),
  );
  return {
    do: 'cluster',
    nodes: servers.length,
    preset,
    capabilities: withRequiredCapabilities([...kept, ...required]),
    ...initialMembersOf(world),
  };
}
