/*
 * Drafts the stops of a lecturer's own run: every action and outcome, the causes of the first election, write and
 * repair, and the settled cluster.
 */
import { isAtNews } from '../../../../core/history/activity.js';
import { ageOf } from '../../../../core/history/event-age.js';
import type { Moment } from '../../../../core/history/moment.js';
import type { RunOutcome } from '../../../../core/history/outcomes/outcome-types.js';
import { outcomesSince } from '../../../../core/history/outcomes/run-outcomes.js';
import {
  compareRunPoints,
  isNextEventPast,
  type RunPoint,
} from '../../../../core/history/run-point.js';
import type { Run } from '../../../../core/history/run.js';
import { isOutcomeInTitle } from '../../../../teaching/episodes/episode.js';
import { findLatestAction, QUICK_REPEAT_MS } from '../../../../teaching/episodes/latest-action.js';
import { isAction, recentFacts } from '../../../../teaching/explain/recent-facts.js';
import { SCENARIO_LIMITS } from '../../../../teaching/scenarios/expectation-validators.js';
import {
  findClusterSettleTime,
  rolesAndLogsOf,
} from '../../../../teaching/scenarios/outcome-time.js';
import type { ScenarioDocument } from '../../../../teaching/scenarios/scenario-document.js';
import { scenarioStartOf } from '../../../../teaching/scenarios/scenario-start.js';
import { MAX_STOPS, type StopExplanation } from '../../../../teaching/scenarios/scenario-stops.js';
import type { ScenarioOutline } from '../../../../teaching/scenarios/story-items.js';
import { findCauses, mechanismsOf } from '../../../../teaching/story/outcome-causes.js';
import {
  momentBeforeTime,
  namingEventAt,
  numberStops,
  pickEvenly,
} from '../../../../teaching/story/scenario-outline.js';
import { canShareStop } from '../../../../teaching/story/stop-notes.js';
import { factTrait } from '../../../../core/history/fact-traits.js';

/** A run with random faults can have thousands of outcomes. The draft leaves room for the lecturer's own stops. */
const MAX_DRAFTED_STOPS = MAX_STOPS - 10;

/** The number of recent events with news among which causes are sought. It bounds the memory that a long run needs. */
const MAX_NEWS_KEPT = 500;

interface DraftedStop {
  readonly moment: Moment;
  readonly explains: StopExplanation;
}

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
  const end = { at: Math.min(settledAt + heartbeatInterval + latency[1], SCENARIO_LIMITS.time) };
  let moment = momentBeforeTime(run, id, start.at);
  const hasPassed = (point: RunPoint): boolean =>
    isNextEventPast(point, moment.world, run.nextAt(id, moment));
  while (!hasPassed(start)) moment = run.peek(id, moment);

  const draft = new StopDraft();
  while (!hasPassed(end)) {
    const before = moment;
    moment = run.peek(id, before);
    draft.addEvent(before, moment);
    // The link's note is shown only at the linked moment.
    if (document.says !== undefined && moment.world.events === document.view.events)
      draft.addStop(moment, 'result');
    yield moment.world.time / end.at;
  }
  const stops = pickEvenly(draft.finish(), MAX_DRAFTED_STOPS).map((stop) => ({
    at: stop.moment.world.time,
    events: stop.moment.world.events,
    explains: stop.explains,
    ...namingEventAt(stop.moment),
  }));
  const last = stops.pop() ?? { ...end, explains: 'result' };
  return { script: [...actions], recordedUntil: end.at, stops: numberStops(start, stops, last) };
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

/** Collects stops from a run's events, which it must be given in order. */
class StopDraft {
  /** The stops by the number of their event. */
  readonly #stops = new Map<number, DraftedStop>();
  readonly #news: Moment[] = [];
  readonly #shownMechanisms = new Set<string>();
  #latestStopEvent = 0;
  #latestChange: Moment | null = null;

