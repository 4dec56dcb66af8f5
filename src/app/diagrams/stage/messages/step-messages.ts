import {
  arrivalTimeOf,
  CLIENT_SENDER_ID,
  type Exchange,
} from '../../../../core/simulation/exchange.js';
import type { World } from '../../../../core/simulation/world.js';
import {
  beginnerLabelPhrase,
  messageLabelPhrase,
} from '../../../../i18n/describe/message-labels.js';
import type { Words } from '../../../../i18n/en/words.js';
import { formatPhrase } from '../../../../i18n/phrases.js';
import { RPC_NAMES } from '../../../../i18n/rpc-names.js';
import { findExchangeOfEvent } from '../../../../teaching/explain/find-exchange-of-event.js';
import {
  isTargetReferencedByText,
  type WorldsAroundEvent,
} from '../../../../teaching/annotations/annotation-types.js';
import type { SpanSummary } from '../../../../teaching/spans/summarize-span.js';
import type { AppState } from '../../../store/state/app-state.js';
import { visibleHighlight } from '../../../store/playback/visible-highlight.js';
import type { Playhead } from '../../../store/state/playhead.js';
import type { LabelVocabulary } from './label-vocabulary.js';
import { senderAndReceiver } from '../../message-text/message-labels.js';
import { findSpanOfHighlight } from '../../subject/message-subject.js';
import { findRoundMessages, type RoundMessages } from '../../subject/round-messages.js';
import { isConnectionError, isSameMessage, type MessageRoleInStep } from './messages-in-flight.js';

type WorldsAround = Pick<WorldsAroundEvent, 'before' | 'after'>;

/** The worlds before and after the main event that the user has stepped to. */
export interface WorldsAroundStep extends WorldsAround {
  /** It is missing if the step has only one message. */
  readonly round?: RoundMessages;
}

/** The animation loop asks on every frame, and compares the result by identity. */
const stepByRound = new WeakMap<SpanSummary, WorldsAroundStep>();

function worldsAroundRound(span: SpanSummary, main: WorldsAround): WorldsAroundStep {
  const round = findRoundMessages(span);
  if (round === null) return main;
  const step = stepByRound.get(span) ?? { before: main.before, after: main.after, round };
  stepByRound.set(span, step);
  return step;
}

/**
 * Returns the highlighted event at which playback is paused, or null. It is always null while the user delivers
 * messages by hand, because the stage must then show only messages that can still be delivered. It is also null if
 * a single message settles a split vote, because the tallies show that and the message does not.
 */
export function findWorldsAroundStep(
  state: AppState,
  { moment, time, slotProgress }: Playhead,
): WorldsAroundStep | null {
  const highlight = visibleHighlight(state);
  if (highlight === null || state.playing || state.tool?.name === 'by-hand') return null;
  const event = highlight.latest;
  const round = findSpanOfHighlight(state);
  const { after } = round?.events.at(-1) ?? event;
  const isAtEvent =
    after.events === moment.world.events && after.time === time && slotProgress === undefined;
  if (!isAtEvent || isTargetReferencedByText(event.fact)) return null;
  const step: WorldsAroundStep = round === null ? event : worldsAroundRound(round, event);
  return highlight.splitCandidates && step.round === undefined ? null : step;
}

/** The message between two servers that caused a step. */
export interface StepTriggerMessage {
  readonly exchange: Exchange;
  /** Why the call failed, or null if it did not. After a failure, `exchange` is the request that got no reply. */
  readonly failure: 'refused' | 'reset' | 'noReply' | null;
}

/** Finds the message that caused a step. Returns null if a timer, a client or a fault caused it. */
export function findStepTriggerMessage({
  before,
  after,
}: WorldsAroundStep): StepTriggerMessage | null {
  const exchange = findExchangeOfEvent(before, after);
  if (exchange === null || exchange.from === CLIENT_SENDER_ID) return null;
  const failure = failureOf(exchange, after.time);
  if (failure === null) return { exchange, failure };
  const lost = exchange.reply === null ? exchange.lost : null;
  return { exchange: { ...exchange, phase: 'request', lost }, failure };
}

/** Lists the events of a step that are shown by the message that caused them, the main one first. */
export const listStepArrivals = (step: WorldsAroundStep | null): readonly WorldsAround[] =>
  step === null ? [] : (step.round?.arrivals ?? [step]);

/** Lists the messages of those events. */
export const listStepTriggerMessages = (step: WorldsAroundStep | null): readonly Exchange[] =>
  listStepArrivals(step).flatMap((event) => findStepTriggerMessage(event)?.exchange ?? []);

function failureOf(exchange: Exchange, time: number): StepTriggerMessage['failure'] {
  if (arrivalTimeOf(exchange) > time) return 'noReply';
  if (!isConnectionError(exchange)) return null;
  if (exchange.lost !== null) return 'noReply';
  return exchange.reply?.failure === 'connection-refused' ? 'refused' : 'reset';
}

/**
 * Returns a function that tells a message's role in a step. For a message outside the subject, that function returns
 * `unrelated` in a round, and otherwise null.
 */
export function createMessageRoleLookup(
  step: WorldsAroundStep | null,
  ofSubject: readonly Exchange[],
): (message: Exchange) => MessageRoleInStep | null {
  const causes = listStepTriggerMessages(step);
  const round = step?.round;
  return (message) => {
    const isIn = (some: readonly Exchange[]) => some.some((one) => isSameMessage(one, message));
    if (isIn(causes)) return 'cause';
    if (round === undefined) return isIn(ofSubject) ? 'effect' : null;
    if (!isIn(round.sent)) return 'unrelated';
    return message.phase === 'reply' ? 'answer' : 'effect';
  };
}

/** Returns the label of a message. */
export function formatMessageLabel(
  exchange: Exchange,
  world: World,
  words: Words,
  vocabulary: LabelVocabulary,
): string {
  const { phase, path } = exchange;
  if (vocabulary === 'rpc-names' && phase === 'request' && path !== '/request')
    return RPC_NAMES[path];
  const label =
    vocabulary === 'before-terms' || vocabulary === 'before-logs'
      ? beginnerLabelPhrase(exchange, world, vocabulary === 'before-logs')
      : messageLabelPhrase(exchange, world);
  return formatPhrase(words.messageLabels, label);
}

/** Returns the label of the message that caused a step, or an empty string if there is no such message. */
export function formatCauseLabel(
  step: WorldsAroundStep,
  words: Words,
  vocabulary: LabelVocabulary,
): string {
  const cause = findStepTriggerMessage(step);
  if (cause === null) return '';
  // Use the world before the step, because a heartbeat's label names what is new to its receiver.
  return cause.failure === null
    ? formatMessageLabel(cause.exchange, step.before, words, vocabulary)
    : words.messages[cause.failure];
}

/** Puts the sender and the receiver before that label, for a diagram in which they are hard to see. */
export function formatCauseLabelWithRoute(
  step: WorldsAroundStep,
  words: Words,
  vocabulary: LabelVocabulary,
): string {
  const cause = findStepTriggerMessage(step);
  const label = formatCauseLabel(step, words, vocabulary);
  return cause === null
    ? ''
    : words.messages.withRoute(...senderAndReceiver(cause.exchange), label);
}
