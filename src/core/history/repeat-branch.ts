/* Repeats the commands of one branch on another, whose rules or settings may differ. If none differ, so does no event. */
import type { SimulationCommand, TimedCommand } from '../simulation/command.js';
import { isInFlight } from '../simulation/exchange.js';
import type { CommandRefusalReason } from '../simulation/facts.js';
import { findWinnerOf, planWinOf } from '../simulation/planned-win.js';
import type { World } from '../simulation/world.js';
import type { NodeId } from '../raft/node.js';
import { scaleProgress } from '../util/progress-generators.js';
import type { Moment } from './moment.js';
import { outcomesSince } from './record/run-record.js';
import type { Run } from './run.js';

export interface BranchOfRun {
  readonly run: Run;
  readonly branch: number;
}

export interface RepeatPlan {
  /** The original's last moment that is not repeated. */
  readonly from: Moment;
  /** The original's time at which the repetition ends, in ms. Only the original's existing events are read. */
  readonly end: number;
  /**
   * The numbers of events in which a server wins an election in the original. The repetition gets the same leader if it
   * can, and the times of later commands are counted from that win.
   */
  readonly alignsAt: readonly number[];
  /** Returns the command to carry out in place of the original's, or null to leave it out. */
  readonly adapt: (command: SimulationCommand) => SimulationCommand | null;
}

/** One command in one of the two runs. `after` is null if the command was left out. */
export interface CommandInRun {
  /** Its time in ms. */
  readonly at: number;
  readonly before: Moment;
  readonly after: World | null;
}

export const refusalOf = ({ after }: CommandInRun): CommandRefusalReason | null =>
  after?.event.facts.find((fact) => fact.kind === 'command-refused')?.reason ?? null;

export interface RepeatedCommand {
  readonly command: SimulationCommand;
  readonly isScripted: boolean;
  readonly original: CommandInRun;
  readonly repetition: CommandInRun;
}

export interface Repetition {
  /** How much later the last commands come in the repetition, in ms. It can be negative. */
  readonly shift: number;
  readonly commands: readonly RepeatedCommand[];
}

/** Repeats the user's and the script's commands at the tip of `target`. Yields its progress from 0 to 1. */
export function* repeatBranch(
  { run, branch }: BranchOfRun,
  target: BranchOfRun,
  { from, end, alignsAt, adapt }: RepeatPlan,
): Generator<number, Repetition> {
  const repeater = new Repeater(target, from.world.time, end);
  const commands: RepeatedCommand[] = [];
  const lastAligned = Math.max(0, ...alignsAt);
  // The events of the present millisecond since the last command or win. As many come first in the repetition.
  let earlier = 0;
  const { events: lastEvent } = run.branch(branch).tip.world;
  for (let moment = from; moment.world.events < lastEvent && run.nextAt(branch, moment) <= end;) {
    const before = moment;
    moment = run.next(branch, moment);
    const { time, events, event } = moment.world;
    if (time > before.world.time) earlier = 0;
    const isRepeated = isUserOrScriptEvent(before.world, moment.world);
    if (event.kind === 'command' && isRepeated) {
      yield* repeater.advanceTo(time, earlier);
      const isScripted = event.by !== 'you';
      const repetition = repeater.carryOut(adapt(event.command), before.world, moment.world);
      const original = { at: time, before, after: moment.world };
      commands.push({ command: event.command, isScripted, original, repetition });
    }
    earlier = isRepeated ? 0 : earlier + 1;
    const winner = events <= lastAligned ? findWinnerOf(moment.world) : undefined;
    if (winner !== undefined) {
      yield* alignsAt.includes(events)
        ? repeater.alignWith(winner, time)
        : repeater.passWin(time, earlier);
      earlier = 0;
    }
    yield repeater.progress;
  }
  yield* repeater.advanceTo(end, Infinity);
  return { shift: repeater.shift, commands };
}

/** False for timers, messages, automatic requests and random faults, which the repetition produces by itself. */
function isUserOrScriptEvent(before: World, { event, stream }: World): boolean {
  if (event.kind !== 'command' || event.by === 'weather') return false;
  return event.command.do !== 'request' || stream === before.stream;
}

