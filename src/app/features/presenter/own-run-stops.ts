/* Chooses the stops of a run that the lecturer has pasted into a class: its actions and its outcomes. */
import { isAtNews } from '../../../core/history/activity.js';
import { ageOf } from '../../../core/history/event-age.js';
import { factTrait } from '../../../core/history/fact-traits.js';
import type { Moment } from '../../../core/history/moment.js';
import type { RunOutcome } from '../../../core/history/outcomes/outcome-types.js';
import { outcomesSince } from '../../../core/history/outcomes/run-outcomes.js';
import {
  compareRunPoints,
  isNextEventPast,
  type RunPoint,
} from '../../../core/history/run-point.js';
import type { Run } from '../../../core/history/run.js';
import { reportEpisode } from '../../../teaching/episodes/episode.js';
import { isAction, recentFacts } from '../../../teaching/explain/recent-facts.js';
import { findClusterSettleTime } from '../../../teaching/scenarios/outcome-time.js';
import type { ScenarioDocument } from '../../../teaching/scenarios/scenario-document.js';
import { scenarioStartOf } from '../../../teaching/scenarios/scenario-start.js';
import { storyEventOf, type ScenarioOutline } from '../../../teaching/scenarios/story-items.js';
import { numberStops, pickEvenly } from '../../../teaching/story/scenario-outline.js';
import { episodePhrases } from '../../diagrams/headline/episode-phrases.js';

/** A run with random faults can have thousands of outcomes, which neither a class nor the timeline has room for. */
const MAX_STOPS = 60;

/** In simulated ms. It is one second at the default speed. */
const QUICK_SUCCESSION_MS = 20;

/** A moment that may become a stop. */
interface Candidate {
  readonly moment: Moment;
  /** The kind of the lecturer's action in this event, if there is one. */
  readonly action: string | null;
  readonly outcomes: readonly RunOutcome[];
  /** True if the headline asks a question here. */
  readonly isOpen: boolean;
  /** The headline before translation, so that the stops are the same in all languages. */
  readonly text: string;
}

/** Returns the outline of a run from its linked moment until it settles. Yields its progress from 0 to 1. */
export function* draftStops(
  run: Run,
  document: ScenarioDocument,
): Generator<number, ScenarioOutline> {
  const { id, actions, tip } = run.branches[document.view.branch] ?? run.branch(0);
  const momentAt = (events: number) => run.at(id, Math.min(events, tip.world.events));
  const saved = momentAt(document.run.branches[document.view.branch]?.events ?? 0);
  let moment = momentAt(document.view.events);
  const at = Math.min(Math.max(document.view.time, moment.world.time), run.nextAt(id, moment));
  const linked = { at, events: moment.world.events };
  const earliest = linked.events === 0 ? scenarioStartOf(document, actions) : linked;
  const start = compareRunPoints(earliest, linked) > 0 ? earliest : linked;
  const end = { at: findClusterSettleTime(run, id, saved, Math.max(saved.world.time, start.at)) };
  const hasPassed = (point: RunPoint) =>
    isNextEventPast(point, moment.world, run.nextAt(id, moment));
  while (!hasPassed(start)) moment = run.peek(id, moment);

  const chosen: Candidate[] = [];
  while (!hasPassed(end)) {
    moment = run.peek(id, moment);
    const candidate = candidateAt(moment, chosen.at(-1));
    if (candidate !== null) addCandidate(chosen, candidate);
    yield moment.world.time / end.at;
  }
  const stops = pickEvenly(chosen, MAX_STOPS)
    .filter(({ text }, i, all) => text !== all[i + 1]?.text)
    .map(stopAt);
  const last = stops.pop() ?? { ...end, explains: 'result' as const };
  return { script: [...actions], recordedUntil: end.at, stops: numberStops(start, stops, last) };
}

const factsOfEvent = (moment: Moment) => [...recentFacts(moment, moment.world.events - 1)];

/** Returns a candidate for an action, an outcome, or the answer to the question at the `previous` candidate. */
function candidateAt(moment: Moment, previous: Candidate | undefined): Candidate | null {
  const action = factsOfEvent(moment).find((timed) => isAction(timed) && !timed.isAutomatic);
  const outcomes = [...outcomesSince(moment.outcomes, moment.world.events - 1)].filter(
    (outcome) => outcome.kind !== 'lost-election' || !outcome.isRepeat,
  );
  const hasNews = action !== undefined || outcomes.length > 0;
  if (!hasNews && !(previous?.isOpen === true && isAtNews(moment))) return null;
  const report = reportEpisode(moment);
  const isOpen = report.episode.phase === 'open';
  if (!hasNews && isOpen) return null;
  const text = JSON.stringify(episodePhrases(report, false));
  return { moment, action: action?.fact.kind ?? null, outcomes, isOpen, text };
}

function addCandidate(chosen: Candidate[], next: Candidate): void {
  const previous = chosen.at(-1);
  if (previous !== undefined && isContinuedBy(previous, next)) {
    chosen.pop();
    addCandidate(chosen, next);
  } else if (previous === undefined || !addsLittleTo(previous, next)) chosen.push(next);
}

const has = ({ outcomes }: Candidate, kind: RunOutcome['kind']): boolean =>
  outcomes.some((outcome) => outcome.kind === kind);

const hasOnly = ({ outcomes }: Candidate, kind: RunOutcome['kind']): boolean =>
  outcomes.length > 0 && outcomes.every((outcome) => outcome.kind === kind);

/** Returns whether a candidate needs no stop of its own, because the next one continues it. */
function isContinuedBy(previous: Candidate, next: Candidate): boolean {
  const { action, isOpen, outcomes } = previous;
  if (next.action !== null)
    return action === next.action && outcomes.every(({ kind }) => has(next, kind));
  if (action === 'client-asked') return isOpen && has(next, 'committed-write');
  if (action === 'timed-out-by-hand') return isOpen && has(next, 'lost-election');
  if (action !== null || has(previous, 'lost-election') || has(previous, 'split-election'))
    return false;
  const areRoutineCommits = [previous, next].every((one) => hasOnly(one, 'committed-write'));
  return isOpen || areRoutineCommits || hasOnly(previous, 'step-down');
}

/** True for the same headline, and for a quick second action, whose question playback shows on the way to the answer. */
function addsLittleTo(previous: Candidate, next: Candidate): boolean {
  if (next.action === null) return previous.text === next.text;
  const { time: at, events: event } = previous.moment.world;
  const isQuick = ageOf({ at, event }, next.moment) < QUICK_SUCCESSION_MS;
  return isQuick && previous.action !== null && previous.isOpen && next.isOpen;
}

function stopAt({ moment }: Candidate) {
  const facts = factsOfEvent(moment);
  const main = facts.findLast(({ fact }) => factTrait(fact, 'story') !== null) ?? facts[0];
  const { time: at, events } = moment.world;
  return { at, events, explains: 'result' as const, ...(main && { event: storyEventOf(main) }) };
}
