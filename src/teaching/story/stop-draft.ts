/*
 * Chooses the stops of a run: actions, outcomes, decisive deliveries by hand, rival candidates, the first refusal of each
 * kind, the causes of the first election, write and repair, and the cluster's last change.
 */
import { isAtNews } from '../../core/history/activity.js';
import { ageOf } from '../../core/history/event-age.js';
import type { RunOutcome } from '../../core/history/outcomes/outcome-types.js';
import { outcomesSince } from '../../core/history/outcomes/run-outcomes.js';
import { isOutcomeInTitle } from '../episodes/episode.js';
import { findLatestAction, QUICK_REPEAT_MS } from '../episodes/latest-action.js';
import { isAction, recentFacts } from '../explain/recent-facts.js';
import { findCauses, mechanismsOf } from './outcome-causes.js';
import { canShareStop } from './stop-notes.js';
import { factTrait } from '../../core/history/fact-traits.js';
import type { Moment } from '../../core/history/moment.js';
import type { UserCommandAtEvent } from '../../core/history/run-source.js';
import type { Fact } from '../../core/simulation/facts.js';
import { isConnectedToMajority } from '../../core/simulation/reachable-nodes.js';
import { rolesAndLogsOf } from '../scenarios/outcome-time.js';
import type { StopExplanation } from '../scenarios/scenario-stops.js';
import { HandDeliveries, refusalKindOf } from './hand-deliveries.js';
import { rivalsNoteOf, trailNoteOf } from './server-notes.js';
import { areSimilarEvents } from './similar-events.js';
import { listSettingsOfInstant } from './staged-settings.js';
import { findTieBreak } from '../episodes/election-cause.js';

/** The number of recent events with news among which causes are sought. It bounds the memory that a long run needs. */
const MAX_NEWS_KEPT = 500;

const TIMER_SETTINGS: ReadonlySet<Fact['kind']> = new Set([
  'timer-set',
  'timers-met',
  'timers-spread',
]);

interface DraftedStop {
  readonly moment: Moment;
  readonly explains: StopExplanation;
  /** True for a step on the way to an outcome. The next stop replaces it, if that shows a similar event. */
  readonly isStep: boolean;
}

/** Collects stops from a run's events, which it must be given in order. */
export class StopDraft {
  /** The stops by the number of their event. */
  readonly #stops = new Map<number, DraftedStop>();
  readonly #news: Moment[] = [];
  readonly #shownMechanisms = new Set<string>();
  readonly #shownRefusals = new Set<string>();
  readonly #deliveries: HandDeliveries;
  readonly #showsTrails: boolean;
  /** The run's last action, if that handled a message. Routine events after it were not staged. */
  readonly #lastHandEvent: number;
  #latestStopEvent = 0;
  #latestChange: Moment | null = null;

  /** `showsTrails` is true if the pictures draw the values that nextIndex had in a repair. */
  constructor(actions: readonly UserCommandAtEvent[], showsTrails: boolean) {
    this.#deliveries = new HandDeliveries(actions);
    this.#showsTrails = showsTrails;
    const last = actions.at(-1);
    this.#lastHandEvent =
      last && ['deliver', 'drop'].includes(last.timed.command.do) ? last.after + 1 : Infinity;
  }

  addStop(moment: Moment, explains: StopExplanation, isStep = false): void {
    const { events } = moment.world;
    if (!this.#stops.has(events)) this.#stops.set(events, { moment, explains, isStep });
    this.#latestStopEvent = Math.max(this.#latestStopEvent, events);
  }

  addEvent(before: Moment, moment: Moment): void {
    const outcomes = [...outcomesSince(moment.outcomes, before.world.events)].filter(
      (outcome) => outcome.kind !== 'lost-election' || !outcome.isRepeat,
    );
    for (const outcome of outcomes) this.#separateFromLastLoss(outcome);
    const { facts } = moment.world.event;
    const isStep =
      this.#deliveries.deservesStop(before.world, moment.world) ||
      facts.some((fact) => this.#isTurningPoint(fact, moment));
    const endsTrail = this.#showsTrails && facts.some((fact) => trailNoteOf(fact, moment) !== null);
    if (moment.safety.violations.length > before.safety.violations.length || endsTrail)
      this.addStop(moment, 'event');
    else if (isAtAction(moment)) this.#addAction(moment);
    else if (outcomes[0] !== undefined)
      this.addStop(moment, isOutcomeInTitle(moment, outcomes[0]) ? 'result' : 'event');
    else if (answersAction(before, moment)) this.addStop(moment, 'event');
    else if (isStep) this.addStop(moment, 'event', true);
    for (const kind of facts.flatMap((fact) => refusalKindOf(fact) ?? []))
      this.#shownRefusals.add(kind);
    // After timers are set, the race between them gets its own stops, even if it is not the first election.
    if (facts.some(({ kind }) => TIMER_SETTINGS.has(kind)))
      this.#shownMechanisms.delete('election');
    for (const outcome of outcomes) this.#addCauses(outcome);
    if (!isAtNews(moment)) return;
    if (this.#news.push(moment) > MAX_NEWS_KEPT) this.#news.shift();
    if (
      moment.world.events <= this.#lastHandEvent &&
      rolesAndLogsOf(before) !== rolesAndLogsOf(moment)
    )
      this.#latestChange = moment;
  }

  /** Adds the cluster's last change, and returns all stops in order. */
  finish(): readonly DraftedStop[] {
    if (this.#latestChange !== null && this.#latestChange.world.events > this.#latestStopEvent)
      this.addStop(this.#latestChange, 'event');
    const stops = [...this.#stops].toSorted(([a], [b]) => a - b).map(([, stop]) => stop);
    return stops.filter(({ moment, isStep }, i) => {
      const next = stops[i + 1];
      return !(isStep && next?.explains === 'event' && areSimilarEvents(moment, next.moment));
    });
  }

  /** True for a rival candidate, a tie-break, a new kind of refusal, and the reset of a timer that the lecturer had set. */
  #isTurningPoint(fact: Fact, moment: Moment): boolean {
    if (fact.kind === 'election-started')
      return (
        isAtNews(moment) &&
        (rivalsNoteOf(fact, moment) ?? findTieBreak(moment)) !== null &&
        isConnectedToMajority(moment.world, fact.node)
      );
    const refusal = refusalKindOf(fact);
    return refusal === null ? fact.kind === 'timer-reset' : !this.#shownRefusals.has(refusal);
  }

  /** An action replaces the stop of one just before it, if its headline describes both. */
  #addAction(moment: Moment): void {
    const settings = listSettingsOfInstant(moment);
    for (const { event } of settings) this.#stops.delete(event);
    if (settings.length > 1) return this.addStop(moment, 'result');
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
    // An action already has a stop, or shares one with its repeats.
    for (const cause of findCauses(outcome, this.#news))
      if (!isAtAction(cause)) this.addStop(cause, 'event', true);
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
