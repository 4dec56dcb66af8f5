import { CURRENT_LEADER_ALIAS, type TimedCommand } from '../../core/simulation/command.js';
import type { Origin } from '../../core/simulation/world.js';

const request = (at: number, command: string): TimedCommand => ({
  at,
  command: { do: 'request', to: CURRENT_LEADER_ALIAS, command },
});

/** The run with which the page opens: an early election, then heartbeats and an occasional request. */
export const DEFAULT_RUN_ORIGIN: Origin = {
  seed: 1,
  nodes: 3,
  agenda: [request(420, 'SET x = 1'), request(860, 'SET y = 2'), request(1320, 'SET x = 3')],
};

/**
 * Newcomers join the default run at this time: the leader has just sent a client's second request to its followers, and
 * the client is waiting.
 */
export const GREETING_TIME_MS = 862;
