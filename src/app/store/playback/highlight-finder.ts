import { shallow } from 'zustand/vanilla/shallow';
import { lastEventAgedByHand } from '../../../core/history/event-age.js';
import type { Moment } from '../../../core/history/moment.js';
import type { VoteRefusal } from '../../../core/history/record/outcome-types.js';
import { findServer } from '../../../core/simulation/world.js';
import { findLostElection } from '../../../teaching/episodes/lost-election.js';
import { verdictsOf } from '../../../i18n/describe/verdicts.js';
import { enVerdicts } from '../../../i18n/en/verdicts.js';
import { formatVerdict } from '../../../i18n/format-verdict.js';
import {
  highlightAt,
  highlightDurationMs,
  highlightOf,
  highlightOfEventAt,
  highlightOfEvents,
  lastPausingHighlightAt,
  ANNOTATION_LIFETIME_MS,
  struckOutEntriesAt,
  type RecentEvents,
} from '../../../teaching/annotations/highlight.js';
import { addEventWithDeviationTiming } from '../../../teaching/annotations/deviation-weight.js';
import { annotateEntry } from '../../../teaching/annotations/annotate-entry.js';
import { HIGHLIGHT_ANIMATION_MS, isByUser } from '../../../teaching/annotations/annotate-event.js';
import { highlightOfServers } from '../../../teaching/annotations/highlight-servers.js';
import {
  findLatestRound,
  findRecentSpan,
  replaySpan,
} from '../../../teaching/spans/span-events.js';
import { candidatesOf } from '../../../core/history/record/term-outcomes.js';
import { summarizeSpan, type SpanSummary } from '../../../teaching/spans/summarize-span.js';
import type {
  Highlight,
  AnnotatedEvent,
  DeletionAnnotation,
} from '../../../teaching/annotations/annotation-types.js';
import type { HighlightTarget } from '../../../teaching/scenarios/highlight-target.js';
import { eventsOfStop } from '../../../teaching/story/stop-events.js';
import type { AppState } from '../state/app-state.js';
import type { BranchHistory, Playhead } from '../state/playhead.js';
import { canSteppingStopAt, isRoutineLastArrival } from './step-events.js';

type PlaybackState = Pick<AppState, 'playing' | 'isAtStop' | 'preferences'> & {
  /** True at a stop that explains its event. It looks the same however the user got there. */
  readonly isAtEventStop?: boolean;
  /** True if playback does not pause for highlights. Deleted entries then stay until they expire, or they would only flash. */
  readonly isHurried?: boolean;
  /** The time in ms of the event that the scenario's next stop will look back at. */
  readonly comingEventAt?: number | undefined;
};
type HighlightState = Pick<AppState, 'span' | 'highlight' | 'struckOutEntries'>;

/**
 * The shortest pause, in real ms, for reading a new verdict (a server's decision in a few words, shown beside its log).
 * The verdict then stays until the next highlight.
 */
const NEW_VERDICT_MS = 1300;

/**
 * Formats a highlight's verdicts for comparison. English is enough, because verdicts that are equal in English are
 * equal in every language. The refused candidate is left out, so that a split vote does not pause for each rival.
 */
const verdictTextsOf = (highlight: Highlight | null): readonly string[] =>
  highlight === null
    ? []
    : verdictsOf(highlight).map(({ phrase }) =>
        formatVerdict(enVerdicts, {
          ...phrase,
          values: { ...(phrase.values as object), candidate: '' },
        }),
      );

/** Returns whether a moment's event produces a verdict text that was not already displayed beside some server's log. */
function bringsNewVerdict(recent: RecentEvents, { world }: Moment): boolean {
  const latest = recent.at(-1);
  if (latest?.after.events !== world.events || latest.durationMs === 0) return false;
  const shown = verdictTextsOf(highlightAt(recent.slice(0, -1), latest.before, world.time));
  return verdictTextsOf(highlightOf(latest, recent, world)).some((text) => !shown.includes(text));
}

/** The longest time for which deleted entries are drawn while the user can follow each event, in simulated ms. */
const DELETION_NEWS_MS = 80;

/**
 * Returns the events after the latest one that is old, or is major and no part of a repair. Deleted entries are drawn
 * only that long, so a later deletion does not bring them back. Events from `keptFrom` ms on end nothing.
 */
function sinceOtherNews(recent: RecentEvents, time: number, keptFrom = Infinity): RecentEvents {
  const last = recent.findLastIndex(({ durationMs, annotations, after, exchange, fact }) => {
    const isOfRepair =
      annotations.some(({ kind }) => kind === 'strike') ||
      (exchange?.path === '/append_entries' &&
        fact.kind !== 'committed' &&
        fact.kind !== 'commit-learned');
    const isOld = time - after.time > DELETION_NEWS_MS;
    return after.time < keptFrom && (isOld || (durationMs > 0 && !isOfRepair));
  });
  return recent.slice(last + 1);
}

