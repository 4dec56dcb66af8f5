import { createWorld, type World } from '../src/core/simulation/world.js';
import type { Measurement } from './measurements.js';
import {
  runMessageRound,
  hasLeader,
  measureAlternately,
  runWorkload,
  writeEvery70Ms,
  type Workload,
} from './workload.js';

/** Measures the engine: CPU time of a run per delivered message, where a request and its reply are two. */

const FEW_ENTRIES = 300;
const MANY_ENTRIES = 10_000;

const idleWorkload = (nodes: number): Workload => ({
  name: `${nodes}.idle`,
  nodes,
  writeEvery: Infinity,
});

const WRITE_WORKLOAD = writeEvery70Ms(3);
const workloads = [3, 5, 9].flatMap((nodes) => [idleWorkload(nodes), writeEvery70Ms(nodes)]);

function hasEntries(entries: number): (world: World) => boolean {
  return ({ servers }) => servers.every(({ node }) => node.commitIndex >= entries);
}

function measureMessages(workload: Workload): Measurement {
  const { name, nodes } = workload;
  const world = runWorkload(createWorld({ seed: 1, nodes }), workload, hasLeader);
  const { cost } = measureAlternately({ engine: () => runMessageRound(world, workload) });
  return { name: `engine.${name}.us_per_message`, value: cost('engine'), unit: 'µs' };
}

/** A message must not cost more in a long run than in a short one. */
function measureLongLogCost(): Measurement {
  const few = runWorkload(createWorld({ seed: 1 }), WRITE_WORKLOAD, hasEntries(FEW_ENTRIES));
  const many = runWorkload(few, WRITE_WORKLOAD, hasEntries(MANY_ENTRIES));
  const { ratio } = measureAlternately({
    few: () => runMessageRound(few, WRITE_WORKLOAD),
    many: () => runMessageRound(many, WRITE_WORKLOAD),
  });
  const value = ratio('many', 'few');
  return { name: 'engine.3.write70.long_log_ratio', value, unit: '×', atMost: 1.1 };
}

export function measureEngine(): readonly Measurement[] {
  return [...workloads.map(measureMessages), measureLongLogCost()];
}
