import { advance } from '../src/core/simulation/advance.js';
import { apply } from '../src/core/simulation/apply.js';
import { nextEventAt, type World } from '../src/core/simulation/world.js';
import { cpuTime, median } from './figures.js';

const ROUNDS = 25;
const WARM_UP = 8;
/** Messages per measurement. */
const MESSAGES = 8000;

export interface Workload {
  readonly name: string;
  readonly nodes: number;
  /** Time in ms between a client's writes; Infinity for none. */
  readonly writeEvery: number;
}

export const write70 = (nodes: number): Workload => ({
  name: `${nodes}.write70`,
  nodes,
  writeEvery: 70,
});

/** Advances a world until `isDone`, with the workload's writes. */
export function play(
  from: World,
  { writeEvery }: Workload,
  isDone: (world: World) => boolean,
): World {
  let world = from;
  let writeAt = world.time + writeEvery;
  for (let writes = 1; !isDone(world);) {
    if (nextEventAt(world) < writeAt) {
      world = advance(world);
    } else {
      const command = `SET ${'xyz'[writes % 3]} = ${writes}`;
      world = apply(world, { at: writeAt, command: { do: 'request', to: 'leader', command } });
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
export function deliver(from: World, workload: Workload): void {
  let messages = 0;
  play(from, workload, ({ event }) => {
    if (event.kind === 'message') messages++;
    return messages === MESSAGES;
  });
}

/** CPU time per message, in µs. */
function perMessage(work: () => void): number {
  const before = cpuTime();
  work();
  return (cpuTime() - before) / MESSAGES;
}

/** Repeats several measurements in turns, so that a slow machine slows down all of them. */
export function inTurn<Name extends string>(works: Record<Name, () => void>): Results<Name> {
  const names = Object.keys(works) as Name[];
  const rounds = Array.from({ length: WARM_UP + ROUNDS }, () =>
    Object.fromEntries(names.map((name) => [name, perMessage(works[name])])),
  ).slice(WARM_UP) as Record<Name, number>[];
  return {
    cost: (name) => median(rounds.map((round) => round[name])),
    ratio: (name, to) => median(rounds.map((round) => round[name] / round[to])),
  };
}

interface Results<Name> {
  readonly cost: (name: Name) => number;
  readonly ratio: (name: Name, to: Name) => number;
}
