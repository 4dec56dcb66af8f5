import { exchangeIdOfEvent } from '../../core/history/event-exchange-id.js';
import { SLOT_LENGTH, type RunAxis } from '../../core/history/run-axis.js';
import { isInFlight, withArrivalTime, type Exchange } from '../../core/simulation/exchange.js';
import type { World } from '../../core/simulation/world.js';
import {
  currentFlightOf,
  messageKeyOf,
  reachesReceiver,
  type MessageFlight,
} from './message-flights.js';

/** Follows each message through consecutive worlds, from the event that sends it to the event that ends it. */
export class FlightRecorder {
  readonly #axis: RunAxis;
  readonly #ended: MessageFlight[] = [];
  #inFlight = new Map<string, MessageFlight>();
  #exchanges: World['exchanges'] = [];

  constructor(axis: RunAxis) {
    this.#axis = axis;
  }

  record(world: World): void {
    if (world.exchanges === this.#exchanges) return;
    const inFlight = new Map<string, MessageFlight>();
    for (const exchange of world.exchanges.filter(isInFlight)) {
      const key = messageKeyOf(exchange);
      const known = this.#inFlight.get(key);
      const isSettled = known?.byHand === 'lost' && exchange.lost !== null;
      const flight =
        known?.exchange === exchange || isSettled ? known : this.#place(exchange, world);
      inFlight.set(key, flight);
    }
    for (const [key, flight] of this.#inFlight) {
      if (!inFlight.has(key)) this.#ended.push(this.#end(flight, world));
    }
    this.#inFlight = inFlight;
    this.#exchanges = world.exchanges;
  }

  /** Lists the messages in the order of sending. `tip` is the last world of the branch. */
  flights(tip: World): readonly MessageFlight[] {
    const end = this.#axis.positionOf(tip.time, tip.events);
    const open = [...this.#inFlight.values()].map((flight): MessageFlight =>
      this.#axis.hasSlot(tip.events) && !flight.lost && flight.arrivesAt >= end
        ? { ...endingAt(end + SLOT_LENGTH, flight), byHand: 'waiting' }
        : flight,
    );
    return [...this.#ended, ...open].toSorted((a, b) => a.sentAt - b.sentAt);
  }

  /** Places a message that the world's event has sent or changed. */
  #place(exchange: Exchange, { events, time }: World): MessageFlight {
    const axis = this.#axis;
    const timed = currentFlightOf(exchange);
    const sentAt = axis.positionOf(timed.sentAt, exchange.sentInEvent ?? events);
    const flight = { ...timed, sentAt };
    if (!flight.lost || !axis.hasSlot(events))
      return endingAt(axis.positionOf(timed.arrivesAt), flight);
    const lostAt = Math.max(axis.positionOf(time, events), sentAt + SLOT_LENGTH);
    return { ...endingAt(lostAt, flight), byHand: 'lost' };
  }

  /** Ends a message that is no longer in flight after the world's event. */
  #end(flight: MessageFlight, { event, events, time }: World): MessageFlight {
    const position = this.#axis.positionOf(time, events);
    const isDue = currentFlightOf(flight.exchange).arrivesAt <= time;
    const endsAt = Math.min(flight.endsAt, position);
    if (!this.#axis.hasSlot(events))
      return isDue ? endingAt(endsAt, flight) : { ...flight, endsAt };
    const arrives = event.kind === 'command' || (isDue && !flight.lost);
    if (exchangeIdOfEvent(event) !== flight.exchange.id || !arrives)
      return { ...endingAt(endsAt, flight), lost: true, byHand: 'lost' };
    return {
      ...endingAt(position, flight),
      exchange: withArrivalTime({ ...flight.exchange, lost: null }, time),
      lost: false,
      byHand: this.#isOvertaken(flight) ? 'overtaken' : 'delivered',
    };
  }

  /** Returns whether a later message from the same sender has already reached the same receiver. */
  #isOvertaken({ from, to, sentAt }: MessageFlight): boolean {
    return this.#ended.some(
      (other) =>
        other.from === from &&
        other.to === to &&
        other.sentAt > sentAt &&
        other.exchange.reply?.failure == null &&
        reachesReceiver(other),
    );
  }
}

function endingAt(position: number, flight: MessageFlight): MessageFlight {
  return { ...flight, arrivesAt: position, endsAt: position };
}
