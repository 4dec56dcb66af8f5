import { createWorld, type World } from '../src/core/simulation/world.js';
import { cpuTimeOf, medianOfRounds, type Measurement } from './measurements.js';
import { runWorkload, writeEvery70Ms, type Workload } from './workload.js';

const FULL_SIZE = { rounds: 25, messages: 8000, fewEntries: 300, manyEntries: 10_000 };

const WORKLOADS: readonly Workload[] = [3, 5, 9].flatMap((nodes) => [
  { name: `${nodes}.idle`, nodes, writeEvery: Infinity },
  writeEvery70Ms(nodes),
]);

/** Measures the simulation's CPU time per delivered message. A request and its reply count as two messages. */
export function measureEngine(size = FULL_SIZE): readonly Measurement[] {
  return [...WORKLOADS.map((workload) => measureMessages(workload, size)), measureLongLog(size)];
}

function measureMessages(workload: Workload, { rounds, messages }: typeof FULL_SIZE): Measurement {
  const { name, nodes } = workload;
  const world = runWorkload(createWorld({ seed: 1, nodes }), workload, hasLeader);
  const value = medianOfRounds(rounds, () => timeMessages(world, workload, messages) / messages);
  return { name: `engine.${name}.us_per_message`, value, unit: 'µs' };
}

/** Measures the cost of a message with a long log, relative to a short log. It must not grow with the log. */
function measureLongLog(size: typeof FULL_SIZE): Measurement {
  const workload = writeEvery70Ms(3);
  const few = runWorkload(createWorld({ seed: 1 }), workload, hasEntries(size.fewEntries));
  const many = runWorkload(few, workload, hasEntries(size.manyEntries));
  const timeFrom = (world: World) => timeMessages(world, workload, size.messages);
  const value = medianOfRounds(size.rounds, () => timeFrom(many) / timeFrom(few));
  return { name: 'engine.3.write70.long_log_ratio', value, unit: '×', atMost: 1.1 };
}

function hasLeader({ servers }: World): boolean {
  return servers.some(({ node }) => node.leadership !== null);
}

function hasEntries(entries: number): (world: World) => boolean {
  return ({ servers }) => servers.every(({ node }) => node.commitIndex >= entries);
}

/** The CPU time in µs until this number of messages have arrived. */
function timeMessages(from: World, workload: Workload, messages: number): number {
  let arrived = 0;
  return cpuTimeOf(() =>
    runWorkload(from, workload, ({ event }) => event.kind === 'message' && ++arrived === messages),
  );
}
