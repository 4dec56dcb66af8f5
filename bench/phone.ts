import type { Browser, Page } from '@playwright/test';
import type { ConsoleApi } from '../src/app/store/console-api.js';
import { waitForConsole, withImmediateSteps, type BenchBrowser } from './bench-browser.js';
import { CPU_SLOWDOWN, measureInTurn } from './comparison.js';
import { median, type Measurement } from './measurements.js';

const FULL_SIZE = { rounds: 5, speed: '1/50' };
const STEPS = 5;
const PHONE = { viewport: { width: 390, height: 664 }, isMobile: true, hasTouch: true };
const MAX_SEND_MS = 200;
const LONG_FRAME_MS = 100;
/** Real time until a page has fetched and drawn what it needs. */
const SETTLE_MS = 1000;
const TAP_TIMEOUT_MS = 30_000;
const POLLING = { polling: 250, timeout: 120_000 };

/** The times from a tap to the next paint, in ms. */
type TapTimes = Readonly<Record<'send' | 'step' | 'step_result', readonly number[]>>;

/**
 * Measures five servers on a slow phone: the time from a tap to the next paint, for the first Send and for a step,
 * and the long frames while a write and an election play.
 */
export async function measurePhone(
  { browser, folder }: BenchBrowser,
  releaseFolder: string,
  { rounds, speed } = FULL_SIZE,
): Promise<readonly Measurement[]> {
  const folders = { page: folder, release: releaseFolder };
  const visit =
    <T>(measure: (page: Page) => Promise<T>) =>
    async (url: string): Promise<T> => {
      const page = await openFiveServers(browser, `${url}?speed=${speed}`);
      return measure(page).finally(() => page.close());
    };
  const taps = await measureInTurn(folders, rounds, visit(timeTaps));
  const frames = await measureInTurn(folders, rounds, visit(timeSlowFrames));
  const tapFigures = (tap: keyof TapTimes): readonly Measurement[] => {
    const page = median(taps.page.flatMap((times) => times[tap]));
    const release = median(taps.release.flatMap((times) => times[tap]));
    return [
      {
        name: `phone.${tap}_ms`,
        value: page,
        unit: 'ms',
        ...(tap === 'send' && { atMost: MAX_SEND_MS }),
      },
      { name: `phone.release.${tap}_ms`, value: release, unit: 'ms' },
      { name: `phone.${tap}.per_release`, value: page / release, unit: '×', atMost: 1 },
    ];
  };
  const countLongFrames = (side: keyof typeof frames) =>
    median(frames[side].map((round) => round.filter((ms) => ms > LONG_FRAME_MS).length));
  const inRelease = countLongFrames('release');
  return [
    ...tapFigures('send'),
    ...tapFigures('step'),
    ...tapFigures('step_result'),
    { name: 'phone.long_frames', value: countLongFrames('page'), unit: '', atMost: inRelease },
    { name: 'phone.release.long_frames', value: inRelease, unit: '' },
  ];
}

async function openFiveServers(browser: Browser, url: string): Promise<Page> {
  const page = await browser.newPage({ ...PHONE, serviceWorkers: 'block' });
  await page.goto(url);
  await waitForConsole(page);
  await (await page.evaluateHandle<ConsoleApi>('raftarium')).evaluate(startFiveServers);
  await page.waitForTimeout(SETTLE_MS);
  return page;
}

async function slowDown(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
}

/** Sends a write while the run plays, and steps through it. */
async function timeTaps(page: Page): Promise<TapTimes> {
  const tapSend = await prepareTap(page, 'Send');
  // This part of the button's name also matches the older releases that `--against` measures.
  const tapStep = await prepareTap(page, 'forward');
  await slowDown(page);
  const send = [await tapSend()];
  async function timeSteps(): Promise<readonly number[]> {
    const times: number[] = [];
    while (times.length < STEPS) {
      times.push(await tapStep());
      await page.waitForTimeout(SETTLE_MS);
    }
    return times;
  }
  // `step` is the time until an animated step starts to move, and `step_result` is the time to draw its result.
  const results = await withImmediateSteps(page, timeSteps);
  return { send, step: await timeSteps(), step_result: results };
}

/** Plays a write and an election, and returns the durations of the slow frames. */
async function timeSlowFrames(page: Page): Promise<readonly number[]> {
  const tapSend = await prepareTap(page, 'Send');
  const tapCrash = await prepareTap(page, 'Crash leader');
  const raftarium = await page.evaluateHandle<ConsoleApi>('raftarium');
  await slowDown(page);
  const durations = await page.evaluateHandle(recordSlowFrames);
  await tapSend();
  await page.waitForFunction(hasAppliedEntry, raftarium, POLLING);
  await tapCrash();
  await page.waitForFunction(hasNewLeader, raftarium, POLLING);
  return durations.jsonValue();
}

/** Returns a function that taps the button, and resolves to the ms from lifting the finger to the next paint. */
async function prepareTap(page: Page, name: string): Promise<() => Promise<number>> {
  // Finding the button uses the page's main thread, so it is done before the measurement.
  const button = await page.getByRole('button', { name }).first().elementHandle();
  return async () => {
    const box = await button?.boundingBox();
    if (!box) throw new Error(`the button "${name}" is not visible`);
    const timing = await page.evaluateHandle(timeNextClick, TAP_TIMEOUT_MS);
    await page.touchscreen.tap(box.x + box.width / 2, box.y + box.height / 2);
    const duration = await timing.evaluate(({ ms }) => ms);
    if (duration === null) throw new Error(`the button "${name}" did not respond to a tap`);
    return duration;
  };
}

/**
 * Times the next click, and gives null if none is painted in time. Runs in the page. The promise is in an object, so
 * that Playwright does not wait for it.
 */
function timeNextClick(timeoutMs: number): { readonly ms: Promise<number | null> } {
  const ms = new Promise<number | null>((resolve) => {
    setTimeout(() => resolve(null), timeoutMs);
    const onClick = ({ timeStamp }: Event) =>
      // The frame has been painted by the time the next task runs.
      requestAnimationFrame(() => {
        void scheduler.postTask(() => resolve(performance.now() - timeStamp), {
          priority: 'user-blocking',
        });
      });
    addEventListener('click', onClick, { once: true, capture: true });
  });
  return { ms };
}

/** Runs in the page. Returns a growing list of the durations of frames over 50 ms. */
function recordSlowFrames(): readonly number[] {
  const durations: number[] = [];
  new PerformanceObserver((list) => {
    durations.push(...list.getEntries().map(({ duration }) => duration));
  }).observe({ type: 'long-animation-frame' });
  return durations;
}

/** Runs in the page. */
async function startFiveServers(raftarium: ConsoleApi): Promise<void> {
  raftarium.dispatch({ do: 'cluster', nodes: 5, preset: 'figure-2' });
  await raftarium.advance(1500);
  raftarium.play();
}

/** Runs in the page. */
function hasAppliedEntry(raftarium: ConsoleApi): boolean {
  return raftarium.world().servers.some(({ node }) => node.lastApplied > 0);
}

/** Runs in the page. */
function hasNewLeader(raftarium: ConsoleApi): boolean {
  return raftarium
    .world()
    .servers.some(({ node }) => node.leadership !== null && node.currentTerm > 1);
}
