import { deflateRawSync } from 'node:zlib';
import { scenarioToJson } from '../src/teaching/scenarios/scenario-document.js';
import { seededRandom, RandomPurpose } from '../src/core/simulation/random.js';
import type { ConsoleApi } from '../src/app/store/console-api.js';
import { runLinkCodec } from '../src/formats/run-link-codec.js';
import { openMeasuredTab, startBenchBrowser } from './bench-browser.js';
import type { Measurement } from './measurements.js';
import { buildRunWithCommands } from './link-length.js';
import { reportProgress } from './progress.js';

/**
 * Gives the page damaged links and files, made by changing values in valid runs. Each must be rejected, opened or
 * stopped, while the page stays responsive and keeps its current run.
 */

const INPUT_COUNT = 10_000;
const BATCH_SIZE = 100;

export async function measureDamagedInputs(): Promise<readonly Measurement[]> {
  const bench = await startBenchBrowser();
  try {
    const { page } = await openMeasuredTab(bench);
    let thrown = 0;
    page.on('pageerror', () => thrown++);
    await page.waitForFunction(() => 'raftarium' in window);
    let lost = 0;
    let longest = 0;
    for (let from = 0; from < INPUT_COUNT; from += BATCH_SIZE) {
      if (from % 1000 === 0) reportProgress(`damaged inputs: ${from} of ${INPUT_COUNT}`);
      const batch = Array.from({ length: BATCH_SIZE }, (_, i) => createDamagedInput(from + i));
      await bench.browser.startTracing(page, { categories: ['toplevel'] });
      lost += await page.evaluate(openInputs, batch);
      longest = Math.max(longest, longestTaskMs(await bench.browser.stopTracing()));
    }
    return [
      { name: `strangers.${INPUT_COUNT}.thrown`, value: thrown, unit: '', atMost: 0 },
      { name: `strangers.${INPUT_COUNT}.lost`, value: lost, unit: '', atMost: 0 },
      { name: `strangers.${INPUT_COUNT}.longest_task_ms`, value: longest, unit: 'ms', atMost: 100 },
    ];
  } finally {
    await bench.close();
  }
}

/** An input for the page: the text of a file, or of a link after `#run=`. */
interface DamagedInput {
  readonly isFile: boolean;
  readonly text: string;
}

type Json = null | boolean | number | string | Json[] | { [name: string]: Json };

const VALID_RUNS = [3, 20, 60].map((commands) =>
  JSON.stringify(scenarioToJson(buildRunWithCommands(commands))),
);

const REPLACEMENT_VALUES: readonly Json[] = [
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

function createDamagedInput(seed: number): DamagedInput {
  let draws = 0;
  const randomBelow = (end: number) =>
    Math.floor(seededRandom(seed, RandomPurpose.weather, draws++, 0, 0) * end);
  const run = JSON.parse(VALID_RUNS[seed % VALID_RUNS.length] ?? '') as Json;
  for (let changes = 0; changes <= seed % 3; changes++) damageValue(run, randomBelow);
  const isFile = seed % 2 === 0;
  const text = isFile
    ? JSON.stringify(run)
    : deflateRawSync(JSON.stringify(runLinkCodec.pack(run))).toString('base64url');
  // Some arrive incomplete.
  return { isFile, text: seed % 10 < 2 ? text.slice(0, randomBelow(text.length)) : text };
}

/** Replaces or removes a value somewhere in a run. */
function damageValue(value: Json, randomBelow: (end: number) => number): void {
  if (typeof value !== 'object' || value === null) return;
  const keys = Object.keys(value);
  const key = keys[randomBelow(keys.length)];
  if (key === undefined) return;
  const inner = Reflect.get(value, key) as Json;
  if (typeof inner === 'object' && inner !== null && randomBelow(4) > 0)
    damageValue(inner, randomBelow);
  else if (randomBelow(5) === 0) Reflect.deleteProperty(value, key);
  else Reflect.set(value, key, REPLACEMENT_VALUES[randomBelow(REPLACEMENT_VALUES.length)]);
}

/** The parts of the browser's trace used here; times in µs. */
interface BrowserTrace {
  readonly traceEvents: readonly {
    readonly name: string;
    readonly pid: number;
    readonly tid: number;
    readonly tdur?: number;
    readonly args: { readonly name?: string };
  }[];
}

/** The page's longest uninterrupted main-thread task in ms, independent of other programs. */
function longestTaskMs(trace: Buffer): number {
  const { traceEvents } = JSON.parse(trace.toString()) as BrowserTrace;
  const main = traceEvents.filter(({ args }) => args.name === 'CrRendererMain');
  const isMain = ({ pid, tid }: BrowserTrace['traceEvents'][number]) =>
    main.some((thread) => thread.pid === pid && thread.tid === tid);
  return traceEvents
    .filter(isMain)
    .reduce((longest, { tdur = 0 }) => Math.max(longest, tdur / 1000), 0);
}

/** Runs in the page: opens the inputs one by one, and counts how often the current run was lost. */
async function openInputs(inputs: readonly DamagedInput[]): Promise<number> {
  const raftarium = Reflect.get(window, 'raftarium') as ConsoleApi;
  // Only this function is sent to the page.
  /* oxlint-disable unicorn/consistent-function-scoping */
  const fileInput = () => document.querySelector<HTMLInputElement>('input[type=file]');
  const errorBanner = () => document.querySelector<HTMLElement>('.banner');
  const yieldToBrowser = () =>
    new Promise((resolve) => {
      setTimeout(resolve);
    });
  /* oxlint-enable unicorn/consistent-function-scoping */
  const waitUntil = async (condition: () => boolean) => {
    const end = performance.now() + 5000;
    while (!condition() && performance.now() < end) await yieldToBrowser();
    return condition();
  };
  const share = [...document.querySelectorAll('button')].find((one) => one.innerText === 'Share');
  raftarium.pause();
  let lost = 0;
  for (const { isFile, text } of inputs) {
    const before = raftarium.world();
    if (fileInput() === null) share?.click();
    await waitUntil(() => fileInput() !== null);
    const field = fileInput();
    if (isFile && field !== null) {
      const transfer = new DataTransfer();
      transfer.items.add(new File([text], 'run.json'));
      field.files = transfer.files;
      field.dispatchEvent(new Event('change', { bubbles: true }));
    } else window.location.hash = `#run=${text}`;
    // Either it was rejected, or it is still opening after a while (both can be cancelled), or there is a new run.
    const isAnswered = await waitUntil(
      () => errorBanner() !== null || raftarium.world() !== before,
    );
    const rejection = errorBanner();
    rejection?.querySelector('button')?.click();
    const isDismissed = await waitUntil(() => errorBanner() === null);
    if (!isAnswered || !isDismissed || (rejection !== null && raftarium.world() !== before)) lost++;
  }
  return lost;
}
