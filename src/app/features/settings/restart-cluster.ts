import type { SimulationCommand } from '../../../core/simulation/command.js';
import { initialMembersOf } from '../../../core/simulation/initial-members.js';
import { areValidMembers } from '../../../core/simulation/world.js';
import type { Raftarium } from '../../store/store.js';
import { allowsMembershipChanges } from './setup-draft.js';

type ClusterOptions = Omit<Extract<SimulationCommand, { do: 'cluster' }>, 'do'>;

/** Continues with a different cluster. The previous one stays in the history of the run. */
export function restartClusterWith(raftarium: Raftarium, changes: Partial<ClusterOptions>): void {
  const { world } = raftarium.playhead().moment;
  const {
    nodes = world.servers.length,
    preset = world.preset,
    capabilities = world.capabilities,
  } = changes;
  const { members: requestedMembers = [] } = { ...initialMembersOf(world), ...changes };
  const members = requestedMembers.filter((id) => areValidMembers([id], nodes));
  // Nodes only start as non-members if the cluster can add them later.
  const hasOutsiders =
    allowsMembershipChanges(capabilities) && members.length > 0 && members.length < nodes;
  // Without the two lists, earlier releases can still read the run.
  raftarium.dispatch({
    do: 'cluster',
    nodes,
    preset,
    ...(capabilities.length > 0 && { capabilities }),
    ...(hasOutsiders && { members }),
  });
}
