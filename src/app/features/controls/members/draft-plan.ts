import { parseKvCommand } from '../../../../core/kv/command.js';
import { displayedConfiguration } from '../../../../teaching/explain/members/displayed-configuration.js';
import {
  planMembershipChange,
  type MembershipPlan,
} from '../../../../teaching/explain/members/membership-plan.js';
import {
  withRequiredCapabilities,
  type CapabilityName,
} from '../../../../core/raft/capabilities.js';
import { newestVoterSet, type TargetMembers } from '../../../../core/raft/configuration.js';
import { createEmptyNode, type RaftNode } from '../../../../core/raft/node.js';
import type { RaftServer } from '../../../../core/server/raft-server.js';
import { findLeader, rulesOf, type World } from '../../../../core/simulation/world.js';
import {
  EMPTY_STATE_MACHINE_STATE,
  executeEntry,
} from '../../../../core/server/state-machine-state.js';
import {
  committedEntriesOf,
  type WorldWithCommitHistory,
} from '../../../../teaching/explain/entry-status.js';
import { isSameNodeSet } from '../../../../teaching/explain/members/node-sets.js';

/** A membership change that has not touched the run yet. */
export interface MembershipDraft {
  readonly kind: 'draft';
  readonly wanted: TargetMembers;
  /** The number of servers to draw, including new servers that so far exist only in the draft. */
  readonly size: number;
  /** True if new voters first join as learners, provided that the cluster supports learners. */
  readonly catchUp: boolean;
  /** True once it has turned out that one more server would change this run's past. */
  readonly changesHistory: boolean;
  /** True while one of several single-server changes is in progress. */
  readonly isRunning: boolean;
}

/** A draft that changes nothing yet. */
export function createMembershipDraft(world: World): MembershipDraft {
  const members = displayedConfiguration(world);
  return {
    kind: 'draft',
    wanted: { voters: newestVoterSet(members), learners: members.learners },
    size: world.servers.length,
    catchUp: true,
    changesHistory: false,
    isRunning: false,
  };
}

/** Stand-ins for the servers that a draft of this size adds to a run. */
export function placeholderServersForDraft(runSize: number, size: number): readonly RaftServer[] {
  return Array.from({ length: size - runSize }, (_, i) => {
    const id = `S${runSize + i + 1}`;
    const node = createEmptyNode(id, []);
    return { id, status: 'up', node, ...EMPTY_STATE_MACHINE_STATE, waiting: [], panic: null };
  });
}

/** Returns the number of servers that the run needs for a draft, ignoring new servers that the user has deselected. */
export function requiredServerCount({ servers }: World, { wanted }: MembershipDraft): number {
  const numbers = [...wanted.voters, ...wanted.learners].map((id) => Number(id.slice(1)));
  return Math.max(servers.length, ...numbers);
}

/** The capabilities that a draft needs and the cluster lacks. */
export function missingCapabilities(
  world: World,
  { wanted }: MembershipDraft,
): readonly CapabilityName[] {
  const rules = rulesOf(world);
  const keepsVoters = isSameNodeSet(newestVoterSet(displayedConfiguration(world)), wanted.voters);
  return [
    ...(keepsVoters || rules.changesVoters() !== null ? [] : (['joint-consensus'] as const)),
    ...(wanted.learners.length === 0 || rules.hasLearners() ? [] : (['learners'] as const)),
  ];
}

/** Returns the capabilities that the cluster needs for the drafted change. */
export function capabilitiesForDraft(
  world: World,
  draft: MembershipDraft,
): readonly CapabilityName[] {
  return withRequiredCapabilities([
    ...world.capabilities,
    ...missingCapabilities(world, draft),
    ...(draft.catchUp && canCatchUp(world, draft) ? (['learners'] as const) : []),
  ]);
}

/**
 * Returns whether the draft adds voters that can catch up as learners first. The user's cluster is never replaced just
 * to enable learners.
 */
export function canCatchUp(world: World, draft: MembershipDraft): boolean {
  const voters = newestVoterSet(displayedConfiguration(world));
  const addsVoter = draft.wanted.voters.some((id) => !voters.includes(id));
  return addsVoter && (rulesOf(world).hasLearners() || needsNewCluster(world, draft));
}

export const needsNewCluster = (world: World, draft: MembershipDraft): boolean =>
  draft.changesHistory || missingCapabilities(world, draft).length > 0;

export function runningLeader(world: World): RaftNode | null {
  const leader = findLeader(world);
  return leader?.status === 'up' ? leader.node : null;
}

const MAX_REPEATED_WRITES = 100;

/**
 * Returns the commands that copy this cluster's data to a new cluster. Normally these are the committed requests. If
 * the log is too long or has sessions, there is one SET for each key instead. Returns null if there are also too many
 * keys.
 */
export function commandsToCopyClusterData(
  moment: WorldWithCommitHistory,
): readonly string[] | null {
  const entries = committedEntriesOf(moment).filter(({ command }) => parseKvCommand(command).ok);
  // Requests with sessions are not replayed, because without their serial numbers, duplicates would be executed.
  if (
    entries.length <= MAX_REPEATED_WRITES &&
    entries.every(({ session }) => session === undefined)
  )
    return entries.map(({ command }) => command);
  const rules = rulesOf(moment.world);
  const { machine } = entries.reduce(
    (state, entry, i) => executeEntry(state, entry, i + 1, rules),
    EMPTY_STATE_MACHINE_STATE,
  );
  const commands = Object.entries(machine.toRecord()).map(
    ([key, value]) => `SET ${key} = ${value}`,
  );
  return commands.length <= MAX_REPEATED_WRITES ? commands : null;
}

/**
 * Plans the steps of a drafted change, as if the run already had the servers and capabilities that the draft needs.
 * Returns null if no leader is running.
 */
export function planMembershipDraft(world: World, draft: MembershipDraft): MembershipPlan | null {
  const leader = runningLeader(world);
  const servers = [
    ...world.servers,
    ...placeholderServersForDraft(world.servers.length, draft.size),
  ];
  const prepared = { ...world, servers, capabilities: capabilitiesForDraft(world, draft) };
  const method = rulesOf(world).changesVoters() ?? 'joint';
  return leader && planMembershipChange(prepared, leader, draft.wanted, method, draft.catchUp);
}