function highlightOfSpan(
  { subject }: SpanSummary,
  struckOutEntries: readonly DeletionAnnotation[],
): Highlight | null {
  const latest = subject?.events.at(-1);
  if (subject === null || latest === undefined) return null;
  const { events, failure } = subject;
  if (failure === null) return highlightOfEvents(latest, events, struckOutEntries);
  // A failed election is about its remaining candidates, and not about the servers that answered last.
  const candidates = candidatesOf(failure).filter(
    (id) => findServer(latest.after, id)?.node.candidacy?.term === failure.term,
  );
  const highlight = highlightOfEvents(latest, events, struckOutEntries, candidates);
  return failure.kind === 'split-election'
    ? { ...highlight, splitCandidates: candidates }
    : highlight;
}

const isSameHighlight = (a: Highlight | null, b: Highlight | null): boolean =>
  shallow(a?.events, b?.events) && shallow(a?.splitCandidates, b?.splitCandidates);

/**
 * Finds the span of events to explain at a playhead, and the annotations to show. The caches only avoid replays.
 *
 * Annotations are recomputed from the last few events, because storing them would keep many old worlds in memory.
 */
export class HighlightFinder {
  readonly #past: BranchHistory;
  readonly #cache = new WeakMap<Moment, RecentEvents>();
  readonly #spanCache = new WeakMap<Playhead, RecentEvents>();
  readonly #refusalCache = new WeakMap<VoteRefusal, RecentEvents>();
  /** Caches each moment's animation duration, which is needed on every frame. */
  readonly #highlightMsCache = new WeakMap<Moment, number>();

  constructor(past: BranchHistory) {
    this.#past = past;
  }

  addEvent(before: Moment, moment: Moment): void {
    const recent = this.#cache.get(before);
    // Extend the cached list only if `moment` directly follows `before`. Events can lie in between, because due
    // scripted commands run just before a user's command.
    if (recent !== undefined && moment.world.events === before.world.events + 1)
      this.#cache.set(moment, addEventWithDeviationTiming(recent, before, moment));
  }

  lastEvent(moment: Moment): AnnotatedEvent | undefined {
    return this.#recentEvents(moment).at(-1);
  }

  /** Returns the duration of a moment's highlight animation, in real ms at the default speed. */
  highlightMs(moment: Moment): number {
    const ms = this.#highlightMsCache.get(moment) ?? this.#computeHighlightMs(moment);
    this.#highlightMsCache.set(moment, ms);
    return ms;
  }

