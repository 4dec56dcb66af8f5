import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import type { CDPSession, Frame, Page } from '@playwright/test';
import type { ConsoleApi } from '../src/app/store/console-api.js';
import { waitForConsole, type BenchBrowser } from './bench-browser.js';
import { median, reportProgress, type Measurement } from './measurements.js';

const FULL_SIZE = {
  rounds: 3,
  loads: 9,
  entries: 10_000,
  events: 1_000_000,
  /** Real time until a page has fetched and drawn what it needs. */
  settleMs: 2000,
  /** Real time of one measurement: two heartbeat intervals at the default speed. */
  measureMs: 10_000,
  /** Real time in which a leak can grow. */
  leakMs: 60_000,
};

type PageBench = BenchBrowser & typeof FULL_SIZE;

const VIEWPORT = { width: 1440, height: 900 };
const MINIMAL_PAGE = pathToFileURL('bench/minimal-page.html').href;
const EMPTY_PAGE = pathToFileURL('bench/empty-page.html').href;

/**
 * Measures the page in a browser: main-thread time per frame, compared with a minimal page that moves the same shapes
 * and an empty one that only requests frames.
 */
export async function measurePage(
  browser: BenchBrowser,
  size = FULL_SIZE,
): Promise<readonly Measurement[]> {
  const bench = { ...browser, ...size };
  return [
    ...(await measureFrames(bench)),
    ...(await measureLeaks(bench)),
    ...(await measureLoading(bench)),
    ...(await measureDownloadSizes(bench)),
  ];
}

/** A page in the browser, with access to the browser's measurements. */
interface Tab {
  readonly page: Page;
  readonly session: CDPSession;
}

async function openTab({ browser }: PageBench, url: string): Promise<Tab> {
  const page = await browser.newPage({ viewport: VIEWPORT });
  await page.addInitScript(countFrames);
  await page.goto(url);
  const session = await page.context().newCDPSession(page);
  // CPU time of the thread itself, independent of other programs.
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  return { page, session };
}

/** Opens the default run, and calls `prepare` in the page. The URL parameter suppresses the first-visit greeting. */
async function openRun(
  bench: PageBench,
  speed: string,
  prepare?: (raftarium: ConsoleApi, count: number) => Promise<void>,
  count = 0,
): Promise<Tab> {
  const tab = await openTab(bench, `${bench.url}?speed=${speed}`);
  await waitForConsole(tab.page);
  await tab.page.waitForTimeout(bench.settleMs);
  if (prepare)
    await (await tab.page.evaluateHandle<ConsoleApi>('raftarium')).evaluate(prepare, count);
  return tab;
}

/** Runs in the page before any other script: counts the animation frames that scripts receive. */
function countFrames(): void {
  const request = window.requestAnimationFrame.bind(window);
  let frames = 0;
  let last = -1;
  window.requestAnimationFrame = (callback) =>
    request((now) => {
      if (now !== last) frames++;
      last = now;
      callback(now);
    });
  Object.defineProperty(window, 'framesSoFar', { get: () => frames });
}

/** The browser's metrics by name, and the number of `Frames`. */
async function readMetrics({ page, session }: Tab): Promise<(name: string) => number> {
  const { metrics } = await session.send('Performance.getMetrics');
  metrics.unshift({ name: 'Frames', value: await page.evaluate<number>('framesSoFar') });
  return (name) => metrics.find((metric) => metric.name === name)?.value ?? NaN;
}

/** The cost of a frame in ms: the main thread's total, and the browser's values for script, style and layout. */
type FrameCost = Readonly<Record<'main' | 'script' | 'style' | 'layout' | 'fps', number>>;

