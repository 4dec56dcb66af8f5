import {
  momentAfterCommand,
  createFirstMoment,
  nextMoment,
  type Moment,
} from '../../src/core/history/moment.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { findLeader, nextEventAt } from '../../src/core/simulation/world.js';

/** Plays events until a condition holds; throws if it never does. */
export function playUntil(moment: Moment, condition: (moment: Moment) => boolean): Moment {
  let at = moment;
  for (let events = 0; events < 2000; events++) {
    if (condition(at)) return at;
    at = nextMoment(at);
  }
  throw new Error('not within 2000 events');
}

/** The moment after the first election of this run. */
export function firstLeaderMoment(): Moment {
  return playUntil(createFirstMoment({ seed: 1 }), ({ world }) => findLeader(world) !== null);
}

/** Plays all events of the next `ms` milliseconds. */
export function playFor(moment: Moment, ms: number): Moment {
  const time = moment.world.time + ms;
  return playUntil(moment, ({ world }) => nextEventAt(world) > time);
}

/** Carries out a user's command now. */
export function applyUserCommand(moment: Moment, command: SimulationCommand): Moment {
  return momentAfterCommand(moment, { at: moment.world.time, command });
}
