import { weightOf } from '../../core/history/fact-priority.js';
import type { Moment } from '../../core/history/moment.js';
import { does } from '../../core/history/fact-traits.js';
import type { Fact } from '../../core/simulation/facts.js';

/** If nothing happens for this many ms, nor until an election could begin, a step stops at the next heartbeat. */
const QUIET = 2000;

/** True if a step should stop at a fact: at everything that has a sentence, except for lost and late messages. */
export function matters(fact: Fact): boolean {
  return weightOf(fact) > 0 && !does(fact, 'passes');
}

/** The number of events until the next one that matters or has a bookmark; 1 if there is none nearby. */
export function stepsOn(
  from: Moment,
  next: (moment: Moment) => Moment,
  marks: Readonly<Record<string, number>> = {},
): number {
  const end = from.world.time + QUIET + from.world.settings.electionTimeout[1];
  let moment = from;
  for (let steps = 1; ; steps++) {
    const before = moment;
    moment = next(before);
    if (moment === before || moment.world.time > end) return 1;
    const { event, time } = moment.world;
    const isMarked = time > from.world.time && Object.values(marks).includes(time);
    if (isMarked || event.facts.some(matters)) return steps;
  }
}

/** The number of the last event that matters before a moment; 0 for the start. */
export function lastBefore({ feed, world }: Moment): number {
  for (let i = feed.length; i > 0; i--) {
    const { event, fact } = feed.at(i);
    if (event < world.events && matters(fact)) return event;
  }
  return 0;
}
