import type { CDPSession, JSHandle, Page } from '@playwright/test';
import type { ConsoleApi } from '../src/app/store/console-api.js';
import {
  waitForConsole,
  waitForPaint,
  withImmediateSteps,
  type BenchBrowser,
} from './bench-browser.js';
import { median, reportProgress, type Measurement } from './measurements.js';

/** `ms` is the length of the short runs. The long ones have 1,000 s of random faults, or 3,000 actions. */
const FULL_SIZE = { ms: { faults: 100_000, lecture: 60_000 }, rounds: 30, frames: 30 };
const LENGTH_FACTOR = 10;
/** Simulated time between rounds, so that each round measures a different state of the cluster. */
const ROUND_MS = 170;
const WORKLOADS = { faults: runRandomFaults, lecture: runLecture };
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
  { ms, rounds, frames } = FULL_SIZE,
): Promise<readonly Measurement[]> {
  const measurements: Measurement[] = [];
  for (const workload of ['faults', 'lecture'] as const) {
    const name = `long.${workload}`;
    reportProgress(name);
    const [short, long] = [await openTab(bench), await openTab(bench)];
    await short.raftarium.evaluate(WORKLOADS[workload], ms[workload]);
    await long.raftarium.evaluate(WORKLOADS[workload], LENGTH_FACTOR * ms[workload]);
    const costs: Record<'short' | 'long', Costs>[] = [];
    while (costs.length < rounds)
      costs.push({ short: await timeRound(short, frames), long: await timeRound(long, frames) });
    for (const operation of OPERATIONS) {
      const value = median(costs.map((round) => round.long[operation]));
      const ratio = value / median(costs.map((round) => round.short[operation]));
      measurements.push(
        { name: `${name}.${operation}_ms`, value, unit: 'ms' },
        { name: `${name}.${operation}.per_short`, value: ratio, unit: '×', atMost: 1.5 },
      );
    }
    await short.page.close();
    measurements.push(...(await measureMemory(name, long)));
    await long.page.close();
  }
  return measurements;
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

async function timeRound(tab: Tab, frames: number): Promise<Costs> {
  const { page, raftarium } = tab;
  async function timeUntilPainted(work: () => Promise<void>): Promise<number> {
    const before = await readMetric(tab, 'ThreadTime');
    await work();
    await page.evaluate(waitForPaint);
    return 1000 * ((await readMetric(tab, 'ThreadTime')) - before);
  }
  await raftarium.evaluate((api, ms) => api.advance(ms), ROUND_MS);
  await page.evaluate(waitForPaint);
  return {
    action: await timeUntilPainted(() => raftarium.evaluate(sendRequest)),
    undo: await timeUntilPainted(() => page.keyboard.press('ControlOrMeta+z')),
    ...(await withImmediateSteps(page, async () => ({
      step_back: await timeUntilPainted(() => page.keyboard.press('ArrowLeft')),
      step: await timeUntilPainted(() => page.keyboard.press('ArrowRight')),
    }))),
    frame: (await timeUntilPainted(() => raftarium.evaluate(playFrames, frames))) / frames,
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
