import type { SimulationCommand } from '../../../../core/simulation/command.js';
import { findLeader, type World } from '../../../../core/simulation/world.js';

/** The servers whose election timers run. */
export const serversWithElectionTimers = ({ servers }: World): readonly string[] =>
  servers
    .filter(({ status, node }) => status === 'up' && node.electionTimer !== null)
    .map(({ id }) => id);

/**
 * Returns commands that make all election timers expire together. Before the first election, their deadlines are only
 * aligned, so that the user sees them run out. Later they expire immediately, before a message can reset them.
 */
export function commandsToTimeOutAll(world: World): readonly SimulationCommand[] {
  return world.servers.some(({ node }) => node.currentTerm > 0)
    ? serversWithElectionTimers(world).map((node) => ({ do: 'time-out', node }))
    : [{ do: 'meet' }];
}

/**
 * Returns true if the leader's vote alone gives a candidate a majority. The leader has no election timer, so it can
 * still vote when all other servers time out together.
 */
export const leaderVoteGivesMajority = (world: World): boolean =>
  findLeader(world)?.status === 'up' && world.servers.length <= 3;
