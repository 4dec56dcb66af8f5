import { CURRENT_LEADER_ALIAS, type TimedCommand } from '../../../core/simulation/command.js';
import type { Origin } from '../../../core/simulation/world.js';

const request = (at: number, command: string): TimedCommand => ({
  at,
  command: { do: 'request', to: CURRENT_LEADER_ALIAS, command },
});

/**
 * The run with which the page opens: an early election, two requests, then heartbeats. With most seeds, a crash of the
 * leader soon leads to a split vote. This one keeps the followers' timers apart for the first 4,400 ms, over a minute of playing.
 */
export const DEFAULT_RUN_ORIGIN: Origin = {
  seed: 138_035,
  nodes: 3,
  agenda: [request(420, 'SET x = 1'), request(860, 'SET y = 2')],
};

/** The run for newcomers, whose one write follows the election at once. Embeds and scripts rely on the times above. */
export const GREETING_RUN_ORIGIN: Origin = {
  ...DEFAULT_RUN_ORIGIN,
  agenda: [request(214, 'SET x = 1')],
};

/** Newcomers join their run at this time. With the quiet period skipped, the first timeout is about a second away. */
export const GREETING_TIME_MS = 70;
