import { advanceWorldOneEvent } from '../src/core/simulation/advance-world.js';
import { applyUserCommand } from '../src/core/simulation/apply-command.js';
import { nextEventAt, type World } from '../src/core/simulation/world.js';
import { cpuTimeMicros, median } from './measurements.js';

const ROUNDS = 25;
const WARM_UP_ROUNDS = 8;
/** Messages per measurement. */
const MESSAGES_PER_ROUND = 8000;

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

export function hasLeader(world: World): boolean {
  return world.servers.some(({ node }) => node.leadership !== null);
}

/** Advances a world until the messages of one measurement have arrived. */
export function runMessageRound(from: World, workload: Workload): void {
  let messages = 0;
  runWorkload(from, workload, ({ event }) => {
    if (event.kind === 'message') messages++;
    return messages === MESSAGES_PER_ROUND;
  });
}

/** CPU time per message, in µs. */
function microsPerMessage(work: () => void): number {
  const before = cpuTimeMicros();
  work();
  return (cpuTimeMicros() - before) / MESSAGES_PER_ROUND;
}

/** Repeats several measurements in turns, so that a slow machine slows down all of them. */
export function measureAlternately<Name extends string>(
  tasks: Record<Name, () => void>,
): Results<Name> {
  const names = Object.keys(tasks) as Name[];
  const rounds = Array.from({ length: WARM_UP_ROUNDS + ROUNDS }, () =>
    Object.fromEntries(names.map((name) => [name, microsPerMessage(tasks[name])])),
  ).slice(WARM_UP_ROUNDS) as Record<Name, number>[];
  return {
    cost: (name) => median(rounds.map((round) => round[name])),
    ratio: (name, to) => median(rounds.map((round) => round[name] / round[to])),
  };
}

interface Results<Name> {
  readonly cost: (name: Name) => number;
  readonly ratio: (name: Name, to: Name) => number;
}
