import { deflateRawSync } from 'node:zlib';
import { toScenario } from '../src/teaching/scenarios/document.js';
import { draw, Purpose } from '../src/core/simulation/random.js';
import type { ConsoleApi } from '../src/app/store/console.js';
import { packing } from '../src/formats/link-packing.js';
import { openTab, startBench } from './browser.js';
import type { Figure } from './figures.js';
import { documentWith } from './link.js';
import { reportProgress } from './progress.js';

/**
 * Gives the page damaged links and files, made by changing values in valid runs. Each must be rejected, opened or
 * stopped, while the page stays responsive and keeps its current run.
 */

const COUNT = 10_000;
const PORTION = 100;

export async function measureStrangers(): Promise<readonly Figure[]> {
  const bench = await startBench();
  try {
    const { page } = await openTab(bench);
    let thrown = 0;
    page.on('pageerror', () => thrown++);
    await page.waitForFunction(() => 'raftarium' in window);
    let lost = 0;
    let longest = 0;
    for (let from = 0; from < COUNT; from += PORTION) {
      if (from % 1000 === 0) reportProgress(`damaged inputs: ${from} of ${COUNT}`);
      const portion = Array.from({ length: PORTION }, (_, i) => strangerOf(from + i));
      /* oxlint-disable no-await-in-loop */
      await bench.browser.startTracing(page, { categories: ['toplevel'] });
      lost += await page.evaluate(give, portion);
      longest = Math.max(longest, longestTaskIn(await bench.browser.stopTracing()));
      /* oxlint-enable no-await-in-loop */
    }
    return [
      { name: `strangers.${COUNT}.thrown`, value: thrown, unit: '', atMost: 0 },
      { name: `strangers.${COUNT}.lost`, value: lost, unit: '', atMost: 0 },
      { name: `strangers.${COUNT}.longest_task_ms`, value: longest, unit: 'ms', atMost: 100 },
    ];
  } finally {
    await bench.end();
  }
}

/** An input for the page: the text of a file, or of a link after `#run=`. */
interface Stranger {
  readonly file: boolean;
  readonly text: string;
}

type Json = null | boolean | number | string | Json[] | { [name: string]: Json };

const WHOLE = [3, 20, 60].map((commands) => JSON.stringify(toScenario(documentWith(commands))));

const ODD: readonly Json[] = [
  null,
  true,
  '',
  'S9',
  'x'.repeat(300),
  [],
  {},
  -1,
  0,
  0.5,
  9,
  600_000,
  2 ** 53 - 1,
  1e308,
];

function strangerOf(seed: number): Stranger {
  let drawn = 0;
  const below = (end: number) => Math.floor(draw(seed, Purpose.weather, drawn++, 0, 0) * end);
  const run = JSON.parse(WHOLE[seed % WHOLE.length] ?? '') as Json;
  for (let changes = 0; changes <= seed % 3; changes++) change(run, below);
  const file = seed % 2 === 0;
  const text = file
    ? JSON.stringify(run)
    : deflateRawSync(JSON.stringify(packing.pack(run))).toString('base64url');
  // Some arrive incomplete.
  return { file, text: seed % 10 < 2 ? text.slice(0, below(text.length)) : text };
}

/** Replaces or removes a value somewhere in a run. */
function change(value: Json, below: (end: number) => number): void {
  if (typeof value !== 'object' || value === null) return;
  const keys = Object.keys(value);
  const key = keys[below(keys.length)];
  if (key === undefined) return;
  const inner = Reflect.get(value, key) as Json;
  if (typeof inner === 'object' && inner !== null && below(4) > 0) change(inner, below);
  else if (below(5) === 0) Reflect.deleteProperty(value, key);
  else Reflect.set(value, key, ODD[below(ODD.length)]);
}

/** The parts of the browser's trace used here; times in µs. */
interface Trace {
  readonly traceEvents: readonly {
    readonly name: string;
    readonly pid: number;
    readonly tid: number;
    readonly tdur?: number;
    readonly args: { readonly name?: string };
  }[];
}

/** The page's longest uninterrupted main-thread task in ms, independent of other programs. */
function longestTaskIn(trace: Buffer): number {
  const { traceEvents } = JSON.parse(trace.toString()) as Trace;
  const main = traceEvents.filter(({ args }) => args.name === 'CrRendererMain');
  const isMain = ({ pid, tid }: Trace['traceEvents'][number]) =>
    main.some((thread) => thread.pid === pid && thread.tid === tid);
  return traceEvents
    .filter(isMain)
    .reduce((longest, { tdur = 0 }) => Math.max(longest, tdur / 1000), 0);
}

/** Runs in the page: opens the inputs one by one, and counts how often the current run was lost. */
async function give(strangers: readonly Stranger[]): Promise<number> {
  const raftarium = Reflect.get(window, 'raftarium') as ConsoleApi;
  // Only this function is sent to the page.
  /* oxlint-disable unicorn/consistent-function-scoping */
  const input = () => document.querySelector<HTMLInputElement>('input[type=file]');
  const speaker = () => document.querySelector<HTMLElement>('.complaint');
  const breathe = () =>
    new Promise((resolve) => {
      setTimeout(resolve);
    });
  /* oxlint-enable unicorn/consistent-function-scoping */
  const until = async (isSo: () => boolean) => {
    const end = performance.now() + 5000;
    while (!isSo() && performance.now() < end) await breathe();
    return isSo();
  };
  const share = [...document.querySelectorAll('button')].find((one) => one.innerText === 'Share');
  raftarium.pause();
  let lost = 0;
  for (const { file, text } of strangers) {
    const before = raftarium.world();
    if (input() === null) share?.click();
    await until(() => input() !== null);
    const field = input();
    if (file && field !== null) {
      const given = new DataTransfer();
      given.items.add(new File([text], 'run.json'));
      field.files = given.files;
      field.dispatchEvent(new Event('change', { bubbles: true }));
    } else window.location.hash = `#run=${text}`;
    // Either it was rejected, or it is still opening after a while (both can be cancelled), or there is a new run.
    const isAnswered = await until(() => speaker() !== null || raftarium.world() !== before);
    const refused = speaker();
    refused?.querySelector('button')?.click();
    const isQuiet = await until(() => speaker() === null);
    if (!isAnswered || !isQuiet || (refused !== null && raftarium.world() !== before)) lost++;
  }
  return lost;
}
