import { findAllLeaders, type World } from '../../../core/simulation/world.js';
import { greetingPhrases } from '../../../i18n/describe/greeting.js';
import type { Words } from '../../../i18n/en/words.js';
import { formatFactHeadline } from '../../../i18n/format-headlines.js';
import { formatHeadline, joinSentences } from '../../../i18n/phrases.js';
import { withoutBrokenRules } from '../../../i18n/without-broken-rules.js';
import type { GreetingStep } from '../../../teaching/episodes/greeting-step.js';
import type { RecentDeviation } from '../../../teaching/episodes/recent-deviation.js';
import type { AppState } from '../../store/state/app-state.js';
import { pausesForAnimations } from '../../store/playback/visible-highlight.js';
import {
  currentCycle,
  currentEpisode,
  currentGreetingStep,
} from '../../store/state/current-episode.js';
import { differOnlyInAnimatedParts } from '../../store/playback/redraw-throttle.js';
import { hintBeforeStop, typedTextOfStop } from '../../store/playback/stop-hint.js';
import { counterexampleHeadline, demonstrationEndHeadline } from './counterexample-headline.js';
import { editedRuleEffectHeadline } from './deviation-headline.js';
import { episodeHeadline, type HeadlineContent } from './episode-headline.js';
import { findingHeadline } from './finding-headline.js';
import { headlineForMoment } from './headline-content.js';
import { headlineSourceOf, type HeadlineEvents, type HeadlineRemark } from './headline-source.js';
import { leaderAttemptHeadline } from './leader-attempt-headline.js';
import { loggedHeadline } from './logged-headline.js';
import { spanHeadline } from './span-headline.js';
import { skippedHeadline } from './quiet-headline.js';
import { areRivalsNews, findRivalLeaders } from '../../../teaching/episodes/rival-leaders.js';

/** The headline and the announcements both ask for the headline of the same state. */
const headlineCache = new WeakMap<AppState, readonly [Words, HeadlineContent]>();

/** Returns the run's own headline, whether or not the headline area shows it. */
export function currentHeadline(state: AppState, words: Words): HeadlineContent {
  const [cachedWords, cached] = headlineCache.get(state) ?? [];
  const headline = (cachedWords === words && cached) || chooseHeadline(state, words);
  headlineCache.set(state, [words, headline]);
  return headline;
}

/** Like `currentHeadline`, but uncached. It leaves the phrases with the given keys out of an episode's explanation. */
export function chooseHeadline(
  state: AppState,
  words: Words,
  omittedReasons: readonly string[] = [],
): HeadlineContent {
  const { remark, events } = headlineSourceOf(state);
  return remark === null
    ? withClusterNotes(describeEvents(events, state, words, omittedReasons), state, words)
    : describeRemark(remark, state, words);
}

/** A repeated deviation leaves the title alone, which would otherwise have to come back afterwards. */
function deviationHeadline(
  { deviation, facts }: RecentDeviation,
  state: AppState,
  allWords: Words,
): HeadlineContent {
  const words = withoutBrokenRules(allWords, state.moment.deviations.lines);
  if (!deviation.isRepeat) return editedRuleEffectHeadline(deviation, facts, words);
  const { title, why = '' } = formatFactHeadline(words.facts, deviation);
  return {
    title: episodeHeadline(currentEpisode(state), words, false).title,
    why: joinSentences(words.facts, [title, why]),
  };
}

function describeRemark(remark: HeadlineRemark, state: AppState, words: Words): HeadlineContent {
  const { moment, playing } = state;
  switch (remark.kind) {
    case 'greeting':
      return greetingHeadline(currentGreetingStep(state)!, playing, words);
    case 'finding':
      return findingHeadline(remark.finding, words.language);
    case 'logged':
      return loggedHeadline(moment, words, playing ? undefined : state.skipped?.ms)!;
    case 'counterexample':
      return counterexampleHeadline(moment.world, words);
    case 'demonstration-end':
      return demonstrationEndHeadline(remark.end, words);
    case 'make-leader':
      return leaderAttemptHeadline(remark.status, state, words);
    case 'deviation':
      return deviationHeadline(remark.step, state, words);
    case 'edited-stop':
      return typedTextOfStop(remark.stop, words.language);
    case 'hint':
      return { title: hintBeforeStop(remark.stop, words.language) };
  }
}

