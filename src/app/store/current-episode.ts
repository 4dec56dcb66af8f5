import { reportEpisode, type EpisodeReport } from '../../teaching/episodes/episode.js';
import { greetingStepOf, type GreetingStep } from '../../teaching/episodes/greeting-step.js';
import type { AppState } from './app-state.js';

/**
 * Returns the episode, such as a write or an election, that the headline follows. It stays undecided until the deciding
 * message's animation ends, whereas a command starts the next episode at once.
 */
export function currentEpisode({ moment, beat, isInBeat }: AppState): EpisodeReport {
  const isDeciding = isInBeat && moment.world.event.kind === 'message';
  return reportEpisode(moment, isDeciding ? beat?.latest.before : null);
}

/** Returns the current step of the first-visit introduction, or null if it is not shown. */
export const currentGreetingStep = (state: AppState): GreetingStep | null =>
  state.showsGreeting ? greetingStepOf(currentEpisode(state).episode, state.moment.world) : null;
