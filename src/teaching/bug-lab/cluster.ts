import { needsOf } from '../../core/edits/lines.js';
import { mistakes, type MistakeName } from '../../core/edits/bugs.js';
import { areCompatible, complete } from '../../core/raft/capabilities.js';
import type { Command } from '../../core/simulation/command.js';
import { firstMembersOf } from '../../core/simulation/first-members.js';
import { type World } from '../../core/simulation/world.js';

/** The command that starts the same cluster with the capabilities that a bug needs; null if it has them. */
export function clusterFor(mistake: MistakeName, world: World): Command | null {
  const { servers, preset, capabilities } = world;
  const needs = needsOf(mistakes[mistake]);
  if (needs.every((need) => capabilities.includes(need))) return null;
  const kept = capabilities.filter((one) => areCompatible([one, ...needs]));
  return {
    do: 'cluster',
    nodes: servers.length,
    preset,
    capabilities: complete([...kept, ...needs]),
    ...firstMembersOf(world),
  };
}
