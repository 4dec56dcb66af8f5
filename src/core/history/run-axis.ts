/*
 * The axis along which the timeline, Space-time and clips lay out a branch.
 *
 * Events that the user chooses by hand all share one millisecond, so time alone cannot tell them apart. Each of them
 * therefore gets a slot on the axis, and happens at the end of its slot:
 *
 *     position = time in ms + SLOT_LENGTH × the number of events chosen by hand so far
 *
 * In a run that uses only the clock, a position is the same as a time. A position is never shown or saved.
 *
 * The axis is derived from the branch's actions, so it follows branches and Undo, and needs nothing in a link.
 */
import { isForcedTimer } from '../simulation/command.js';
import { binarySearch } from '../util/binary-search.js';
import type { Branch, UserCommandAtEvent } from './run-source.js';
import type { RunPoint } from './run-point.js';
import { MS_PER_EVENT_BY_HAND } from './event-age.js';

/** The room for one event that was chosen by hand. */
export const SLOT_LENGTH = MS_PER_EVENT_BY_HAND;

/** A series of events that were chosen while the clock stood still. */
export interface Standstill {
  /** The time on the clock, in ms. */
  readonly time: number;
  /** The numbers of its first and last event. */
  readonly firstEvent: number;
  readonly lastEvent: number;
  /** The positions at which it starts and ends. */
  readonly from: number;
  readonly to: number;
}

export class RunAxis {
  /** The standstills in the order of the run. */
  readonly standstills: readonly Standstill[];

  constructor(standstills: readonly Standstill[]) {
    this.standstills = standstills;
  }

  /** Returns the position of a point in the run. For an event, pass its time and its number. */
  positionOf(time: number, events = Infinity): number {
    const last = this.#lastBefore((one) => one.time > time);
    if (last === undefined) return time;
    const slotsAhead = last.lastEvent - Math.max(events, last.firstEvent - 1);
    return time + (last.to - last.time) - Math.max(0, slotsAhead) * SLOT_LENGTH;
  }

  /** Returns the point at a position. In a standstill, that is the nearest event. */
  pointAt(position: number): RunPoint {
    const last = this.#lastBefore((one) => one.from > position);
    if (last === undefined) return { at: position };
    if (position > last.to) return { at: last.time + position - last.to };
    const slots = Math.round((position - last.from) / SLOT_LENGTH);
    return { at: last.time, events: last.firstEvent - 1 + slots };
  }

  /** Returns whether the event with this number was chosen by hand. */
  hasSlot(event: number): boolean {
    return event <= (this.#lastBefore((one) => one.firstEvent > event)?.lastEvent ?? -1);
  }

  #lastBefore(isTooLate: (standstill: Standstill) => boolean): Standstill | undefined {
    const all = this.standstills;
    const count = binarySearch(0, all.length, (i) => isTooLate(all[i]!));
    return count === 0 ? undefined : all[count - 1];
  }
}

/** The axis of every run that uses only the clock. */
export const CLOCK_AXIS = new RunAxis([]);

/** A branch appends to its list of actions, so a cached axis covers only the first `length` of them. */
const cache = new WeakMap<Branch['actions'], { readonly length: number; readonly axis: RunAxis }>();

/** Returns a branch's axis. It is the same object for as long as the branch has the same actions. */
export function axisOf({ actions }: Pick<Branch, 'actions'>): RunAxis {
  const cached = cache.get(actions);
  if (cached?.length === actions.length) return cached.axis;
  // New actions can change only their own milliseconds, so the earlier standstills are kept.
  const since = actions[cached?.length ?? 0]?.timed.at ?? 0;
  const standstills = withStandstillsOf(
    actions.slice(binarySearch(0, actions.length, (i) => actions[i]!.timed.at >= since)),
    cached?.axis.standstills.filter(({ time }) => time < since) ?? [],
  );
  const axis = standstills.length === 0 ? CLOCK_AXIS : new RunAxis(standstills);
  cache.set(actions, { length: actions.length, axis });
  return axis;
}

/** Appends the standstills among some actions to the `earlier` standstills. */
function withStandstillsOf(
  actions: readonly UserCommandAtEvent[],
  earlier: readonly Standstill[],
): readonly Standstill[] {
  const standstills = [...earlier];
  let start = 0;
  for (const [i, { after, timed }] of actions.entries()) {
    if (actions[i + 1]?.timed.at === timed.at) continue;
    const simultaneous = actions.slice(start, i + 1);
    start = i + 1;
    if (!replaceTheClock(simultaneous)) continue;
    const [firstEvent, lastEvent] = [simultaneous[0]!.after + 1, after + 1];
    const from = new RunAxis(standstills).positionOf(timed.at);
    const to = from + (lastEvent - firstEvent + 1) * SLOT_LENGTH;
    standstills.push({ time: timed.at, firstEvent, lastEvent, from, to });
  }
  return standstills;
}

/**
 * Returns whether the actions of one millisecond do the clock's work: they deliver a message, or fire one timer after
 * another. Faults, requests and a single timeout are also common in a paused run that otherwise follows the clock.
 */
function replaceTheClock(actions: readonly UserCommandAtEvent[]): boolean {
  const commands = actions.map(({ timed }) => timed.command);
  return commands.some((one) => one.do === 'deliver') || commands.filter(isForcedTimer).length > 1;
}
