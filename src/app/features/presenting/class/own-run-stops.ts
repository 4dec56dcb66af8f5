/* Plays a lecturer's own run until it settles, and turns the steps that `chooseSteps` picks into an outline. */
import type { Moment } from '../../../../core/history/moment.js';
import { compareRunPoints, type RunPoint } from '../../../../core/history/run-point.js';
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
import type { RunEvent } from '../../../../teaching/annotations/annotation-types.js';
import { trailNoteOf } from '../../../../teaching/story/server-notes.js';
import { chooseSteps, type LectureStep } from '../../../../teaching/story/choose-steps.js';
import {
  namingEventAt,
  numberStops,
  pickEvenly,
} from '../../../../teaching/story/scenario-outline.js';
import { momentAtPoint } from '../../course/scenarios/document-with-stops.js';
import { departureFromScript } from '../../../store/playback/scenario-stops.js';
import { isAtDelayedMessage } from '../../../store/playback/step-events.js';
import {
  findNextStep,
  isEarlier,
  summarizeStep,
  type BranchHistoryWithStops,
} from '../../../store/playback/step-targets.js';
import { peekAtEvent, type Playhead } from '../../../store/state/playhead.js';
import { loadWithProgress } from '../../../store/runs/load-with-progress.js';
import { toRunDocument } from '../../../store/runs/run-document.js';
import type { Raftarium } from '../../../store/store.js';

/** A run with random faults can have thousands of outcomes. The draft leaves room for the lecturer's own stops. */
const MAX_DRAFTED_STOPS = MAX_STOPS - 10;

/** True if a branch follows no scenario's stops to its end, so that a class drafts stops for it. */
export const needsDraft = (description: RunDescription | null, branch: Branch): boolean =>
  description?.outline === undefined ||
  departureFromScript(description.outline, branch) !== undefined;

/** Returns the outline of a run from its linked moment until it settles. Yields its progress from 0 to 1. */
export function* draftStops(
  run: Run,
  document: ScenarioDocument,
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
  const steps = yield* listSteps(run, id, document, start, end);
  const stops = pickEvenly(chooseSteps(steps), MAX_DRAFTED_STOPS).map(({ moment }) => ({
    ...pointOf(moment),
    explains: 'step' as const,
    ...namingEventAt(moment),
  }));
  const last = stops.pop() ?? { ...end, explains: 'result' };
  return { script: [...actions], recordedUntil: end.at, stops: numberStops(start, stops, last) };
}

const pointOf = ({ world }: Moment): RunPoint => ({ at: world.time, events: world.events });

/** True if a follower accepts entries after its leader has searched for a match. Replication draws that search. */
const endsTrail = ({ after, moment }: RunEvent): boolean =>
  after.event.facts.some((fact) => trailNoteOf(fact, moment) !== null);

/** Steps by rounds from one point of a branch to another. Yields its progress from 0 to 1. */
function* listSteps(
  run: Run,
  id: number,
  { says, view, picture }: ScenarioDocument,
  start: RunPoint,
  end: RunPoint,
): Generator<number, readonly (LectureStep & { readonly moment: Moment })[]> {
  // The link's note is shown only at the linked moment, so a step must end there.
  const noted = says === undefined ? [] : [pointOf(run.at(id, view.events))];
  const peek = (moment: Moment): Moment => run.peek(id, moment);
  const branch: BranchHistoryWithStops = {
    first: () => run.at(id, 0),
    at: (events) => peekAtEvent(run, id, events, peek),
    atTime: (time) => run.atTime(id, time),
    peek,
    stops: [start, ...noted, end].toSorted(compareRunPoints),
    folds: [],
    tip: run.branch(id).tip,
    stepSize: 'round',
    showsRecords: picture?.view === 'replication',
  };
  const steps: (LectureStep & { readonly moment: Moment })[] = [];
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
        (branch.showsRecords && span.events.some(endsTrail));
      steps.push({ moment, span, isRequired });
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
