import { splitVerdictsOf, verdictsOf, type Verdict } from '../../../i18n/describe/verdicts.js';
import type { Highlight } from '../../../teaching/annotations/annotation-types.js';
import { isSameEvent } from '../../../teaching/annotations/same-event.js';
import {
  highlightedSplitTallies,
  visibleTallies,
} from '../../../teaching/annotations/server-annotations.js';
import type { AppState } from '../state/app-state.js';
import { pausesForAnimations, visibleHighlight } from './visible-highlight.js';
import { hasOpenLessonQuestion, isAwaitingQuizAnswer } from '../modes/is-awaiting-quiz-answer.js';
import { currentLessonStep, partsHiddenByLesson } from '../modes/lesson-view.js';
import { animationTimeScaleAt } from '../state/playback-speeds.js';

/**
 * Returns whether to hide the servers' verdicts beside the logs. They are hidden while they could reveal a question's
 * answer, which for lessons includes presenter mode. They are also hidden until a lesson has introduced the words that
 * they use.
 */
const hidesVerdicts = (state: AppState): boolean =>
  isAwaitingQuizAnswer(state) ||
  hasOpenLessonQuestion(state) ||
  partsHiddenByLesson(state).includes('commit');

/** Moves the refusals by the servers that a lesson's step is about to the end, because a phone shows only the last. */
function withSubjectLast(verdicts: readonly Verdict[], state: AppState): readonly Verdict[] {
  const about = currentLessonStep(state)?.about;
  const rankOf = ({ node, tone }: Verdict): number =>
    about && 'servers' in about && tone === 'refusal' && about.servers.includes(node) ? 1 : 0;
  return verdicts.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** Returns the verdicts of a still picture. If the headline names several servers, all of them have one, or none has. */
function stillVerdictsOf(highlight: Highlight, { moment, span }: AppState): readonly Verdict[] {
  const split = highlightedSplitTallies(visibleTallies(moment.world, highlight, moment), highlight);
  const verdicts = split.length > 0 ? splitVerdictsOf(split, highlight) : verdictsOf(highlight);
  const { events = [], changes = [] } = span?.subject ?? {};
  const named = isSameEvent(highlight.latest, events.at(-1))
    ? changes.flatMap(({ nodes }) => nodes)
    : [];
  if (named.length < 2 && split.length < 2) return verdicts;
  const isComplete = named.every((id) => verdicts.some(({ node }) => node === id));
  return isComplete ? verdicts.map((verdict) => ({ ...verdict, isOneOfSeveral: true })) : [];
}

/**
 * Returns the verdicts (short descriptions of what each server decided) to display beside the logs. While the run is
 * playing and not at a scenario stop, there is less time to read, so each verdict omits the values that the server
 * compared. If playback also shortens the animations or does not pause for them, no verdicts are returned.
 */
export function visibleVerdicts(state: AppState): readonly Verdict[] {
  const highlight = visibleHighlight(state);
  if (highlight === null || hidesVerdicts(state)) return [];
  if (!state.playing || state.isAtStop)
    return withSubjectLast(stillVerdictsOf(highlight, state), state);
  if (!pausesForAnimations(state) || animationTimeScaleAt(state.speed) < 1) return [];
  return verdictsOf(highlight).map(({ node, event, phrase, tone }) => ({
    node,
    event,
    phrase,
    tone,
  }));
}
