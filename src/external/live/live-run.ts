/*
 * Turns the event streams of real processes into a run that the page can display. `ClockAligner` converts each
 * process's times to the page's clock. Events then wait in `LiveEventQueue` for a short, adaptive delay, so that events
 * from different processes can be sorted. `LiveWorldBuilder` turns each released event into a world. Unlike simulated
 * moments, these moments cannot be recomputed, so each is stored, up to a limit.
 */
import type { UserCommandAtEvent, Branch, RunSource } from '../../core/history/run-source.js';
import {
  firstMomentOfWorld,
  momentFromNextWorld,
  momentFromWorldAndSafety,
  type Moment,
} from '../../core/history/moment.js';
import type { NodeId } from '../../core/raft/node.js';
import { binarySearch } from '../../core/util/binary-search.js';
import type { RulePresetName, SimulationSettings } from '../../core/simulation/settings.js';
import type { World } from '../../core/simulation/world.js';
import { ClockAligner } from './clock-aligner.js';
import {
  DisplayDelayEstimator,
  MIN_DISPLAY_DELAY_MS,
  MAX_DISPLAY_DELAY_MS,
} from './display-delay-estimator.js';
import { nodeOfLiveEvent, LiveEventQueue, type LiveEvent } from './event-queue.js';
import type { ProcessToRunTimeConverter } from './convert-reported-state.js';
import type { LiveNodeInfo } from './parse-node-responses.js';
import { LiveWorldBuilder, type LiveNodeSetup } from './world-builder.js';
import type { ExchangeLookahead } from './rpc-matcher.js';

/** Limit for the kept moments. The oldest quarter is deleted when it is reached. */
const MAX_MOMENTS = 50_000;

/**
 * A run made of the events of real processes. It has one branch, and every kept moment can be revisited. `now` is
 * always the page's clock in ms; the run's own times start at 0.
 */
export class LiveRun implements RunSource {
  readonly #clocks = new ClockAligner();
  readonly #queue = new LiveEventQueue(this.#clocks);
  readonly #builder: LiveWorldBuilder;
  readonly #maxMoments: number;
  readonly #actions: UserCommandAtEvent[] = [];
  #moments: Moment[];
  /** The page's time at the start of the run; null before that. */
  #origin: number | null = null;
  readonly #delay = new DisplayDelayEstimator();
  /** When the page last connected to each process. The process then replays its earlier events. */
  readonly #connectedAt = new Map<NodeId, number>();
  /** When each process last reported something too old to be shown as new. */
  readonly #lastOldEventAt = new Map<NodeId, number>();
  #advancedAt = -Infinity;
  #liveEdge = 0;
  #isInferred = false;

  /** Creates an empty live run. `preset` says whether the processes persist their state. */
  constructor(
    ids: readonly NodeId[],
    settings: SimulationSettings,
    maxMoments = MAX_MOMENTS,
    preset: RulePresetName = 'memory-only',
  ) {
    this.#maxMoments = maxMoments;
    this.#builder = new LiveWorldBuilder(ids, settings, this.#lookahead, preset);
    this.#moments = [{ ...firstMomentOfWorld(this.#builder.world), isObserved: true }];
  }

  /** The time in ms up to which all events are known. */
  get liveEdge(): number {
    return this.#liveEdge;
  }

  get tip(): Moment {
    return this.#moments.at(-1) as Moment;
  }

  /** Records a connection to a process, with its boot ID and its clock. */
  recordConnection(
    node: NodeId,
    info: Pick<LiveNodeInfo, 'boot' | 'now' | 'inferred'> & LiveNodeSetup,
    now: number,
  ): void {
    this.#clocks.recordArrival(info.boot, info.now, now);
    this.#isInferred ||= info.inferred === true;
    this.#builder.recordSetup(node, info);
    this.#connectedAt.set(node, now);
  }

  /** Adds a process that has joined the cluster. */
  addNode(node: NodeId): void {
    this.#appendMoment(this.#builder.addNode(node));
  }