/** Extends the repetition. Its methods take the original's times. */
class Repeater {
  shift = 0;
  readonly #target: BranchOfRun;
  readonly #start: number;
  readonly #end: number;
  /** The number of the repetition's events at the original's previous win. */
  #eventsAtWin: number;

  constructor(target: BranchOfRun, start: number, end: number) {
    this.#target = target;
    this.#start = start;
    this.#end = end;
    this.#eventsAtWin = this.#tip.world.events;
  }

  get #tip(): Moment {
    return this.#target.run.branch(this.#target.branch).tip;
  }

  get #lastCommandAt(): number {
    return this.#target.run.branch(this.#target.branch).actions.at(-1)?.timed.at ?? 0;
  }

  get progress(): number {
    const played = this.#tip.world.time - this.#start + 1;
    return Math.min(1, played / Math.max(1, this.#end + this.shift - this.#start));
  }

  /** Plays the events before a time, and at most `count` more of that millisecond. */
  *advanceTo(time: number, count: number): Generator<number, void> {
    const { run, branch } = this.#target;
    for (let left = count; ;) {
      const wait = time + this.shift - run.nextAt(branch, this.#tip);
      if (wait < 0 || (wait === 0 && left-- === 0)) return;
      run.next(branch, this.#tip);
      yield this.progress;
    }
  }

  /** Carries out a command in place of the one that led the original from `before` to `after`. */
  carryOut(command: SimulationCommand | null, before: World, after: World): CommandInRun {
    const tip = this.#tip;
    const at = Math.max(tip.world.time, after.time + this.shift);
    if (command === null) return { at, before: tip, after: null };
    const isScripted = after.event.kind === 'command' && after.event.by !== 'you';
    this.#add({
      at,
      command: retargetCommand(command, before, tip.world, this.shift),
      ...(tip.world.ignoresSendOrder && !after.ignoresSendOrder && { usesSendOrder: true }),
      ...(isScripted && { scripted: true }),
    });
    return { at, before: tip, after: this.#tip.world };
  }

  *passWin(time: number, count: number): Generator<number, void> {
    yield* this.advanceTo(time, count);
    this.#eventsAtWin = this.#tip.world.events;
  }

  /** Plays until `leader` wins, or else another server. The original's `time` then corresponds to that win. */
  *alignWith(leader: NodeId, time: number): Generator<number, void> {
    const { record, world } = this.#tip;
    const earlier = outcomesSince(record, this.#eventsAtWin).find(
      (outcome) => outcome.kind === 'won-election',
    );
    // It can have won before a command that was carried out since. The next command must not come before that one.
    if (earlier?.candidate === leader)
      this.shift = Math.max(earlier.at, this.#lastCommandAt) - time;
    else {
      const search = planWinOf(leader, world, time + this.shift);
      const win = yield* scaleProgress(search, this.progress, 1);
      if (win?.timeout !== undefined) {
        yield* this.advanceTo(win.timeout.at - this.shift, 0);
        this.#add({ ...win.timeout, scripted: true });
      }
      if (win !== null) {
        this.shift = win.at - time;
        yield* this.advanceTo(time, 0);
        yield* this.advanceTo(time, win.event - this.#tip.world.events);
      }
    }
    this.#eventsAtWin = this.#tip.world.events;
  }

  #add(timed: TimedCommand): void {
    this.#target.run.addActionInsteadOfScript(this.#target.branch, this.#tip, timed);
  }
}

const NO_EXCHANGE_ID = 0;

/**
 * Moves a command about a message to the matching message in another run, which has the same sender, receiver and time
 * of sending. If there is none, the command will be refused.
 */
function retargetCommand(
  command: SimulationCommand,
  original: World,
  other: World,
  shift: number,
): SimulationCommand {
  if (!('exchange' in command)) return command;
  const target = original.exchanges.find(({ id }) => id === command.exchange);
  const candidates = other.exchanges.filter(
    (exchange) =>
      isInFlight(exchange) &&
      exchange.phase === target?.phase &&
      exchange.path === target.path &&
      exchange.from === target.from &&
      exchange.to === target.to &&
      exchange.sentAt === target.sentAt + shift,
  );
  const match = candidates.find(({ id }) => id === target?.id) ?? candidates[0];
  return { ...command, exchange: match?.id ?? NO_EXCHANGE_ID };
}
