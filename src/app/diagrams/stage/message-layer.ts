import { select } from 'd3';
import type { Messages } from '../../../i18n/en/messages.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import type { World } from '../../../core/simulation/world.js';
import type { Draw } from '../../ui/frame-loop.js';
import { flightsOn, type Flight } from './flights.js';
import type { Box, Geometry } from './geometry.js';
import { elementOf, isHeartbeat, messageClass } from './glyphs.js';
import { moverOf, type Move } from './message-mover.js';
import { labelOf } from './message-words.js';
import { linesOf } from './node-label.js';

interface Drawn {
  readonly flight: Flight;
  readonly element: SVGGElement;
  readonly move: Move;
}

export interface Surroundings {
  readonly geometry: Geometry;
  readonly words: Messages;
  /** The space that walls take. */
  readonly walls: readonly Box[];
  readonly isAsked: (id: string) => boolean;
  /** Flights shorter than this, in simulated ms, would end before a frame could show them. */
  readonly shortest: () => number;
  readonly selected: () => number | null;
  /** True if the viewing node cannot know of this sender's messages. */
  readonly isUnknown: (from: string) => boolean;
  /** True if messages on the same path are lined up. That is needed while time stands still. */
  readonly inRows: () => boolean;
  readonly onPress: (exchange: Exchange) => void;
}

/**
 * The messages in flight, in a group that only this layer writes to. Elements are added and removed when an event
 * changes the traffic. Frames only write positions, which depend on the playhead alone.
 */
export function messageLayer(root: SVGGElement, around: Surroundings): Draw {
  const { geometry } = around;
  let shown: World | null = null;
  let shownFrom = 0;
  let shownFirst: number | null = null;
  /** Ordered by importance, the most important first. */
  let drawn: readonly Drawn[] = [];
  /** Space that no message can take. */
  let fixed: readonly Box[] = [];

  function join(exchanges: readonly Exchange[], shortest: number): void {
    const known = new Map(drawn.map((one) => [one.flight.key, one]));
    drawn = flightsOn(geometry, exchanges).flatMap((flight) => {
      if (flight.arrivesAt - flight.sentAt < shortest) return [];
      const old = known.get(flight.key);
      if (old === undefined || !looksLike(old.flight.exchange, flight.exchange))
        return enter(root, flight, around);
      known.delete(flight.key);
      return { ...old, flight };
    });
    for (const { element, flight } of known.values()) {
      // The focus goes on to the node that the message has reached.
      if (element === document.activeElement) focusOn(flight.to.id);
      element.remove();
    }
  }

  return ({ moment: { world }, time }) => {
    const shortest = around.shortest();
    const selected = around.selected();
    if (world !== shown || shortest !== shownFrom || selected !== shownFirst) {
      if (world.exchanges !== shown?.exchanges || shortest !== shownFrom)
        join(world.exchanges, shortest);
      // While the run plays, messages keep their order, so each keeps its form.
      drawn = drawn.toSorted(byWeight(selected, shortest > 0 ? null : aboutIn(world)));
      for (const { element, flight } of drawn) {
        const isSelected = flight.exchange.id === selected;
        element.classList.toggle('selected', isSelected);
        if (isSelected) bringToFront(element);
      }
      fixed = [...around.walls, ...wordsIn(world, around)].concat(geometry.header ?? []);
      shown = world;
      shownFrom = shortest;
      shownFirst = selected;
    }
    const inRows = around.inRows();
    for (const { element } of drawn) {
      // While the run plays, messages are gone before the next key.
      const stop = shortest === 0 ? '0' : '-1';
      if (element.getAttribute('tabindex') !== stop) element.setAttribute('tabindex', stop);
    }
    const taken = fixed.slice();
    for (const one of drawn) {
      one.move(inRows ? placeInRow(one.flight, drawn) : wayOf(one.flight, time), taken);
    }
  };
}

function focusOn(node: string): void {
  document.querySelector<SVGElement>(`[data-node="${node}"]`)?.focus();
}

/** The space of the nodes' text: the lines of a node, or its whole label if it has clients or ballots. */
function wordsIn({ servers }: World, { geometry, isAsked }: Surroundings): readonly Box[] {
  return geometry.spots.flatMap((spot, i) => {
    const isFull = servers[i]?.node.candidacy != null || isAsked(spot.id);
    return (isFull ? spot.seat : linesOf(spot, geometry)?.box) ?? [];
  });
}

/** The exchange of the last event, whose reply is now in flight. */
function aboutIn({ event }: World): number | null {
  return event.kind === 'message' ? event.exchange.id : null;
}

/**
 * The selected message comes first, then the one that the headline is about. Heartbeats come last. Within each group,
 * the newest is first.
 */
function byWeight(selected: number | null, about: number | null) {
  const weightOf = ({ exchange }: Flight) =>
    exchange.id === selected ? 3 : exchange.id === about ? 2 : isHeartbeat(exchange) ? 0 : 1;
  return ({ flight: a }: Drawn, { flight: b }: Drawn) =>
    weightOf(b) - weightOf(a) || b.sentAt - a.sentAt || b.exchange.id - a.exchange.id;
}

/**
 * The selected message must cover the others. An element with the focus stays in place, since moving it would remove
 * the focus.
 */
function bringToFront(element: SVGGElement): void {
  if (element.nextSibling !== null && document.activeElement !== element)
    element.parentNode?.append(element);
}

const same = (x: unknown, y: unknown) => x === y || JSON.stringify(x) === JSON.stringify(y);

/** True if two exchanges look the same. On another branch, a different exchange can have the same number. */
function looksLike(a: Exchange, b: Exchange): boolean {
  if (a === b) return true;
  return (
    a.from === b.from &&
    a.to === b.to &&
    a.path === b.path &&
    same(a.request, b.request) &&
    same(a.reply?.body, b.reply?.body) &&
    a.reply?.failure === b.reply?.failure
  );
}

function enter(root: SVGGElement, flight: Flight, around: Surroundings): Drawn {
  const { geometry, walls, words, isUnknown, onPress } = around;
  const { exchange } = flight;
  const { http, meaning } = labelOf(exchange, words);
  const group = select(root)
    .append('g')
    .attr('class', messageClass(exchange))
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
  return { flight, element: elementOf(group), move: moverOf(group, flight, geometry, walls) };
}

/** The fraction of its path that a message has covered. A held message has reached the end. */
function wayOf({ exchange, sentAt, arrivesAt }: Flight, time: number): number {
  if (exchange.held || arrivesAt <= sentAt) return 1;
  return Math.min(1, Math.max(0, (time - sentAt) / (arrivesAt - sentAt)));
}

/**
 * The position of a message in the row on its path, as a fraction; the first to arrive is in front. 1 for a lost
 * message.
 */
function placeInRow({ exchange, from, to, key }: Flight, drawn: readonly Drawn[]): number {
  if (exchange.lost) return 1;
  const row = drawn
    .map(({ flight }) => flight)
    .filter((other) => other.from === from && other.to === to && !other.exchange.lost)
    .toSorted((a, b) => b.arrivesAt - a.arrivesAt);
  return (row.findIndex((other) => other.key === key) + 1) / (row.length + 1);
}
