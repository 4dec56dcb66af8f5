import type { Moment } from '../../core/history/moment.js';
import { axisOf } from '../../core/history/run-axis.js';
import { isNextEventPast, type RunPoint } from '../../core/history/run-point.js';
import { SavedRunReplayer } from '../../core/history/saved-run-replayer.js';
import type { CommandSource, TimedCommand } from '../../core/simulation/command.js';
import type { World } from '../../core/simulation/world.js';
import type { Fact } from '../../core/simulation/facts.js';
import { countFactsForClaim, claimHolds } from './claim.js';
import type { LessonPart } from './run-description.js';
import { endPointOfStep, type LessonStep, type StepEndCondition } from './lesson-steps.js';

/** The start, action and end of a step, in events since the run began. */
export interface LessonStepRange {
  readonly begins: number;
  /** The time of the event at which the step begins, in ms. */
  readonly beginsAt: number;
  /** The event of the learner's action; null if there is none. */
  readonly acts: number | null;
  /** The event at which the result is visible. */
  readonly ends: number;
  /** The time of that event, in ms. */
  readonly at: number;
  /**
   * What the run never reaches: the button's command (`do`) or the end condition (`until`). It is null if neither is
   * missing.
   */
  readonly lacks: 'do' | 'until' | null;
  /** The button's command, and those that follow it in the step. Empty without a button. */
  readonly commands: readonly PlayedCommand[];
}

export interface PlayedCommand extends TimedCommand {
  readonly by: CommandSource;
  readonly event: number;
  /** The number by which a step's `command` refers to this command; null for a random fault. */
  readonly number: number | null;
}

/** True if the latest event is one that a step's `command` can name. */
export const isAtUserOrScriptCommand = ({ event }: World): boolean =>
  event.kind === 'command' && event.by !== 'weather';

const namedCommandOf = (step: LessonStep): number | undefined =>
  step.do === undefined ? undefined : step.command;

/** The maximum length of a step, in simulated ms. */
const MAX_STEP_DURATION_MS = 10_000;

/**
 * Plays one run of a lesson and returns the range of events for each step. Throws a RangeError if the run has too many
 * events.
 *
 * Each step begins where the previous step ends, and stops before any command that a later step's `command` refers to.
 * A step that sets `command` includes none of the author's other recorded actions, except for events chosen by hand on
 * the way to an event that its `until` names. If a step's `until` never holds, the step ends right after its action.
 */
export function computeStepRanges({
  run: data,
  view,
  from,
  fromEvents,
  steps,
}: LessonPart): readonly LessonStepRange[] {
  const run = SavedRunReplayer.of(data).run;
  const { id, actions, tip } = run.branches[view.branch] ?? run.branch(0);
  const lastCommandTime = Math.max(tip.world.time, data.origin.agenda?.at(-1)?.at ?? 0);
  const facts: Fact[] = [];
  const played: PlayedCommand[] = [];
  let moment = run.at(id, 0);
  /** The current step must stop before this command number and before this event number. */
  let limit = { command: firstCommandNamedFrom(0), event: Infinity };

  function firstCommandNamedFrom(step: number): number {
    return Math.min(...steps.slice(step).flatMap((one) => namedCommandOf(one) ?? []));
  }

  const commandCount = (): number => played.findLast(({ number }) => number !== null)?.number ?? 0;

  /** Plays the next event. Returns false instead if it comes after `deadline` (in ms) or reaches `limit`. */
  function advanceOneEvent(deadline: number): boolean {
    if (run.nextAt(id, moment) > deadline) return false;
    const next = run.next(id, moment);
    const { event, events, time } = next.world;
    const number = isAtUserOrScriptCommand(next.world) ? commandCount() + 1 : null;
    if (number === limit.command || events === limit.event) return false;
    moment = next;
    facts.push(...event.facts);
    if (event.kind === 'command')
      played.push({ at: time, command: event.command, by: event.by, event: events, number });
    return true;
  }

  function advanceToPoint(point: RunPoint): void {
    while (!isNextEventPast(point, moment.world, run.nextAt(id, moment)))
      if (!advanceOneEvent(point.at)) return;
  }

  /** Advances until `predicate` holds. If it does not by the deadline, returns to where it was. */
  function advanceUntil(predicate: (moment: Moment) => boolean, deadline: number): boolean {
    const before = moment;
    const [factCount, playedCount] = [facts.length, played.length];
    while (!predicate(moment)) {
      if (!advanceOneEvent(deadline)) {
        moment = before;
        facts.length = factCount;
        played.length = playedCount;
        return false;
      }
    }
    return true;
  }

  function advanceToEnd(end: StepEndCondition, deadline: number): boolean {
    if (!('at' in end))
      return advanceUntil((now) => claimHolds(end, now, countFactsForClaim(end, facts)), deadline);
    advanceToPoint(end);
    return true;
  }

  /** The event of the author's first action after a number of events. */
  const nextActionEvent = (events: number, among = actions): number =>
    (among.find(({ after }) => after >= events)?.after ?? Infinity) + 1;
  const actionsByClock = actions.filter(({ after }) => !axisOf({ actions }).hasSlot(after + 1));

  while (moment.world.events < view.events && advanceOneEvent(Infinity));
  advanceToPoint({ at: from, events: fromEvents });
  return steps.map((step, i) => {
    const { events: start, time } = moment.world;
    const named = namedCommandOf(step);
    const deadline =
      (named === undefined ? time : Math.max(time, lastCommandTime)) + MAX_STEP_DURATION_MS;
    limit = { command: firstCommandNamedFrom(i + 1), event: Infinity };
    const isActionEvent = ({ world: { event, events } }: Moment) =>
      events > start &&
      event.kind === 'command' &&
      (named === undefined || played.at(-1)?.number === named);
    if (step.do !== undefined && !advanceUntil(isActionEvent, deadline))
      return {
        begins: start,
        beginsAt: time,
        acts: null,
        ends: start,
        at: time,
        lacks: 'do',
        commands: [],
      };
    const acts = step.do === undefined ? null : moment.world.events;
    // If actions left over from deleted steps come first, skip them by beginning right before this step's own action.
    const begins = acts !== null && nextActionEvent(start) < acts ? acts - 1 : start;
    const excluded = endPointOfStep(step)?.events === undefined ? actions : actionsByClock;
    if (named !== undefined) limit.event = nextActionEvent(moment.world.events, excluded);
    const hasEnded = step.until === undefined || advanceToEnd(step.until, deadline);
    const { events: ends, time: at } = moment.world;
    const commands = played.filter(({ event }) => event >= (acts ?? Infinity));
    const beginsAt = begins === start ? time : run.at(id, begins).world.time;
    return { begins, beginsAt, acts, ends, at, lacks: hasEnded ? null : 'until', commands };
  });
}
