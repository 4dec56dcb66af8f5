/*
 * Chooses the stops of a run. Every action and outcome gets one. So does the first decision of each kind, and every
 * decision about a message that was delivered or delayed by hand. `withoutRepeats` then removes the stops that add nothing.
 */
import { isAtNews } from '../../core/history/activity.js';
import { ageOf } from '../../core/history/event-age.js';
import { exchangeIdOfEvent } from '../../core/history/event-exchange-id.js';
import { factTrait, hasFactPurpose } from '../../core/history/fact-traits.js';
import type { Moment } from '../../core/history/moment.js';
import { outcomesSince } from '../../core/history/outcomes/run-outcomes.js';
import type { UserCommandAtEvent } from '../../core/history/run-source.js';
import { isOutcomeInTitle } from '../episodes/episode.js';
import { findLatestAction, QUICK_REPEAT_MS } from '../episodes/latest-action.js';
import { rolesAndLogsOf } from '../scenarios/outcome-time.js';
import type { StopExplanation } from '../scenarios/scenario-stops.js';
import { decisionKindsAt } from './decision-kinds.js';
import { actionsAt, isAtFault } from './faults.js';
import { areSimilarStops, withoutRepeats, type DraftedStop } from './repeated-stops.js';
import { trailNoteOf } from './server-notes.js';
import { listSettingsOfInstant } from './staged-settings.js';
import { canShareStop } from './stop-notes.js';

/** After timers are set, these decisions are shown again, because the race between the timers is the point. */
const DECISIONS_OF_RACE = ['election-started', 'rivals', 'vote-granted', 'timer-reset'];

/** The headline of an action or outcome states these decisions. Any other decision needs the words of stepping. */
const STATED_BY_RESULTS: ReadonlySet<string> = new Set([
  'election-started',
  'pre-vote-started',
  'rivals',
  'tie-break',
  'became-leader',
  'vote-refused',
  'pre-vote-refused',
  'term-adopted',
  'leader-recognised',
  'client-forwarded',
  'client-answered',
  'read-taken',
  'read-waits',
  'entry-stored',
  'append-accepted',
  'entries-deleted',
  'committed',
  'older-entry-committed',
  'transfer-started',
  'timeout-now-sent',
  'configured',
  'command-refused',
]);

/** Collects stops from a run's events, which it must be given in order. */
export class StopDraft {
  #stops: DraftedStop[] = [];
  readonly #shown = new Set<string>();
  readonly #showsTrails: boolean;
  /** The run's last action, if that handled a message. Routine events after it were not staged. */
  readonly #lastHandEvent: number;
  /** The IDs of the exchanges that were delivered or delayed by hand. */
  readonly #stagedExchanges: ReadonlySet<number | null>;
  #hasFault = false;
  #latestChange: Moment | null = null;

