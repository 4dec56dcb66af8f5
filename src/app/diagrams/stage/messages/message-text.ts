import type { Exchange } from '../../../../core/simulation/exchange.js';
import type { World } from '../../../../core/simulation/world.js';
import { consistencyCheckPhrase } from '../../../../i18n/describe/message-labels.js';
import type { Words } from '../../../../i18n/en/words.js';
import { formatPhrase } from '../../../../i18n/phrases.js';
import { partsHiddenByLesson } from '../../../store/modes/lesson-view.js';
import type { AppState } from '../../../store/state/app-state.js';
import { describeMessageInFlight } from '../../message-text/message-descriptions.js';
import { senderAndReceiver } from '../../message-text/message-labels.js';
import { findQuotedRequest } from '../../subject/message-subject.js';
import { labelVocabularyOf, type LabelVocabulary } from './label-vocabulary.js';
import { isHeartbeat, isVoteOrPreVoteExchange } from './message-glyphs.js';
import { isSameMessage } from './messages-in-flight.js';
import {
  findStepTriggerMessage,
  formatCauseLabel,
  formatMessageLabel,
  listStepArrivals,
  type WorldsAroundStep,
} from './step-messages.js';

/** The parts of the page's state that decide what a message's label says. */
export interface MessageWording {
  readonly step: WorldsAroundStep | null;
  /** The ID of the exchange whose request a lesson quotes, or null. */
  readonly quoted: number | null;
  readonly vocabulary: LabelVocabulary;
}

/** Returns the label that is drawn beside a message, if it gets one. */
export function drawnLabelOf(
  exchange: Exchange,
  world: World,
  { step, quoted, vocabulary }: MessageWording,
  words: Words,
): string {
  const arrival = listStepArrivals(step).find((event) => {
    const cause = findStepTriggerMessage(event);
    return cause !== null && isSameMessage(cause.exchange, exchange);
  });
  if (arrival !== undefined) return formatCauseLabel(arrival, words, vocabulary);
  return exchange.id === quoted &&
    exchange.phase === 'request' &&
    exchange.path === '/append_entries'
    ? formatPhrase(words.messageLabels, consistencyCheckPhrase(exchange))
    : formatMessageLabel(exchange, world, words, vocabulary);
}

/** Returns whether screen readers get only a message's label, because a lesson hides its fields. */
export const namesMessagesByLabel = (state: AppState): boolean =>
  partsHiddenByLesson(state).includes('details');

/** Returns whether a lesson hides a message. This is the rule of unexplained-parts.css. */
export const isMessageHiddenByLesson = (exchange: Exchange, state: AppState): boolean =>
  partsHiddenByLesson(state).includes('elections') &&
  (isHeartbeat(exchange) || isVoteOrPreVoteExchange(exchange));

/** Describes a message for screen readers, for example "S2 to S3: vote for me?". */
export function describeMessage(
  exchange: Exchange,
  state: AppState,
  words: Words,
  step: WorldsAroundStep | null = null,
): string {
  const { world } = state.moment;
  if (!namesMessagesByLabel(state)) return describeMessageInFlight(exchange, world.time, words);
  const quoted = findQuotedRequest(state)?.id ?? null;
  const wording = { step, quoted, vocabulary: labelVocabularyOf(state) };
  const label = drawnLabelOf(exchange, world, wording, words);
  return words.messageDescriptions.labelled(...senderAndReceiver(exchange), label);
}
