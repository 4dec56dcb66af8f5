/* Plays a lecturer's own run until it settles, and turns the steps that `chooseSteps` picks into an outline. */
import type { Moment } from '../../../../core/history/moment.js';
import { compareRunPoints, type RunPoint } from '../../../../core/history/run-point.js';
import type { Branch } from '../../../../core/history/run-source.js';
import type { Run } from '../../../../core/history/run.js';
import { arrivalTimeOf, isInFlight } from '../../../../core/simulation/exchange.js';
import type { RunEvent } from '../../../../teaching/annotations/annotation-types.js';
import { SCENARIO_LIMITS } from '../../../../teaching/scenarios/expectation-validators.js';
import { findClusterSettleTime } from '../../../../teaching/scenarios/outcome-time.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import type { ScenarioDocument } from '../../../../teaching/scenarios/scenario-document.js';
import { scenarioStartOf } from '../../../../teaching/scenarios/scenario-start.js';
import { MAX_STOPS } from '../../../../teaching/scenarios/scenario-stops.js';
import type { ScenarioOutline } from '../../../../teaching/scenarios/story-items.js';
import {
  chooseSteps,
  endsTrail,
  type LectureStep,
} from '../../../../teaching/story/choose-steps.js';
import {
  namingEventAt,
  numberStops,
  pickEvenly,
} from '../../../../teaching/story/scenario-outline.js';
import { momentAtPoint } from '../../course/scenarios/document-with-stops.js';
import { departureFromScript } from '../../../store/playback/scenario-stops.js';
import { appliesOnFollower, isAtDelayedMessage } from '../../../store/playback/step-events.js';
import {
  findNextStep,
  isEarlier,
  summarizeStep,
  type BranchHistoryWithStops,
} from '../../../store/playback/step-targets.js';
import {
  advancePlayheadTo,
  historyOfBranch,
  type Playhead,
} from '../../../store/state/playhead.js';
import { loadWithProgress } from '../../../store/runs/load-with-progress.js';
import { toRunDocument } from '../../../store/runs/run-document.js';
import type { Raftarium } from '../../../store/store.js';
import { findSummaryStep, summaryKindOf } from '../../../store/playback/summary-steps.js';

/** A run with random faults can have thousands of outcomes. The draft leaves room for the lecturer's own stops. */
const MAX_DRAFTED_STOPS = MAX_STOPS - 10;

/** True if a branch follows no scenario's stops to its end, so that a class drafts stops for it. */
export const needsDraft = (description: RunDescription | null, branch: Branch): boolean =>
  description?.outline === undefined ||
  departureFromScript(description.outline, branch) !== undefined;

/**
 * Returns the outline of a run from its linked moment until it settles after its saved events, or after a later
 * `conclusion`. Yields its progress from 0 to 1.
 */
export function* draftStops(
  run: Run,
  document: ScenarioDocument,
  conclusion?: Moment,
): Generator<number, ScenarioOutline> {
  const { id, actions, tip } = run.branches[document.view.branch] ?? run.branch(0);
  const savedEvents = document.run.branches[document.view.branch]?.events ?? 0;
  const saved = run.at(id, Math.min(savedEvents, tip.world.events));
  const start = findStart(run, id, document, saved);
  const end = { at: findEndTime(run, id, conclusion ?? saved, start.at) };
  const steps = yield* listSteps(run, id, document, start, end);
  const stops = pickEvenly(chooseSteps(steps), MAX_DRAFTED_STOPS).map(({ moment, summary }) => ({
    ...pointOf(moment),
    explains: summary === 'cycle' ? ('result' as const) : ('step' as const),
    ...namingEventAt(moment),
  }));
  const last = stops.pop() ?? { ...end, explains: 'result' };
  return { script: [...actions], recordedUntil: end.at, stops: numberStops(start, stops, last) };
}

/** Returns the time in ms by which the cluster has settled after a moment, or after the time `startAt` if that is later. */
export function findEndTime(run: Run, id: number, from: Moment, startAt: number): number {
  const settledAt = findClusterSettleTime(run, id, from, Math.max(from.world.time, startAt));
  // Allow one more heartbeat, from which the followers learn who leads.
  const { heartbeatInterval, latency } = from.world.settings;
  // A delayed message changes no log, but its receiver's decision can be the point of the run.
  const arrivals = from.world.exchanges.filter(isInFlight).map(arrivalTimeOf);
  const lastAt = Math.max(settledAt + heartbeatInterval, ...arrivals) + latency[1];
  return Math.min(endWithSummary(run, id, from, lastAt), SCENARIO_LIMITS.time);
}

const pointOf = ({ world }: Moment): RunPoint => ({ at: world.time, events: world.events });

/** Returns a time in ms, or the later time of the step that sums up the news until then. */
function endWithSummary(run: Run, id: number, from: Moment, time: number): number {
  const history = historyOfBranch(run, id);
  const moments = { nextAt: (moment: Moment) => run.nextAt(id, moment), next: history.peek };
  const { moment } = advancePlayheadTo({ moment: from, time: from.world.time }, time, moments);
  return Math.max(time, findSummaryStep(moment, history)?.moment.world.time ?? 0);
}

/** True if a follower applies entries. Automatic requests are left out, because each would get a stop. */
const changesFollowerValues = ({ after }: RunEvent): boolean =>
  after.stream === null && appliesOnFollower(after);

/** Steps by rounds from one point of a branch to another. Yields its progress from 0 to 1. */
function* listSteps(
  run: Run,
  id: number,
  { says, view, picture }: ScenarioDocument,
  start: RunPoint,
  end: RunPoint,
): Generator<number, readonly LectureStep[]> {
  // The link's note is shown only at the linked moment, so a step must end there.
  const noted = says === undefined ? [] : [pointOf(run.at(id, view.events))];
  const branch: BranchHistoryWithStops = {
    ...historyOfBranch(run, id),
    stops: [start, ...noted, end]
      .toSorted(compareRunPoints)
      .map((point) => ({ ...point, explains: 'step' })),
    folds: [],
    tip: run.branch(id).tip,
    stepSize: 'round',
    showsRecords: picture?.view === 'replication',
  };
  const steps: LectureStep[] = [];
  for (let from: Playhead = { moment: momentAtPoint(run, id, start), time: start.at }; ;) {
    const step = findNextStep(from, branch);
    const { moment } = step;
    if (!isEarlier(from, step) || step.time > end.at) return steps;
    const isNoted = noted.some(({ events }) => events === moment.world.events);
    const isEvent = moment.world.events > from.moment.world.events;
    if (isEvent && (step.spanLength !== undefined || isNoted)) {
      const span = summarizeStep(step, branch);
      const isRequired =
        isNoted ||
        isAtDelayedMessage(moment) ||
        (picture?.view === 'values' && span.events.some(changesFollowerValues)) ||
        (branch.showsRecords && span.events.some(endsTrail));
      steps.push({ moment, span, isRequired, summary: summaryKindOf(span.events.at(-1), branch) });
    }
    from = step;
    yield step.time / end.at;
  }
}

/** Drafts the stops of a page's branch from an event on. Returns null if the user cancels. */
export function draftStopsFrom(page: Raftarium, events: number): Promise<ScenarioOutline | null> {
  const { run, view, picture } = toRunDocument(page);
  const { time } = page.run().at(page.branch().id, events).world;
  const document = { run, view: { ...view, events, time }, ...(picture && { picture }) };
  return loadWithProgress(page, draftStops(page.run(), document));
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
