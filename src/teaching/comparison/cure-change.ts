import { withRequiredCapabilities } from '../../core/raft/capabilities.js';
import { SETTING_LIMITS } from '../../core/simulation/settings.js';
import { latencyOf, type SetupChange, type World } from '../../core/simulation/world.js';
import type { CycleCure } from '../episodes/cycle-cure.js';

/** A longer timeout covers this many heartbeats or round trips, so that losing one starts no election. */
const TRIES_PER_TIMEOUT = 3;
const TIMEOUT_STEP_MS = 50;

/** Returns the change of setup that a cure stands for. Returns null if the cluster has it already, or cannot have it. */
export function changeForCure(cure: CycleCure, world: World): SetupChange | null {
  if (cure === 'pre-vote')
    return { capabilities: withRequiredCapabilities([...world.capabilities, cure]) };
  const { electionTimeout, heartbeatInterval } = world.settings;
  const [min, max] = electionTimeout;
  const ids = world.servers.map(({ id }) => id);
  const roundTrip = 2 * Math.max(...ids.flatMap((a) => ids.map((b) => latencyOf(world, a, b)[1])));
  const fastestClock = Math.max(1, ...Object.values(world.oddities.clocks));
  const needed = fastestClock * TRIES_PER_TIMEOUT * Math.max(heartbeatInterval, roundTrip);
  const longer = TIMEOUT_STEP_MS * Math.ceil(Math.max(2 * min, needed) / TIMEOUT_STEP_MS);
  const shortest = cure === 'split-vote' ? min : longer;
  const isPossible = 2 * shortest <= SETTING_LIMITS.electionTimeout[1];
  return isPossible && (shortest > min || 2 * shortest > max)
    ? { settings: { electionTimeout: [shortest, Math.max(max, 2 * shortest)] } }
    : null;
}
