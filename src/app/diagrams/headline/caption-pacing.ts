import { classifySituation } from '../../../teaching/explain/classify-cluster-situation.js';
import type { UserCommandAtEvent } from '../../../core/history/run-source.js';
import { mostImportantFact } from '../../../core/history/fact-priority.js';
import type { Moment } from '../../../core/history/moment.js';
import type { Words } from '../../../i18n/en/words.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { upcomingEvents, type UpcomingEvent } from '../../store/upcoming-events.js';
import type { Raftarium } from '../../store/store.js';
import { topRecentFacts, isFactStillCurrent, captionPriorityOf } from './recent-facts.js';
import { splitSentences } from './headline-text.js';
import {
  notableFactsOf,
  pausedHeadline,
  headlineForMoment,
  type HeadlineContent,
} from './headline-content.js';
import { countWords } from '../../ui/count-words.js';

/** Real time for noticing a caption, for reading a word, and at least for a caption, in ms. */
const [NOTICE_MS, MS_PER_WORD, MIN_CAPTION_MS] = [200, 250, 1500];
/** At higher speeds, captions change faster, because too much happens in the meantime. In simulated ms per real ms. */
const MAX_READABLE_SPEED = 1 / 5;
/** Time for which an important event can wait for its caption, in real ms. */
const MAX_CAPTION_DELAY_MS = 1000;
/** Minimum priority of an event for which the explanation of the one before is shortened. */
const MIN_IMPORTANT_PRIORITY = 7;

/** A caption of a playing run, which stays until it can be read. */
interface ShownCaption {
  readonly content: HeadlineContent;
  /** Empty if the caption describes the situation. */
  readonly facts: readonly Fact[];
  /** The moment at which the user paused. */
  readonly pausedAt?: Moment;
  readonly words: Words;
  readonly branch: number;
  /** The user's last action. The next one has its caption at once. */
  readonly action: UserCommandAtEvent | undefined;
  /** Events up to this number have been considered for a caption. */
  readonly events: number;
  /** The time of the run at which it has been read at this speed, in ms. */
  readonly until: number;
  readonly speed: number;
}

const shownCaptions = new WeakMap<Raftarium, ShownCaption>();

/**
 * The headline: the last event while the run is paused. While it plays, a caption stays until it can be read, less
 * important events pass without one, and an explanation is only as long as there is time for it.
 */
export function headlineHeldForReading(raftarium: Raftarium, words: Words): HeadlineContent {
  const state = raftarium.store.getState();
  const { playing, branch, speed } = state;
  if (!playing) {
    const pausedFacts = pausedCaptionFacts(raftarium);
    return pausedFacts === null
      ? pausedHeadline(state, words)
      : headlineForMoment(state.moment, words, pausedFacts);
  }
  // The same moment as in the rest of the frame.
  const playhead = raftarium.visiblePlayhead();
  const { moment } = playhead;
  const { events } = moment.world;
  const { actions } = branch;
  const last = shownCaptions.get(raftarium);
  const followsUserAction = last !== undefined && last.action !== actions.at(-1);
  const isCurrent = last?.words === words && last.branch === branch.id && last.events <= events;
  if (isCurrent && !followsUserAction && last.speed === speed && playhead.time < last.until)
    return last.content;
  const newFacts = followsUserAction
    ? moment.world.event.facts
    : topRecentFacts(
        moment,
        Math.min(speed, MAX_READABLE_SPEED),
        isCurrent ? last.events : events - 1,
      );
  // A split vote is not an event, but says more than the votes that led to it.
  const isSplit =
    mostImportantFact(newFacts)?.kind.startsWith('vote-') === true &&
    classifySituation(moment.world).kind === 'split';
  const facts = isSplit && !followsUserAction ? [] : newFacts;
  const priority = followsUserAction ? Infinity : Math.max(0, ...newFacts.map(captionPriorityOf));
  const fullContent = headlineForMoment(moment, words, facts);
  // At high speeds, the next frame comes after the more important event, so no caption can wait for it.
  const canWait = isCurrent && speed <= MAX_READABLE_SPEED;
  const caption =
    trimToReadingTime(raftarium, fullContent, priority) ??
    // The first caption cannot wait, so it falls back to the short description of the situation.
    (canWait ? null : trimToReadingTime(raftarium, headlineForMoment(moment, words, []), Infinity));
  // An event passes without a caption if a more important one comes before it could be read.
  if (caption === null) return canWait ? last.content : headlineForMoment(moment, words);
  shownCaptions.set(raftarium, {
    ...caption,
    facts: caption.content.title === fullContent.title ? facts : [],
    words,
    branch: branch.id,
    action: actions.at(-1),
    speed,
    events,
  });
  return caption.content;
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
  const fact = mostImportantFact(facts);
  if (
    pausedAt !== moment ||
    notableFactsOf(moment).length > 0 ||
    (fact && !isFactStillCurrent(moment, fact))
  ) {
    shownCaptions.delete(raftarium);
    return null;
  }
  shownCaptions.set(raftarium, { ...caption, pausedAt });
  return facts;
}

/**
 * The part of a headline that can be read before the next important event; null if there is not even time for its
 * title.
 */
function trimToReadingTime(
  raftarium: Raftarium,
  { title, why = '', section }: HeadlineContent,
  priority: number,
): Pick<ShownCaption, 'content' | 'until'> | null {
  const { speed } = raftarium.store.getState();
  const rate = Math.min(1, MAX_READABLE_SPEED / speed);
  const readingTimeOf = (text: string) => countWords(text) * MS_PER_WORD * rate;
  const parts = section === undefined ? splitSentences(why) : [...splitSentences(why), section];
  let readingMs = Math.max(MIN_CAPTION_MS * rate, NOTICE_MS * rate + readingTimeOf(title));
  const fullReadingMs = parts.reduce((sum, part) => sum + readingTimeOf(part), readingMs);
  const upcoming: UpcomingEvent[] = [];
  /** The real time until an important event, in ms. */
  let availableMs = Infinity;
  for (const next of upcomingEvents(raftarium)) {
    const { delayMs, pauses, moment } = next;
    const nextPriority = pauses
      ? Infinity
      : Math.max(...moment.world.event.facts.map(captionPriorityOf));
    if (delayMs < readingMs - (pauses ? 0 : MAX_CAPTION_DELAY_MS * rate) && nextPriority > priority)
      return null;
    upcoming.push(next);
    if (nextPriority >= MIN_IMPORTANT_PRIORITY) availableMs = Math.min(availableMs, delayMs);
    if (delayMs >= (availableMs < Infinity ? readingMs : fullReadingMs)) break;
  }
  let fittingParts = 0;
  for (const part of parts) {
    if (readingMs + readingTimeOf(part) > availableMs) break;
    readingMs += readingTimeOf(part);
    fittingParts++;
  }
  const content = {
    title,
    why: splitSentences(why).slice(0, fittingParts).join(''),
    ...(section !== undefined && fittingParts === parts.length && { section }),
  };
  const next = upcoming.find(({ delayMs }) => delayMs >= readingMs);
  return {
    content,
    until:
      next?.simulatedTimeAfter(readingMs) ?? raftarium.visiblePlayhead().time + readingMs * speed,
  };
}
