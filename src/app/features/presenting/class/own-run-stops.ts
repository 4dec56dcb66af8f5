/* Plays a lecturer's own run until it settles, and turns the stops that `StopDraft` chooses into an outline. */
import type { Moment } from '../../../../core/history/moment.js';
import {
  compareRunPoints,
  isNextEventPast,
  type RunPoint,
} from '../../../../core/history/run-point.js';
import type { Branch } from '../../../../core/history/run-source.js';
import type { Run } from '../../../../core/history/run.js';
import { arrivalTimeOf, isInFlight } from '../../../../core/simulation/exchange.js';
import { SCENARIO_LIMITS } from '../../../../teaching/scenarios/expectation-validators.js';
import { findClusterSettleTime } from '../../../../teaching/scenarios/outcome-time.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import type { ScenarioDocument } from '../../../../teaching/scenarios/scenario-document.js';
import { scenarioStartOf } from '../../../../teaching/scenarios/scenario-start.js';
import { MAX_STOPS } from '../../../../teaching/scenarios/scenario-stops.js';
import type { ScenarioOutline } from '../../../../teaching/scenarios/story-items.js';
import { withFinalTallies } from '../../../../teaching/story/failure-stops.js';
import {
  momentBeforeTime,
  namingEventAt,
  numberStops,
  pickEvenly,
} from '../../../../teaching/story/scenario-outline.js';
import { StopDraft } from '../../../../teaching/story/stop-draft.js';
import { departureFromScript } from '../../../store/playback/scenario-stops.js';
import { loadWithProgress } from '../../../store/runs/load-with-progress.js';
import { toRunDocument } from '../../../store/runs/run-document.js';
import type { Raftarium } from '../../../store/store.js';

/** A run with random faults can have thousands of outcomes. The draft leaves room for the lecturer's own stops. */
const MAX_DRAFTED_STOPS = MAX_STOPS - 10;

/** True if a branch follows no scenario's stops to its end, so that a class drafts stops for it. */
export const needsDraft = (description: RunDescription | null, branch: Branch): boolean =>
  description?.outline === undefined ||
  departureFromScript(description.outline, branch) !== undefined;

/**
 * Returns the outline of a run from its linked moment until it settles. Yields its progress from 0 to 1. A class drafts
 * its stops each time it opens, so it must not ask for `waitsForTallies`, which would move the stops of saved classes.
 */
export function* draftStops(
  run: Run,
  document: ScenarioDocument,
  waitsForTallies = false,
): Generator<number, ScenarioOutline> {
  const { id, actions, tip } = run.branches[document.view.branch] ?? run.branch(0);
  const savedEvents = document.run.branches[document.view.branch]?.events ?? 0;
  const saved = run.at(id, Math.min(savedEvents, tip.world.events));
  const start = findStart(run, id, document, saved);
  const settledAt = findClusterSettleTime(run, id, saved, Math.max(saved.world.time, start.at));
  // Allow one more heartbeat, from which the followers learn who leads.
  const { heartbeatInterval, latency } = saved.world.settings;
  // A delayed message changes no log, but its receiver's decision can be the point of the run.
  const arrivals = saved.world.exchanges.filter(isInFlight).map(arrivalTimeOf);
  const lastAt = Math.max(settledAt + heartbeatInterval, ...arrivals) + latency[1];
  const end = { at: Math.min(lastAt, SCENARIO_LIMITS.time) };
  let moment = momentBeforeTime(run, id, start.at);
  const hasPassed = (point: RunPoint): boolean =>
    isNextEventPast(point, moment.world, run.nextAt(id, moment));
  while (!hasPassed(start)) moment = run.peek(id, moment);

  const draft = new StopDraft(actions, document.picture?.view === 'replication');
  while (!hasPassed(end)) {
    const before = moment;
    moment = run.peek(id, before);
    draft.addEvent(before, moment);
    // The link's note is shown only at the linked moment.
    if (document.says !== undefined && moment.world.events === document.view.events)
      draft.addStop(moment, 'result');
    yield moment.world.time / end.at;
  }
  const drafted = waitsForTallies
    ? withFinalTallies(draft.finish(), moment, (one) => run.peek(id, one))
    : draft.finish();
  const stops = pickEvenly(drafted, MAX_DRAFTED_STOPS).map((stop) => ({
    at: stop.moment.world.time,
    events: stop.moment.world.events,
    explains: stop.explains,
    ...namingEventAt(stop.moment),
  }));
  const last = stops.pop() ?? { ...end, explains: 'result' };
  return { script: [...actions], recordedUntil: end.at, stops: numberStops(start, stops, last) };
}

/** Drafts the stops of a page's branch from an event on. Returns null if the user cancels. */
export function draftStopsFrom(page: Raftarium, events: number): Promise<ScenarioOutline | null> {
  const { run, view, picture } = toRunDocument(page);
  const { time } = page.run().at(page.branch().id, events).world;
  const document = { run, view: { ...view, events, time }, ...(picture && { picture }) };
  return loadWithProgress(page, draftStops(page.run(), document, true));
}

/** Returns the linked moment, or the run's start if the `saved` run has no news after the linked moment. */
function findStart(run: Run, id: number, document: ScenarioDocument, saved: Moment): RunPoint {
  const { events, time } = document.view;
  const earliest = scenarioStartOf(document, run.branch(id).actions);
  if (events >= (saved.activity.periods.last()?.lastEvent ?? 0)) return earliest;
  const moment = run.at(id, events);
  const at = Math.min(Math.max(Math.floor(time), moment.world.time), run.nextAt(id, moment));
  return events === 0 && compareRunPoints(earliest, { at, events }) > 0 ? earliest : { at, events };
}
