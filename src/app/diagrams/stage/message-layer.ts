import { select } from 'd3';
import type { Words } from '../../../i18n/en/words.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import type { World } from '../../../core/simulation/world.js';
import type { FrameCallback } from '../../ui/frame-loop.js';
import { stageMessagesOf, type StageMessage } from './messages-in-flight.js';
import type { Box, StageGeometry } from './geometry.js';
import { elementOfD3Selection, isHeartbeat, messageClassNames } from './draw-message-shapes.js';
import { createMessageMover, type MessageMover } from './message-mover.js';
import { messageLabelOf } from './message-labels.js';

interface DrawnMessage {
  readonly flight: StageMessage;
  readonly element: SVGGElement;
  readonly move: MessageMover;
}

export interface MessageLayerOptions {
  readonly geometry: StageGeometry;
  readonly words: Words;
  /** The space that walls take. */
  readonly walls: readonly Box[];
  /** Flights shorter than this, in simulated ms, would end before a frame could show them. */
  readonly minFlightMs: () => number;
  readonly selected: () => number | null;
  /** True if the viewing node cannot know of this sender's messages. */
  readonly isUnknown: (from: string) => boolean;
  /** True if messages on the same path are lined up. That is needed while time stands still. */
  readonly linesUpMessages: () => boolean;
  readonly onPress: (exchange: Exchange) => void;
}

/**
 * The messages in flight, in a group that only this layer writes to. Elements are added and removed when an event
 * changes the traffic. Frames only write positions, which depend on the playhead alone.
 */
export function createMessageLayer(root: SVGGElement, options: MessageLayerOptions): FrameCallback {
  const { geometry } = options;
  let drawnWorld: World | null = null;
  let drawnMinFlightMs = 0;
  let drawnSelection: number | null = null;
  /** Ordered by importance, the most important first. */
  let drawn: readonly DrawnMessage[] = [];

  function syncElements(exchanges: readonly Exchange[], minFlightMs: number): void {
    const previous = new Map(drawn.map((message) => [message.flight.key, message]));
    drawn = stageMessagesOf(geometry, exchanges).flatMap((flight) => {
      if (flight.arrivesAt - flight.sentAt < minFlightMs) return [];
      const old = previous.get(flight.key);
      if (old === undefined || !looksSame(old.flight.exchange, flight.exchange))
        return drawMessage(root, flight, options);
      previous.delete(flight.key);
      return { ...old, flight };
    });
    for (const { element, flight } of previous.values()) {
      // The focus goes on to the node that the message has reached.
      if (element === document.activeElement) focusNode(flight.to.id);
      element.remove();
    }
  }

  return ({ moment: { world }, time }) => {
    const minFlightMs = options.minFlightMs();
    const selected = options.selected();
    if (world !== drawnWorld || minFlightMs !== drawnMinFlightMs || selected !== drawnSelection) {
      if (world.exchanges !== drawnWorld?.exchanges || minFlightMs !== drawnMinFlightMs)
        syncElements(world.exchanges, minFlightMs);
      // While the run plays, messages keep their order, so each keeps its form.
      drawn = drawn.toSorted(
        byPriority(selected, minFlightMs > 0 ? null : lastEventExchangeId(world)),
      );
      for (const { element, flight } of drawn) {
        const isSelected = flight.exchange.id === selected;
        element.classList.toggle('selected', isSelected);
        if (isSelected) bringToFront(element);
      }
      drawnWorld = world;
      drawnMinFlightMs = minFlightMs;
      drawnSelection = selected;
    }
    const linesUp = options.linesUpMessages();
    for (const { element } of drawn) {
      // While the run plays, messages are gone before the next key.
      const tabIndex = minFlightMs === 0 ? '0' : '-1';
      if (element.getAttribute('tabindex') !== tabIndex) element.setAttribute('tabindex', tabIndex);
    }
    const taken = options.walls.slice();
    for (const message of drawn) {
      message.move(
        linesUp ? progressInQueue(message.flight, drawn) : progressOf(message.flight, time),
        taken,
      );
    }
  };
}

function focusNode(node: string): void {
  document.querySelector<SVGElement>(`[data-node="${node}"]`)?.focus();
}

/** The exchange of the last event, whose reply is now in flight. */
function lastEventExchangeId({ event }: World): number | null {
  return event.kind === 'message' ? event.exchange.id : null;
}

/**
 * The selected message comes first, then the one that the headline is about. Heartbeats come last. Within each group,
 * the newest is first.
 */
function byPriority(selected: number | null, mentioned: number | null) {
  const priorityOf = ({ exchange }: StageMessage) =>
    exchange.id === selected ? 3 : exchange.id === mentioned ? 2 : isHeartbeat(exchange) ? 0 : 1;
  return ({ flight: a }: DrawnMessage, { flight: b }: DrawnMessage) =>
    priorityOf(b) - priorityOf(a) || b.sentAt - a.sentAt || b.exchange.id - a.exchange.id;
}

/**
 * The selected message must cover the others. An element with the focus stays in place, since moving it would remove
 * the focus.
 */
function bringToFront(element: SVGGElement): void {
  if (element.nextSibling !== null && document.activeElement !== element)
    element.parentNode?.append(element);
}

const isDeepEqual = (x: unknown, y: unknown) => x === y || JSON.stringify(x) === JSON.stringify(y);

/** True if two exchanges look the same. On another branch, a different exchange can have the same number. */
function looksSame(a: Exchange, b: Exchange): boolean {
  if (a === b) return true;
  return (
    a.from === b.from &&
    a.to === b.to &&
    a.path === b.path &&
    isDeepEqual(a.request, b.request) &&
    isDeepEqual(a.reply?.body, b.reply?.body) &&
    a.reply?.failure === b.reply?.failure
  );
}

function drawMessage(
  root: SVGGElement,
  flight: StageMessage,
  options: MessageLayerOptions,
): DrawnMessage {
  const { geometry, walls, words, isUnknown, onPress } = options;
  const { exchange } = flight;
  const { http, meaning } = messageLabelOf(exchange, words);
  const group = select(root)
    .append('g')
    .attr('class', messageClassNames(exchange))
    .classed('unknown', isUnknown(flight.from.id))
    .attr('tabindex', 0)
    .attr('role', 'button')
    .attr('aria-label', `${flight.from.id} → ${flight.to.id}: ${http}, ${meaning}`)
    .on('click', () => onPress(exchange))
    .on('keydown', (event: KeyboardEvent) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      onPress(exchange);
    });
  return {
    flight,
    element: elementOfD3Selection(group),
    move: createMessageMover(group, flight, geometry, walls),
  };
}

/** The fraction of its path that a message has covered. A held message has reached the end. */
function progressOf({ exchange, sentAt, arrivesAt }: StageMessage, time: number): number {
  if (exchange.held || arrivesAt <= sentAt) return 1;
  return Math.min(1, Math.max(0, (time - sentAt) / (arrivesAt - sentAt)));
}

/**
 * The position of a message in the row on its path, as a fraction; the first to arrive is in front. 1 for a lost
 * message.
 */
function progressInQueue(
  { exchange, from, to, key }: StageMessage,
  drawn: readonly DrawnMessage[],
): number {
  if (exchange.lost) return 1;
  const queue = drawn
    .map(({ flight }) => flight)
    .filter((other) => other.from === from && other.to === to && !other.exchange.lost)
    .toSorted((a, b) => b.arrivesAt - a.arrivesAt);
  return (queue.findIndex((other) => other.key === key) + 1) / (queue.length + 1);
}
