import type { CDPSession, JSHandle, Page } from '@playwright/test';
import type { ConsoleApi } from '../src/app/store/console-api.js';
import {
  waitForConsole,
  waitForPaint,
  withImmediateSteps,
  type BenchBrowser,
} from './bench-browser.js';
import { median, reportProgress, type Measurement } from './measurements.js';

/**
 * `ms` and `eventsByHand` are the lengths of the short runs. The long ones have 1,000 s of random faults, 3,000
 * actions, 10,000 automatic requests, or 3,000 events.
 */
const FULL_SIZE = {
  ms: { faults: 100_000, lecture: 60_000, requests: 20_000 },
  eventsByHand: 300,
  rounds: 30,
  frames: 30,
};
const LENGTH_FACTOR = 10;
/** Simulated time between rounds, so that each round measures a different state of the cluster. */
const ROUND_MS = 170;
const WORKLOADS = { faults: runRandomFaults, lecture: runLecture, requests: runRequests };
const OPERATIONS = ['action', 'undo', 'step_back', 'step', 'frame'] as const;

/** CPU time of the page's main thread in ms. */
type Costs = Readonly<Record<(typeof OPERATIONS)[number], number>>;

interface Tab {
  readonly page: Page;
  readonly session: CDPSession;
  readonly raftarium: JSHandle<ConsoleApi>;
}

/**
 * Compares the CPU time of page operations after a short run and after a run ten times as long. Also compares the
 * page's memory use before and after a reload.
 */
export async function measureLongRuns(
  bench: BenchBrowser,
  { ms, eventsByHand, rounds, frames } = FULL_SIZE,
): Promise<readonly Measurement[]> {
  const measurements: Measurement[] = [];
  for (const workload of ['faults', 'lecture', 'requests'] as const) {
    const name = `long.${workload}`;
    reportProgress(name);
    const [short, long] = [await openTab(bench), await openTab(bench)];
    await short.raftarium.evaluate(WORKLOADS[workload], ms[workload]);
    await long.raftarium.evaluate(WORKLOADS[workload], LENGTH_FACTOR * ms[workload]);
    const costs: Record<'short' | 'long', Costs>[] = [];
    while (costs.length < rounds)
      costs.push({ short: await timeRound(short, frames), long: await timeRound(long, frames) });
    for (const operation of OPERATIONS) {
      const pairs = costs.map((round) => [round.short[operation], round.long[operation]] as const);
      measurements.push(...compareCosts(`${name}.${operation}`, pairs));
    }
    await short.page.close();
    measurements.push(...(await measureMemory(name, long)));
    await long.page.close();
  }
  return [...measurements, ...(await measureClicksByHand(bench, eventsByHand, rounds))];
}

/** The CPU time in ms of one operation in the short run, and of the same operation in the long run. */
type CostPair = readonly [short: number, long: number];

function compareCosts(name: string, pairs: readonly CostPair[]): readonly Measurement[] {
  const value = median(pairs.map(([, long]) => long));
  const ratio = value / median(pairs.map(([short]) => short));
  return [
    { name: `${name}_ms`, value, unit: 'ms' },
    { name: `${name}.per_short`, value: ratio, unit: '×', atMost: 1.5 },
  ];
}

/** Times a click on Deliver while the clock stands still, so that all dropped messages are still in the world. */
async function measureClicksByHand(
  bench: BenchBrowser,
  events: number,
  rounds: number,
): Promise<readonly Measurement[]> {
  reportProgress('long.by_hand');
  async function openByHand(length: number): Promise<Tab> {
    const tab = await openTab(bench);
    await tab.page.emulateMedia({ reducedMotion: 'reduce' });
    await tab.raftarium.evaluate(runByHand, length);
    await tab.page.keyboard.press('h');
    return tab;
  }
  const [short, long] = [await openByHand(events), await openByHand(LENGTH_FACTOR * events)];
  const pairs: CostPair[] = [];
  while (pairs.length < rounds)
    pairs.push([await timeClickOnDeliver(short), await timeClickOnDeliver(long)]);
  await Promise.all([short.page.close(), long.page.close()]);
  return compareCosts('long.by_hand.click', pairs);
}

async function timeClickOnDeliver(tab: Tab): Promise<number> {
  const { page } = tab;
  await page.getByRole('button', { name: /S1.*heartbeat timer/ }).click();
  // Finding the button uses the page's main thread, so it is done before the measurement.
  await page.getByRole('button', { name: /^Deliver.*S1 → S2/ }).hover();
  await page.mouse.down();
  const ms = await timeUntilPainted(tab, () => page.mouse.up());
  await page.getByRole('button', { name: 'Drop all' }).click();
  return ms;
}

async function openTab({ browser, url }: BenchBrowser): Promise<Tab> {
  const viewport = { width: 1366, height: 625 };
  const page = await browser.newPage({ viewport, serviceWorkers: 'block' });
  await page.goto(`${url}?play=no&speed=1/5`);
  await waitForConsole(page);
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  return { page, session, raftarium: await page.evaluateHandle<ConsoleApi>('raftarium') };
}

