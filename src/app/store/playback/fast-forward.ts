import { isFaultOrRepair } from '../../../core/history/fault-facts.js';
import { STAYS_MS } from '../../../teaching/marks/beat.js';
import { isBug } from '../../../teaching/marks/mark-event.js';
import type { MarkedEvent } from '../../../teaching/marks/mark-types.js';
import type { StoryStop } from '../../../teaching/story/story-items.js';
import { DEFAULT_PLAYBACK_SPEED } from './playback-speeds.js';

/** The routine first part of the stretch between two stops. */
export interface FastForward {
  /** The time in ms from which the run plays normally again. */
  readonly until: number;
  /** Multiplies the speed. */
  readonly factor: number;
  /** The beats that are still shown, by event number, each with its real ms at the default speed. */
  readonly beats: ReadonlyMap<number, number>;
}

/** An event at which the clock normally waits, for `ms` of real time at the default speed. */
export interface TimedBeat {
  readonly event: MarkedEvent;
  readonly ms: number;
}

type FactKind = MarkedEvent['fact']['kind'];

/** The real time that a stretch may take at the default speed. */
const TARGET_MS = 8000;
/** A fast-forward first waits for the headline to be read, which would use up a smaller gain. */
const MIN_GAIN_MS = 1500;
const MIN_FACTOR = 3;
/** In real ms at the default speed, without the beats. */
const MAX_DURATION_MS = 2500;
/** Real time to see a change of the cluster, which takes one word. */
const CLUSTER_CHANGE_MS = 700;
/** Normal play starts this many simulated ms before a beat, so that its message is seen to arrive. */
const ARRIVAL_MS = 10;

/** The decisions of other servers that a count is made of. */
const COUNTED_BY: Partial<Record<FactKind, FactKind>> = {
  'became-leader': 'vote-granted',
  committed: 'append-accepted',
  'commit-withheld': 'append-accepted',
};

/**
 * Fast-forwards from a time in ms up to the beats that lead to a stop. Beats are skipped only if the stretch would
 * otherwise stay too long. `normalMs` is its real time without fast-forward. Null if there is little to gain.
 */
export function planFastForward(
  from: number,
  stop: StoryStop,
  beats: readonly TimedBeat[],
  normalMs: number,
): FastForward | null {
  const until = startOfFinalBeats(stop, beats) - ARRIVAL_MS;
  if (normalMs <= TARGET_MS || until <= from) return null;
  const factor = Math.max(MIN_FACTOR, (until - from) / DEFAULT_PLAYBACK_SPEED / MAX_DURATION_MS);
  const movingMs = ((until - from) / factor + stop.at - until) / DEFAULT_PLAYBACK_SPEED;
  const durationWith = (kept: readonly TimedBeat[]) =>
    kept.reduce((sum, { ms }) => sum + ms, movingMs);
  const shown = durationWith(beats) <= TARGET_MS ? beats : withoutRoutine(beats, until, stop);
  if (normalMs - durationWith(shown) < MIN_GAIN_MS) return null;
  return { until, factor, beats: new Map(shown.map(({ event, ms }) => [event.after.events, ms])) };
}

/** At a speed without beats, a long stretch just plays fast enough to fit. Times are in ms. */
export function evenFastForward(from: number, until: number, speed: number): FastForward | null {
  const normalMs = (until - from) / speed;
  if (normalMs <= TARGET_MS) return null;
  return { until, factor: normalMs / (TARGET_MS - MIN_GAIN_MS), beats: new Map() };
}

/** The time of the event that is still marked at the stop or, for a count, of the vote or copy that it counts. */
function startOfFinalBeats(stop: StoryStop, beats: readonly TimedBeat[]): number {
  const events = beats.map(({ event: { fact, after } }) => ({ kind: fact.kind, at: after.time }));
  const last = events.at(-1);
  if (last === undefined || stop.at - last.at >= STAYS_MS.mark) return stop.at;
  const count =
    events.find(({ kind, at }) => kind in COUNTED_BY && last.at - at < ARRIVAL_MS) ?? last;
  const counted = events.findLast(
    ({ kind, at }) => kind === COUNTED_BY[count.kind] && count.at - at < STAYS_MS.mark,
  );
  return (counted ?? last).at;
}

function withoutRoutine(
  beats: readonly TimedBeat[],
  until: number,
  stop: StoryStop,
): readonly TimedBeat[] {
  // News of a commit makes no sense without the commit.
  const lastDecision = beats.findLast(({ event }) => event.fact.kind !== 'commit-learned')?.event;
  const lastCommit = lastDecision?.fact.kind === 'committed' ? lastDecision : null;
  const kept: TimedBeat[] = [];
  for (const { event, ms } of beats) {
    const { time } = event.after;
    if (time >= until || event === lastCommit || isEssential(event, stop)) kept.push({ event, ms });
    else if (changesCluster(event) && time !== kept.at(-1)?.event.after.time)
      kept.push({ event, ms: Math.min(ms, CLUSTER_CHANGE_MS) });
  }
  return kept;
}

/** The stop's subject, an overwrite and a bug's decision are never routine. */
function isEssential({ fact, after }: MarkedEvent, { about }: StoryStop): boolean {
  const isSubject = about !== undefined && 'event' in about && about.event === after.time;
  return isSubject || fact.kind === 'entries-deleted' || isBug(fact);
}

/** True if the event changes who runs, who leads or who is cut off. Random faults do that all the time. */
function changesCluster({ fact, after: { event }, marks }: MarkedEvent): boolean {
  if (event.kind === 'command' && event.by === 'weather') return false;
  return (
    fact.kind === 'became-leader' ||
    event.facts.some(isFaultOrRepair) ||
    marks.some(({ kind }) => kind === 'crown')
  );
}
