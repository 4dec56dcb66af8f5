import { act, begin, next, type Moment } from '../../src/core/history/moment.js';
import type { Mark, Timeline } from '../../src/core/history/timeline.js';
import { MARKS, type MarkKind } from '../../src/core/history/fact-traits.js';
import type { Command } from '../../src/core/simulation/command.js';
import { leaderOf, nextEventAt } from '../../src/core/simulation/world.js';

/** Plays events until a condition holds; throws if it never does. */
export function until(moment: Moment, holds: (moment: Moment) => boolean): Moment {
  let at = moment;
  for (let events = 0; events < 2000; events++) {
    if (holds(at)) return at;
    at = next(at);
  }
  throw new Error('not within 2000 events');
}

/** The moment after the first election of this run. */
export function led(): Moment {
  return until(begin({ seed: 1 }), ({ world }) => leaderOf(world) !== null);
}

/** Plays all events of the next `ms` milliseconds. */
export function pass(moment: Moment, ms: number): Moment {
  const time = moment.world.time + ms;
  return until(moment, ({ world }) => nextEventAt(world) > time);
}

/** Carries out a user's command now. */
export function command(moment: Moment, command: Command): Moment {
  return act(moment, { at: moment.world.time, command });
}

/** The marks of one kind on a timeline. */
export function marksOf({ marks }: Timeline, kind: MarkKind): readonly Mark[] {
  return [...(marks[MARKS.indexOf(kind)] ?? [])];
}
