import type { Moment } from '../../core/history/moment.js';
import { SavedRunReplayer } from '../../core/history/saved-run-replayer.js';
import type { Fact } from '../../core/simulation/facts.js';
import { countFactsForClaim, claimHolds } from './claim.js';
import type { LessonPart } from './scenario-document.js';
import type { StepEndCondition } from './lesson-steps.js';

/** The start, action and end of a step, in events since the run began. */
export interface LessonStepRange {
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
const MAX_STEP_DURATION_MS = 10_000;

/**
 * Plays a run of a lesson and finds the range of each step. Each begins at the end of the previous one. A step whose
 * end condition never holds ends after its action. Throws a RangeError if that takes too many events.
 */
export function computeStepRanges({
  run: data,
  view,
  from,
  steps,
}: LessonPart): readonly LessonStepRange[] {
  const run = SavedRunReplayer.of(data).run;
  const { id } = run.branches[view.branch] ?? run.branch(0);
  const facts: Fact[] = [];
  let moment = run.at(id, 0);

  function advanceOneEvent(): void {
    moment = run.next(id, moment);
    facts.push(...moment.world.event.facts);
  }

  function advanceToTime(time: number): void {
    while (run.nextAt(id, moment) <= time) advanceOneEvent();
  }

  /** Advances until `predicate` holds. If it does not by the deadline, returns to where it was. */
  function advanceUntil(predicate: (moment: Moment) => boolean, deadline: number): boolean {
    const before = moment;
    const factCount = facts.length;
    while (!predicate(moment)) {
      if (run.nextAt(id, moment) > deadline) {
        moment = before;
        facts.length = factCount;
        return false;
      }
      advanceOneEvent();
    }
    return true;
  }

  function advanceToEnd(end: StepEndCondition, deadline: number): boolean {
    if (!('at' in end))
      return advanceUntil((now) => claimHolds(end, now, countFactsForClaim(end, facts)), deadline);
    advanceToTime(end.at);
    return true;
  }

  advanceUntil(({ world }) => world.events >= view.events, Infinity);
  advanceToTime(from);
  return steps.map(({ do: action, until }) => {
    const { events: begins, time } = moment.world;
    const deadline = time + MAX_STEP_DURATION_MS;
    const isActionEvent = ({ world: { event, events } }: Moment) =>
      events > begins && event.kind === 'command';
    if (action !== undefined && !advanceUntil(isActionEvent, deadline))
      return { begins, acts: null, ends: begins, at: time, lacks: 'do' };
    const acts = action === undefined ? null : moment.world.events;
    const hasEnded = until === undefined || advanceToEnd(until, deadline);
    const { events: ends, time: at } = moment.world;
    return { begins, acts, ends, at, lacks: hasEnded ? null : 'until' };
  });
}
