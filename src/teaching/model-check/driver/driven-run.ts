import type { NodeId } from '../../../core/raft/node.js';
import { advanceWorldOneEvent } from '../../../core/simulation/advance-world.js';
import { applyCommand } from '../../../core/simulation/apply-command.js';
import type { SimulationCommand, TimedCommand } from '../../../core/simulation/command.js';
import { isInFlight, type Exchange } from '../../../core/simulation/exchange.js';
import {
  createWorld,
  nextEventAt,
  type Origin,
  type World,
} from '../../../core/simulation/world.js';

/** Looks at each event of one run, and returns what went wrong in it, or null. */
export type RunJudge<Finding> = (before: World, after: World) => Finding | null;

/** One thing that the user did: let time pass, or give a command. The ids rise along a run. */
export type DriverStep = { readonly id: number } & ({ readonly waitMs: number } | CommandStep);

interface CommandStep {
  readonly command: SimulationCommand;
  /** The message that the command refers to, if it refers to one. */
  readonly message?: TracedMessage | undefined;
}

/**
 * A message, and the id of the step that began its exchange. Removing a step from a run renumbers all later exchanges,
 * but this description still finds the message.
 */
interface TracedMessage {
  readonly exchange: Exchange;
  readonly cause: number | undefined;
}

export interface PlayedStep {
  readonly step: DriverStep;
  readonly before: World;
  readonly after: World;
  /** A finding ends a wait early. */
  readonly elapsedMs: number;
}

/** A run that a program operates as a user would. It stops for good at the judge's first finding. */
export class DrivenRun<Finding = unknown> {
  readonly #start: Omit<Origin, 'agenda'>;
  readonly #createJudge: (first: World) => RunJudge<Finding>;
  readonly #judge: RunJudge<Finding>;
  readonly #played: PlayedStep[] = [];
  readonly #agenda: TimedCommand[] = [];
  /** The id of the step that began each exchange, by the exchange's id. */
  readonly #causes: number[] = [];
  #world: World;
  #finding: Finding | null = null;
  #now = 0;

  /** A judge may remember the past of its run, so each run and each replay creates its own. */
  constructor(start: Omit<Origin, 'agenda'>, createJudge: (first: World) => RunJudge<Finding>) {
    this.#start = start;
    this.#createJudge = createJudge;
    this.#world = createWorld(start);
    this.#judge = createJudge(this.#world);
  }

  get world(): World {
    return this.#world;
  }

  get finding(): Finding | null {
    return this.#finding;
  }

  get steps(): readonly DriverStep[] {
    return this.#played.map(({ step }) => step);
  }

  get playedSteps(): readonly PlayedStep[] {
    return [...this.#played];
  }

  /** The run so far as a script. Playing its first `world.events` events leads to `world`. */
  get origin(): Origin {
    return { ...this.#start, agenda: [...this.#agenda] };
  }

  /** The messages that are on their way and have not been lost. */
  get messages(): readonly Exchange[] {
    return this.#world.exchanges.filter((one) => isInFlight(one) && one.lost === null);
  }

  /** Carries out a command without moving the clock. A command that the simulation refuses is left out of the run. */
  do(command: SimulationCommand): void {
    const exchange =
      'exchange' in command && this.#world.exchanges.find(({ id }) => id === command.exchange);
    this.#play({
      id: this.#nextId,
      command,
      message: exchange ? this.#trace(exchange) : undefined,
    });
  }

  /** Crashes a server and restarts it at once, so that it loses only what it had in memory. */
  reboot(node: NodeId): void {
    this.do({ do: 'kill', node });
    this.do({ do: 'restart', node });
  }

  /** Lets the clock run, so that messages arrive and timers expire by themselves. */
  wait(waitMs: number): void {
    this.#play({ id: this.#nextId, waitMs });
  }

  /** Plays other steps from the same start, as a new run. Steps that have become impossible are left out. */
  replay(steps: readonly DriverStep[]): DrivenRun<Finding> {
    const run = new DrivenRun(this.#start, this.#createJudge);
    for (const step of steps) {
      if ('waitMs' in step || step.message === undefined) {
        run.#play(step);
        continue;
      }
      const exchange = run.#findAgain(step.message);
      if (exchange === undefined) continue;
      const command = { ...step.command, exchange: exchange.id };
      run.#play({ id: step.id, command, message: run.#trace(exchange) });
    }
    return run;
  }

  get #nextId(): number {
    return (this.#played.at(-1)?.step.id ?? 0) + 1;
  }

  #trace(exchange: Exchange): TracedMessage {
    return { exchange, cause: this.#causes[exchange.id] };
  }

  /** Finds a message of another run in this one. If its cause is gone, the newest message of its kind takes its place. */
  #findAgain({ exchange: { from, to, path, phase }, cause }: TracedMessage): Exchange | undefined {
    const alike = this.messages
      .filter((one) => one.from === from && one.to === to)
      .filter((one) => one.path === path && one.phase === phase)
      .toSorted((a, b) => a.id - b.id);
    return alike.find(({ id }) => this.#causes[id] === cause) ?? alike.at(-1);
  }

  #play(step: DriverStep): void {
    if (this.#finding !== null) return;
    const [before, from] = [this.#world, this.#now];
    if ('waitMs' in step) {
      this.#now += step.waitMs;
      // Events at exactly the new time have to wait, because a script's commands come first.
      while (this.#finding === null && nextEventAt(this.#world) < this.#now)
        this.#moveTo(advanceWorldOneEvent(this.#world), step);
    } else {
      const timed = { at: this.#now, command: step.command };
      const next = applyCommand(this.#world, timed, 'script');
      if (next.event.facts[0]?.kind === 'command-refused') return;
      this.#agenda.push(timed);
      this.#moveTo(next, step);
    }
    const to = this.#finding === null ? this.#now : this.#world.time;
    this.#played.push({ step, before, after: this.#world, elapsedMs: to - from });
  }

  #moveTo(next: World, step: DriverStep): void {
    const before = this.#world;
    for (let id = before.nextExchangeId; id < next.nextExchangeId; id++) this.#causes[id] = step.id;
    this.#world = next;
    this.#finding = this.#judge(before, next);
  }
}
