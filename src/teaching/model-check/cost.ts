import { measuring, type Figures } from '../bug-lab/metrics.js';
import { advance } from '../../core/simulation/advance.js';
import type { Timed } from '../../core/simulation/command.js';
import { createWorld, leaderOf, nextEventAt, type Origin } from '../../core/simulation/world.js';
import type { Question } from './find-counterexample.js';

/** Metrics for ten seconds of an ordinary workload. Each value is the median of several runs. */
export type Cost = Pick<Figures, 'committed' | 'leaderless' | 'elections'>;

/** An edit can be safe because nothing ever happens, so its cost is always compared with that of Figure 2. */
export interface Costs {
  readonly figure2: Cost;
  readonly edited: Cost;
}

const RUNS = 9;

/** Must equal the period that `measureRunInSlices` covers. */
const STRETCH = 10_000;

/** A request every 100 ms, a crash, a link that fails and, if the cluster has transfers, one that fails too. */
const USE: readonly Timed[] = [
  { at: 0, command: { do: 'stream', to: 'leader', every: 100 } },
  { at: 3000, command: { do: 'kill', node: 'S1' } },
  { at: 3500, command: { do: 'transfer', to: 'S1' } },
  { at: 4500, command: { do: 'restart', node: 'S1' } },
  { at: 6000, command: { do: 'partition', groups: [['S2']] } },
  { at: 7500, command: { do: 'heal-all' } },
];

/** Plays ordinary runs of the smallest cluster, with the edits and without. Pauses every few ms. */
export function* costsOf(question: Question): Generator<undefined, Costs> {
  const cluster = { ...question, nodes: Math.min(...question.nodes) };
  const played: { readonly [Kind in keyof Costs]: Cost[] } = { figure2: [], edited: [] };
  for (let seed = 1; seed <= RUNS; seed++) {
    const origin = { ...cluster, seed, settings: { loss: 0.1 }, agenda: USE };
    played.figure2.push(yield* costOf({ ...origin, edits: {} }));
    played.edited.push(yield* costOf(origin));
  }
  return { figure2: medians(played.figure2), edited: medians(played.edited) };
}

/** The lab counts elections from the first leader on. With edits there may never be one, so the earlier ones count too. */
function* costOf(origin: Origin): Generator<undefined, Cost> {
  const figures = yield* measuring(origin);
  let { elections } = figures;
  let world = createWorld(origin);
  while (leaderOf(world) === null && nextEventAt(world) <= STRETCH) {
    world = advance(world);
    elections += world.event.facts.filter(({ kind }) => kind === 'election-started').length;
    if (world.events % 128 === 0) yield;
  }
  return { ...figures, elections };
}

function medians(costs: readonly Cost[]): Cost {
  const median = (key: keyof Cost) =>
    costs.map((cost) => cost[key]).toSorted((a, b) => a - b)[Math.floor(costs.length / 2)] ?? 0;
  return {
    committed: median('committed'),
    leaderless: median('leaderless'),
    elections: median('elections'),
  };
}
