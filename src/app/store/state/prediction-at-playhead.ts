import { exchangeIdOfEvent } from '../../../core/history/event-exchange-id.js';
import { predictionStateOf, type AppState, type PredictionQuestionState } from './app-state.js';
import { isAtMoment, momentIdOf, type MomentOnBranch } from './moment-id.js';

/** True at the moment of a question, which is just before the event that it asks about. */
export const isAtQuestion = (place: MomentOnBranch, asked: PredictionQuestionState): boolean =>
  isAtMoment(place, momentIdOf(asked));

/**
 * Returns the Predict question to display at the playhead, or null. An unanswered question is displayed just before its
 * event, and an answered question just after. If the user seeks away from an unanswered question and returns, it is
 * asked again.
 */
export function predictionAtPlayhead(state: AppState): PredictionQuestionState | null {
  const { tool, moment } = state;
  const pending = predictionStateOf(tool)?.pending;
  if (pending == null) return null;
  const { event, events } = moment.world;
  const { exchange, fact } = pending.question;
  const hasJustHappened =
    events === pending.moment.world.events + 1 &&
    exchangeIdOfEvent(event) === (exchange?.id ?? null) &&
    event.facts.some(({ kind }) => kind === fact.kind);
  const isAtPlayhead = pending.answer === null ? isAtQuestion(state, pending) : hasJustHappened;
  return isAtPlayhead ? pending : null;
}
