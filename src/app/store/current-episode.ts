import { reportEpisode, type EpisodeReport } from '../../teaching/episodes/episode.js';
import { greetingStepOf, type GreetingStep } from '../../teaching/episodes/greeting-step.js';
import type { AppState } from './app-state.js';

/** An episode stays open during the beat that decides it. A command starts the next one at once. */
export function currentEpisode({ moment, beat, isInBeat }: AppState): EpisodeReport {
  const isDeciding = isInBeat && moment.world.event.kind === 'message';
  return reportEpisode(moment, isDeciding ? beat?.latest.before : null);
}

/** Null unless a newcomer is being greeted. */
export const currentGreetingStep = (state: AppState): GreetingStep | null =>
  state.showsGreeting ? greetingStepOf(currentEpisode(state).episode, state.moment.world) : null;
