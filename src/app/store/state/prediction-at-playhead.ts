import { exchangeIdOfEvent } from '../../../core/history/event-exchange-id.js';
import { predictionStateOf, type AppState, type PredictionQuestionState } from './app-state.js';

/**
 * Returns the Predict question to display at the playhead, or null. An unanswered question is displayed just before its
 * event, and an answered question just after. If the user seeks away from an unanswered question and returns, it is
 * asked again.
 */
export function predictionAtPlayhead({ tool, moment }: AppState): PredictionQuestionState | null {
  const pending = predictionStateOf(tool)?.pending;
  if (pending == null) return null;
  const { event, events } = moment.world;
  const { exchange, fact } = pending.question;
  const hasJustHappened =
    events === pending.moment.world.events + 1 &&
    exchangeIdOfEvent(event) === (exchange?.id ?? null) &&
    event.facts.some(({ kind }) => kind === fact.kind);
  const isAtPlayhead = pending.answer === null ? pending.moment === moment : hasJustHappened;
  return isAtPlayhead ? pending : null;
}
