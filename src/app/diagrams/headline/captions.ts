import { situationOf } from '../../../teaching/explain/situation.js';
import type { Action } from '../../../core/history/run-source.js';
import { headlineOf } from '../../../core/history/fact-priority.js';
import type { Moment } from '../../../core/history/moment.js';
import type { Messages } from '../../../i18n/en/messages.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { outlook, type Coming } from '../../store/upcoming-events.js';
import type { Raftarium } from '../../store/store.js';
import { freshIn, stillHolds, urgencyOf } from './fresh.js';
import { sentencesOf } from './headline-text.js';
import { newsOf, sayingAt, sayingOf, type Saying } from './paused-headline.js';

/** Real time for noticing a caption, for reading a word, and at least for a caption, in ms. */
const [NOTICED, PER_WORD, LEAST] = [200, 250, 1500];
/** At higher speeds, captions change faster, because too much happens in the meantime. In simulated ms per real ms. */
const READABLE = 1 / 5;
/** Time for which an important event can wait for its caption, in real ms. */
const PATIENCE = 1000;
/** Minimum priority of an event for which the explanation of the one before is shortened. */
const IMPORTANT = 7;

/** A caption of a playing run, which stays until it can be read. */
interface Told {
  readonly saying: Saying;
  /** Empty if the caption describes the situation. */
  readonly facts: readonly Fact[];
  /** The moment at which the user paused. */
  readonly pausedAt?: Moment;
  readonly words: Messages;
  readonly branch: number;
  /** The user's last action. The next one has its caption at once. */
  readonly action: Action | undefined;
  /** Events up to this number have been considered for a caption. */
  readonly events: number;
  /** The time of the run at which it has been read at this speed, in ms. */
  readonly until: number;
  readonly speed: number;
}

const toldOf = new WeakMap<Raftarium, Told>();

/**
 * The headline: the last event while the run is paused. While it plays, a caption stays until it can be read, less
 * important events pass without one, and an explanation is only as long as there is time for it.
 */
export function captionOf(raftarium: Raftarium, words: Messages): Saying {
  const state = raftarium.store.getState();
  const { playing, branch, speed } = state;
  if (!playing) {
    const kept = keptIn(raftarium);
    return kept === null ? sayingAt(state, words) : sayingOf(state.moment, words, kept);
  }
  // The same moment as in the rest of the frame.
  const here = raftarium.visible();
  const { moment } = here;
  const { events } = moment.world;
  const { actions } = branch;
  const last = toldOf.get(raftarium);
  const isAnswer = last !== undefined && last.action !== actions.at(-1);
  const isCurrent = last?.words === words && last.branch === branch.id && last.events <= events;
  if (isCurrent && !isAnswer && last.speed === speed && here.time < last.until) return last.saying;
  const news = isAnswer
    ? moment.world.event.facts
    : freshIn(moment, Math.min(speed, READABLE), isCurrent ? last.events : events - 1);
  // A split vote is not an event, but says more than the votes that led to it.
  const isSplit =
    headlineOf(news)?.kind.startsWith('vote-') === true &&
    situationOf(moment.world).kind === 'split';
  const facts = isSplit && !isAnswer ? [] : news;
  const weight = isAnswer ? Infinity : Math.max(0, ...news.map(urgencyOf));
  const whole = sayingOf(moment, words, facts);
  // At high speeds, the next frame comes after the more important event, so no caption can wait for it.
  const waits = isCurrent && speed <= READABLE;
  const told =
    readable(raftarium, whole, weight) ??
    // The first caption cannot wait, so it falls back to the short description of the situation.
    (waits ? null : readable(raftarium, sayingOf(moment, words, []), Infinity));
  // An event passes without a caption if a more important one comes before it could be read.
  if (told === null) return waits ? last.saying : sayingOf(moment, words);
  toldOf.set(raftarium, {
    ...told,
    facts: told.saying.title === whole.title ? facts : [],
    words,
    branch: branch.id,
    action: actions.at(-1),
    speed,
    events,
  });
  return told.saying;
}

/**
 * The facts of the caption at which the user paused, so that it can be explained in full. Null after a step, if the
 * last event has its own headline, or if the caption is outdated.
 */
export function keptIn(raftarium: Raftarium): readonly Fact[] | null {
  const { moment } = raftarium.visible();
  const told = toldOf.get(raftarium);
  if (told === undefined) return null;
  const { pausedAt = moment, facts } = told;
  const fact = headlineOf(facts);
  if (pausedAt !== moment || newsOf(moment).length > 0 || (fact && !stillHolds(moment, fact))) {
    toldOf.delete(raftarium);
    return null;
  }
  toldOf.set(raftarium, { ...told, pausedAt });
  return facts;
}

/**
 * The part of a headline that can be read before the next important event; null if there is not even time for its
 * title.
 */
function readable(
  raftarium: Raftarium,
  { title, why = '', section }: Saying,
  weight: number,
): Pick<Told, 'saying' | 'until'> | null {
  const { speed } = raftarium.store.getState();
  const rate = Math.min(1, READABLE / speed);
  const timeFor = (text: string) => wordsIn(text) * PER_WORD * rate;
  const parts = section === undefined ? sentencesOf(why) : [...sentencesOf(why), section];
  let read = Math.max(LEAST * rate, NOTICED * rate + timeFor(title));
  const whole = parts.reduce((sum, part) => sum + timeFor(part), read);
  const coming: Coming[] = [];
  /** The real time until an important event, in ms. */
  let free = Infinity;
  for (const next of outlook(raftarium)) {
    const { after, pauses, moment } = next;
    const its = pauses ? Infinity : Math.max(...moment.world.event.facts.map(urgencyOf));
    if (after < read - (pauses ? 0 : PATIENCE * rate) && its > weight) return null;
    coming.push(next);
    if (its >= IMPORTANT) free = Math.min(free, after);
    if (after >= (free < Infinity ? read : whole)) break;
  }
  let fitting = 0;
  for (const part of parts) {
    if (read + timeFor(part) > free) break;
    read += timeFor(part);
    fitting++;
  }
  const saying = {
    title,
    why: sentencesOf(why).slice(0, fitting).join(''),
    ...(section !== undefined && fitting === parts.length && { section }),
  };
  const next = coming.find(({ after }) => after >= read);
  return { saying, until: next?.timeAfter(read) ?? raftarium.visible().time + read * speed };
}

/** Counts a word between spaces, or two Chinese characters. */
function wordsIn(text: string): number {
  return text.match(/\p{Script=Han}{1,2}|[^\s\p{Script=Han}]+/gu)?.length ?? 0;
}
