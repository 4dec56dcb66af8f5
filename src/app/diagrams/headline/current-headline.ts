/*
 * The headline is the sentence that says what is happening in the run. It is derived from the app state, and the first
 * of these sources that applies is used:
 * 1. The first-visit greeting, the introduction to a counterexample, or the progress of a "Make leader" action.
 * 2. The facts of one event, while paused or while animating a step that an edited rule changed.
 * 3. A line that says what to watch for (`nextStopHint`).
 * 4. The current episode, such as a write or an election.
 * Before that, `chooseHeadlineKind` decides whether to show something else, such as an error or a lesson.
 */
import { isTargetReferencedByText } from '../../../teaching/annotations/annotation-types.js';
import type { Fact } from '../../../core/simulation/facts.js';
import type { World } from '../../../core/simulation/world.js';
import { greetingPhrases } from '../../../i18n/describe/greeting.js';
import type { Words } from '../../../i18n/en/words.js';
import { formatHeadline } from '../../../i18n/phrases.js';
import { withoutBrokenRules } from '../../../i18n/without-broken-rules.js';
import type { GreetingStep } from '../../../teaching/episodes/greeting-step.js';
import type { AppState } from '../../store/state/app-state.js';
import {
  pausesForAnimations,
  pausesToExplainEditedRule,
} from '../../store/playback/visible-highlight.js';
import { currentEpisode, currentGreetingStep } from '../../store/state/current-episode.js';
import { differOnlyInAnimatedParts } from '../../store/playback/redraw-throttle.js';
import { nextStopHint } from '../../store/playback/stop-hint.js';
import { counterexampleHeadline } from './counterexample-headline.js';
import { episodeHeadline, type HeadlineContent } from './episode-headline.js';
import { headlineForMoment, notableFactsOf } from './headline-content.js';
import { makeLeaderStatusHeadline } from './leader-attempt-headline.js';

/**
 * Returns the headline that describes the run. While playing, it follows the current episode or the scenario's stops.
 * When paused, it explains one event, except after Deliver all.
 */
export function currentHeadline(state: AppState, words: Words): HeadlineContent {
  const step = currentGreetingStep(state);
  if (step !== null) return greetingHeadline(step, state.playing, words);
  const special = counterexampleHeadline(state, words) ?? makeLeaderStatusHeadline(state, words);
  if (special !== null) return special;
  if (
    (!state.playing && !followsDeliverAll(state)) ||
    (state.isAnimatingHighlight && pausesToExplainEditedRule(state, state.highlight?.latest))
  )
    return headlineForMoment(state.moment, words, headlineFactsOf(state), state.cellsShowCommands);
  const title = nextStopHint(state, words);
  return title === null
    ? episodeHeadline(
        currentEpisode(state),
        withoutBrokenRules(words, state.moment.deviations.lines),
        !pausesForAnimations(state),
        state.cellsShowCommands,
      )
    : { title };
}

/**
 * Returns whether the user has just delivered several messages at once. The last of them, such as a vote that was no
 * longer needed, says little about the result.
 */
function followsDeliverAll({ undoHistory, moment, tool }: AppState): boolean {
  const { event } = moment.world;
  const commands = undoHistory.done.at(-1)?.name;
  if (tool?.name !== 'by-hand' || typeof commands !== 'object' || moment.deviations.current)
    return false;
  const delivered = commands.flatMap((command) =>
    command.do === 'deliver' ? command.exchange : [],
  );
  return (
    new Set(delivered).size > 1 && event.kind === 'command' && event.command === commands.at(-1)
  );
}

function headlineFactsOf(state: AppState): readonly Fact[] {
  const world = worldAfterHeadlineEvent(state);
  const annotated = state.highlight?.latest;
  const deviation =
    annotated?.after.events === world?.events ? annotated?.deviations?.current : null;
  return [...(world?.event.facts ?? []), ...(deviation ? [deviation] : [])];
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

/**
 * Returns the world after the event that a paused headline describes. If the latest event is notable or shows an edited
 * rule at work, the headline describes that event. Otherwise it describes the highlighted event. Returns null if no
 * event is highlighted either.
 */
export function worldAfterHeadlineEvent({ moment, highlight }: AppState): World | null {
  if (moment.deviations.current || notableFactsOf(moment).length > 0) return moment.world;
  if (highlight === null || isTargetReferencedByText(highlight.latest.fact)) return null;
  // After a seek, the highlight holds a replayed copy of the playhead's world, so compare event numbers.
  return highlight.latest.after.events === moment.world.events
    ? moment.world
    : highlight.latest.after;
}

const HEADLINE_FIELDS = [
  'speed',
  'isAnimatingHighlight',
  'lastStop',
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
