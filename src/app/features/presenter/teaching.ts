import { legible, nearestOf } from '../../../core/history/did-you-mean.js';
import { dueAt } from '../../../teaching/scenarios/expectation.js';
import { lessons } from '../../../teaching/scenarios/lessons.js';
import { expectedOf, scenarioCalled } from '../../../teaching/scenarios/library.js';
import { isAside } from '../../store/detour.js';
import type { State } from '../../store/state.js';
import { matters } from '../../store/stepping.js';
import type { Raftarium } from '../../store/store.js';
import { stepsIn } from '../lesson/places.js';
import { fetchedBy } from '../lesson/syllabus.js';
import { takeStep } from '../lesson/lesson-runner.js';
import { openScenario } from '../scenarios/open.js';
import { hashOf, ITEMS, nameOf, orderIn, type Item } from './order.js';

/** Opens the first item of a lecture's link, or the one where the lecturer was. Returns false if it has no items. */
export async function openClass(raftarium: Raftarium, hash: string): Promise<boolean> {
  const { items, at, unknown } = orderIn(hash);
  if (items.length > 0) {
    raftarium.present(true);
    await openItem(raftarium, items, at, 1);
  }
  const names = ITEMS.map(nameOf);
  raftarium.complain(
    unknown.map((name) => ({
      kind: 'unknown',
      path: legible(name),
      nearest: nearestOf(name, names),
    })),
  );
  return items.length > 0;
}

/** Continues a lecture whose current item is already open, as after a reload. */
export function resumeClass(raftarium: Raftarium, hash: string): void {
  const { items, at } = orderIn(hash);
  if (items.length > 0) lead(raftarium, items, at);
}

/** A summary ('point') or closing slide, which stays until the run or the lesson moves. */
interface Raised {
  readonly sign: 'point' | 'end';
  readonly state: State;
}

function lead(raftarium: Raftarium, items: readonly Item[], at: number, raised?: Raised): void {
  const raisedAt = ({ moment, tool }: State) =>
    moment === raised?.state.moment && tool === raised.state.tool ? raised.sign : null;
  raftarium.teach({
    items: items.map(nameOf),
    at,
    open: (to) => void openItem(raftarium, items, to, 1),
    turn(direction) {
      const state = raftarium.store.getState();
      const sign = raisedAt(state);
      const to = at + direction;
      if (direction === -1 && sign === 'end') conclude(raftarium, items, at);
      else if (!isAtEnd(raftarium, direction)) return false;
      else if (direction === 1 && sign === null && state.subject?.name != null)
        conclude(raftarium, items, at);
      else if (to === items.length) lead(raftarium, items, at, { sign: 'end', state });
      else void openItem(raftarium, items, to, direction);
      return true;
    },
    signAt(state) {
      if (!state.presenting || state.playing || isAside(state)) return null;
      const isStart =
        state.subject?.name != null && state.moment.world.events === startOf(raftarium);
      return raisedAt(state) ?? (isStart ? 'title' : null);
    },
  });
}

/** Goes to the end of a scenario and shows its summary. A lesson has its own conclusion. */
function conclude(raftarium: Raftarium, items: readonly Item[], at: number): void {
  if (raftarium.store.getState().subject?.name == null) {
    lead(raftarium, items, at);
    return;
  }
  raftarium.moveBy(Math.max(0, endOf(raftarium) - raftarium.playhead().time));
  lead(raftarium, items, at, { sign: 'point', state: raftarium.store.getState() });
}

/** Opens an item at its start or, on the way back, at its last step. */
async function openItem(
  raftarium: Raftarium,
  items: readonly Item[],
  at: number,
  direction: 1 | -1,
): Promise<void> {
  const item = items[at];
  if (item === undefined) return;
  if ('lesson' in item) {
    const subject = await fetchedBy(lessons[item.lesson]);
    const last = subject.lesson === undefined ? 0 : stepsIn(subject.lesson) - 1;
    takeStep(raftarium, subject, direction === 1 ? 0 : last);
  } else {
    openScenario(raftarium, item.scenario, false);
    raftarium.turnTo('log');
  }
  (direction === 1 ? lead : conclude)(raftarium, items, at);
  // A hash alone would lose the options before it, because the page has a base address.
  const { pathname, search } = window.location;
  window.history.replaceState(null, '', `${pathname}${search}${hashOf({ items, at })}`);
}

/**
 * True if a step would leave the current scenario: back from its first event, or forward beyond the last event that
 * matters. A lesson decides this itself.
 */
export function isAtEnd(raftarium: Raftarium, direction: 1 | -1): boolean {
  const { subject } = raftarium.store.getState();
  if (subject === null || subject.lesson !== undefined) return true;
  const [run, { id }, end] = [raftarium.run(), raftarium.branch(), endOf(raftarium)];
  let { moment } = raftarium.playhead();
  if (direction === -1) return moment.world.events <= startOf(raftarium);
  while (run.nextAt(id, moment) <= end) {
    moment = run.peek(id, moment);
    if (moment.world.event.facts.some(matters)) return false;
  }
  return true;
}

/** The time by which the current scenario has shown everything, in ms. */
function endOf(raftarium: Raftarium): number {
  const { subject } = raftarium.store.getState();
  const shown = (subject === null ? [] : expectedOf(subject))
    .filter((one) => !('never' in one))
    .map(dueAt)
    .filter(Number.isFinite);
  const { agenda = [] } = raftarium.run().origin;
  return Math.max(
    0,
    ...shown,
    ...agenda.map(({ at }) => at),
    ...Object.values(subject?.marks ?? {}),
  );
}

/** The number of events after which the current scenario opens. */
function startOf(raftarium: Raftarium): number {
  const name = raftarium.store.getState().subject?.name;
  return name == null ? 0 : raftarium.run().atTime(0, scenarioCalled(name).from ?? 0).world.events;
}