async function measureFrameCost({ measureMs }: PageBench, tab: Tab): Promise<FrameCost> {
  const before = await readMetrics(tab);
  await tab.page.waitForTimeout(measureMs);
  // Fails if the page no longer plays.
  await tab.page.waitForFunction(
    (frames) => Reflect.get(window, 'framesSoFar') > frames,
    before('Frames'),
    { polling: 20 },
  );
  const after = await readMetrics(tab);
  const increase = (name: string) => after(name) - before(name);
  const perFrame = (name: string) => (1000 * increase(name)) / increase('Frames');
  return {
    main: perFrame('TaskDuration'),
    script: perFrame('ScriptDuration'),
    style: perFrame('RecalcStyleDuration'),
    layout: perFrame('LayoutDuration'),
    fps: increase('Frames') / increase('Timestamp'),
  };
}

async function inView(view: 'cluster' | 'replication', tab: Tab): Promise<Tab> {
  await tab.page.locator(`.tab-${view}`).click();
  await tab.page.locator(view === 'cluster' ? '.stage' : '.replication').waitFor();
  return tab;
}

/** Measures every variant once in each round, so that a slow spell of the machine affects both sides of a ratio. */
async function measureFrames(bench: PageBench): Promise<readonly Measurement[]> {
  const measureAndClose = async (tab: Tab) => {
    const cost = await measureFrameCost(bench, tab);
    await tab.page.close();
    return cost;
  };
  const measureAndPause = async (tab: Tab) => {
    await tab.page.evaluate('raftarium.play()');
    await tab.page.waitForTimeout(bench.settleMs);
    const cost = await measureFrameCost(bench, tab);
    await tab.page.evaluate('raftarium.pause()');
    return cost;
  };
  const writeInReplication = async () => {
    const tab = await inView('replication', await openRun(bench, '1/50'));
    await (await tab.page.evaluateHandle<ConsoleApi>('raftarium')).evaluate(startWrite);
    return tab;
  };
  reportProgress('page: preparing long runs');
  const manyEntries = await openRun(bench, '1/50', writeEntries, bench.entries);
  const manyEvents = await openRun(bench, '1/50', simulateEvents, bench.events);
  const measureRound = async () => ({
    entries: await measureAndPause(await inView('cluster', manyEntries)),
    replicationEntries: await measureAndPause(await inView('replication', manyEntries)),
    replication: await measureAndClose(await writeInReplication()),
    events: await measureAndPause(manyEvents),
    page: await measureAndClose(await openRun(bench, '1/50')),
    beats: await measureAndClose(await openRun(bench, '1/50', startWrite)),
    floor: await measureAndClose(await openTab(bench, MINIMAL_PAGE)),
    empty: await measureAndClose(await openTab(bench, EMPTY_PAGE)),
    fast: await measureAndClose(await openRun(bench, '20')),
    fastFloor: await measureAndClose(await openTab(bench, `${MINIMAL_PAGE}?speed=20`)),
  });
  type Round = Awaited<ReturnType<typeof measureRound>>;
  const rounds: Round[] = [];
  while (rounds.length < bench.rounds) {
    reportProgress(`page: frames, round ${rounds.length + 1} of ${bench.rounds}`);
    rounds.push(await measureRound());
  }
  await manyEntries.page.close();
  await manyEvents.page.close();

  const msPerFrame = (name: string, variant: keyof Round, part: keyof FrameCost): Measurement => ({
    name: `${name}.${part}_ms_per_frame`,
    value: median(rounds.map((round) => round[variant][part])),
    unit: 'ms',
  });
  const costOf = (name: string, variant: keyof Round): readonly Measurement[] => [
    msPerFrame(name, variant, 'main'),
    { name: `${name}.fps`, value: median(rounds.map((round) => round[variant].fps)), unit: '/s' },
  ];
  const ratio = (name: string, of: keyof Round, to: keyof Round, atMost: number): Measurement => ({
    name,
    value: median(rounds.map((round) => round[of].main / round[to].main)),
    unit: '×',
    atMost,
  });
  const [entries, events] = [`page.${bench.entries}_entries`, `page.${bench.events}_events`];
  return [
    ...costOf('page', 'page'),
    ...(['script', 'style', 'layout'] as const).map((part) => msPerFrame('page', 'page', part)),
    ...costOf('page.beats', 'beats'),
    ...costOf('page.20x', 'fast'),
    ...costOf(entries, 'entries'),
    ...costOf(events, 'events'),
    ...costOf('floor', 'floor'),
    ...costOf('floor.20x', 'fastFloor'),
    ...costOf('empty', 'empty'),
    ratio('page.per_floor', 'page', 'floor', 1.5),
    ratio('page.beats.per_floor', 'beats', 'floor', 1.5),
    ratio('page.20x.per_floor', 'fast', 'fastFloor', 1.5),
    ratio(`${entries}.per_page`, 'entries', 'page', 1.5),
    ratio(`${events}.per_page`, 'events', 'page', 1.1),
    ratio('replication.beats.per_cluster', 'replication', 'beats', 1),
    ratio(`replication.${bench.entries}_entries.per_cluster`, 'replicationEntries', 'entries', 1),
  ];
}

