import {
  momentAfterCommand,
  createFirstMoment,
  momentFromNextWorld,
  type Moment,
} from '../src/core/history/moment.js';
import { nextEventAt, type World } from '../src/core/simulation/world.js';
import { advanceWorldOneEvent } from '../src/core/simulation/advance-world.js';
import { applyUserCommand } from '../src/core/simulation/apply-command.js';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { Run } from '../src/core/history/run.js';
import { CURRENT_LEADER_ALIAS, type SimulationCommand } from '../src/core/simulation/command.js';
import { layOutTermSegments } from '../src/app/diagrams/timeline/term-segments.js';
import {
  createTimeScale,
  timelineLengthFor,
} from '../src/app/diagrams/timeline/timeline-layout.js';
import {
  cpuTimeOf,
  median,
  medianOfRounds,
  percentile99,
  type Measurement,
} from './measurements.js';
import { buildRun } from './workload.js';

/**
 * Measures time travel: the memory of a run, and the time to seek and to draw the timeline. The runs have 3 nodes and a
 * user command every 1.6 s: four client writes, then an election timeout. A million events are about five hours, with
 * 9,400 log entries, 2,400 terms and 21,000 timeline markers.
 */

const FULL_SIZE = { runLengths: [10_000, 100_000, 1_000_000], seeks: 4000, openWrites: 2000 };
const COMMAND_INTERVAL_MS = 1600;
const SEEKS_PER_DRAG = 50;
const DRAWN_FRAMES = 300;

export function measureHistory({
  runLengths,
  seeks,
  openWrites,
} = FULL_SIZE): readonly Measurement[] {
  return [
    ...runLengths.flatMap((events) => measureLength(events, seeks)),
    ...measureOpenWrites(openWrites),
  ];
}

/**
 * Compares the cost of recording a write among many open ones with that among a tenth as many, with and without a
 * majority. The simulation is not timed.
 */
function measureOpenWrites(count: number): readonly Measurement[] {
  const first = createFirstMoment({ seed: 1 });
  const elected = momentAfterCommand(first, { at: 0, command: { do: 'time-out', node: 'S1' } });
  const leading = worldsUntil(elected.world, 100).reduce(momentFromNextWorld, elected);
  const cutOff = momentAfterCommand(leading, { at: 100, command: { do: 'isolate', node: 'S1' } });
  return Object.entries({ open: leading, stuck: cutOff }).map(([name, start]) => ({
    name: `history.${name}_writes_ratio`,
    value: timePerWrite(start, count) / timePerWrite(start, count / 10),
    unit: '×',
    atMost: 2,
  }));
}

function timePerWrite(start: Moment, count: number): number {
  const command = { do: 'request', to: 'S1', command: 'SET k = 1' } as const;
  let { world } = start;
  const sent = Array.from(
    { length: count },
    () => (world = applyUserCommand(world, { at: 100, command })),
  );
  const worlds = [...sent, ...worldsUntil(world, 160)];
  return (
    medianOfRounds(9, () => cpuTimeOf(() => worlds.reduce(momentFromNextWorld, start))) / count
  );
}

function worldsUntil(start: World, time: number): readonly World[] {
  const worlds: World[] = [];
  for (let world = start; nextEventAt(world) <= time;)
    worlds.push((world = advanceWorldOneEvent(world)));
  return worlds;
}

function measureLength(events: number, seeks: number): readonly Measurement[] {
  const name = `history.${events}`;
  const before = usedHeapBytes();
  const run = buildRun(
    (n) => ({ at: n * COMMAND_INTERVAL_MS, command: nthCommand(n) }),
    (world) => world.events >= events,
  );
  const value = (usedHeapBytes() - before) / 2 ** 20;
  const limit = events === 1_000_000 ? { atMost: 64 } : {};
  return [
    { name: `${name}.heap_mb`, value, unit: 'MiB', ...limit },
    ...measureSeeking(name, run, seeks),
    measureDrawing(name, run),
  ];
}

function nthCommand(count: number): SimulationCommand {
  return count % 5 === 0
    ? { do: 'time-out', node: `S${(count % 3) + 1}` }
    : { do: 'request', to: CURRENT_LEADER_ALIAS, command: `SET ${'xyz'[count % 3]} = ${count}` };
}

/** Bytes in use after garbage collection. */
function usedHeapBytes(): number {
  setFlagsFromString('--expose-gc');
  const collectGarbage = runInNewContext('gc') as () => void;
  collectGarbage();
  collectGarbage();
  return process.memoryUsage().heapUsed;
}

function measureSeeking(name: string, run: Run, seeks: number): readonly Measurement[] {
  const { events } = run.branch(0).tip.world;
  const randomEvent = () => Math.floor(Math.random() * events);
  // Warms up the compiler.
  for (let i = 0; i < seeks / 8; i++) run.at(0, randomEvent());
  const seek = Array.from({ length: seeks }, () => timeSeek(run, randomEvent()));
  const drag = Array.from({ length: seeks / SEEKS_PER_DRAG }, () =>
    timeDrag(run, randomEvent()),
  ).flat();
  return [
    { name: `${name}.seek_p50_ms`, value: median(seek), unit: 'ms' },
    { name: `${name}.seek_p99_ms`, value: percentile99(seek), unit: 'ms', atMost: 2 },
    { name: `${name}.seek_max_ms`, value: Math.max(...seek), unit: 'ms', atMost: 8 },
    { name: `${name}.drag_p99_ms`, value: percentile99(drag), unit: 'ms' },
  ];
}

function timeSeek(run: Run, event: number): number {
  return measureMs(() => run.at(0, event));
}

/**
 * Returns an upper bound in ms for the main-thread time of `work`. It is the smaller of CPU time, which includes
 * background threads, and elapsed time, which includes other processes.
 */
function measureMs(work: () => void): number {
  const start = performance.now();
  return Math.min(cpuTimeOf(work) / 1000, performance.now() - start);
}

/** Times each seek of a backward drag on the timeline, which moves one to twenty events at a time. */
function timeDrag(run: Run, event: number): readonly number[] {
  const step = 1 + Math.floor(Math.random() * 20);
  return Array.from({ length: SEEKS_PER_DRAG }, (_, i) =>
    timeSeek(run, Math.max(0, event - i * step)),
  );
}

/** Lays out the whole run's band of terms for a wide screen. */
function measureDrawing(name: string, run: Run): Measurement {
  const { world, timeline } = run.branch(0).tip;
  const edges = [0, 1440] as const;
  const scale = createTimeScale([0, timelineLengthFor(world.time)], edges);
  const layOutBand = () => layOutTermSegments(timeline, scale, edges);
  const value = medianOfRounds(DRAWN_FRAMES, () => measureMs(layOutBand));
  return { name: `${name}.timeline_ms`, value, unit: 'ms', atMost: 4 };
}
