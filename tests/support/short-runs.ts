import {
  createFirstMoment,
  momentAfterCommand,
  nextMoment,
  type Moment,
} from '../../src/core/history/moment.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { nextEventAt, type Origin } from '../../src/core/simulation/world.js';

/** A user's command, or a number of ms that pass. */
export type Move = SimulationCommand | number;

export const timeOut = (node: string): SimulationCommand => ({ do: 'time-out', node });
export const setTimer = (node: string, ms: number): SimulationCommand => ({
  do: 'set-timer',
  node,
  ms,
});
export const crash = (node: string): SimulationCommand => ({ do: 'kill', node });
export const restart = (node: string): SimulationCommand => ({ do: 'restart', node });
export const isolate = (...nodes: string[]): SimulationCommand => ({
  do: 'partition',
  groups: [nodes],
});
export const cutOneWay = (from: string, to: string): SimulationCommand => ({ do: 'cut', from, to });
export const heal: SimulationCommand = { do: 'heal-all' };
export const write = (value: number, to = 'leader'): SimulationCommand => ({
  do: 'request',
  to,
  command: `SET x = ${value}`,
});

/** Plays moves in a new cluster. Each message takes 10 ms, and no election starts by itself for five seconds. */
export function playMoves(moves: readonly Move[], origin: Partial<Origin> = {}): Moment {
  const settings = {
    latency: [10, 10],
    electionTimeout: [5000, 9000],
    ...origin.settings,
  } as const;
  let moment = createFirstMoment({ seed: 1, ...origin, settings });
  let now = 0;
  for (const move of moves) {
    if (typeof move === 'number') {
      now += move;
      while (nextEventAt(moment.world) <= now) moment = nextMoment(moment);
    } else moment = momentAfterCommand(moment, { at: now, command: move });
  }
  return moment;
}

/** Like `playMoves`, but the moves begin at 50 ms, when S1 leads term 1. Its next heartbeat is at 120 ms. */
export const playWithLeader = (moves: readonly Move[], origin?: Partial<Origin>): Moment =>
  playMoves([timeOut('S1'), 50, ...moves], origin);
