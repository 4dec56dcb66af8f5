import { select } from 'd3';
import { shallow } from 'zustand/vanilla/shallow';
import { isSameJson } from '../../../../core/util/same-json.js';
import type { Moment } from '../../../../core/history/moment.js';
import type { Words } from '../../../../i18n/en/words.js';
import type { Exchange } from '../../../../core/simulation/exchange.js';
import type { World } from '../../../../core/simulation/world.js';
import type { Playhead } from '../../../store/state/playhead.js';
import type { FrameCallback } from '../../../ui/frame-loop.js';
import { listDrawnMessages, type MessageFilter } from './drawn-messages.js';
import {
  drawnScaleOf,
  isHighlightedRole,
  isSameMessage,
  type StageMessage,
} from './messages-in-flight.js';
import type { Box, StageGeometry } from '../geometry.js';
import { elementOfD3Selection, messageClassNames } from './draw-message-shapes.js';
import { MAX_CANDIDATES, rankMessagesToLabel } from './message-label-choice.js';
import { drawLabel, drawStillLabel, type DrawnLabel } from './message-label-drawing.js';
import {
  chooseLabel,
  placeLabel,
  type PlacedMovingMessageLabel,
  type MovingMessageLabel,
} from './message-label-placement.js';
import { messageLabelOf } from '../../message-text/message-labels.js';
import { createMessageMover, type MessageMover } from './message-mover.js';
import {
  placeMessages,
  flightProgressAt,
  queuedMessageLaneFraction,
  type PlacedStageMessage,
} from './message-placement.js';
import { drawnLabelOf, type MessageWording } from './message-text.js';
import { isQueued } from './queued-messages.js';
import { drawCauseHighlight } from './cause-highlight.js';
import { placeStillLabels, type MessageText } from './still-label-placement.js';
import { findStepTriggerMessage, formatCauseLabel, listStepArrivals } from './step-messages.js';

interface DrawnMessage {
  readonly flight: StageMessage;
  readonly element: SVGGElement;
  readonly trail: SVGGElement;
  readonly move: MessageMover;
}

/** Everything besides the playhead that the picture depends on. */
export interface MessageLayerState extends Required<MessageFilter>, MessageWording {
  /** True while causes are numbered on the servers' rings. */
  readonly showsCauses?: boolean;
  /** Boxes that messages and their label keep clear of. */
  readonly texts: readonly Box[];
  /** False if messages move too fast for anyone to read a label. */
  readonly labelsMovingMessages: boolean;
  /** True if a message's accessible name is its label, and not its HTTP form. */
  readonly namesByLabel: boolean;
}

export interface MessageLayerOptions {
  readonly geometry: StageGeometry;
  readonly words: Words;
  readonly view: (playhead: Playhead) => MessageLayerState;
  /** True if the viewing node cannot know of this sender's messages. */
  readonly isUnknown: (from: string) => boolean;
  readonly onPress: (exchange: Exchange) => void;
  readonly onRightClick: (exchange: Exchange) => void;
  readonly onDrawn: (messages: readonly PlacedStageMessage[], playhead: Playhead) => void;
}

/** The interval of a highlight animation in which a newly sent message's label fades in. */
const LABEL_FADE = { from: 0.65, to: 0.9 };

/**
 * Creates the frame callback that draws the messages in flight. No other code may write to `root`. Elements are added
 * and removed when an event changes the traffic. Other frames only update positions, which depend on the playhead
 * alone.
 */
