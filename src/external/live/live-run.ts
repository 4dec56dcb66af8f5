import type { Action, Branch, Chronicle } from '../../core/history/run-source.js';
import { beginAt, remember, type Moment } from '../../core/history/moment.js';
import type { NodeId } from '../../core/raft/node.js';
import { firstWhere } from '../../core/util/binary-search.js';
import type { PresetName, Settings } from '../../core/simulation/settings.js';
import type { World } from '../../core/simulation/world.js';
import { Clocks } from './clocks.js';
import { Delay, DELAY, MOST_DELAY } from './delay.js';
import { nodeOf, Queue, type Heard } from './queue.js';
import type { Placing } from './replica.js';
import type { Introduction } from './parse-events.js';
import { Sight, type Setup } from './world-builder.js';
import type { Ahead } from './rpc-matcher.js';

/** Limit for the kept moments. The oldest quarter is deleted when it is reached. */
const MOST_KEPT = 50_000;

/**
 * A run made of the events of real processes. It has one branch, and every kept moment can be revisited. `now` is
 * always the page's clock in ms; the run's own times start at 0.
 */
export class LiveRun implements Chronicle {
  readonly #clocks = new Clocks();
  readonly #queue = new Queue(this.#clocks);
  readonly #sight: Sight;
  readonly #mostKept: number;
  readonly #actions: Action[] = [];
  #kept: Moment[];
  /** The page's time at the start of the run; null before that. */
  #origin: number | null = null;
  readonly #delay = new Delay();
  /** When the page last connected to each process. The process then replays its earlier events. */
  readonly #reached = new Map<NodeId, number>();
  /** When each process last reported something too old to be shown as new. */
  readonly #caughtUp = new Map<NodeId, number>();
  #grownAt = -Infinity;
  #edge = 0;

  /** `preset` says whether the processes save their state. */
  constructor(
    ids: readonly NodeId[],
    settings: Settings,
    mostKept = MOST_KEPT,
    preset: PresetName = 'memory-only',
  ) {
    this.#mostKept = mostKept;
    this.#sight = new Sight(ids, settings, this.#ahead, preset);
    this.#kept = [beginAt(this.#sight.world)];
  }

  /** The time in ms up to which all events are known. */
  get edge(): number {
    return this.#edge;
  }

  get tip(): Moment {
    return this.#kept.at(-1) as Moment;
  }

  /** Records a connection to a process, with its boot ID and its clock. */
  reach(node: NodeId, met: Pick<Introduction, 'boot' | 'now'> & Setup, now: number): void {
    this.#clocks.hear(met.boot, met.now, now);
    this.#sight.meet(node, met);
    this.#reached.set(node, now);
  }

  /** Adds a process that has joined the cluster. */
  add(node: NodeId): void {
    this.#remember(this.#sight.add(node));
  }

