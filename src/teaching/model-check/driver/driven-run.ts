import type { NodeId } from '../../../core/raft/node.js';
import type { SimulationCommand } from '../../../core/simulation/command.js';
import { isInFlight, type Exchange } from '../../../core/simulation/exchange.js';
import { ScriptRecorder, type RunJudge } from '../../../core/simulation/script-recorder.js';
import type { Origin, World } from '../../../core/simulation/world.js';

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

/** A recorded run that a program operates as a user would. It keeps its steps, so that it can be replayed with fewer. */
export class DrivenRun<Finding = unknown> extends ScriptRecorder<Finding> {
  readonly #restart: () => DrivenRun<Finding>;
  readonly #played: PlayedStep[] = [];
  /** The id of the step that began each exchange, by the exchange's id. */
  readonly #causes: number[] = [];

  /** A judge may remember the past of its run, so each run and each replay creates its own. */
  constructor(start: Omit<Origin, 'agenda'>, createJudge?: (first: World) => RunJudge<Finding>) {
    super(start, createJudge);
    this.#restart = () => new DrivenRun(start, createJudge);
  }

  get steps(): readonly DriverStep[] {
    return this.#played.map(({ step }) => step);
  }

  get playedSteps(): readonly PlayedStep[] {
    return [...this.#played];
  }

  /** The messages that are on their way and have not been lost. */
  get messages(): readonly Exchange[] {
    return this.world.exchanges.filter((one) => isInFlight(one) && one.lost === null);
  }

  /** Carries out a command without moving the clock. A command that the simulation refuses is left out of the run. */
  override do(command: SimulationCommand): void {
    const exchange =
      'exchange' in command && this.world.exchanges.find(({ id }) => id === command.exchange);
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

  override wait(waitMs: number): void {
    this.#play({ id: this.#nextId, waitMs });
  }

  /** Plays other steps from the same start, as a new run. Steps that have become impossible are left out. */
  replay(steps: readonly DriverStep[]): DrivenRun<Finding> {
    const run = this.#restart();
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
    if (this.finding !== null) return;
    const [before, from] = [this.world, this.now];
    if ('waitMs' in step) super.wait(step.waitMs);
    else super.do(step.command, { skipsRefused: true });
    const after = this.world;
    if ('command' in step && after === before) return;
    for (let id = before.nextExchangeId; id < after.nextExchangeId; id++)
      this.#causes[id] = step.id;
    const to = this.finding === null ? this.now : after.time;
    this.#played.push({ step, before, after, elapsedMs: to - from });
  }
}
