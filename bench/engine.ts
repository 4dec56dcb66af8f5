import { createWorld, type World } from '../src/core/simulation/world.js';
import type { Figure } from './figures.js';
import { deliver, hasLeader, inTurn, play, write70, type Workload } from './workload.js';

/** Measures the engine: CPU time of a run per delivered message, where a request and its reply are two. */

const FEW_ENTRIES = 300;
const MANY_ENTRIES = 10_000;

const idle = (nodes: number): Workload => ({
  name: `${nodes}.idle`,
  nodes,
  writeEvery: Infinity,
});

const WRITE = write70(3);
const workloads = [3, 5, 9].flatMap((nodes) => [idle(nodes), write70(nodes)]);

function hasEntries(entries: number): (world: World) => boolean {
  return ({ servers }) => servers.every(({ node }) => node.commitIndex >= entries);
}

function measureMessages(workload: Workload): Figure {
  const { name, nodes } = workload;
  const world = play(createWorld({ seed: 1, nodes }), workload, hasLeader);
  const { cost } = inTurn({ engine: () => deliver(world, workload) });
  return { name: `engine.${name}.us_per_message`, value: cost('engine'), unit: 'µs' };
}

/** A message must not cost more in a long run than in a short one. */
function measureGrowth(): Figure {
  const few = play(createWorld({ seed: 1 }), WRITE, hasEntries(FEW_ENTRIES));
  const many = play(few, WRITE, hasEntries(MANY_ENTRIES));
  const { ratio } = inTurn({
    few: () => deliver(few, WRITE),
    many: () => deliver(many, WRITE),
  });
  const value = ratio('many', 'few');
  return { name: 'engine.3.write70.long_log_ratio', value, unit: '×', atMost: 1.1 };
}

export function measureEngine(): readonly Figure[] {
  return [...workloads.map(measureMessages), measureGrowth()];
}