export function createMessageLayer(root: SVGGElement, options: MessageLayerOptions): FrameCallback {
  const { geometry, words, isUnknown } = options;
  // Trails lie under all glyphs, so none crosses a sign or an entry.
  const trails = elementOfD3Selection(select(root).append('g').attr('aria-hidden', true));
  let last:
    | { readonly world: World; readonly view: MessageLayerState; readonly time: number }
    | undefined;
  let drawn: readonly DrawnMessage[] = [];
  let placed: readonly PlacedStageMessage[] = [];
  let placedLabel: PlacedMovingMessageLabel | null = null;
  let label: (MovingMessageLabel & DrawnLabel) | null = null;
  let stillErasers: readonly (() => void)[] = [];

  function syncMessages({ world, initialDisks }: Moment, view: MessageLayerState): void {
    const { minFlightMs, selected } = view;
    const previous = new Map(drawn.map((message) => [message.flight.key, message]));
    drawn = listDrawnMessages(geometry, world, view, initialDisks).map((flight) => {
      const old = previous.get(flight.key);
      if (old === undefined || !looksSame(old.flight, flight))
        return drawMessage(root, trails, flight, options);
      previous.delete(flight.key);
      return { ...old, flight };
    });
    for (const { element, trail, flight } of previous.values()) {
      if (element === root.ownerDocument.activeElement) {
        // If the removed element had the focus, move the focus to the redrawn message, or else to the receiving node.
        const redrawn = drawn.find((message) => message.flight.key === flight.key)?.element;
        (redrawn ?? findNodeElement(root.ownerDocument, flight.to.id))?.focus();
      }
      element.remove();
      trail.remove();
    }
    // Messages are not tab stops during playback, because they would disappear before the next key press.
    const tabIndex = minFlightMs === 0 ? '0' : '-1';
    for (const { element, trail, flight } of drawn) {
      for (const group of [element, trail]) select(group).attr('data-part', flight.part);
      select(element).attr('aria-label', accessibleNameOf(flight, world, view, words));
      const isSelected = flight.exchange.id === selected;
      element.classList.toggle('selected', isSelected);
      if (isSelected || isHighlightedRole(flight.part)) bringToFront(element);
      if (element.getAttribute('tabindex') !== tabIndex) element.setAttribute('tabindex', tabIndex);
    }
  }

  /** Lists the labels that some messages could get, the best first. */
  function labelTextsOf(
    messages: readonly StageMessage[],
    world: World,
    view: MessageLayerState,
  ): readonly MessageText[] {
    const known = messages.filter(({ from }) => !isUnknown(from.id));
    return rankMessagesToLabel(known, world, view.ofSubject).map((message) => ({
      message,
      text: drawnLabelOf(message.exchange, world, view, words),
    }));
  }

  /** In a stopped picture, highlights the messages that caused the step, or their answers. It labels the main one, and one more of the subject. */
  function syncStillPicture(world: World, view: MessageLayerState): void {
    for (const erase of stillErasers) erase();
    const { step, texts, vocabulary } = view;
    const groupsOf = (message: StageMessage) =>
      drawn.find(({ flight }) => flight === message) as DrawnMessage;
    const highlighted = placed.filter(({ message }) => isHighlightedRole(message.part));
    // The main cause comes first. Another message of its round can carry the label if it says the same.
    const causeTexts = listStepArrivals(step).flatMap((event) => {
      const exchange = findStepTriggerMessage(event)?.exchange;
      const cause =
        exchange && highlighted.find((one) => isSameMessage(one.message.exchange, exchange));
      return cause ? { ...cause, text: formatCauseLabel(event, words, vocabulary) } : [];
    });
    const mainText = causeTexts[0]?.text;
    const effects = drawn
      .map(({ flight }) => flight)
      .filter(({ part }) => part === 'effect' || part === 'answer');
    // The number of a cause reaches up to 1 em beyond its server's ring.
    const outerRadius = Math.max(
      geometry.outerRadius,
      view.showsCauses ? geometry.ring + geometry.em : 0,
    );
    const labels = placeStillLabels(
      [
        causeTexts.filter(({ text }) => text === mainText).slice(0, MAX_CANDIDATES),
        labelTextsOf(effects, world, view),
      ],
      placed,
      { geometry: { ...geometry, outerRadius }, texts },
    );
    stillErasers = [
      ...highlighted.map((one) =>
        drawCauseHighlight(groupsOf(one.message).trail, one, geometry.em),
      ),
      ...labels.map((one) => {
        const { element, trail } = groupsOf(one.message);
        return drawStillLabel(element, trail, one);
      }),
    ];
  }

  /** Chooses the label that travels with a message. A stopped picture has its own labels instead. */
  function syncLabel(world: World, view: MessageLayerState): void {
    const { texts, isStopped, labelsMovingMessages } = view;
    const messages = drawn.map(({ flight }) => flight);
    const candidates =
      labelsMovingMessages && !isStopped ? labelTextsOf(messages, world, view) : [];
    const chosen = chooseLabel(candidates, messages, { geometry, texts });
    const parent = drawn.find(({ flight }) => flight === chosen?.message)?.element;
    const isStillDrawn = label?.parent === parent && label?.text === chosen?.text;
    if (label !== null && isStillDrawn) {
      label = { ...label, ...chosen };
      return;
    }
    label?.remove();
    label =
      chosen && parent ? { ...chosen, ...drawLabel(parent, chosen.message, [chosen.text]) } : null;
  }

  return (playhead) => {
    const { moment, time, highlightProgress = 1, slotProgress = 0 } = playhead;
    const { world } = moment;
    const view = options.view(playhead);
    const obstacles = { geometry, texts: view.texts };
    const hasChanged = world !== last?.world || !isSameView(view, last.view);
    const isPaused = view.minFlightMs === 0;
    if (hasChanged) syncMessages(moment, view);
    if (hasChanged || time !== last?.time || view.travelling !== null) {
      const messages = drawn.map(({ flight }) => flight);
      const progressOf = (message: StageMessage) => {
        const start =
          isQueued(message, time, view) && message.part !== 'cause'
            ? queuedMessageLaneFraction(message, messages)
            : flightProgressAt(message, time);
        return message.exchange.id === view.travelling ? start + (1 - start) * slotProgress : start;
      };
      placed = placeMessages(messages, progressOf, obstacles);
      for (const [i, one] of placed.entries())
        drawn[i]?.move(one, placed, isPaused || one.message.exchange.id === view.selected);
      if (hasChanged || view.isStopped) syncStillPicture(world, view);
      if (hasChanged) syncLabel(world, view);
      placedLabel = label && placeLabel(label, placed, obstacles);
    }
    last = { world, view, time };
    options.onDrawn(placed, playhead);
    if (label === null || placedLabel === null) return;
    const { box, opacity } = placedLabel;
    const { from, to } = LABEL_FADE;
    const fade = label.message.sentAt < time ? 1 : (highlightProgress - from) / (to - from);
    label.move({ box, opacity: Math.max(0, Math.min(opacity, fade)) });
  };
}

