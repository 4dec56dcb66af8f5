import { toComparableJson } from '../../core/history/run-file-json.js';
import { factTrait, type StoryEventKind } from '../../core/history/fact-traits.js';
import type { Moment } from '../../core/history/moment.js';
import { recentFacts } from '../explain/recent-facts.js';
import { axisOf } from '../../core/history/run-axis.js';
import { compareRunPoints, isNextEventPast, type RunPoint } from '../../core/history/run-point.js';
import { scenarioStartOf } from '../scenarios/scenario-start.js';
import type { Run } from '../../core/history/run.js';
import { expectationDeadline } from '../scenarios/expectation.js';
import { loadScenario } from '../scenarios/load-scenario.js';
import { findSettleTimeAfter } from '../scenarios/outcome-time.js';
import type { RunDescription } from '../scenarios/run-description.js';
import type { ScenarioDocument } from '../scenarios/scenario-document.js';
import { hasChallengeGoal } from '../scenarios/challenge-names.js';
import { mainEventsOf, type MainEvents } from './main-events.js';
import {
  storyEventOf,
  toLetteredStops,
  type ScenarioOutline,
  type StoryStop,
} from '../scenarios/story-items.js';

/**
 * The maximum number of events to simulate when choosing stops automatically. A longer scenario gets no outline unless
 * its author wrote the stops and the end.
 */
const MAX_EVENTS_SEARCHED = 5000;
const MAX_CHOSEN_STOPS = 5;
/**
 * By default, a scenario ends this many maximum election timeouts after its last command. An expectation with a later
 * deadline than that command sets the end instead.
 */
const TIMEOUTS_AFTER_LAST_COMMAND = 2;

/** Kinds of events to use as automatic stops, grouped by descending priority. */
const KINDS_BY_IMPORTANCE: readonly (readonly StoryEventKind[])[] = [
  ['crash', 'unreachable', 'cut', 'elected'],
  ['restart', 'heal', 'commit', 'snapshot'],
  ['step-down', 'freeze', 'resume', 'other', 'request', 'election'],
];

/** Returns a document's run description, adding an outline unless it is a lesson, challenge or recording. */
export function descriptionWithOutline(saved: ScenarioDocument, run: Run): RunDescription | null {
  if (saved.runDescription === undefined) return null;
  const runDescription: RunDescription = isChangedCopy(saved)
    ? { ...saved.runDescription, isChangedCopy: true }
    : saved.runDescription;
  if (runDescription.lesson !== undefined || hasChallengeGoal(runDescription) || run.isRecorded)
    return runDescription;
  const outline = outlineOf(libraryScenarioOf(saved) ?? saved, saved, run);
  return outline === null ? runDescription : { ...runDescription, outline };
}

/** Returns whether a document names a built-in scenario, but starts differently or describes the run itself. */
function isChangedCopy(saved: ScenarioDocument): boolean {
  const { name = null, ...fields } = saved.runDescription ?? {};
  const hasOwnFields = Object.values(fields).some((value) => value !== null);
  return name !== null && (hasOwnFields || libraryScenarioOf(saved) === null);
}

/** The library's scenario, if the document names it, has the same starting point, and has no stops of its own. */
function libraryScenarioOf({ runDescription, run }: ScenarioDocument): ScenarioDocument | null {
  if (runDescription?.name == null || (runDescription.stops ?? runDescription.end) !== undefined)
    return null;
  const scenario = loadScenario(runDescription.name);
  return toComparableJson(scenario.run.origin) === toComparableJson(run.origin) ? scenario : null;
}

function outlineOf(
  scenario: ScenarioDocument,
  saved: ScenarioDocument,
  run: Run,
): ScenarioOutline | null {
  const { from = 0, fromEvents, runDescription } = scenario;
  const { stops: written, end, marks, startPicture } = runDescription ?? {};
  const isFromLibrary = scenario !== saved;
  // Use branch 0 if the author wrote the stops, because their text describes that branch. A visitor's action always
  // starts a new branch.
  const isFirstBranch = isFromLibrary || (written ?? end) !== undefined;
  const { id, actions, tip } = run.branches[isFirstBranch ? 0 : saved.view.branch] ?? run.branch(0);
  const script = isFromLibrary ? [] : actions;
  const start = scenarioStartOf(scenario, script);
  const named =
    written ??
    (marks && toLetteredStops(marks).filter((mark) => compareRunPoints(mark, start) >= 0));
  const commandTimes = [...(run.origin.agenda ?? []), ...script.map(({ timed }) => timed)];
  const lastAt = [...commandTimes, ...(named ?? [])].reduce((a, { at }) => Math.max(a, at), from);
  // A set timer can take effect long after its command.
  const awaitsTimers =
    end === undefined && commandTimes.some(({ command }) => command.do === 'set-timer');
  const activeUntil = awaitsTimers ? findSettleTimeAfter(run, id, run.at(id, 0), lastAt) : lastAt;
  const last = end ?? { at: defaultEndTime(scenario, run, activeUntil) };
  const between =
    (end && written) ??
    named?.filter((stop) => compareRunPoints(stop, last) < 0) ??
    chooseStops(run, id, start, last);
  const recordedUntil = script.length > 0 ? tip.world.time : 0;
  if (between === null) return null;
  const stops = withNamingEvents(
    numberStops({ ...start, ...(startPicture && { picture: startPicture }) }, between, last),
    run,
    id,
  ).map(withOriginalText);
  return { script, recordedUntil, fromEvents, stops };
}

