import { findOpenQuestion } from '../../../teaching/episodes/open-question.js';
import { hasOpenLessonQuestion } from '../../store/modes/is-awaiting-quiz-answer.js';
import { currentStop, nextStop } from '../../store/playback/scenario-stops.js';
import type { StoryStop } from '../../../teaching/scenarios/story-items.js';
import { lessonProgressOf, type AppState } from '../../store/state/app-state.js';

/**
 * Returns whether the timeline hides what happens after the playhead, because it could answer a question. Lessons and
 * Predict ask questions. So can any stop of a scenario or a class, and the answer may come several stops later.
 */
export const hidesFuture = (state: AppState): boolean =>
  lessonProgressOf(state.tool) !== undefined ||
  state.tool?.name === 'predict' ||
  nextStop(state) !== null;

/**
 * Returns whether Space-time draws the run only up to the playhead. It does while a lesson, a scenario's start or a
 * class's headline asks about events that are already recorded, and at a stop whose author chose this view.
 */
export function hidesRecordedFuture(state: AppState): boolean {
  const { branch, moment } = state;
  if (branch.tip.world.events <= moment.world.events) return false;
  const stop = currentStop(state);
  if (stop === null) return hasOpenLessonQuestion(state);
  return (
    stop.place === 'start' ||
    stop.picture?.view === 'space-time' ||
    (stop.explains !== undefined && findOpenQuestion(moment) !== null)
  );
}

/** Returns whether a stop's name may be written under the band. A name such as "S2 takes over" gives the outcome away. */
export const isStopNameShown = (stop: StoryStop, current: StoryStop | undefined): boolean =>
  stop.place !== 'between' || stop.number <= (current?.number ?? 0);
