import {
  newestVoterSet,
  type TargetMembers,
  type NodeId,
  type VoterSets,
} from '../../../core/raft/configuration.js';
import { configurationOf, type RaftNode } from '../../../core/raft/node.js';
import { hasQuorum } from '../../../core/raft/quorum.js';
import { mayBeUp } from '../../../core/server/raft-server.js';
import { linkName, rulesOf, type World } from '../../../core/simulation/world.js';
import { isSameNodeSet, withoutNodes, type NodeIds } from './node-sets.js';

export type MembershipChangeMethod = 'joint' | 'single';

/**
 * One phase of a planned membership change. `ids` are the affected servers, and `voters` are the voter sets that must
 * commit the phase's configuration entry.
 */
export interface MembershipPlanPhase {
  readonly kind: 'copy' | 'learners' | 'joint' | 'new' | 'add' | 'remove';
  readonly ids: NodeIds;
  readonly voters: VoterSets;
}

export interface MembershipPlan {
  readonly phases: readonly MembershipPlanPhase[];
  /** The members to request now. With single-server changes, that is only the first step. */
  readonly next: TargetMembers;
  /**
   * The first phase that could not finish, or null. `at` is its index in `phases`, and `silent` lists the unresponsive
   * servers that block it.
   */
  readonly stuck: { readonly at: number; readonly silent: NodeIds } | null;
  /** The followers that the plan depends on: if any one of them failed, a required majority would be lost. */
  readonly vital: NodeIds;
}

/** The servers that can reply to a node now, with the node itself. */
function findResponsiveServers({ servers, cuts }: World, to: NodeId): NodeIds {
  return servers
    .filter(mayBeUp)
    .filter(({ id }) => !cuts.includes(linkName(id, to)) && !cuts.includes(linkName(to, id)))
    .map(({ id }) => id);
}

export const withNodeToggled = (ids: NodeIds, id: NodeId): NodeIds =>
  ids.includes(id) ? withoutNodes(ids, [id]) : [...ids, id].toSorted();

/** The phases in which a leader reaches the target members, if no server or link changes meanwhile. */
export function planMembershipChange(
  world: World,
  leader: RaftNode,
  target: TargetMembers,
  method: MembershipChangeMethod,
  catchUp: boolean,
): MembershipPlan {
  const rules = rulesOf(world, leader.id);
  const members = configurationOf(leader);
  const old = newestVoterSet(members);
  const responsive = findResponsiveServers(world, leader.id);
  const [leaving, joining] = [withoutNodes(old, target.voters), withoutNodes(target.voters, old)];
  const changed = [...leaving, ...joining];
  const phases: MembershipPlanPhase[] = [];
  const addCatchUpPhase = (ids: NodeIds, voters: NodeIds) => {
    if (ids.length === 0 || !catchUp || !rules.hasLearners()) return;
    // Leave `voters` empty if these servers are already learners, because no configuration entry then has to be
    // committed.
    phases.push({
      kind: 'copy',
      ids,
      voters: withoutNodes(ids, members.learners).length > 0 ? [voters] : [],
    });
  };
  let next = target;
  if (changed.length === 0) {
    if (!isSameNodeSet(members.learners, target.learners))
      phases.push({ kind: 'learners', ids: [], voters: [old] });
  } else if (method === 'joint') {
    addCatchUpPhase(joining, old);
    if (rules.needsJoint(changed.length))
      phases.push({ kind: 'joint', ids: [], voters: [old, target.voters] });
    phases.push({ kind: 'new', ids: [], voters: [target.voters] });
  } else {
    // Remove unresponsive voters first and add responsive ones next, to keep a majority reachable. Remove the leader
    // last.
    const orderOf = (id: NodeId) => {
      if (joining.includes(id)) return responsive.includes(id) ? 1 : 2;
      if (id === leader.id) return 4;
      return responsive.includes(id) ? 3 : 0;
    };
    let voters = old;
    for (const [i, id] of changed.toSorted((a, b) => orderOf(a) - orderOf(b)).entries()) {
      addCatchUpPhase(withoutNodes([id], old), voters);
      voters = withNodeToggled(voters, id);
      phases.push({ kind: old.includes(id) ? 'remove' : 'add', ids: [id], voters: [voters] });
      const waiting = joining.filter((one) => members.learners.includes(one));
      if (i === 0)
        next = { voters, learners: withoutNodes([...target.learners, ...waiting], voters) };
    }
  }
  const unresponsiveIn = ({ kind, ids, voters }: MembershipPlanPhase) => {
    const setsWithoutQuorum = voters.filter((set) => !hasQuorum([set], responsive));
    return withoutNodes(
      [...new Set([...setsWithoutQuorum.flat(), ...(kind === 'copy' ? ids : [])])],
      responsive,
    );
  };
  const stuck = phases
    .map((phase, at) => ({ at, silent: unresponsiveIn(phase) }))
    .find(({ silent }) => silent.length > 0);
  const sets = phases.flatMap(({ voters }) => voters);
  const vital = responsive.filter(
    (id) => id !== leader.id && !hasQuorum(sets, withoutNodes(responsive, [id])),
  );
  return { phases, next, stuck: stuck ?? null, vital };
}
