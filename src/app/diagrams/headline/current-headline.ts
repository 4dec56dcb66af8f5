/*
 * The headline is the sentence that says what is happening in the run. It is derived from the app state, and the first
 * of these sources that applies is used:
 * 1. The first-visit greeting, the introduction to a counterexample, or the progress of a "Make leader" action.
 *    For a real server's log file, its latest line.
 * 2. While paused, the summary of the span of events or of the fold that led there, unless a conclusion is kept.
 * 3. An event that an edited rule changed, while it is animated.
 * 4. The text that was typed for the last stop, or a line that says what to watch for (`nextStopHint`).
 * 5. The current episode, such as a write or an election.
 * Before that, `chooseHeadlineKind` decides whether to show something else, such as an error or a lesson.
 */
import { findAllLeaders, type World } from '../../../core/simulation/world.js';
import { greetingPhrases } from '../../../i18n/describe/greeting.js';
import type { Words } from '../../../i18n/en/words.js';
import { formatHeadline, joinSentences } from '../../../i18n/phrases.js';
import { withoutBrokenRules } from '../../../i18n/without-broken-rules.js';
import type { GreetingStep } from '../../../teaching/episodes/greeting-step.js';
import type { AppState } from '../../store/state/app-state.js';
import {
  pausesForAnimations,
  pausesToExplainEditedRule,
} from '../../store/playback/visible-highlight.js';
import { currentEpisode, currentGreetingStep } from '../../store/state/current-episode.js';
import { differOnlyInAnimatedParts } from '../../store/playback/redraw-throttle.js';
import { currentStop, explainsLatestMove } from '../../store/playback/scenario-stops.js';
import { nextStopHint, textAfterEditedStop } from '../../store/playback/stop-hint.js';
import { counterexampleHeadline } from './counterexample-headline.js';
import { episodeHeadline, type HeadlineContent } from './episode-headline.js';
import { headlineForMoment } from './headline-content.js';
import { makeLeaderStatusHeadline } from './leader-attempt-headline.js';
import { loggedHeadline } from './logged-headline.js';
import { spanHeadline } from './span-headline.js';
import { skippedHeadline } from './quiet-headline.js';
import { areRivalsNews, findRivalLeaders } from '../../../teaching/episodes/rival-leaders.js';

/** The headline and the announcements both ask for the headline of the same state. */
const headlineCache = new WeakMap<AppState, readonly [Words, HeadlineContent]>();

/**
 * Returns the headline that describes the run. While playing, it follows the current episode or the scenario's stops.
 * When paused, it explains the span of events that led there.
 */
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
  const step = currentGreetingStep(state);
  if (step !== null) return greetingHeadline(step, state.playing, words);
  const special =
    loggedHeadline(state.moment, words, state.playing ? undefined : state.skipped?.ms) ??
    counterexampleHeadline(state, words) ??
    makeLeaderStatusHeadline(state, words);
  if (special !== null) return special;
  if (explainsLatestMove(state))
    return withClusterNotes(latestMoveHeadline(state, words), state, words);
  const { moment, cellsShowCommands } = state;
  if (state.isAnimatingHighlight && pausesToExplainEditedRule(state, state.highlight?.latest))
    return headlineForMoment(moment, words, moment.world.event.facts, cellsShowCommands);
  const kept = textAfterEditedStop(state, words);
  if (kept !== null) return kept;
  const title = state.playing && !currentStop(state)?.explains ? nextStopHint(state, words) : null;
  return title === null
    ? withClusterNotes(
        episodeHeadline(
          currentEpisode(state),
          withoutBrokenRules(words, moment.deviations.lines),
          !pausesForAnimations(state),
          cellsShowCommands,
          omittedReasons,
        ),
        state,
        words,
      )
    : { title };
}

/** Appends what holds for the whole cluster: which of several leaders can commit, and that nothing will change. */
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
  if (rivals !== null && !explainsLatestMove(state))
    return areRivalsNews(moment, rivals.able) ? rivals : null;
  const before = span?.events[0]?.before;
  const isKnown = before && findRivalLeaders({ ...moment, world: before })?.able === rivals?.able;
  return isKnown ? null : rivals;
}

function latestMoveHeadline(
  { moment, span, skipped, cellsShowCommands }: AppState,
  words: Words,
): HeadlineContent {
  if (skipped !== null) return skippedHeadline(skipped, words);
  return span === null
    ? headlineForMoment(moment, words, [], cellsShowCommands)
    : spanHeadline(span, words, cellsShowCommands);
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
  span?.mainEvents.at(-1)?.after ?? null;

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
