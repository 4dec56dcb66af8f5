import type { Moment } from '../../core/history/moment.js';
import { Replay } from '../../core/history/replay.js';
import type { Fact } from '../../core/simulation/facts.js';
import { countedIn, holds } from './claim.js';
import type { Part } from './document.js';
import type { Until } from './steps.js';

/** The start, action and end of a step, in events since the run began. */
export interface Stretch {
  readonly begins: number;
  /** The event of the learner's action; null if there is none. */
  readonly acts: number | null;
  /** The event at which the result is visible. */
  readonly ends: number;
  /** The time of that event, in ms. */
  readonly at: number;
  /** A part of the step that never happens; null if all is well. */
  readonly lacks: 'do' | 'until' | null;
}

/** In simulated time. */
const LONGEST_STEP = 10_000;

/**
 * Plays a run of a lesson and finds the range of each step. Each begins at the end of the previous one. A step whose
 * end condition never holds ends after its action. Throws a RangeError if that takes too many events.
 */
export function stretchesOf({ run: data, view, from, steps }: Part): readonly Stretch[] {
  const run = Replay.of(data).run;
  const { id } = run.branches[view.branch] ?? run.branch(0);
  const facts: Fact[] = [];
  let moment = run.at(id, 0);

  function goOn(): void {
    moment = run.next(id, moment);
    facts.push(...moment.world.event.facts);
  }

  function goOnTo(time: number): void {
    while (run.nextAt(id, moment) <= time) goOn();
  }

  /** Advances until `predicate` holds. If it does not by the deadline, returns to where it was. */
  function goOnUntil(isSo: (moment: Moment) => boolean, latest: number): boolean {
    const before = moment;
    const known = facts.length;
    while (!isSo(moment)) {
      if (run.nextAt(id, moment) > latest) {
        moment = before;
        facts.length = known;
        return false;
      }
      goOn();
    }
    return true;
  }

  goOnUntil(({ world }) => world.events >= view.events, Infinity);
  goOnTo(from);
  return steps.map(({ do: deed, until }) => {
    const { events: begins, time } = moment.world;
    const latest = time + LONGEST_STEP;
    const isDone = ({ world: { event, events } }: Moment) =>
      events > begins && event.kind === 'command';
    const isActed = deed === undefined || goOnUntil(isDone, latest);
    const acts = deed === undefined || !isActed ? null : moment.world.events;
    const isThere = isActed && (until === undefined || reaches(until));
    const { events: ends, time: at } = moment.world;
    return { begins, acts, ends, at, lacks: isThere ? null : isActed ? 'until' : 'do' };

    function reaches(end: Until): boolean {
      if (!('at' in end)) {
        return goOnUntil((now) => holds(end, now, countedIn(end, facts)), latest);
      }
      goOnTo(end.at);
      return true;
    }
  });
}
