/* Generates the text of a stop from the run's own headline and the stop's notes. */
import { startsElection } from '../../../core/history/news.js';
import { findLeader } from '../../../core/simulation/world.js';
import { stopNoteWords } from '../../../i18n/catalogs/stop-notes.js';
import type { Words } from '../../../i18n/en/words.js';
import { timerResultPhrases } from '../../../i18n/describe/timer-results.js';
import { findTimerResult } from '../../../teaching/episodes/timer-result.js';
import { formatHeadline, joinSentences } from '../../../i18n/phrases.js';
import type { StopExplanation } from '../../../teaching/scenarios/scenario-stops.js';
import { listFinalSettings } from '../../../teaching/story/staged-settings.js';
import { listStopNotes, type StopNote } from '../../../teaching/story/stop-notes.js';
import type { AppState } from '../../store/state/app-state.js';
import { currentEpisode } from '../../store/state/current-episode.js';
import { chooseHeadline } from './current-headline.js';
import { earlierNewsPhrases } from './earlier-news.js';
import type { HeadlineContent } from './episode-headline.js';
import { formatStopNote } from './format-stop-note.js';
import { headlineForMoment } from './headline-content.js';
import { settingsHeadline } from './settings-headline.js';
import type { HeadlineKey } from '../../../i18n/headline-keys.js';

/** The notes that come before the headline's own explanation, because they describe what led to the stop. */
const LEADING_NOTES: ReadonlySet<StopNote['kind']> = new Set([
  'action',
  'requests',
  'timeouts',
  'voters',
]);

/** The notes that explain a stop without a general rule. */
const SUFFICIENT_NOTES: ReadonlySet<StopNote['kind']> = new Set([
  'restart',
  'voters',
  'copies',
  'trail',
]);

/** Returns the text of a generated stop. Its explanation is never empty. */
export function draftedHeadline(
  state: AppState,
  explains: StopExplanation,
  words: Words,
): HeadlineContent {
  const { moment } = state;
  const settings = state.lastStop?.at === moment.world.time ? listFinalSettings(moment) : [];
  if (settings.length > 1) {
    const all = settingsHeadline(settings, words);
    return explains === 'step' ? { ...all, title: chooseHeadline(state, words).title } : all;
  }
  const notes = listStopNotes(moment, explains);
  const format = (note: StopNote): readonly string[] =>
    formatStopNote(note, moment.deviations.lines.length === 0, words);
  const omitted = earlierNewsPhrases(currentEpisode(state), moment).map(({ text }) => text);
  if (notes.some(({ kind }) => kind === 'voters'))
    omitted.push('majority-voted' satisfies HeadlineKey);
  // A cluster at rest would ask the reader to act.
  const headline = chooseHeadline(
    state.isAtRest ? { ...state, isAtRest: false } : state,
    words,
    omitted,
  );
  const hasReason = notes.some(({ kind }) => SUFFICIENT_NOTES.has(kind));
  const sentences = new Set([
    ...notes.filter(({ kind }) => LEADING_NOTES.has(kind)).flatMap(format),
    headline.why ||
      (hasReason ? '' : (findRule(state, words) ?? describeEvent(state, headline.title, words))),
    ...notes.filter(({ kind }) => !LEADING_NOTES.has(kind)).flatMap(format),
  ]);
  return {
    ...headline,
    title: explains === 'step' ? headline.title : (findFullerTitle(state, words) ?? headline.title),
    why: joinSentences(words.facts, [...sentences]),
  };
}

/** Returns a title that names all the timers that were reset, or that tells one rejection of a repair from the next. */
function findFullerTitle({ span, moment }: AppState, words: Words): string | undefined {
  const [fact, ...others] = span?.subject?.events.map((event) => event.fact) ?? [];
  const result = fact?.kind === 'timer-reset' ? findTimerResult(moment) : null;
  if (result?.kind === 'reset')
    return formatHeadline(words.facts, timerResultPhrases(result)).title.replace(/。$/, '');
  const isOnlyNews =
    others.length === 0 &&
    moment.deviations.lines.length === 0 &&
    !moment.world.event.facts.some(
      ({ kind }) => kind === 'term-adopted' || kind === 'leader-recognised',
    );
  return isOnlyNews && fact?.kind === 'append-refused' && fact.reason !== 'stale-term'
    ? stopNoteWords[words.language].mismatch(fact.node, fact.leader, fact.prevLogIndex)
    : undefined;
}

/** Returns the rule of Raft behind a stop's event, or else behind the question that its action raises. */
function findRule(state: AppState, words: Words): string | undefined {
  const { world, deviations } = state.moment;
  if (deviations.lines.length > 0) return undefined;
  const { episode, action, news } = currentEpisode(state);
  const isAtAction = action?.event === world.events;
  const rules: Readonly<Partial<Record<string, string>>> = stopNoteWords[words.language].rules;
  const kinds = new Set(world.event.facts.map(({ kind }) => kind));
  const topics = [
    isAtAction && action.leader !== null ? 'leader-lost' : undefined,
    kinds.has('timed-out-by-hand') && kinds.has('election-started') ? 'forced-election' : undefined,
    state.span?.subject?.events.at(-1)?.fact.kind,
    state.span === null ? news?.kind : undefined,
    world.event.facts.find(startsElection)?.kind,
    isAtAction && episode.phase === 'open' ? episode.opening.kind : undefined,
    isAtAction ? action.fact.kind : undefined,
  ];
  return topics.map((topic) => topic && rules[topic]).find(Boolean);
}

/** Returns what the title leaves out about the stop's event. If that is nothing, it says who leads. */
function describeEvent({ moment, span }: AppState, shownTitle: string, words: Words): string {
  const main = span?.subject?.events.at(-1)?.moment ?? moment;
  const { title, why } = headlineForMoment(main, words, main.world.event.facts);
  // The explanation can refer to the title's subject as "it".
  if (why) return shownTitle.includes(title) ? why : joinSentences(words.facts, [title, why]);
  const leader = findLeader(moment.world);
  const stopNotes = stopNoteWords[words.language];
  return leader === null
    ? stopNotes.noLeader
    : stopNotes.leader(leader.id, leader.node.currentTerm);
}
