import { Run } from '../src/core/history/run.js';
import { advanceWorldOneEvent } from '../src/core/simulation/advance-world.js';
import { applyUserCommand } from '../src/core/simulation/apply-command.js';
import type { TimedCommand } from '../src/core/simulation/command.js';
import { nextEventAt, type World } from '../src/core/simulation/world.js';

export interface Workload {
  readonly name: string;
  readonly nodes: number;
  /** Time in ms between a client's writes; Infinity for none. */
  readonly writeEvery: number;
}

export const writeEvery70Ms = (nodes: number): Workload => ({
  name: `${nodes}.write70`,
  nodes,
  writeEvery: 70,
});

/** Advances a world until `isDone`, with the workload's writes. */
export function runWorkload(
  from: World,
  { writeEvery }: Workload,
  isDone: (world: World) => boolean,
): World {
  let world = from;
  let writeAt = world.time + writeEvery;
  for (let writes = 1; !isDone(world);) {
    if (nextEventAt(world) < writeAt) {
      world = advanceWorldOneEvent(world);
    } else {
      const command = `SET ${'xyz'[writes % 3]} = ${writes}`;
      world = applyUserCommand(world, {
        at: writeAt,
        command: { do: 'request', to: 'leader', command },
      });
      writeAt += writeEvery;
      writes++;
    }
  }
  return world;
}

/** Builds a run by adding `nthCommand(1)`, `nthCommand(2)` and so on, until `isDone` returns true. */
export function buildRun(
  nthCommand: (n: number) => TimedCommand,
  isDone: (world: World, commands: number) => boolean,
): Run {
  const run = new Run({ seed: 1 });
  let moment = run.at(0, 0);
  for (let commands = 0; !isDone(moment.world, commands);) {
    const timed = nthCommand(++commands);
    while (nextEventAt(moment.world) < timed.at) moment = run.next(0, moment);
    moment = run.addAction(0, moment, timed).tip;
  }
  return run;
}
