import type { SimulationCommand } from '../../../../core/simulation/command.js';
import { isInFlight } from '../../../../core/simulation/exchange.js';
import { findLeader, type World } from '../../../../core/simulation/world.js';

/** The servers whose election timers run. */
export const serversWithElectionTimers = ({ servers }: World): readonly string[] =>
  servers
    .filter(({ status, node }) => status === 'up' && node.electionTimer !== null)
    .map(({ id }) => id);

/**
 * Returns commands that make all election timers expire together. They expire immediately if a message could reset them
 * first. Otherwise their deadlines are only aligned.
 */
export function commandsToTimeOutAll(world: World): readonly SimulationCommand[] {
  const mayBeReset = findLeader(world) !== null || world.exchanges.some(isInFlight);
  return mayBeReset
    ? serversWithElectionTimers(world).map((node) => ({ do: 'time-out', node }))
    : [{ do: 'meet' }];
}

/**
 * Returns true if the leader's vote alone gives a candidate a majority. The leader has no election timer, so it can
 * still vote when all other servers time out together.
 */
export const leaderVoteGivesMajority = (world: World): boolean =>
  findLeader(world)?.status === 'up' && world.servers.length <= 3;
