/*
 * Shortens the wait between two scenario stops. If this stretch would take longer than `TARGET_MS` of real time, its
 * first part plays faster, and normal speed resumes just before the events that lead to the stop. If that is still too
 * long, the highlight animations of routine events are skipped too.
 */
import { isFaultOrRepair } from '../../../core/history/fault-facts.js';
import { ANNOTATION_LIFETIME_MS } from '../../../teaching/annotations/highlight.js';
import { isBug } from '../../../teaching/annotations/annotate-event.js';
import type { AnnotatedEvent } from '../../../teaching/annotations/annotation-types.js';
import type { StoryStop } from '../../../teaching/scenarios/story-items.js';
import { DEFAULT_PLAYBACK_SPEED } from '../state/playback-speeds.js';
import { isSameEvent } from '../../../teaching/annotations/same-event.js';

/** A plan for speeding up the routine first part of the stretch between two scenario stops. */
export interface FastForwardPlan {
  /** The time in ms from which the run plays normally again. */
  readonly until: number;
  /** Multiplies the speed. */
  readonly factor: number;
  /** The highlight animations that still play, as a map from event number to real ms at the default speed. */
  readonly highlights: ReadonlyMap<number, number>;
}

/** An event at which the clock normally waits, for `ms` of real time at the default speed. */
export interface HighlightPause {
  readonly event: AnnotatedEvent;
  readonly ms: number;
}

type FactKind = AnnotatedEvent['fact']['kind'];

/** The longest that playback between two scenario stops should take, in real ms at the default speed. */
const TARGET_MS = 8000;
/**
 * The least real time that a fast-forward must save. Playback waits for the headline to be read before it
 * fast-forwards, and that wait would cancel out a smaller gain.
 */
const MIN_GAIN_MS = 1500;
const MIN_FACTOR = 3;
/** The maximum duration of the fast part, in real ms at the default speed, without highlight animations. */
const MAX_DURATION_MS = 2500;
/**
 * The longest pause for a crash, a new leader or a similar change during a fast-forward, in real ms. It can be short,
 * because the label of such a change is a single word.
 */
const CLUSTER_CHANGE_MS = 700;
/** Normal speed resumes this many simulated ms before a highlighted event, so that the user sees its message arrive. */
const ARRIVAL_MS = 10;

/**
 * Maps each decision that needs a majority to the kind of fact that is counted. For example, becoming leader counts
 * granted votes.
 */
const COUNTED_BY: Partial<Record<FactKind, FactKind>> = {
  'became-leader': 'vote-granted',
  committed: 'append-accepted',
  'commit-withheld': 'append-accepted',
};

/**
 * Plans a fast-forward from the time `from`, in ms, until just before the events that lead to a scenario stop.
 * `normalMs` is the real time that reaching the stop would normally take. Animations are skipped only if speeding up is
 * not enough. Returns null if little time would be saved.
 */
export function planFastForward(
  from: number,
  stop: StoryStop,
  highlights: readonly HighlightPause[],
  normalMs: number,
): FastForwardPlan | null {
  const until = startOfFinalHighlights(stop, highlights) - ARRIVAL_MS;
  if (normalMs <= TARGET_MS || until <= from) return null;
  const factor = Math.max(MIN_FACTOR, (until - from) / DEFAULT_PLAYBACK_SPEED / MAX_DURATION_MS);
  const movingMs = ((until - from) / factor + stop.at - until) / DEFAULT_PLAYBACK_SPEED;
  const durationWith = (kept: readonly HighlightPause[]) =>
    kept.reduce((sum, { ms }) => sum + ms, movingMs);
  const shown =
    durationWith(highlights) <= TARGET_MS ? highlights : withoutRoutine(highlights, until, stop);
  if (normalMs - durationWith(shown) < MIN_GAIN_MS) return null;
  return {
    until,
    factor,
    highlights: new Map(shown.map(({ event, ms }) => [event.after.events, ms])),
  };
}

/** Plans a uniform speed-up of a long stretch, for speeds without highlight animations. Times are in ms. */
export function planUniformFastForward(
  from: number,
  until: number,
  speed: number,
): FastForwardPlan | null {
  const normalMs = (until - from) / speed;
  if (normalMs <= TARGET_MS) return null;
  return { until, factor: normalMs / (TARGET_MS - MIN_GAIN_MS), highlights: new Map() };
}

/**
 * Returns the time from which the events before a stop must play at normal speed. This is the time of the event that is
 * still highlighted at the stop. If that event is a majority decision, such as a commit, it is the time of the last
 * vote or copy counted.
 */
function startOfFinalHighlights(stop: StoryStop, highlights: readonly HighlightPause[]): number {
  const events = highlights.map(({ event: { fact, after } }) => ({
    kind: fact.kind,
    at: after.time,
  }));
  const last = events.at(-1);
  if (last === undefined || stop.at - last.at >= ANNOTATION_LIFETIME_MS.annotation) return stop.at;
  const count =
    events.find(({ kind, at }) => kind in COUNTED_BY && last.at - at < ARRIVAL_MS) ?? last;
  const counted = events.findLast(
    ({ kind, at }) =>
      kind === COUNTED_BY[count.kind] && count.at - at < ANNOTATION_LIFETIME_MS.annotation,
  );
  return (counted ?? last).at;
}

function withoutRoutine(
  highlights: readonly HighlightPause[],
  until: number,
  stop: StoryStop,
): readonly HighlightPause[] {
  // Keep the animation of the last commit. Otherwise, followers would be shown learning of a commit that the user never
  // saw.
  const lastDecision = highlights.findLast(
    ({ event }) => event.fact.kind !== 'commit-learned',
  )?.event;
  const lastCommit = lastDecision?.fact.kind === 'committed' ? lastDecision : null;
  const kept: HighlightPause[] = [];
  for (const { event, ms } of highlights) {
    const { time } = event.after;
    if (time >= until || isSameEvent(event, lastCommit) || isEssential(event, stop))
      kept.push({ event, ms });
    else if (changesCluster(event) && time !== kept.at(-1)?.event.after.time)
      kept.push({ event, ms: Math.min(ms, CLUSTER_CHANGE_MS) });
  }
  return kept;
}

/**
 * Returns whether an event must never be skipped: the stop's highlight target, an overwrite, or a decision caused by a
 * bug.
 */
function isEssential({ fact, after }: AnnotatedEvent, { about }: StoryStop): boolean {
  const isHighlightTarget = about !== undefined && 'event' in about && about.event === after.time;
  return isHighlightTarget || fact.kind === 'entries-deleted' || isBug(fact);
}

/**
 * Returns whether an event changes which servers are running, leading or cut off. Random faults are excluded, because
 * they are too frequent.
 */
function changesCluster({ fact, after: { event }, annotations }: AnnotatedEvent): boolean {
  if (event.kind === 'command' && event.by === 'weather') return false;
  return (
    fact.kind === 'became-leader' ||
    event.facts.some(isFaultOrRepair) ||
    annotations.some(({ kind }) => kind === 'crown')
  );
}