  addStop(moment: Moment, explains: StopExplanation): void {
    const { events } = moment.world;
    if (!this.#stops.has(events)) this.#stops.set(events, { moment, explains });
    this.#latestStopEvent = Math.max(this.#latestStopEvent, events);
  }

  addEvent(before: Moment, moment: Moment): void {
    const outcomes = [...outcomesSince(moment.outcomes, before.world.events)].filter(
      (outcome) => outcome.kind !== 'lost-election' || !outcome.isRepeat,
    );
    for (const outcome of outcomes) this.#separateFromLastLoss(outcome);
    if (moment.safety.violations.length > before.safety.violations.length)
      this.addStop(moment, 'event');
    else if (isAtAction(moment)) this.#addAction(moment);
    else if (outcomes[0] !== undefined)
      this.addStop(moment, isOutcomeInTitle(moment, outcomes[0]) ? 'result' : 'event');
    else if (answersAction(before, moment)) this.addStop(moment, 'event');
    for (const outcome of outcomes) this.#addCauses(outcome);
    if (!isAtNews(moment)) return;
    if (this.#news.push(moment) > MAX_NEWS_KEPT) this.#news.shift();
    if (changesCluster(before, moment)) this.#latestChange = moment;
  }

  /** Adds the cluster's last change, and returns all stops in order. */
  finish(): readonly DraftedStop[] {
    if (this.#latestChange !== null && this.#latestChange.world.events > this.#latestStopEvent)
      this.addStop(this.#latestChange, 'event');
    return [...this.#stops].toSorted(([a], [b]) => a - b).map(([, stop]) => stop);
  }

  /** An action replaces the stop of one just before it, if its headline describes both. */
  #addAction(moment: Moment): void {
    const previous = findLatestAction(moment)?.repeats.find(
      ({ event }) => event === this.#latestStopEvent,
    );
    const isQuickRepeat = previous !== undefined && ageOf(previous, moment) <= QUICK_REPEAT_MS;
    if (isQuickRepeat && canShareStop(previous.fact)) this.#stops.delete(previous.event);
    const last = this.#stops.get(this.#latestStopEvent);
    if (last === undefined || !(isQuickRepeat || haveSameCommand(last.moment, moment)))
      this.addStop(moment, 'result');
    // A repeated action could get the same title. Its event shows what is different, if anything is.
    else if (factsAsJson(last.moment) !== factsAsJson(moment)) this.addStop(moment, 'event');
  }

  /** If a candidate is refused twice in a row, its new election gets a stop between the two equal conclusions. */
  #separateFromLastLoss(outcome: RunOutcome): void {
    const last = this.#stops.get(this.#latestStopEvent)?.moment.outcomes.list.last();
    if (outcome.kind !== 'lost-election' || last?.kind !== 'lost-election') return;
    if (last.event !== this.#latestStopEvent || last.candidate !== outcome.candidate) return;
    const [timeout] = findCauses(outcome, this.#news);
    if (timeout !== undefined) this.addStop(timeout, 'event');
  }

  #addCauses(outcome: RunOutcome): void {
    const mechanisms = mechanismsOf(outcome).filter((one) => !this.#shownMechanisms.has(one));
    if (mechanisms.length === 0) return;
    for (const mechanism of mechanisms) this.#shownMechanisms.add(mechanism);
    for (const cause of findCauses(outcome, this.#news)) this.addStop(cause, 'event');
  }
}

const haveSameCommand = ({ world: a }: Moment, { world: b }: Moment): boolean =>
  a.event.kind === 'command' &&
  b.event.kind === 'command' &&
  JSON.stringify(a.event.command) === JSON.stringify(b.event.command);

const factsAsJson = ({ world }: Moment): string => JSON.stringify(world.event.facts);

const isAtAction = (moment: Moment): boolean =>
  [...recentFacts(moment, moment.world.events - 1)].some(
    (timed) => isAction(timed) && !timed.isAutomatic,
  );

/** True if an event concludes an action that has no outcome, such as a read or a change of members. */
function answersAction(before: Moment, moment: Moment): boolean {
  if (!moment.world.event.facts.some((fact) => factTrait(fact, 'episode') === 'result'))
    return false;
  return (
    findLatestAction(before)?.isSettled === false && findLatestAction(moment)?.isSettled === true
  );
}

const changesCluster = (before: Moment, moment: Moment): boolean =>
  rolesAndLogsOf(before) !== rolesAndLogsOf(moment) ||
  moment.world.event.facts.some(({ kind }) => kind === 'leader-recognised');
