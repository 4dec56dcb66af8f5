import type { StoryEventKind } from '../../core/history/fact-traits.js';
import type { Run } from '../../core/history/run.js';
import { expectationDeadline } from '../scenarios/expectation.js';
import { loadScenario } from '../scenarios/load-scenario.js';
import type { RunDescription, ScenarioDocument } from '../scenarios/scenario-document.js';
import { hasChallengeGoal } from '../scenarios/scenario-names.js';
import { mainEventsOf } from './main-events.js';
import {
  toLetteredStops,
  type ScenarioOutline,
  type StoryEvent,
  type StoryStop,
} from './story-items.js';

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
  const { runDescription } = saved;
  if (runDescription === undefined) return null;
  if (runDescription.lesson !== undefined || hasChallengeGoal(runDescription) || run.isRecorded)
    return runDescription;
  const outline = outlineOf(libraryScenarioOf(saved) ?? saved, saved, run);
  return outline === null ? runDescription : { ...runDescription, outline };
}

/** The library's scenario, if the document names it, has the same starting point, and has no stops of its own. */
function libraryScenarioOf({ runDescription, run }: ScenarioDocument): ScenarioDocument | null {
  if (runDescription?.name == null || (runDescription.stops ?? runDescription.end) !== undefined)
    return null;
  const scenario = loadScenario(runDescription.name);
  return JSON.stringify(scenario.run.origin) === JSON.stringify(run.origin) ? scenario : null;
}

function outlineOf(
  scenario: ScenarioDocument,
  saved: ScenarioDocument,
  run: Run,
): ScenarioOutline | null {
  const { from = 0, runDescription } = scenario;
  const { stops: written, end, marks } = runDescription ?? {};
  const isFromLibrary = scenario !== saved;
  // Use branch 0 if the author wrote the stops, because their text describes that branch. A visitor's action always
  // starts a new branch.
  const isFirstBranch = isFromLibrary || (written ?? end) !== undefined;
  const { id, actions } = run.branches[isFirstBranch ? 0 : saved.view.branch] ?? run.branch(0);
  const script = isFromLibrary ? [] : actions;
  const named = written ?? (marks && toLetteredStops(marks).filter(({ at }) => at >= from));
  const commandTimes = [...(run.origin.agenda ?? []), ...script.map(({ timed }) => timed)];
  const lastAt = [...commandTimes, ...(named ?? [])].reduce((a, { at }) => Math.max(a, at), from);
  const endAt = end?.at ?? defaultEndTime(scenario, run, lastAt);
  const between = named?.filter(({ at }) => at < endAt) ?? chooseStops(run, id, from, endAt);
  return between && { script, stops: numberStops(from, between, { ...end, at: endAt }) };
}

type UnnumberedStop = Omit<StoryStop, 'kind' | 'number' | 'place'>;

/** Numbers the stops and the end, and prepends a start at `from` ms unless a stop is already there. */
export function numberStops(
  from: number,
  between: readonly UnnumberedStop[],
  end: UnnumberedStop,
): readonly StoryStop[] {
  const stops: readonly Omit<StoryStop, 'kind' | 'number'>[] = [
    ...between.map((stop) => ({ ...stop, place: 'between' as const })),
    { ...end, place: 'end' },
  ];
  const start: StoryStop = { kind: 'stop', place: 'start', number: 0, at: from };
  return [
    ...(stops[0]?.at === from ? [] : [start]),
    ...stops.map((stop, i): StoryStop => ({ ...stop, kind: 'stop', number: i + 1 })),
  ];
}

/** Returns the end time of a scenario that specifies none. `lastAt` is the time of its last command or stop, in ms. */
function defaultEndTime({ runDescription }: ScenarioDocument, run: Run, lastAt: number): number {
  const deadlines = (runDescription?.expect ?? [])
    .filter((expectation) => !('never' in expectation))
    .map(expectationDeadline);
  const lastDeadline = Math.max(0, ...deadlines);
  const [, timeout] = run.at(0, 0).world.settings.electionTimeout;
  return lastDeadline > lastAt ? lastDeadline : lastAt + TIMEOUTS_AFTER_LAST_COMMAND * timeout;
}

/** The most important main events between two times, at most one in each ms. Null if the run is too long. */
function chooseStops(
  run: Run,
  branchId: number,
  from: number,
  to: number,
): readonly Pick<StoryStop, 'at' | 'event'>[] | null {
  let moment = run.atTime(branchId, from);
  for (let count = 0; run.nextAt(branchId, moment) < to; count++) {
    if (count === MAX_EVENTS_SEARCHED) return null;
    moment = run.peek(branchId, moment);
  }
  const events = mainEventsOf(moment.feed).items.filter(({ at }) => at > from);
  const chosen = new Map<number, StoryEvent>();
  for (const kinds of KINDS_BY_IMPORTANCE) {
    const free = events.filter(({ kind, at }) => kinds.includes(kind) && !chosen.has(at));
    for (const event of pickEvenly(free, MAX_CHOSEN_STOPS - chosen.size))
      chosen.set(event.at, event);
  }
  return [...chosen].map(([at, event]) => ({ at, event })).toSorted((a, b) => a.at - b.at);
}

/** At most `count` items at equal distances. The last item is among them. */
function pickEvenly<T>(items: readonly T[], count: number): readonly T[] {
  const pickedAmong = (first: number) => Math.floor((first * count) / items.length);
  return items.filter((_, i) => pickedAmong(i + 1) > pickedAmong(i));
}