function describeEvents(
  events: HeadlineEvents,
  state: AppState,
  words: Words,
  omittedReasons: readonly string[],
): HeadlineContent {
  const { moment, cellsShowCommands } = state;
  switch (events.kind) {
    case 'fold':
      return skippedHeadline(events.skipped, words);
    case 'span':
      return spanHeadline(events.span, words, { showsCommands: cellsShowCommands });
    case 'between-events':
      return headlineForMoment(moment, words, [], cellsShowCommands);
    case 'episode':
      return episodeHeadline(
        currentEpisode(state),
        withoutBrokenRules(words, moment.deviations.lines),
        !pausesForAnimations(state),
        cellsShowCommands,
        omittedReasons,
      );
  }
}

/** Appends which of several leaders can commit, and that nothing will change. */
function withClusterNotes(
  headline: HeadlineContent,
  state: AppState,
  words: Words,
): HeadlineContent {
  const { playing, isAtRest } = state;
  const rivals = findRivalsToMention(state);
  const notes = [
    rivals === null
      ? []
      : words.headline.rivals(rivals.able, findAllLeaders(state.moment.world).length),
    isAtRest && !playing ? words.headline.quiet.atRest : [],
  ].flat();
  if (notes.length === 0) return headline;
  return { ...headline, why: joinSentences(words.facts, [headline.why || [], ...notes].flat()) };
}

/** Returns which of several leaders can commit. Steps and episodes mention that only while it is news. */
function findRivalsToMention(state: AppState): ReturnType<typeof findRivalLeaders> {
  const { moment, span, skipped, isAnimatingHighlight, highlight } = state;
  // The diagram reveals a winner before the text does.
  if (isAnimatingHighlight && highlight?.latest.fact.kind === 'became-leader') return null;
  const rivals = skipped === null ? findRivalLeaders(moment) : null;
  if (rivals !== null && headlineSourceOf(state).events.kind === 'episode')
    return areRivalsNews(moment, rivals.able) && currentCycle(state) === null ? rivals : null;
  const before = span?.events[0]?.before;
  const isKnown = before && findRivalLeaders({ ...moment, world: before })?.able === rivals?.able;
  return isKnown ? null : rivals;
}

function greetingHeadline(step: GreetingStep, playing: boolean, words: Words): HeadlineContent {
  const { story, pressPlay } = words.greeting;
  const { title, why = '' } = formatHeadline(story, greetingPhrases(step));
  const waitsForVisitor = step.kind === 'question' || step.kind === 'answer';
  return {
    title,
    why: playing || waitsForVisitor ? why : `${pressPlay}${story.grammar.gap}${why}`,
  };
}

/** Returns the world after the main event of a paused headline, or null if the headline describes no event. */
export const worldAfterHeadlineEvent = ({ span }: AppState): World | null =>
  span?.subject?.events.at(-1)?.after ?? null;

const HEADLINE_FIELDS = [
  'speed',
  'isAnimatingHighlight',
  'lastStop',
  'isAtStop',
  'tool',
  'leaderAttempt',
  'showsGreeting',
  'cellsShowCommands',
] as const;

/** Returns true if a playing run's headline cannot have changed. This avoids recomputing it for every heartbeat. */
export const hasSameHeadline = (before: AppState, now: AppState): boolean =>
  before.playing &&
  now.playing &&
  HEADLINE_FIELDS.every((field) => before[field] === now[field]) &&
  differOnlyInAnimatedParts(before.moment, now.moment);
