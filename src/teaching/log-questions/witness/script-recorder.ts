import { advanceWorldToTime } from '../../../core/simulation/advance-world.js';
import { applyCommand } from '../../../core/simulation/apply-command.js';
import type { SimulationCommand, TimedCommand } from '../../../core/simulation/command.js';
import { createWorld, type Origin, type World } from '../../../core/simulation/world.js';

/**
 * Records timed commands while running them in a simulation, so that each command can depend on the results of earlier
 * commands.
 */
export class ScriptRecorder {
  /** The current time in ms. Commands run first in their millisecond, so its other events have not happened yet. */
  now = 0;
  world: World;
  readonly #start: Origin;
  readonly #agenda: TimedCommand[] = [];

  constructor(start: Origin) {
    this.#start = start;
    this.world = createWorld(start);
  }

  get origin(): Origin {
    return { ...this.#start, generated: true, agenda: this.#agenda };
  }

  do(command: SimulationCommand): void {
    const timed = { at: this.now, command };
    this.#agenda.push(timed);
    this.world = applyCommand(this.world, timed, 'script');
  }

  wait(ms: number): void {
    this.now += ms;
    this.world = advanceWorldToTime(this.world, this.now - 1);
  }
}
