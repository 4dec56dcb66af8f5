import { CURRENT_LEADER_ALIAS, type TimedCommand } from '../../../core/simulation/command.js';
import type { Origin } from '../../../core/simulation/world.js';

const request = (at: number, command: string): TimedCommand => ({
  at,
  command: { do: 'request', to: CURRENT_LEADER_ALIAS, command },
});

/**
 * The run with which the page opens: an early election, two requests, then heartbeats. With most seeds, crashing the
 * leader soon leads to a split vote. This seed avoids that by keeping the followers' timers apart for the first 4,400
 * ms, which is over a minute of playback.
 */
export const DEFAULT_RUN_ORIGIN: Origin = {
  seed: 138_035,
  nodes: 3,
  agenda: [request(420, 'SET x = 1'), request(860, 'SET y = 2')],
};

/**
 * The run for a first visit, in which a single write directly follows the election. It is separate from
 * `DEFAULT_RUN_ORIGIN`, because embeds and scripts rely on that run's timing.
 */
export const GREETING_RUN_ORIGIN: Origin = {
  ...DEFAULT_RUN_ORIGIN,
  agenda: [request(214, 'SET x = 1')],
};

/**
 * The simulated time at which playback starts on a first visit. The first election timeout then follows after about one
 * real second.
 */
export const GREETING_TIME_MS = 70;