/**
 * Runs in the page: starts a write to five servers. With its animations, this takes about as long as one measurement.
 */
async function startWrite(raftarium: ConsoleApi): Promise<void> {
  raftarium.dispatch({ do: 'cluster', nodes: 5, preset: 'figure-2' });
  await raftarium.advance(1500);
  raftarium.play();
  raftarium.dispatch({ do: 'request', to: 'leader', command: 'SET z = 3' });
}

/** Runs in the page: adds this number of log entries, and pauses. */
async function writeEntries(raftarium: ConsoleApi, entries: number): Promise<void> {
  await raftarium.advance(1000);
  for (let i = 1; i <= entries; i++) {
    raftarium.dispatch({ do: 'request', to: 'leader', command: `SET x = ${i}` });
    void raftarium.advance(20);
  }
  if (raftarium.world().servers.every(({ node }) => node.log.length < entries))
    throw new Error('the writes were not appended');
}

/** Runs in the page: simulates about `events` events, and pauses. Each 100 ms heartbeat interval has five events. */
async function simulateEvents(raftarium: ConsoleApi, events: number): Promise<void> {
  await raftarium.advance((events / 5) * 100);
}

/** Finds what playback leaves behind: elements, script memory, and frames that are requested after a pause. */
async function measureLeaks(bench: PageBench): Promise<readonly Measurement[]> {
  reportProgress('page: memory during playback');
  const measureAtSpeed = async (name: string, speed: string) => {
    const tab = await openRun(bench, speed);
    const readAfter = async (ms: number) => {
      await tab.page.waitForTimeout(ms);
      await tab.session.send('HeapProfiler.collectGarbage');
      const value = await readMetrics(tab);
      return {
        nodes: value('Nodes'),
        heap: value('JSHeapUsedSize') / 2 ** 20,
        frames: value('Frames'),
      };
    };
    const [before, after] = [await readAfter(0), await readAfter(bench.leakMs)];
    await tab.page.evaluate('raftarium.pause()');
    const [paused, later] = [await readAfter(bench.settleMs), await readAfter(bench.settleMs)];
    await tab.page.close();
    return [
      { name: `${name}.dom_nodes`, value: after.nodes, unit: '' },
      { name: `${name}.dom_nodes_more`, value: after.nodes - before.nodes, unit: '' },
      { name: `${name}.heap_mb`, value: after.heap, unit: 'MiB' },
      { name: `${name}.heap_mb_more`, value: after.heap - before.heap, unit: 'MiB' },
      { name: `${name}.paused_frames`, value: later.frames - paused.frames, unit: '', atMost: 0 },
    ];
  };
  return (
    await Promise.all([measureAtSpeed('page', '1/50'), measureAtSpeed('page.20x', '20')])
  ).flat();
}

