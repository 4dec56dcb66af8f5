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
export const slowLink = (from: string, to: string, ms: number): SimulationCommand => ({
  do: 'set-latency',
  from,
  to,
  ms,
});
export const setClock = (node: string, rate: number): SimulationCommand => ({
  do: 'clock',
  node,
  rate,
});
export const lose = (share: number): SimulationCommand => ({
  do: 'configure',
  settings: { loss: share },
});
export const heal: SimulationCommand = { do: 'heal-all' };
export const write = (value: number, to = 'leader'): SimulationCommand => ({
  do: 'request',
  to,
  command: `SET x = ${value}`,
});

/** The origin of a run in which election timers also run out by themselves. */
export const USUAL_TIMEOUTS = { settings: { electionTimeout: [150, 300] } } as const;

/** Plays moves in a new cluster. Each message takes 10 ms, and no election starts by itself for five seconds. */
export const playMoves = (moves: readonly Move[], origin?: Partial<Origin>): Moment =>
  [...momentsOfMoves(moves, origin)].at(-1)!;

/** Like `playMoves`, but yields every moment. */
export function* momentsOfMoves(
  moves: readonly Move[],
  origin: Partial<Origin> = {},
): Generator<Moment> {
  const settings = {
    latency: [10, 10],
    electionTimeout: [5000, 9000],
    ...origin.settings,
  } as const;
  let moment = createFirstMoment({ seed: 1, ...origin, settings });
  let now = 0;
  yield moment;
  for (const move of moves) {
    if (typeof move === 'number') {
      now += move;
      while (nextEventAt(moment.world) <= now) yield (moment = nextMoment(moment));
    } else yield (moment = momentAfterCommand(moment, { at: now, command: move }));
  }
}

/** Like `playMoves`, but the moves begin at 50 ms, when S1 leads term 1. Its next heartbeat is at 120 ms. */
export const playWithLeader = (moves: readonly Move[], origin?: Partial<Origin>): Moment =>
  playMoves([timeOut('S1'), 50, ...moves], origin);