function isSameView(a: MessageLayerState, b: MessageLayerState): boolean {
  return (Object.keys(a) as (keyof MessageLayerState)[]).every((key) =>
    key === 'ofSubject' ? shallow(a[key], b[key]) : a[key] === b[key],
  );
}

/** Draws a message on top of those that overlap it. A focused element is not moved, because it would lose the focus. */
function bringToFront(element: SVGGElement): void {
  if (element.nextSibling !== null && element.ownerDocument.activeElement !== element)
    element.parentNode?.append(element);
}

function findNodeElement(page: Document, node: string): SVGElement | null {
  return page.querySelector<SVGElement>(`[data-node="${node}"]`);
}

/** True if two messages look the same. On another branch, a different exchange can have the same number. */
function looksSame(old: StageMessage, now: StageMessage): boolean {
  if (old.count !== now.count || drawnScaleOf(old) !== drawnScaleOf(now)) return false;
  if (old.size.halfWidth !== now.size.halfWidth) return false;
  const [a, b] = [old.exchange, now.exchange];
  if (a === b) return true;
  return (
    a.from === b.from &&
    a.to === b.to &&
    a.path === b.path &&
    isSameJson(a.request, b.request) &&
    isSameJson(a.reply?.body, b.reply?.body) &&
    a.reply?.failure === b.reply?.failure
  );
}

function accessibleNameOf(
  { exchange, count, from, to }: StageMessage,
  world: World,
  view: MessageLayerState,
  words: Words,
): string {
  const { http, meaning } = messageLabelOf(exchange, words);
  const text = view.namesByLabel
    ? drawnLabelOf(exchange, world, view, words)
    : `${http}, ${meaning}`;
  return `${from.id} → ${to.id}: ${text}${count > 1 ? ` ×${count}` : ''}`;
}

function drawMessage(
  root: SVGGElement,
  trails: SVGGElement,
  flight: StageMessage,
  options: MessageLayerOptions,
): DrawnMessage {
  const { geometry, isUnknown, onPress } = options;
  const { exchange } = flight;
  const appendGroup = (parent: SVGGElement) =>
    select(parent)
      .append('g')
      .attr('class', messageClassNames(exchange))
      .classed('unknown', isUnknown(flight.from.id));
  const trail = appendGroup(trails);
  const group = appendGroup(root)
    .attr('role', 'button')
    .attr('tabindex', -1)
    .on('click', () => onPress(exchange))
    .on('contextmenu', (event: MouseEvent) => {
      event.preventDefault();
      options.onRightClick(exchange);
    })
    .on('keydown', (event: KeyboardEvent) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      onPress(exchange);
    });
  return {
    flight,
    element: elementOfD3Selection(group),
    trail: elementOfD3Selection(trail),
    move: createMessageMover(group, trail, flight, geometry.em),
  };
}