  #computeHighlightMs(moment: Moment): number {
    const recent = this.#recentEvents(moment);
    if (moment.deviations.current && recent.at(-1)?.isDecisive) return HIGHLIGHT_ANIMATION_MS.long;
    const annotationsMs = highlightDurationMs(recent, moment.world);
    if (!bringsNewVerdict(recent, moment)) return annotationsMs;
    // The user's own action also changes the headline, so allow time to read that first.
    const headlineMs = isByUser(moment.world.event) ? HIGHLIGHT_ANIMATION_MS.medium : 0;
    return Math.max(annotationsMs, headlineMs + NEW_VERDICT_MS);
  }

  /**
   * Returns the span's summary, the highlight and the struck-out entries at a playhead. `about` is the highlight target
   * of the current stop or lesson step. Unchanged values are reused from `shown`, so they keep their identity.
   */
  highlightStateAt(
    playhead: Playhead,
    about: HighlightTarget | undefined,
    shown: HighlightState & PlaybackState,
  ): HighlightState {
    const { moment, time } = playhead;
    const recent = this.#recentEvents(moment);
    const events = shown.playing || playhead.skipped ? [] : this.#spanAt(playhead, shown);
    const known = shallow(events, shown.span?.events) ? shown.span : null;
    const span = events.length === 0 ? null : (known ?? summarizeSpan(events));
    const named = about ? this.#highlightAbout(about, moment) : null;
    const explained = named?.events ?? (shown.isAtEventStop ? [] : events);
    const lingering = shown.isHurried ? recent : sinceOtherNews(recent, time, shown.comingEventAt);
    const struckOutEntries =
      about && 'servers' in about ? [] : struckOutEntriesAt(lingering, time, explained);
    const chooseHighlight = (): Highlight | null => {
      if (about) return named;
      if (shown.isAtStop) return highlightAt(recent, moment.world, time);
      if (shown.playing) {
        const refusals = playhead.highlightProgress === undefined ? this.#refusalsAt(moment) : null;
        return refusals ?? lastPausingHighlightAt(recent, moment.world, time);
      }
      return span && highlightOfSpan(span, struckOutEntriesAt(recent, time, events));
    };
    const highlight = chooseHighlight();
    return {
      span,
      highlight: isSameHighlight(highlight, shown.highlight) ? shown.highlight : highlight,
      struckOutEntries: shallow(struckOutEntries, shown.struckOutEntries)
        ? shown.struckOutEntries
        : struckOutEntries,
    };
  }

  /**
   * Returns the events to explain at a paused playhead. At an event, those are the events of the user's move. Between
   * events, they are the latest ones that matter.
   */
  #spanAt(playhead: Playhead, { preferences, isAtEventStop }: PlaybackState): RecentEvents {
    const { moment, time } = playhead;
    const { world } = moment;
    const recent = this.#recentEvents(moment);
    const last = recent.at(-1);
    if (isAtEventStop && last?.after.events === world.events && Math.floor(time) === world.time)
      return eventsOfStop(last, recent);
    // A step or an action within one ms keeps the playhead's fraction of that ms.
    const isKnownMove = playhead.spanLength !== undefined || isByUser(world.event);
    const isAtEvent =
      last?.after.events === world.events &&
      (isKnownMove ? Math.floor(time) : time) === world.time &&
      (isByUser(world.event) ||
        preferences.stepSize === 'event' ||
        canSteppingStopAt(last.before, moment));
    if (isAtEvent) {
      const events = this.#spanCache.get(playhead) ?? this.#replayMove(playhead);
      this.#spanCache.set(playhead, events);
      return events.length > 1 ? events : [last];
    }
    // A step that comes to rest explains the state of the cluster, and no earlier message.
    const isResting =
      isKnownMove &&
      last?.after.events === world.events &&
      isRoutineLastArrival(last.before, moment);
    return isResting ? [] : findRecentSpan(recent, world, time);
  }

  /** Replays the move that led to a playhead, unless it is known to be one event. */
  #replayMove({ moment, spanLength }: Playhead): RecentEvents {
    if (spanLength === undefined) return findLatestRound(this.#past, moment);
    return spanLength > 1 ? replaySpan(this.#past, moment.world.events - spanLength, moment) : [];
  }

  /** Highlights the refusals of a lost election for as long as the headline tells it. */
  #refusalsAt(moment: Moment): Highlight | null {
    // Amid random faults, the headline does not dwell on a lost election.
    const refusals = (moment.world.weather === null && findLostElection(moment)?.refusals) || [];
    const events = refusals.flatMap((refusal) => {
      const { event } = refusal;
      const annotated =
        this.#refusalCache.get(refusal) ?? replaySpan(this.#past, event - 1, this.#past.at(event));
      this.#refusalCache.set(refusal, annotated);
      return annotated;
    });
    const latest = events.at(-1);
    return latest === undefined ? null : highlightOfEvents(latest, events);
  }

  #highlightAbout(about: HighlightTarget, moment: Moment): Highlight | null {
    if ('servers' in about) return highlightOfServers(moment.world, about.servers, about.index);
    // Do not highlight a future event, which would give the answer away.
    if ('event' in about && about.event > moment.world.time) return null;
    if ('event' in about)
      return highlightOfEventAt(
        this.#recentEvents(
          about.event < moment.world.time ? this.#past.atTime(about.event) : moment,
        ),
        about.event,
        moment.world,
      );
    const entry = annotateEntry(moment, about.on, about.entry);
    return entry && highlightOfEvents(entry);
  }

  #recentEvents(moment: Moment): RecentEvents {
    const recent = this.#cache.get(moment) ?? this.#replayUpTo(moment);
    this.#cache.set(moment, recent);
    return recent;
  }

  /** Returns a moment whose events are too old to be shown at a later moment. */
  #momentBeforeRecentEvents(later: Moment): Moment {
    const from = later.world.time - ANNOTATION_LIFETIME_MS.strike;
    const byClock = from < 0 ? this.#past.first() : this.#past.atTime(from);
    const byHand = lastEventAgedByHand(later, ANNOTATION_LIFETIME_MS.strike);
    return byHand > byClock.world.events ? this.#past.at(byHand) : byClock;
  }

  #replayUpTo(last: Moment): RecentEvents {
    let moment = this.#momentBeforeRecentEvents(last);
    let recent: RecentEvents = [];
    while (moment.world.events < last.world.events) {
      const next = this.#past.peek(moment);
      if (next === moment) break;
      recent = addEventWithDeviationTiming(recent, moment, next);
      moment = next;
    }
    return recent;
  }
}