  hear(heard: Heard, now: number): void {
    if (heard.kind === 'step') {
      const { boot, at } = heard.step;
      this.#clocks.hear(boot, at, now);
      // If the page itself was busy, nothing newer has been shown yet.
      if (this.#origin !== null && !this.#isOld(heard))
        this.#delay.hear(this.#grownAt - this.#clocks.read(boot, at));
    }
    this.#queue.put(heard);
  }

  /**
   * Applies the events whose order is certain; returns true if there were any. The run begins when all connected
   * processes have sent events, at the first time when all of them are known.
   */
  grow(now: number): boolean {
    if (this.#origin === null && this.#knowsAll(now)) this.#begin();
    if (this.#origin === null) return false;
    const { tip } = this;
    // Everything between two regular calls has arrived. After a pause of the page, more may be on its way.
    const present = this.#clocks.present(now);
    const until = Math.min(present - this.#delay.at(now), Math.max(this.#grownAt, this.#origin));
    this.#grownAt = present;
    for (;;) {
      const next = this.#queue.take(until);
      if (next === null) break;
      this.#takeIn(next.heard, this.#place(next.at), now);
    }
    this.#showWhoCaughtUp(now);
    this.#edge = Math.max(this.#edge, this.#place(until), this.tip.world.time);
    return this.tip !== tip;
  }

  /** Records a user's action on the real processes, so that it can be found in the run. */
  note(timed: Action['timed']): void {
    this.#actions.push({ after: this.tip.world.events, timed });
  }

  // Navigation

  get branches(): readonly Branch[] {
    return [this.branch()];
  }

  branch(): Branch {
    const { tip } = this;
    const actions = this.#actions.slice();
    return { id: 0, name: null, parent: null, fork: 0, forkAt: 0, actions, tip };
  }

  at(_: number, events: number): Moment {
    const moment = this.#kept[Math.max(0, events - this.#first)];
    if (moment === undefined) throw new RangeError(`there is no event ${events} yet`);
    return moment;
  }

  atTime(_: number, time: number): Moment {
    const after = firstWhere(1, this.#kept.length, (i) => this.#timeOf(i) > time);
    return this.#kept[after - 1] as Moment;
  }

  nextAt(id: number, moment: Moment): number {
    const next = this.next(id, moment);
    return next === moment ? Infinity : next.world.time;
  }

  next(_: number, moment: Moment): Moment {
    return this.#kept[Math.max(0, moment.world.events + 1 - this.#first)] ?? moment;
  }

  /** Earlier events have been dropped. */
  get #first(): number {
    return (this.#kept[0] as Moment).world.events;
  }

  #timeOf(at: number): number {
    return (this.#kept[at] as Moment).world.time;
  }

  // Applying events

  /** True shortly after every connected process has sent an event, or after the longest delay. */
  #knowsAll(now: number): boolean {
    const reached = [...this.#reached];
    const since = Math.max(...reached.map(([, at]) => at));
    const heard = reached.every(([id]) => this.#queue.hasHeard(id));
    return now > since + (heard ? DELAY : MOST_DELAY);
  }

  #begin(): void {
    const beginnings = this.#queue.beginnings();
    if (beginnings.length === 0) return;
    const origin = Math.max(...beginnings);
    this.#origin = origin;
    for (;;) {
      const next = this.#queue.take(origin);
      if (next === null) break;
      this.#sight.fold(next.heard, this.#placing(next.heard));
    }
    for (const { id } of this.tip.world.servers) this.#remember(this.#sight.show(id, 0));
  }

  #takeIn(heard: Heard, at: number, now: number): void {
    const { time } = this.tip.world;
    const placing = this.#placing(heard);
    if (at < time && this.#isOld(heard)) {
      this.#sight.fold(heard, placing);
      this.#caughtUp.set(nodeOf(heard), now);
    } else this.#remember(this.#sight.take(heard, Math.max(at, time), placing));
  }

  /** Shows the result of late events once no more arrive, since their process may have nothing new to report. */
  #showWhoCaughtUp(now: number): void {
    for (const [id, at] of this.#caughtUp) {
      if (now - at < DELAY) continue;
      this.#caughtUp.delete(id);
      this.#remember(this.#sight.show(id, this.tip.world.time));
    }
  }

  /** Events from before the connection are not shown as new. */
  #isOld(heard: Heard): boolean {
    if (heard.kind === 'gone') return false;
    const { boot, at, node } = heard.step;
    return this.#clocks.read(boot, at) < (this.#reached.get(node) ?? 0);
  }

  #remember(world: World): void {
    const { tip } = this;
    const moment = remember(tip, world);
    if (moment === tip) return;
    this.#kept.push(moment);
    if (this.#kept.length > this.#mostKept) this.#kept = this.#kept.slice(this.#mostKept / 4);
  }

  readonly #ahead: Ahead = {
    isOver: (name) => this.#queue.ahead.isOver(name),
    arrivalOf: (name) => {
      const at = this.#queue.ahead.arrivalOf(name);
      return at === null ? null : this.#place(at);
    },
    outcomeOf: (name) => {
      const outcome = this.#queue.ahead.outcomeOf(name);
      return outcome === null ? null : { ...outcome, at: this.#place(outcome.at) };
    },
  };

  /**
   * Converts the page's time to the run's. Keeps hundredths of a ms, because a message on one machine takes less than a
   * ms.
   */
  #place(at: number): number {
    return Math.round((at - (this.#origin ?? 0)) * 100) / 100;
  }

  #placing(heard: Heard): Placing {
    if (heard.kind === 'gone') return (at) => at;
    const { boot } = heard.step;
    return (at) => this.#place(this.#clocks.read(boot, at));
  }
}
