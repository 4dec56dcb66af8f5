import type { Exchange } from '../../../../core/simulation/exchange.js';
import type { World } from '../../../../core/simulation/world.js';
import type { MessageId } from '../../../../teaching/annotations/annotation-types.js';
import type { StageGeometry } from '../geometry.js';
import { mergeAlikeMessages } from './message-merging.js';
import { stageMessagesOf, withLostMessages, type StageMessage } from './messages-in-flight.js';
import {
  createMessageRoleLookup,
  findStepTriggerMessage,
  isSameMessage,
  type WorldsAroundStep,
} from './step-messages.js';

/** The parts of the page's state that decide which messages are drawn. */
export interface MessageFilter {
  readonly step: WorldsAroundStep | null;
  readonly ofHighlight: readonly MessageId[];
  readonly selected: number | null;
  /** Flights shorter than this, in simulated ms, would end before a frame could show them. 0 while paused. */
  readonly minFlightMs: number;
  /** True if messages on the same lane are spaced out in a queue. That is needed while time does not advance. */
  readonly linesUp?: boolean;
  /** True among events that were chosen by hand. The messages that they have sent are then in queues too. */
  readonly isInStandstill?: boolean;
  /** The ID of the exchange whose message is being delivered by hand, or null. */
  readonly travelling?: number | null;
}

/** Returns whether a message waits on its lane, instead of moving with the clock. */
export function isQueued(
  { sentAt }: StageMessage,
  time: number,
  { linesUp = false, isInStandstill = false }: MessageFilter,
): boolean {
  return linesUp || (isInStandstill && sentAt > time - 1);
}

/** Lists the messages that the stage draws: those in flight, and the one that caused the current step. */
export function listDrawnMessages(
  geometry: StageGeometry,
  world: World,
  filter: MessageFilter,
): readonly StageMessage[] {
  const { step, ofHighlight, selected, minFlightMs, linesUp, travelling } = filter;
  const cause = step && findStepTriggerMessage(step);
  const current = withLostMessages(world.exchanges, ofHighlight);
  const exchanges =
    cause === null
      ? current
      : [cause.exchange, ...current.filter((other) => !isSameMessage(other, cause.exchange))];
  const partOf = createMessageRoleLookup(step);
  // While time stands still, lost messages would pile up. A replay shows each one only while it is highlighted.
  const isLeftOver = ({ id, lost }: Exchange): boolean =>
    lost !== null &&
    id !== travelling &&
    id !== selected &&
    (linesUp === true || !ofHighlight.some(({ exchange }) => exchange === id));
  const messages = stageMessagesOf(geometry, exchanges)
    .filter(({ sentAt, arrivesAt }) => arrivesAt - sentAt >= minFlightMs)
    .map((message) => ({ ...message, part: partOf(message.exchange) }))
    .filter(
      (message) =>
        message.part === 'cause' ||
        !isQueued(message, world.time, filter) ||
        !isLeftOver(message.exchange),
    );
  return mergeAlikeMessages(messages, travelling ?? selected);
}
