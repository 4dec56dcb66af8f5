import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Run } from '../src/core/history/run.js';
import { LEADER, type Command } from '../src/core/simulation/command.js';
import { nextEventAt } from '../src/core/simulation/world.js';
import { en } from '../src/i18n/en/messages.js';
import { draw } from '../src/app/diagrams/timeline/drawing.js';
import { layOut, scaleFor, spanOf } from '../src/app/diagrams/timeline/layout.js';
import { cpuTime, median, type Figure } from './figures.js';
import { blindContext } from './blind-context.js';

/**
 * Measures time travel: the memory of a run, and the time to seek and to draw the timeline. The runs have 3 nodes and a
 * user command every 1.6 s: four client writes, then an election timeout. A million events are about five hours, with
 * 9,400 log entries, 2,400 terms and 21,000 marks.
 */

const LENGTHS = [10_000, 100_000, 1_000_000];
const ACT_EVERY = 1600;

/** Number of measured seeks, after some that warm up the compiler. */
const SEEKS = 4000;
const WARM_UP = 500;
/** Number of drags of the playhead, and of seeks in each. */
const DRAGS = 80;
const DRAGGED = 50;
/** Frames before the measurement, while the drawing code is compiled. */
const DRAWN_BEFORE = 240;
const DRAWN = 120;

export function measureHistory(): readonly Figure[] {
  return LENGTHS.flatMap(measureLength);
}

function measureLength(events: number): readonly Figure[] {
  const name = `history.${events}`;
  const before = heap();
  const run = grow(events);
  const value = (heap() - before) / 2 ** 20;
  const most = events === 1_000_000 ? { atMost: 64 } : {};
  return [
    { name: `${name}.heap_mb`, value, unit: 'MiB', ...most },
    ...measureSeeking(name, run),
    measureDrawing(name, run),
  ];
}

/** A run with this number of events, as described above. */
function grow(events: number): Run {
  const run = new Run({ seed: 1 });
  let moment = run.at(0, 0);
  for (let acts = 1; moment.world.events < events; acts++) {
    const at = acts * ACT_EVERY;
    while (nextEventAt(moment.world) < at) moment = run.next(0, moment);
    moment = run.act(0, moment, { at, command: commandOf(acts) }).tip;
  }
  return run;
}

function commandOf(acts: number): Command {
  return acts % 5 === 0
    ? { do: 'time-out', node: `S${(acts % 3) + 1}` }
    : { do: 'request', to: LEADER, command: `SET ${'xyz'[acts % 3]} = ${acts}` };
}

/** Bytes in use after garbage collection. */
function heap(): number {
  setFlagsFromString('--expose-gc');
  const collectGarbage = runInNewContext('gc') as () => void;
  collectGarbage();
  collectGarbage();
  return process.memoryUsage().heapUsed;
}

function measureSeeking(name: string, run: Run): readonly Figure[] {
  const { events } = run.branch(0).tip.world;
  const somewhere = () => Math.floor(Math.random() * events);
  for (let i = 0; i < WARM_UP; i++) run.at(0, somewhere());
  const seek = Array.from({ length: SEEKS }, () => timeTo(run, somewhere()));
  const drag = Array.from({ length: DRAGS }, () => dragFrom(run, somewhere())).flat();
  return [
    { name: `${name}.seek_p50_ms`, value: median(seek), unit: 'ms' },
    { name: `${name}.seek_p99_ms`, value: ninetyNine(seek), unit: 'ms', atMost: 2 },
    { name: `${name}.seek_max_ms`, value: Math.max(...seek), unit: 'ms', atMost: 8 },
    { name: `${name}.drag_p99_ms`, value: ninetyNine(drag), unit: 'ms' },
  ];
}

function timeTo(run: Run, event: number): number {
  return msOf(() => run.at(0, event));
}

/**
 * Upper limit for the main thread's time in ms: the smaller of CPU time, which includes background threads, and elapsed
 * time, which includes other processes.
 */
function msOf(work: () => void): number {
  const [cpu, clock] = [cpuTime(), performance.now()];
  work();
  return Math.min((cpuTime() - cpu) / 1000, performance.now() - clock);
}

/** Drags back from an event, one to twenty events at a time. */
function dragFrom(run: Run, event: number): readonly number[] {
  const step = 1 + Math.floor(Math.random() * 20);
  return Array.from({ length: DRAGGED }, (_, i) => timeTo(run, Math.max(0, event - i * step)));
}

function ninetyNine(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length * 0.99)] ?? NaN;
}

/** Draws the whole run for a wide screen, with the playhead in the middle. The canvas itself does nothing. */
function measureDrawing(name: string, run: Run): Figure {
  const { world, timeline } = run.branch(0).tip;
  const size = { width: 1440, height: 130 };
  const layout = layOut(size, 14, world.servers.length, 0);
  const scale = scaleFor([0, spanOf(world.time)], layout.left, size.width);
  const pen = { context: blindContext(), colour: () => '', face: '' };
  const picture = {
    timeline,
    time: world.time / 2,
    end: world.time,
    ahead: 0,
    courses: [],
    stopped: null,
    scale,
    layout,
    words: en,
    ids: world.servers.map(({ id }) => id),
  };
  for (let i = 0; i < DRAWN_BEFORE; i++) draw(pen, picture);
  const times = Array.from({ length: DRAWN }, () => msOf(() => draw(pen, picture)));
  return { name: `${name}.timeline_ms`, value: median(times), unit: 'ms', atMost: 4 };
}
