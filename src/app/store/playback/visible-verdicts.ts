import { verdictsOf, type Verdict } from '../../../i18n/describe/verdicts.js';
import type { AppState } from '../app-state.js';
import { hasBeats, visibleBeat } from './beats.js';
import { hasOpenLessonQuestion, isAwaitingQuizAnswer } from '../modes/is-awaiting-quiz-answer.js';
import { partsHiddenByLesson } from '../modes/lesson-view.js';
import { beatScaleAt } from './playback-speeds.js';

/** A verdict could give away an answer, also to a lecturer's class, or use words that a lesson has not introduced. */
const hidesVerdicts = (state: AppState): boolean =>
  isAwaitingQuizAnswer(state) ||
  hasOpenLessonQuestion(state) ||
  partsHiddenByLesson(state).includes('commit');

/** The verdicts in the logs. A playing run leaves out the compared values, and shows none if its beats are too short. */
export function visibleVerdicts(state: AppState): readonly Verdict[] {
  const beat = visibleBeat(state);
  if (beat === null || hidesVerdicts(state)) return [];
  if (!state.playing || state.isAtStop) return verdictsOf(beat);
  if (!hasBeats(state) || beatScaleAt(state.speed) < 1) return [];
  return verdictsOf(beat).map(({ node, event, phrase, tone }) => ({ node, event, phrase, tone }));
}
