import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { deflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { scenarioToJson } from '../src/teaching/scenarios/scenario-document.js';
import { seededRandom, RandomPurpose } from '../src/core/simulation/random.js';
import type { ConsoleApi } from '../src/app/store/console-api.js';
import { runLinkCodec } from '../src/formats/run-link-codec.js';
import { waitForConsole, type BenchBrowser } from './bench-browser.js';
import { reportProgress, type Measurement } from './measurements.js';
import { buildRunWithCommands } from './link-length.js';

const INPUTS_PER_TRACE = 500;
const ANSWER_TIMEOUT_MS = 30_000;
/** The number of faults at which the benchmark gives up, because the page is probably broken for every input. */
const MAX_FAULTS = 20;

/**
 * What the page did with an input. `stopped` means that opening it was cancelled. `lost` means that it was refused or
 * cancelled, but the page's previous run is gone.
 */
type Outcome = 'opened' | 'refused' | 'stopped' | 'lost' | 'thrown';

/**
 * Gives the page damaged links and files, made by changing values in valid ones. The page must open or refuse each
 * input, and stay responsive. If an input does not open, the page must keep its current run.
 */
export async function measureDamagedInputs(
  bench: BenchBrowser,
  count = 3000,
): Promise<readonly Measurement[]> {
  const counts: Record<Outcome, number> = { opened: 0, refused: 0, stopped: 0, lost: 0, thrown: 0 };
  const documents = readValidDocuments();
  let longestTask = 0;
  let tab = await openWatchedTab(bench);
  for (let from = 0; from < count; from += INPUTS_PER_TRACE) {
    reportProgress(`strangers: ${from} of ${count}`);
    await bench.browser.startTracing(undefined, { categories: ['toplevel'] });
    for (let seed = from; seed < Math.min(count, from + INPUTS_PER_TRACE); seed++) {
      const outcome = await Promise.race([
        tab.thrown,
        tab.page.evaluate(openInput, createDamagedInput(documents, seed)),
        delay(ANSWER_TIMEOUT_MS, null, { ref: false }),
      ]);
      if (outcome === null) throw new Error(`The page neither opened nor refused input ${seed}.`);
      counts[outcome]++;
      if (outcome !== 'lost' && outcome !== 'thrown') continue;
      reportProgress(`strangers: input ${seed}: ${outcome}`);
      if (counts.lost + counts.thrown > MAX_FAULTS) throw new Error('Too many inputs failed.');
      await tab.page.close();
      tab = await openWatchedTab(bench);
    }
    longestTask = Math.max(longestTask, longestTaskMs(await bench.browser.stopTracing()));
  }
  await tab.page.close();
  const name = `strangers.${count}`;
  return [
    { name: `${name}.opened`, value: counts.opened, unit: '', atLeast: 1 },
    { name: `${name}.refused`, value: counts.refused, unit: '', atLeast: 1 },
    { name: `${name}.stopped`, value: counts.stopped, unit: '' },
    { name: `${name}.thrown`, value: counts.thrown, unit: '', atMost: 0 },
    { name: `${name}.lost`, value: counts.lost, unit: '', atMost: 0 },
    { name: `${name}.longest_task_ms`, value: longestTask, unit: 'ms', atMost: 100 },
  ];
}

/** Opens a tab. Returns the page, and a promise that resolves at its first error. */
async function openWatchedTab({
  browser,
  url,
}: BenchBrowser): Promise<{ readonly page: Page; readonly thrown: Promise<'thrown'> }> {
  const page = await browser.newPage();
  const error = new Promise<string>((resolve) => {
    page.on('pageerror', ({ stack, message }) => resolve(stack ?? message));
    // Treat console errors as failures too, because React does not rethrow an error that an error boundary has caught.
    page.on('console', (message) => message.type() === 'error' && resolve(message.text()));
  });
  // Open a lesson first, to load the lesson code. Otherwise the first lesson among the inputs would change the run
  // late, once that code has loaded, and the benchmark would report a lost run.
  await page.goto(`${url}#lesson=leader`);
  await waitForConsole(page);
  const thrown = error.then((text) => {
    reportProgress(text);
    return 'thrown' as const;
  });
  return { page, thrown };
}

/** An input for the page: the text of a file, or of a link after `#run=`. */
interface DamagedInput {
  readonly isFile: boolean;
  readonly text: string;
}

type Json = null | boolean | number | string | Json[] | { [name: string]: Json };

/** The texts of saved runs, scenarios, lessons and challenges, and of recordings with one JSON value in each line. */
type ValidDocuments = Readonly<
  Record<'runs' | 'scenarios' | 'lessons' | 'challenges' | 'recordings', readonly string[]>
>;

function readValidDocuments(): ValidDocuments {
  return {
    runs: [3, 20, 60].map((count) => JSON.stringify(scenarioToJson(buildRunWithCommands(count)))),
    scenarios: readFolder('src/teaching/scenarios/library'),
    lessons: readFolder('src/teaching/scenarios/lessons'),
    challenges: readFolder('src/teaching/scenarios/challenges'),
    recordings: readFolder('tests/external/judge/samples'),
  };
}

const readFolder = (folder: string): readonly string[] =>
  readdirSync(folder).map((file) => readFileSync(join(folder, file), 'utf8'));

const REPLACEMENT_VALUES: readonly Json[] = [
  null,
  true,
  '',
  'S2',
  'S9',
  '__proto__',
  'x'.repeat(300),
  [],
  {},
  -1,
  0,
  0.5,
  1,
  9,
  600_000,
  2 ** 53 - 1,
  1e308,
];

function createDamagedInput(documents: ValidDocuments, seed: number): DamagedInput {
  let draws = 0;
  const randomBelow = (end: number) =>
    Math.floor(seededRandom(seed, RandomPurpose.weather, draws++, 0, 0) * end);
  const pick = <Item>(items: readonly Item[]) => items[randomBelow(items.length)]!;
  const [kind, texts] = pick(Object.entries(documents));
  const isRecording = kind === 'recordings';
  const lines = isRecording ? pick(texts).trim().split('\n') : [pick(texts)];
  const values = lines.map((line) => JSON.parse(line) as Json);
  for (let changes = randomBelow(3); changes >= 0; changes--)
    damageValue(pick(values), randomBelow);
  const isFile = isRecording || randomBelow(2) === 0;
  const text = isFile
    ? values.map((value) => JSON.stringify(value)).join('\n')
    : deflateRawSync(JSON.stringify(runLinkCodec.pack(values[0]))).toString('base64url');
  // Truncate one input in ten.
  return { isFile, text: randomBelow(10) === 0 ? text.slice(0, randomBelow(text.length)) : text };
}

/** Replaces or removes a value somewhere in a document. */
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

/**
 * Returns the duration in ms of the page's longest main-thread task. It is CPU time, so other programs do not affect
 * it.
 */
function longestTaskMs(trace: Buffer): number {
  const { traceEvents } = JSON.parse(trace.toString()) as BrowserTrace;
  const main = traceEvents.filter(({ args }) => args.name === 'CrRendererMain');
  const isMain = ({ pid, tid }: BrowserTrace['traceEvents'][number]) =>
    main.some((thread) => thread.pid === pid && thread.tid === tid);
  return traceEvents
    .filter(isMain)
    .reduce((longest, { tdur = 0 }) => Math.max(longest, tdur / 1000), 0);
}

/** Runs in the page: drops a file or enters a link, and plays a little of a run that opens. */
async function openInput({ isFile, text }: DamagedInput): Promise<Outcome> {
  const PATIENCE_MS = 300;
  const [DISMISS_REFUSAL, STOP_OPENING] = [
    '.banner[role=alert]:has(b) button',
    '.banner progress + button',
  ];
  const raftarium = Reflect.get(window, 'raftarium') as ConsoleApi;
  // The helpers must be nested, because only this function is sent to the page.
  /* oxlint-disable unicorn/consistent-function-scoping */
  const find = (selector: string) => document.querySelector<HTMLElement>(selector);
  const waitFor = (schedule: (done: () => void) => unknown) =>
    new Promise<void>((resolve) => void schedule(resolve));
  /* oxlint-enable unicorn/consistent-function-scoping */
  raftarium.pause();
  const [before, start] = [raftarium.world(), performance.now()];
  if (isFile) {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'run.json'));
    window.dispatchEvent(new DragEvent('drop', { dataTransfer }));
  } else window.location.hash = `#run=${text}`;

  const findStop = () => (performance.now() - start > PATIENCE_MS ? find(STOP_OPENING) : null);
  while (raftarium.world() === before && (find(DISMISS_REFUSAL) ?? findStop()) === null)
    await waitFor(setTimeout);
  if (raftarium.world() !== before) {
    // Wait until the page is idle, because a lesson moves to its step in a later task. Otherwise that change would be
    // attributed to the next input.
    await waitFor(requestIdleCallback);
    await raftarium.advance(300);
    await waitFor(requestAnimationFrame);
    return find(DISMISS_REFUSAL) === null ? 'opened' : 'lost';
  }
  const refusal = find(DISMISS_REFUSAL);
  (refusal ?? findStop())?.click();
  while ((find(DISMISS_REFUSAL) ?? find(STOP_OPENING)) !== null) await waitFor(setTimeout);
  if (raftarium.world() !== before) return 'lost';
  return refusal === null ? 'stopped' : 'refused';
}
