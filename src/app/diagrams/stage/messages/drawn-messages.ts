import type { Exchange } from '../../../../core/simulation/exchange.js';
import { findServer, type World } from '../../../../core/simulation/world.js';
import { messageLabelPhrase } from '../../../../i18n/describe/message-labels.js';
import { MAX_CAPTIONED_SERVERS, type StageGeometry } from '../geometry.js';
import { mergeAlikeMessages } from './message-merging.js';
import {
  isSameMessage,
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
  listStepTriggerMessages,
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
  readonly showsTermsAlone?: boolean;
}

/** Lists the messages that the stage draws: those in flight, and those that arrived in the current step. */
export function listDrawnMessages(
  geometry: StageGeometry,
  world: World,
  filter: MessageFilter,
  disks: InitialDisks = [],
): readonly StageMessage[] {
  const { step, ofSubject, selected, minFlightMs, travelling } = filter;
  const arrived = [...listStepTriggerMessages(step), ...(step?.round?.quiet ?? [])];
  const current = withoutLeftOverMessages(
    withLostMessages(world.exchanges, ofSubject),
    world.time,
    filter,
  );
  const exchanges = [
    ...arrived,
    ...current.filter((other) => !arrived.some((one) => isSameMessage(other, one))),
  ];
  const shown = exchanges.map((exchange) => shownExchangeOf(exchange, disks));
  const messages = stageMessagesOf(geometry, shown, filter.showsTermsAlone).filter(
    ({ sentAt, arrivesAt }) => arrivesAt - sentAt >= minFlightMs,
  );
  return mergeAlikeMessages(
    filter.isStopped ? withParts(messages, world, filter) : messages,
    travelling ?? selected,
  );
}

/**
 * Marks the messages of a stopped picture that are under discussion, and those that turn pale. Routine heartbeats turn
 * pale in every cluster. In a large one, so do messages that are lost at a cut, and those beside a discussed message.
 * In a round, only the subject's messages and a selected one do not.
 */
function withParts(
  messages: readonly StageMessage[],
  world: World,
  { step, ofSubject, selected, linesUp }: MessageFilter,
): readonly StageMessage[] {
  const partOf = createMessageRoleLookup(step, ofSubject);
  const isLarge = world.servers.length > MAX_CAPTIONED_SERVERS;
  const hasSubject = messages.some(({ exchange }) => partOf(exchange) !== null);
  function isPale({ exchange, glyph }: StageMessage): boolean {
    // By hand, the user chooses among all messages, so none recedes.
    if (linesUp || exchange.id === selected) return false;
    // Red would draw the eye away from a step's subject.
    if (step !== null && (glyph.kind === 'cross' || exchange.lost !== null)) return true;
    return (isLarge && (hasSubject || exchange.lost === 'cut')) || isRoutine(exchange, world);
  }
  return messages.map((message) => {
    const part = partOf(message.exchange) ?? (isPale(message) ? 'unrelated' : null);
    const isChosen = part === 'unrelated' && message.exchange.id === selected;
    return { ...message, part: isChosen ? 'effect' : part };
  });
}

/** True for a heartbeat, or its reply, that tells nobody anything new. */
function isRoutine(exchange: Exchange, world: World): boolean {
  if (exchange.path !== '/append_entries' || exchange.request.entries.length > 0) return false;
  if (exchange.lost !== null || findServer(world, exchange.to)?.status === 'down') return true;
  const { text } = messageLabelPhrase(exchange, world);
  return text === 'heartbeat' || text === 'received';
}
