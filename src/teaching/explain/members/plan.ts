import {
  newVoters,
  type Members,
  type NodeId,
  type Voters,
} from '../../../core/raft/configuration.js';
import { configurationOf, type RaftNode } from '../../../core/raft/node.js';
import { hasQuorum } from '../../../core/raft/quorum.js';
import { linkName, rulesOf, type World } from '../../../core/simulation/world.js';
import { isSameSet, without, type Ids } from './change.js';

export type Way = 'joint' | 'single';

/** One configuration entry of a planned change, the servers that it is about, and the sets that must commit it. */
export interface Phase {
  readonly kind: 'copy' | 'learners' | 'joint' | 'new' | 'add' | 'remove';
  readonly ids: Ids;
  readonly voters: Voters;
}

export interface Plan {
  readonly phases: readonly Phase[];
  /** The members to request now. With single-server changes, that is only the first step. */
  readonly next: Members;
  /** The first phase that would not end, by its position, with the servers that it waits for; null if there is none. */
  readonly stuck: { readonly at: number; readonly silent: Ids } | null;
  /** Followers without which one of the majorities would be missing. */
  readonly vital: Ids;
}

/** The servers that can reply to a node now, with the node itself. */
export function answering({ servers, cuts }: World, to: NodeId): Ids {
  return servers
    .filter(
      ({ id, status }) =>
        status === 'up' && !cuts.includes(linkName(id, to)) && !cuts.includes(linkName(to, id)),
    )
    .map(({ id }) => id);
}

export const toggled = (ids: Ids, id: NodeId): Ids =>
  ids.includes(id) ? without(ids, [id]) : [...ids, id].toSorted();

/** The phases in which a leader reaches the target members, if no server or link changes meanwhile. */
export function planOf(
  world: World,
  leader: RaftNode,
  wanted: Members,
  way: Way,
  catchUp: boolean,
): Plan {
  const rules = rulesOf(world, leader.id);
  const members = configurationOf(leader);
  const old = newVoters(members);
  const heard = answering(world, leader.id);
  const [leaving, joining] = [without(old, wanted.voters), without(wanted.voters, old)];
  const changed = [...leaving, ...joining];
  const phases: Phase[] = [];
  const copy = (ids: Ids, voters: Ids) => {
    if (ids.length === 0 || !catchUp || !rules.hasLearners()) return;
    // Servers that are learners already need no entry for that.
    phases.push({
      kind: 'copy',
      ids,
      voters: without(ids, members.learners).length > 0 ? [voters] : [],
    });
  };
  let next = wanted;
  if (changed.length === 0) {
    if (!isSameSet(members.learners, wanted.learners))
      phases.push({ kind: 'learners', ids: [], voters: [old] });
  } else if (way === 'joint') {
    copy(joining, old);
    if (rules.needsJoint(changed.length))
      phases.push({ kind: 'joint', ids: [], voters: [old, wanted.voters] });
    phases.push({ kind: 'new', ids: [], voters: [wanted.voters] });
  } else {
    // A silent voter only enlarges the majority, and one that replies helps to reach it. The leader goes last.
    const turnOf = (id: NodeId) =>
      joining.includes(id)
        ? heard.includes(id)
          ? 1
          : 2
        : id === leader.id
          ? 4
          : heard.includes(id)
            ? 3
            : 0;
    let voters = old;
    for (const [i, id] of changed.toSorted((a, b) => turnOf(a) - turnOf(b)).entries()) {
      copy(without([id], old), voters);
      voters = toggled(voters, id);
      phases.push({ kind: old.includes(id) ? 'remove' : 'add', ids: [id], voters: [voters] });
      const waiting = joining.filter((one) => members.learners.includes(one));
      if (i === 0) next = { voters, learners: without([...wanted.learners, ...waiting], voters) };
    }
  }
  const silentIn = ({ kind, ids, voters }: Phase) => {
    const short = voters.filter((set) => !hasQuorum([set], heard));
    return without([...new Set([...short.flat(), ...(kind === 'copy' ? ids : [])])], heard);
  };
  const stuck = phases
    .map((phase, at) => ({ at, silent: silentIn(phase) }))
    .find(({ silent }) => silent.length > 0);
  const sets = phases.flatMap(({ voters }) => voters);
  const vital = heard.filter((id) => id !== leader.id && !hasQuorum(sets, without(heard, [id])));
  return { phases, next, stuck: stuck ?? null, vital };
}
