import { withCapabilities, type CapabilityName } from '../../../core/raft/capabilities.js';
import { figure2 } from '../../../core/raft/rules.js';
import type { Command } from '../../../core/simulation/command.js';
import { firstMembersOf } from '../../../core/simulation/first-members.js';
import { areMembers } from '../../../core/simulation/world.js';
import type { Raftarium } from '../../store/store.js';

type Cluster = Omit<Extract<Command, { do: 'cluster' }>, 'do'>;

export function changesMembers(capabilities: readonly CapabilityName[]): boolean {
  const rules = withCapabilities(figure2, capabilities);
  return rules.changesVoters() !== null || rules.hasLearners();
}

/** Continues with a different cluster. The previous one stays in the history of the run. */
export function beginCluster(raftarium: Raftarium, changed: Partial<Cluster>): void {
  const { world } = raftarium.playhead().moment;
  const {
    nodes = world.servers.length,
    preset = world.preset,
    capabilities = world.capabilities,
  } = changed;
  const { members: wanted = [] } = { ...firstMembersOf(world), ...changed };
  const members = wanted.filter((id) => areMembers([id], nodes));
  // Nodes only start as non-members if the cluster can add them later.
  const hasOutsiders = changesMembers(capabilities) && members.length > 0 && members.length < nodes;
  // Without the two lists, earlier releases can still read the run.
  raftarium.dispatch({
    do: 'cluster',
    nodes,
    preset,
    ...(capabilities.length > 0 && { capabilities }),
    ...(hasOutsiders && { members }),
  });
}