/** Remembers a stop's text, or that it had none, so that typing over it leaves the picture as it is. */
function withOriginalText(stop: StoryStop): StoryStop {
  const { title, why = '', explains } = stop;
  if (explains || stop.place === 'start') return stop;
  return { original: title === undefined ? {} : { title, why }, ...stop };
}

/** Gives each stop without a name its latest event, unless the stop is far beyond the recorded run. */
function withNamingEvents(stops: readonly StoryStop[], run: Run, id: number): readonly StoryStop[] {
  const { tip } = run.branch(id);
  let ahead = tip;
  let mainEvents: MainEvents | undefined;
  return stops.map((stop) => {
    const needsEvent = stop.place === 'between' || stop.explains !== undefined;
    if (!needsEvent || stop.name || stop.event) return stop;
    let moment = stop.at > tip.world.time ? ahead : momentBeforeTime(run, id, stop.at);
    while (!isNextEventPast(stop, moment.world, run.nextAt(id, moment))) {
      if (moment.world.events > tip.world.events + MAX_EVENTS_SEARCHED) return stop;
      moment = run.peek(id, moment);
      if (moment.world.events > ahead.world.events) ahead = moment;
    }
    if (stop.explains) return { ...stop, ...namingEventAt(moment) };
    mainEvents = mainEventsOf(moment.feed, mainEvents);
    const events = mainEvents.items.filter(({ at }) => at === stop.at);
    const [event] = KINDS_BY_IMPORTANCE.flatMap(
      (kinds) => events.findLast(({ kind }) => kinds.includes(kind)) ?? [],
    );
    return { ...stop, ...(event && { event }) };
  });
}

/** Returns the last recorded moment before a time in ms, or the run's first moment. */
export const momentBeforeTime = (run: Run, id: number, time: number): Moment =>
  time < 1 ? run.at(id, 0) : run.atTime(id, time - 1);

/** Returns the event after which a stop at this moment is named. */
export function namingEventAt(moment: Moment): Pick<StoryStop, 'event'> {
  const facts = [...recentFacts(moment, moment.world.events - 1)];
  const main = facts.findLast(({ fact }) => factTrait(fact, 'story') !== null) ?? facts[0];
  return main === undefined ? {} : { event: storyEventOf(main) };
}

type UnnumberedStop = Omit<StoryStop, 'kind' | 'number' | 'place'>;

/** Numbers the stops and the end, and prepends a start at `from` unless a stop is already there. */
export function numberStops(
  from: UnnumberedStop,
  between: readonly UnnumberedStop[],
  end: UnnumberedStop,
): readonly StoryStop[] {
  const stops: readonly Omit<StoryStop, 'kind' | 'number'>[] = [
    ...between.map((stop) => ({ ...stop, place: 'between' as const })),
    { ...end, place: 'end' },
  ];
  const start: StoryStop = { kind: 'stop', place: 'start', number: 0, ...from };
  return [
    ...(compareRunPoints(stops[0]!, from) <= 0 ? [] : [start]),
    ...stops.map((stop, i): StoryStop => ({ ...stop, kind: 'stop', number: i + 1 })),
  ];
}

/** Returns the end time of a scenario that specifies none. `lastAt` is the time of its last step, in ms. */
function defaultEndTime({ runDescription }: ScenarioDocument, run: Run, lastAt: number): number {
  const deadlines = (runDescription?.expect ?? [])
    .filter((expectation) => !('never' in expectation))
    .map(expectationDeadline);
  const lastDeadline = Math.max(0, ...deadlines);
  const [, timeout] = run.at(0, 0).world.settings.electionTimeout;
  return lastDeadline > lastAt ? lastDeadline : lastAt + TIMEOUTS_AFTER_LAST_COMMAND * timeout;
}

/**
 * Returns the most important main events between two points, at most one at each position of the axis. Returns null if
 * the run is too long.
 */
function chooseStops(
  run: Run,
  branchId: number,
  from: RunPoint,
  to: RunPoint,
): readonly UnnumberedStop[] | null {
  let moment = run.atTime(branchId, from.at);
  const axis = axisOf(run.branch(branchId));
  const positionOf = ({ at, events }: RunPoint): number => axis.positionOf(at, events);
  const nextPosition = (): number =>
    axis.positionOf(run.nextAt(branchId, moment), moment.world.events + 1);
  for (let count = 0; nextPosition() < positionOf(to); count++) {
    if (count === MAX_EVENTS_SEARCHED) return null;
    moment = run.peek(branchId, moment);
  }
  const candidates = mainEventsOf(moment.feed)
    .items.map((event) => ({
      at: event.at,
      event,
      ...(axis.hasSlot(event.event) && { events: event.event }),
    }))
    .filter((stop) => positionOf(from) < positionOf(stop) && positionOf(stop) < positionOf(to));
  const chosen = new Map<number, UnnumberedStop>();
  for (const kinds of KINDS_BY_IMPORTANCE) {
    const free = candidates.filter(
      (stop) => kinds.includes(stop.event.kind) && !chosen.has(positionOf(stop)),
    );
    for (const stop of pickEvenly(free, MAX_CHOSEN_STOPS - chosen.size))
      chosen.set(positionOf(stop), stop);
  }
  return [...chosen.values()].toSorted(compareRunPoints);
}

/** At most `count` items at equal distances. The last item is among them. */
export function pickEvenly<T>(items: readonly T[], count: number): readonly T[] {
  const pickedAmong = (first: number) => Math.floor((first * count) / items.length);
  return items.filter((_, i) => pickedAmong(i + 1) > pickedAmong(i));
}
