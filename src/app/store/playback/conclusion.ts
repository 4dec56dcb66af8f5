/* A conclusion is the headline about an outcome. Playback waits for it to be read, and pausing keeps it. */
import type { Moment } from '../../../core/history/moment.js';
import type { RunOutcome } from '../../../core/history/outcomes/outcome-types.js';
import { isRefusedCandidate, outcomesSince } from '../../../core/history/outcomes/run-outcomes.js';
import { reportEpisode } from '../../../teaching/episodes/episode.js';
import { followsLessonStep } from '../modes/lesson-view.js';
import type { AppState } from '../state/app-state.js';
import { animationTimeScaleAt } from '../state/playback-speeds.js';
import { nextStop } from './scenario-stops.js';
import { pausesForAnimations } from './visible-highlight.js';

/** The real time in ms for reading a conclusion, at the default speed. */
const CONCLUSION_MS = 3500;

/**
 * True if the cluster may go on at once, and replace the conclusion, or if a win corrects an earlier conclusion. The
 * other conclusions last until the next action.
 */
const needsReadingTime = (outcome: RunOutcome): boolean =>
  isRefusedCandidate(outcome) ||
  (outcome.kind === 'won-election' && outcome.regained.length > 0) ||
  (outcome.kind === 'log-repair' && outcome.deletions.length > 0);

/** Returns how long playback waits at a moment's event, in real ms. A scenario or a lesson has its own text instead. */
export function outcomeReadingMs(state: AppState, { outcomes, world }: Moment): number {
  if (outcomes.list.last()?.event !== world.events || !pausesForAnimations(state)) return 0;
  if (followsLessonStep(state) || nextStop(state) !== null) return 0;
  const needsTime = [...outcomesSince(outcomes, world.events - 1)].some(needsReadingTime);
  return needsTime ? CONCLUSION_MS * animationTimeScaleAt(state.speed) : 0;
}

/** Returns whether the headline of a playing run tells an outcome of the latest action. */
export function showsConclusion(moment: Moment): boolean {
  const outcome = moment.outcomes.list.last();
  if (outcome === undefined) return false;
  const { episode, action } = reportEpisode(moment);
  return episode.phase !== 'open' && outcome.event >= (action?.event ?? 0);
}