  /** `showsTrails` is true if the pictures draw the values that nextIndex had in a repair. */
  constructor(actions: readonly UserCommandAtEvent[], showsTrails: boolean) {
    this.#showsTrails = showsTrails;
    this.#stagedExchanges = new Set(
      actions.flatMap(({ timed: { command } }) =>
        command.do === 'deliver' || command.do === 'delay' ? command.exchange : [],
      ),
    );
    const last = actions.at(-1);
    this.#lastHandEvent =
      last && ['deliver', 'drop'].includes(last.timed.command.do) ? last.after + 1 : Infinity;
  }

  /** Adds a stop that is always kept, unless its moment already has a stop. */
  addStop(moment: Moment, explains: StopExplanation): void {
    const last = this.#stops.at(-1);
    const own = last?.moment.world.events === moment.world.events ? this.#stops.pop() : undefined;
    this.#stops.push({ moment, explains, kinds: [], ...own, reason: 'requested' });
  }

  addEvent(before: Moment, moment: Moment): void {
    const { facts } = moment.world.event;
    const kinds = decisionKindsAt(before.world, moment);
    const stop = this.#stopAt(before, moment, kinds);
    if (stop !== null) this.#stops.push(stop);
    // The page after a resend shows what its receiver does with the entries.
    if (stop !== null && kinds.includes('resend')) this.#shown.delete('append-accepted');
    for (const kind of kinds) this.#shown.add(kind);
    if (facts.some((fact) => hasFactPurpose(fact, 'moves timers')))
      for (const kind of DECISIONS_OF_RACE) this.#shown.delete(kind);
    this.#hasFault ||= isAtFault(moment);
    const isStaged = isAtNews(moment) && moment.world.events <= this.#lastHandEvent;
    // A change with a decision has a stop already, or repeats one.
    if (isStaged && rolesAndLogsOf(before) !== rolesAndLogsOf(moment))
      this.#latestChange = kinds.length === 0 ? moment : null;
  }

  /** Returns all stops in order. The cluster's last change gets one, unless it follows the result of a fault. */
  finish(): readonly DraftedStop[] {
    const [last, change] = [this.#stops.at(-1), this.#latestChange];
    const isConcluded = this.#hasFault && last?.reason !== 'action';
    if (!isConcluded && change !== null && change.world.events > (last?.moment.world.events ?? 0))
      this.addStop(change, 'event');
    return withoutRepeats(this.#stops);
  }

  #stopAt(before: Moment, moment: Moment, kinds: readonly string[]): DraftedStop | null {
    const { event } = moment.world;
    const isStated = kinds.every((kind) => STATED_BY_RESULTS.has(kind.split(' ')[0]!));
    const stop = { moment, kinds, explains: 'event' } as const;
    const outcome = [...outcomesSince(moment.outcomes, before.world.events)].find(
      (one) => one.kind !== 'lost-election' || !one.isRepeat,
    );
    if (moment.safety.violations.length > before.safety.violations.length)
      return { ...stop, reason: 'requested' };
    if (actionsAt(moment).some(({ isAutomatic }) => !isAutomatic)) {
      const explains = this.#mergeWithLastAction(moment);
      const needsOwnWords = !isStated || isOnOneMessage(moment);
      return explains && { ...stop, reason: 'action', ...(!needsOwnWords && { explains }) };
    }
    const endsTrail =
      this.#showsTrails && event.facts.some((fact) => trailNoteOf(fact, moment) !== null);
    if (endsTrail) return { ...stop, reason: 'staged' };
    if (outcome !== undefined) {
      const isInTitle = isStated && isOutcomeInTitle(moment, outcome);
      return { ...stop, reason: 'outcome', ...(isInTitle && { explains: 'result' }) };
    }
    if (answersAction(before, moment)) return { ...stop, reason: 'outcome' };
    if (kinds.length === 0) return null;
    if (this.#stagedExchanges.has(exchangeIdOfEvent(event))) return { ...stop, reason: 'staged' };
    const step = { ...stop, reason: 'first' } as const;
    return kinds.some((kind) => !this.#shown.has(kind)) || this.#takeOverStop(step) ? step : null;
  }

  /**
   * Removes the stop of a similar decision since the last action or outcome, so that one stop shows the whole round.
   * The first refusal keeps its stop, because a sentence about several has no room for the reason.
   */
  #takeOverStop(later: DraftedStop): boolean {
    if (later.kinds.some((kind) => kind.includes('-refused'))) return false;
    const earlier = this.#stops.findLast(
      ({ reason, kinds }) => reason !== 'first' || kinds.some((kind) => later.kinds.includes(kind)),
    );
    if (earlier?.reason !== 'first' || !areSimilarStops(earlier, later)) return false;
    this.#stops = this.#stops.filter((stop) => stop !== earlier);
    return true;
  }

  /**
   * Removes the stops of earlier actions that this action's headline describes too. Returns what the action's stop
   * explains, or null if it would only repeat the last stop.
   */
  #mergeWithLastAction(moment: Moment): StopExplanation | null {
    const settings = listSettingsOfInstant(moment).map(({ event }) => event);
    this.#stops = this.#stops.filter((stop) => !settings.includes(stop.moment.world.events));
    const last = this.#stops.at(-1)?.moment;
    if (last === undefined || settings.length > 1) return 'result';
    const previous = findLatestAction(moment)?.repeats.find(
      ({ event }) => event === last.world.events,
    );
    const isQuickRepeat = previous !== undefined && ageOf(previous, moment) <= QUICK_REPEAT_MS;
    if (isQuickRepeat && canShareStop(previous.fact)) this.#stops.pop();
    // A repeated action could get the same title. Its event shows what is different, if anything is.
    else if (isQuickRepeat || haveSameCommand(last, moment))
      return factsAsJson(last) === factsAsJson(moment) ? null : 'event';
    return 'result';
  }
}

/** True at an action on a single message. Stepping explains its effect, which the headline of an action does not. */
const isOnOneMessage = (moment: Moment): boolean =>
  moment.world.event.kind === 'command' &&
  'exchange' in moment.world.event.command &&
  findLatestAction(moment)?.repeats.length === 1;

const haveSameCommand = ({ world: a }: Moment, { world: b }: Moment): boolean =>
  a.event.kind === 'command' &&
  b.event.kind === 'command' &&
  JSON.stringify(a.event.command) === JSON.stringify(b.event.command);

const factsAsJson = ({ world }: Moment): string => JSON.stringify(world.event.facts);

/** True if an event concludes an action that has no outcome, such as a read or a change of members. */
function answersAction(before: Moment, moment: Moment): boolean {
  if (!moment.world.event.facts.some((fact) => factTrait(fact, 'episode') === 'result'))
    return false;
  return (
    findLatestAction(before)?.isSettled === false && findLatestAction(moment)?.isSettled === true
  );
}
