import type { UserCommandAtEvent } from '../../../core/history/run-source.js';
import { mostImportantFact } from '../../../core/history/fact-priority.js';
import type { Moment } from '../../../core/history/moment.js';
import type { Words } from '../../../i18n/en/words.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { upcomingEvents } from '../../store/upcoming-events.js';
import type { Raftarium } from '../../store/store.js';
import { countWords } from '../../ui/count-words.js';
import {
  captionPriorityOf,
  eventsSince,
  isFactStillCurrent,
  type RecentEvent,
} from './recent-facts.js';
import {
  notableFactsOf,
  pausedHeadline,
  headlineForMoment,
  type HeadlineContent,
} from './headline-content.js';

/** Real time for reading a word, and at least for a caption, in ms. */
const [MS_PER_WORD, MIN_CAPTION_MS] = [250, 1000];
/** Real time for which an event can wait for its caption, in ms. */
const MAX_CAPTION_DELAY_MS = 3000;
/** At higher speeds, captions change faster, because too much happens in the meantime. In simulated ms per real ms. */
const MAX_READABLE_SPEED = 1 / 5;

/** The event that the headline of a playing run reports. Without facts, the headline describes the present. */
interface Caption extends RecentEvent {
  /** The time of the run at which it has been read, in ms. */
  readonly until: number;
}

interface ShownCaption extends Caption {
  readonly branch: number;
  readonly speed: number;
  /** The user's last action. The next one has its caption at once. */
  readonly action: UserCommandAtEvent | undefined;
  /** The moment at which the user paused. */
  readonly pausedAt?: Moment;
}

const shownCaptions = new WeakMap<Raftarium, ShownCaption>();

/**
 * The headline: the last event while the run is paused. While it plays, an important event stays until it has been read
 * or is outdated. At all other times the headline describes the present, so it cannot contradict the picture.
 */
export function headlineHeldForReading(raftarium: Raftarium, words: Words): HeadlineContent {
  const state = raftarium.store.getState();
  const facts = playingOrPausedFacts(raftarium, words);
  if (facts === null) return pausedHeadline(state, words);
  // The same moment as in the rest of the frame.
  const { moment } = state.playing ? raftarium.visiblePlayhead() : state;
  return headlineForMoment(moment, words, facts);
}

function playingOrPausedFacts(raftarium: Raftarium, words: Words): readonly Fact[] | null {
  const { playing, branch, speed } = raftarium.store.getState();
  if (!playing) return pausedCaptionFacts(raftarium);
  const { event, facts, until } = chooseCaption(raftarium, words);
  const action = branch.actions.at(-1);
  shownCaptions.set(raftarium, { event, facts, until, branch: branch.id, speed, action });
  return facts;
}

function chooseCaption(raftarium: Raftarium, words: Words): Caption {
  const { branch, speed } = raftarium.store.getState();
  const { moment, time } = raftarium.visiblePlayhead();
  const { world } = moment;
  const last = shownCaptions.get(raftarium);
  const action = branch.actions.at(-1);
  if (last !== undefined && action !== undefined && action !== last.action) {
    const event = action.after + 1;
    const acted = eventsSince(moment, action.after).find((recent) => recent.event === event);
    return acted !== undefined && isCurrent(moment, acted)
      ? { ...acted, until: readingEnd(raftarium, words, acted, 0) ?? time }
      : { event, facts: [], until: time };
  }
  const continues = last?.branch === branch.id && last.event <= world.events;
  if (continues && last.speed === speed && time < last.until && isCurrent(moment, last))
    return last;
  const lastReported = continues ? last.event : world.events - 1;
  const oldest = time - MAX_CAPTION_DELAY_MS * Math.min(speed, MAX_READABLE_SPEED);
  // Of the events that are still current, the oldest is the most important.
  const next = eventsSince(moment, lastReported, oldest).findLast(
    (recent) => hasCaption(moment, recent.facts) && isCurrent(moment, recent),
  );
  const until = next && readingEnd(raftarium, words, next, MIN_CAPTION_MS);
  return next && until != null
    ? { ...next, until }
    : { event: lastReported, facts: [], until: time };
}

const hasCaption = ({ world }: Moment, facts: readonly Fact[]) =>
  facts.some((fact) => captionPriorityOf(fact, world) > 0);

function isCurrent(moment: Moment, { facts }: RecentEvent): boolean {
  const fact = mostImportantFact(facts);
  return fact !== null && isFactStillCurrent(moment, fact);
}

/** The time of the run at which a caption has been read; null if it will be outdated within `minMs` of real time. */
function readingEnd(
  raftarium: Raftarium,
  words: Words,
  caption: RecentEvent,
  minMs: number,
): number | null {
  const { speed } = raftarium.store.getState();
  const { moment, time } = raftarium.visiblePlayhead();
  const rate = Math.min(1, MAX_READABLE_SPEED / speed);
  const { title, why = '' } = headlineForMoment(moment, words, caption.facts);
  const timeToRead = (text: string) => (MIN_CAPTION_MS + countWords(text) * MS_PER_WORD) * rate;
  let readingMs = timeToRead(`${title} ${why}`);
  for (const next of upcomingEvents(raftarium)) {
    if (next.delayMs >= readingMs) return next.simulatedTimeAfter(readingMs);
    if (!next.pauses && !isCurrent(next.moment, caption))
      return next.delayMs < minMs * rate ? null : next.moment.world.time;
    if (next.pauses || !hasCaption(next.moment, next.moment.world.event.facts)) continue;
    // A less important event has to wait only for the title.
    readingMs = timeToRead(title);
    if (next.delayMs >= readingMs) return next.moment.world.time;
  }
  return time + readingMs * speed;
}

/**
 * The facts of the caption at which the user paused, so that it can be explained in full. Null after a step, if the
 * last event has its own headline, or if the caption is outdated.
 */
export function pausedCaptionFacts(raftarium: Raftarium): readonly Fact[] | null {
  const { moment } = raftarium.visiblePlayhead();
  const caption = shownCaptions.get(raftarium);
  if (caption === undefined) return null;
  const { pausedAt = moment, facts } = caption;
  const isOutdated = facts.length > 0 && !isCurrent(moment, caption);
  if (pausedAt !== moment || notableFactsOf(moment).length > 0 || isOutdated) {
    shownCaptions.delete(raftarium);
    return null;
  }
  shownCaptions.set(raftarium, { ...caption, pausedAt });
  return facts;
}