  enqueue(event: LiveEvent, now: number): void {
    if (event.kind === 'step') {
      const { boot, at } = event.step;
      this.#clocks.recordArrival(boot, at, now);
      // Measure lateness from the last time the run advanced instead of from `now`, because a busy page has shown
      // nothing newer.
      if (this.#origin !== null && !this.#predatesConnection(event))
        this.#delay.recordLateness(this.#advancedAt - this.#clocks.toPageTime(boot, at));
    }
    this.#queue.enqueue(event);
  }

  /**
   * Applies the events whose order is certain, and returns true if there were any. The first calls wait for the
   * connected processes to send events. The run then begins at the earliest time for which all their states are known.
   */
  processEvents(now: number): boolean {
    if (this.#origin === null && this.#isReadyToBegin(now)) this.#begin();
    if (this.#origin === null) return false;
    const { tip } = this;
    // Advance no further than the time of the previous call. If the page has stalled since then, later events may still
    // be on their way.
    const present = this.#clocks.alignedNow(now);
    const until = Math.min(
      present - this.#delay.update(now),
      Math.max(this.#advancedAt, this.#origin),
    );
    this.#advancedAt = present;
    for (;;) {
      const next = this.#queue.dequeue(until);
      if (next === null) break;
      this.#applyEvent(next.event, this.#toRunTime(next.at), now);
    }
    this.#showCaughtUpNodes(now);
    this.#liveEdge = Math.max(this.#liveEdge, this.#toRunTime(until), this.tip.world.time);
    return this.tip !== tip;
  }

  /** Records a user's action on the real processes, so that it can be found in the run. */
  recordAction(timed: UserCommandAtEvent['timed']): void {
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
    const moment = this.#moments[Math.max(0, events - this.#firstEventNumber)];
    if (moment === undefined) throw new RangeError(`there is no event ${events} yet`);
    return moment;
  }

  atTime(_: number, time: number): Moment {
    const after = binarySearch(1, this.#moments.length, (i) => this.#timeOf(i) > time);
    return this.#moments[after - 1] as Moment;
  }

  nextAt(id: number, moment: Moment): number {
    const next = this.next(id, moment);
    return next === moment ? Infinity : next.world.time;
  }

  next(_: number, moment: Moment): Moment {
    return this.#moments[Math.max(0, moment.world.events + 1 - this.#firstEventNumber)] ?? moment;
  }

  /** The event number of the oldest moment that is still kept. */
  get #firstEventNumber(): number {
    return (this.#moments[0] as Moment).world.events;
  }

  #timeOf(at: number): number {
    return (this.#moments[at] as Moment).world.time;
  }

  // Applying events

  /** True shortly after every connected process has sent an event, or after the longest delay. */
  #isReadyToBegin(now: number): boolean {
    const reached = [...this.#connectedAt];
    const since = Math.max(...reached.map(([, at]) => at));
    const hasHeardAll = reached.every(([id]) => this.#queue.hasEventsFrom(id));
    return now > since + (hasHeardAll ? MIN_DISPLAY_DELAY_MS : MAX_DISPLAY_DELAY_MS);
  }

  #begin(): void {
    const firstTimes = this.#queue.firstEventTimes();
    if (firstTimes.length === 0) return;
    const origin = Math.max(...firstTimes);
    this.#origin = origin;
    for (;;) {
      const next = this.#queue.dequeue(origin);
      if (next === null) break;
      this.#builder.applySilently(next.event, this.#timeConverterFor(next.event));
    }
    for (const { id } of this.tip.world.servers)
      this.#appendMoment(this.#builder.revealNode(id, 0));
  }

  #applyEvent(event: LiveEvent, at: number, now: number): void {
    const { time } = this.tip.world;
    const toRunTime = this.#timeConverterFor(event);
    if (at < time && this.#predatesConnection(event)) {
      this.#builder.applySilently(event, toRunTime);
      this.#lastOldEventAt.set(nodeOfLiveEvent(event), now);
    } else this.#appendMoment(this.#builder.applyEvent(event, Math.max(at, time), toRunTime));
  }

  /**
   * Shows the state of each process that has stopped sending old events. This cannot wait for a new event, because the
   * process may have nothing new to report.
   */
  #showCaughtUpNodes(now: number): void {
    for (const [id, at] of this.#lastOldEventAt) {
      if (now - at < MIN_DISPLAY_DELAY_MS) continue;
      this.#lastOldEventAt.delete(id);
      this.#appendMoment(this.#builder.revealNode(id, this.tip.world.time));
    }
  }

  /** True if an event happened before the page connected to its process. Such events are not shown as new. */
  #predatesConnection(event: LiveEvent): boolean {
    if (event.kind === 'gone') return false;
    const { boot, at, node } = event.step;
    return this.#clocks.toPageTime(boot, at) < (this.#connectedAt.get(node) ?? 0);
  }

  #appendMoment(world: World): void {
    const { tip } = this;
    if (world === tip.world) return;
    // Skip the safety check for inferred states, which can break a property although the nodes are correct.
    const moment = this.#isInferred
      ? momentFromWorldAndSafety(tip, world, tip.safety)
      : momentFromNextWorld(tip, world);
    this.#moments.push(moment);
    if (this.#moments.length > this.#maxMoments)
      this.#moments = this.#moments.slice(this.#maxMoments / 4);
  }

  readonly #lookahead: ExchangeLookahead = {
    isFinished: (exchange) => this.#queue.lookahead.isFinished(exchange),
    arrivalOf: (exchange) => {
      const at = this.#queue.lookahead.arrivalOf(exchange);
      return at === null ? null : this.#toRunTime(at);
    },
    outcomeOf: (exchange) => {
      const outcome = this.#queue.lookahead.outcomeOf(exchange);
      return outcome === null ? null : { ...outcome, at: this.#toRunTime(outcome.at) };
    },
  };

  /**
   * Converts the page's time to the run's. Keeps hundredths of a ms, because a message on one machine takes less than a
   * ms.
   */
  #toRunTime(at: number): number {
    return Math.round((at - (this.#origin ?? 0)) * 100) / 100;
  }

  #timeConverterFor(event: LiveEvent): ProcessToRunTimeConverter {
    if (event.kind === 'gone') return (at) => at;
    const { boot } = event.step;
    return (at) => this.#toRunTime(this.#clocks.toPageTime(boot, at));
  }
}
