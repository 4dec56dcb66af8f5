import { exchangeIdOfEvent } from '../../../core/history/event-exchange-id.js';
import type { Moment } from '../../../core/history/moment.js';
import type { World } from '../../../core/simulation/world.js';
import { reportEpisode, type EpisodeReport } from '../../../teaching/episodes/episode.js';
import { greetingStepOf, type GreetingStep } from '../../../teaching/episodes/greeting-step.js';
import type { AppState } from './app-state.js';

/** The headline and both diagrams ask for the episode of the same moment, and again after each change of the state. */
const reportCache = new WeakMap<
  Moment,
  { readonly before: World | null; readonly report: EpisodeReport }
>();

/**
 * Returns the episode, such as a write or an election, that the headline describes. If a message decides the episode,
 * the outcome is withheld until that message's animation ends. Any other command starts the next episode without such a delay.
 */
export function currentEpisode(state: AppState): EpisodeReport {
  const { moment, highlight, isAnimatingHighlight } = state;
  const isDeciding =
    isAnimatingHighlight &&
    highlight?.latest.after.events === moment.world.events &&
    exchangeIdOfEvent(moment.world.event) !== null;
  const before = isDeciding ? highlight.latest.before : null;
  const cached = reportCache.get(moment);
  if (cached?.before === before) return cached.report;
  const report = reportEpisode(moment, before);
  reportCache.set(moment, { before, report });
  return report;
}

/** Returns the current step of the greeting, or null if it is not shown. */
export const currentGreetingStep = (state: AppState): GreetingStep | null =>
  state.showsGreeting ? greetingStepOf(currentEpisode(state).episode, state.moment.world) : null;
