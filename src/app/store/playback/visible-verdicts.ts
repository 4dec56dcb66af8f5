import { verdictsOf, type Verdict } from '../../../i18n/describe/verdicts.js';
import type { AppState } from '../state/app-state.js';
import { pausesForAnimations, visibleHighlight } from './visible-highlight.js';
import { hasOpenLessonQuestion, isAwaitingQuizAnswer } from '../modes/is-awaiting-quiz-answer.js';
import { partsHiddenByLesson } from '../modes/lesson-view.js';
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

/**
 * Returns the verdicts to show in the logs. During playback, the compared values are omitted, and there are no verdicts
 * if the animations are too short for reading.
 */
export function visibleVerdicts(state: AppState): readonly Verdict[] {
  const highlight = visibleHighlight(state);
  if (highlight === null || hidesVerdicts(state)) return [];
  if (!state.playing || state.isAtStop) return verdictsOf(highlight);
  if (!pausesForAnimations(state) || animationTimeScaleAt(state.speed) < 1) return [];
  return verdictsOf(highlight).map(({ node, event, phrase, tone }) => ({
    node,
    event,
    phrase,
    tone,
  }));
}