async function readMetric({ session }: Tab, name: string): Promise<number> {
  const { metrics } = await session.send('Performance.getMetrics');
  return metrics.find((metric) => metric.name === name)?.value ?? NaN;
}

async function timeUntilPainted(tab: Tab, work: () => Promise<void>): Promise<number> {
  const before = await readMetric(tab, 'ThreadTime');
  await work();
  await tab.page.evaluate(waitForPaint);
  return 1000 * ((await readMetric(tab, 'ThreadTime')) - before);
}

async function timeRound(tab: Tab, frames: number): Promise<Costs> {
  const { page, raftarium } = tab;
  await raftarium.evaluate((api, ms) => api.advance(ms), ROUND_MS);
  await page.evaluate(waitForPaint);
  return {
    action: await timeUntilPainted(tab, () => raftarium.evaluate(sendRequest)),
    undo: await timeUntilPainted(tab, () => page.keyboard.press('ControlOrMeta+z')),
    ...(await withImmediateSteps(page, async () => ({
      step_back: await timeUntilPainted(tab, () => page.keyboard.press('ArrowLeft')),
      step: await timeUntilPainted(tab, () => page.keyboard.press('ArrowRight')),
    }))),
    frame: (await timeUntilPainted(tab, () => raftarium.evaluate(playFrames, frames))) / frames,
  };
}

async function measureMemory(name: string, tab: Tab): Promise<readonly Measurement[]> {
  const events = await tab.raftarium.evaluate((api) => api.world().events);
  const value = await usedHeapMiB(tab);
  await tab.page.reload();
  await waitForConsole(tab.page);
  const raftarium = await tab.page.evaluateHandle<ConsoleApi>('raftarium');
  await tab.page.waitForFunction((saved) => saved.raftarium.world().events === saved.events, {
    raftarium,
    events,
  });
  const ratio = value / (await usedHeapMiB(tab));
  return [
    { name: `${name}.heap_mb`, value, unit: 'MiB' },
    { name: `${name}.heap.per_reload`, value: ratio, unit: '×', atMost: 2 },
  ];
}

async function usedHeapMiB(tab: Tab): Promise<number> {
  await tab.session.send('HeapProfiler.collectGarbage');
  return (await readMetric(tab, 'JSHeapUsedSize')) / 2 ** 20;
}

/** Runs in the page. */
async function runRandomFaults(raftarium: ConsoleApi, ms: number): Promise<void> {
  raftarium.dispatch({ do: 'stream', every: 200, to: 'leader' });
  raftarium.dispatch({ do: 'weather', strength: 0.5 });
  await raftarium.advance(ms);
}

/** Runs in the page. */
async function runRequests(raftarium: ConsoleApi, ms: number): Promise<void> {
  raftarium.dispatch({ do: 'stream', every: 20, to: 'leader' });
  await raftarium.advance(ms);
}

/** Runs in the page. Requests, crashes and restarts come 200 ms apart, and every 20th starts a branch. */
async function runLecture(raftarium: ConsoleApi, ms: number): Promise<void> {
  for (let i = 1; i * 200 <= ms; i++) {
    await raftarium.seek(i * 200);
    if (i % 20 === 0) await raftarium.seek(i * 200 - 110);
    const node = `S${1 + (Math.floor(i / 10) % 3)}`;
    if (i % 10 === 3) raftarium.dispatch({ do: 'kill', node });
    else if (i % 10 === 7) raftarium.dispatch({ do: 'restart', node });
    else raftarium.dispatch({ do: 'request', to: 'leader', command: `SET x = ${i}` });
  }
}

/** Runs in the page. Elects S1, and then drops its heartbeats to S3 and the other servers' replies. */
function runByHand(raftarium: ConsoleApi, events: number): void {
  const findMessage = () => raftarium.world().exchanges.find(({ lost }) => lost === null);
  raftarium.dispatch({ do: 'cluster', nodes: 5, preset: 'figure-2' });
  raftarium.dispatch({ do: 'time-out', node: 'S1' });
  for (let next = findMessage(); next || raftarium.world().events < events; next = findMessage()) {
    const isDropped = next?.path === '/append_entries' && (next.to === 'S3' || next.reply !== null);
    raftarium.dispatch(
      next ? { do: isDropped ? 'drop' : 'deliver', exchange: next.id } : { do: 'beat', node: 'S1' },
    );
  }
}

/** Runs in the page. */
function sendRequest(raftarium: ConsoleApi): void {
  raftarium.dispatch({ do: 'request', to: 'leader', command: 'SET z = 1' });
}

/** Runs in the page. */
async function playFrames(raftarium: ConsoleApi, frames: number): Promise<void> {
  raftarium.play();
  for (let i = 0; i < frames; i++) await new Promise(requestAnimationFrame);
  raftarium.pause();
}
