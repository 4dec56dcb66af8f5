import type { Exchange } from '../../../../core/simulation/exchange.js';
import type { World } from '../../../../core/simulation/world.js';
import type { StageGeometry } from '../geometry.js';
import { mergeAlikeMessages } from './message-merging.js';
import {
  isMessageWithId,
  stageMessagesOf,
  withLostMessages,
  type StageMessage,
} from './messages-in-flight.js';
import {
  withoutLeftOverMessages,
  type MarkedMessages,
  type QueueState,
} from './queued-messages.js';
import {
  createMessageRoleLookup,
  findStepTriggerMessage,
  isSameMessage,
  type WorldsAroundStep,
} from './step-messages.js';
import {
  shownExchangeOf,
  type InitialDisks,
} from '../../../../core/history/placeholder-command.js';

/** The parts of the page's state that decide which messages are drawn. */
export interface MessageFilter extends QueueState, MarkedMessages {
  readonly step: WorldsAroundStep | null;
  /** Flights shorter than this, in simulated ms, would end before a frame could show them. 0 while paused. */
  readonly minFlightMs: number;
  readonly isStopped: boolean;
}

/** Lists the messages that the stage draws: those in flight, and the one that caused the current step. */
export function listDrawnMessages(
  geometry: StageGeometry,
  world: World,
  filter: MessageFilter,
  disks: InitialDisks = [],
): readonly StageMessage[] {
  const { step, ofHighlight, selected, minFlightMs, travelling } = filter;
  const cause = step && findStepTriggerMessage(step);
  const current = withoutLeftOverMessages(
    withLostMessages(world.exchanges, ofHighlight),
    world.time,
    filter,
  );
  const exchanges =
    cause === null
      ? current
      : [cause.exchange, ...current.filter((other) => !isSameMessage(other, cause.exchange))];
  const partOf = createPartLookup(filter);
  const shown = exchanges.map((exchange) => shownExchangeOf(exchange, disks));
  const messages = stageMessagesOf(geometry, shown)
    .filter(({ sentAt, arrivesAt }) => arrivesAt - sentAt >= minFlightMs)
    .map((message) => ({ ...message, part: partOf(message.exchange) }));
  return mergeAlikeMessages(messages, travelling ?? selected);
}

function createPartLookup(filter: MessageFilter): (exchange: Exchange) => StageMessage['part'] {
  const { step, ofHighlight, selected, isStopped, linesUp } = filter;
  const roleInStep = createMessageRoleLookup(step);
  return (exchange) => {
    if (!isStopped) return null;
    const isOfSubject = ofHighlight.some((id) => isMessageWithId(exchange, id));
    const part = roleInStep(exchange) ?? (isOfSubject ? 'effect' : 'unrelated');
    // By hand, the user chooses among all messages, so none recedes.
    return part === 'unrelated' && (linesUp || exchange.id === selected) ? null : part;
  };
}