/** Time until the first paint, until a frame has the playback buttons, and until they work, with an empty cache. */
async function measureLoading({ browser, url, loads }: PageBench): Promise<readonly Measurement[]> {
  reportProgress('page: loading');
  const entryNames = ['first-contentful-paint', 'controls', 'ready'];
  const times: (readonly number[])[] = [];
  while (times.length < loads) {
    const page = await browser.newPage({ viewport: VIEWPORT });
    await page.addInitScript(markControlTimes);
    await page.goto(url);
    const found = await page.waitForFunction((names) => {
      const entries = names.flatMap((name) => performance.getEntriesByName(name).slice(0, 1));
      return entries.length === names.length ? entries.map(({ startTime }) => startTime) : null;
    }, entryNames);
    times.push((await found.jsonValue()) ?? []);
    await page.close();
  }
  const medianAt = (i: number) => median(times.map((load) => load[i] ?? NaN));
  return [
    { name: 'page.first_paint_ms', value: medianAt(0), unit: 'ms', atMost: 250 },
    { name: 'page.controls_ms', value: medianAt(1), unit: 'ms', atMost: 280 },
    { name: 'page.controls_ready_ms', value: medianAt(2), unit: 'ms' },
  ];
}

/** Runs in the page before any other script: records when a frame has the controls, and when the live page starts. */
function markControlTimes(): void {
  const marks = { controls: '.transport .play', ready: '.stage [data-node]' };
  for (const [name, selector] of Object.entries(marks)) {
    requestAnimationFrame(function checkFrame() {
      if (document.querySelector(selector) === null) requestAnimationFrame(checkFrame);
      // The next task runs when the main thread has finished the frame. The browser presents the frame later, so this
      // mark can come before the first paint.
      else setTimeout(() => performance.mark(name));
    });
  }
}

/**
 * Measures the compressed size of the HTML, scripts and styles: what loads before the live page starts (in a window and
 * in an iframe), what loads when the page is idle, and the total.
 */
async function measureDownloadSizes({
  browser,
  url,
  folder,
  settleMs,
}: PageBench): Promise<readonly Measurement[]> {
  reportProgress('page: download sizes');
  const page = await browser.newPage();
  await page.addInitScript(markStageTime);
  const listFiles = async (frame: Frame) => {
    await waitForConsole(frame);
    await page.waitForTimeout(settleMs);
    return frame.evaluate(listFetchedFiles);
  };
  await page.goto(url);
  const pageFiles = await listFiles(page.mainFrame());
  await page.setContent(`<iframe src="${url}scenario/figure-8/" width="800" height="580">`);
  const frameFiles = await listFiles(page.frames()[1]!);
  await page.close();
  const kilobytes = (files: readonly { readonly path: string }[]) =>
    ['index.html', ...files.map(({ path }) => path)]
      .filter((name) => /\.(html|js|css)$/.test(name))
      .reduce((sum, name) => sum + gzipSync(readFileSync(join(folder, name))).length, 0) / 1000;
  const allFiles = readdirSync(join(folder, 'assets')).map((name) => ({
    path: join('assets', name),
  }));
  return [
    { name: 'page.gzip_kb', value: kilobytes(initialFiles(pageFiles)), unit: 'kB', atMost: 410 },
    { name: 'frame.gzip_kb', value: kilobytes(initialFiles(frameFiles)), unit: 'kB' },
    { name: 'page.gzip_at_rest_kb', value: kilobytes(pageFiles), unit: 'kB' },
    { name: 'page.gzip_all_kb', value: kilobytes(allFiles), unit: 'kB' },
  ];
}

/** A requested file, and whether it was requested before the live page started. */
interface FetchedFile {
  readonly path: string;
  readonly isInitial: boolean;
}

function initialFiles(files: readonly FetchedFile[]): readonly FetchedFile[] {
  return files.filter(({ isInitial }) => isInitial);
}

/** Runs in the page. */
function listFetchedFiles(): readonly FetchedFile[] {
  return performance.getEntriesByType('resource').map(({ name, startTime }) => ({
    path: new URL(name).pathname,
    isInitial: startTime < performance.getEntriesByName('stage')[0]!.startTime,
  }));
}

/** Runs in the page before anything else: marks when the live page draws the stage. */
function markStageTime(): void {
  const observer = new MutationObserver(() => {
    if (document.querySelector('.stage [data-node]') === null) return;
    performance.mark('stage');
    observer.disconnect();
  });
  observer.observe(document, { childList: true, subtree: true });
}
