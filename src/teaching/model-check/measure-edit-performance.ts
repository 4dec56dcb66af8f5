import { MEASURED_PERIOD_MS, measureRunInSlices, type RunMetrics } from '../bug-lab/measure-run.js';
import { advanceWorldOneEvent } from '../../core/simulation/advance-world.js';
import type { TimedCommand } from '../../core/simulation/command.js';
import { createWorld, findLeader, nextEventAt, type Origin } from '../../core/simulation/world.js';
import type { ModelCheckQuery } from './model-check-query.js';

/** Metrics for ten seconds of an ordinary workload. Each value is the median of several runs. */
export type RunPerformance = Pick<RunMetrics, 'committed' | 'leaderless' | 'elections'>;

/**
 * Performance with and without the edits. It exposes edits that are safe only because the cluster makes no progress.
 */
export interface EditPerformanceComparison {
  readonly figure2: RunPerformance;
  readonly edited: RunPerformance;
}

const RUN_COUNT = 9;

const WRITE_INTERVAL_MS = 100;

const FAULTS: readonly TimedCommand[] = [
  { at: 3000, command: { do: 'kill', node: 'S1' } },
  { at: 3500, command: { do: 'transfer', to: 'S1' } },
  { at: 4500, command: { do: 'restart', node: 'S1' } },
  { at: 6000, command: { do: 'partition', groups: [['S2']] } },
  { at: 7500, command: { do: 'heal-all' } },
];

/** Each write is a command of its own, so that shrinking a counterexample can remove it. */
const WRITES: readonly TimedCommand[] = Array.from(
  { length: MEASURED_PERIOD_MS / WRITE_INTERVAL_MS },
  (_, i) => ({
    at: (i + 1) * WRITE_INTERVAL_MS,
    command: { do: 'request', to: 'leader', command: `SET x = ${i + 1}` },
  }),
);

/** The workload: regular writes, a crash, a partition and, if supported, a leadership transfer that fails. */
const WORKLOAD = [...FAULTS, ...WRITES].toSorted((a, b) => a.at - b.at);

/** The runs in which a cluster's performance is measured. The search checks the same runs for violations. */
export const listMeasuredRuns = (
  cluster: Pick<Origin, 'nodes' | 'edits' | 'capabilities'>,
): readonly Origin[] =>
  Array.from({ length: RUN_COUNT }, (_, i) => ({
    ...cluster,
    seed: i + 1,
    settings: { loss: 0.1 },
    agenda: WORKLOAD,
  }));

/** Plays ordinary runs of the first cluster, with the edits and without. Pauses every few ms. */
export function* measureEditPerformance(
  query: ModelCheckQuery,
): Generator<undefined, EditPerformanceComparison> {
  const cluster = { ...query, nodes: query.nodes[0] ?? 3 };
  const samples: { readonly [Kind in keyof EditPerformanceComparison]: RunPerformance[] } = {
    figure2: [],
    edited: [],
  };
  for (const origin of listMeasuredRuns(cluster)) {
    samples.figure2.push(yield* measureCost({ ...origin, edits: {} }));
    samples.edited.push(yield* measureCost(origin));
  }
  return { figure2: medians(samples.figure2), edited: medians(samples.edited) };
}

/** Measures a run. It adds the elections before the first leader, because edited rules may never elect one. */
function* measureCost(origin: Origin): Generator<undefined, RunPerformance> {
  const metrics = yield* measureRunInSlices(origin);
  let { elections } = metrics;
  let world = createWorld(origin);
  while (findLeader(world) === null && nextEventAt(world) <= MEASURED_PERIOD_MS) {
    world = advanceWorldOneEvent(world);
    elections += world.event.facts.filter(({ kind }) => kind === 'election-started').length;
    if (world.events % 128 === 0) yield;
  }
  return { ...metrics, elections };
}

function medians(costs: readonly RunPerformance[]): RunPerformance {
  const median = (key: keyof RunPerformance) =>
    costs.map((cost) => cost[key]).toSorted((a, b) => a - b)[Math.floor(costs.length / 2)] ?? 0;
  return {
    committed: median('committed'),
    leaderless: median('leaderless'),
    elections: median('elections'),
  };
}
