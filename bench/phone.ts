import type { Browser, Page } from '@playwright/test';
import type { ConsoleApi } from '../src/app/store/console-api.js';
import { waitForConsole, withImmediateSteps, type BenchBrowser } from './bench-browser.js';
import { CPU_SLOWDOWN, measureInTurn } from './comparison.js';
import { median, type Measurement } from './measurements.js';

const FULL_SIZE = { rounds: 5, speed: '1/50' };
const STEPS = 3;
const PHONE = { viewport: { width: 390, height: 664 }, isMobile: true, hasTouch: true };
const MAX_ANSWER_MS = 200;
/** The round trip of the phone's network. */
const LATENCY_MS = 60;
const LONG_FRAME_MS = 100;
/** Real time until a page has fetched and drawn what it needs. */
const SETTLE_MS = 1000;
const TAP_TIMEOUT_MS = 30_000;
const POLLING = { polling: 250, timeout: 120_000 };

/**
 * The taps that are timed. `button` is a part of the name that also matches the older releases that `--against`
 * measures. The tap's result has been drawn when the text of `changes` differs.
 */
const TAPS = {
  send: { button: 'Send', changes: '.acts [type="submit"]' },
  crash: { button: 'Crash leader', changes: '.acts .restart' },
  step: { button: 'forward', changes: 'main' },
  step_back: { button: 'step back', changes: 'main' },
  sheet: { button: 'Scenarios', changes: '.sheet .card' },
} as const;

type TapName = keyof typeof TAPS;

/** The targets for the time until a tap's result is drawn, as a share of that time in the release. */
const MAX_RESULT_PER_RELEASE: Readonly<Partial<Record<TapName, number>>> = {
  send: 0.5,
  sheet: 0.5,
};

/** The times in ms from lifting the finger to the next paint, and to the paint that shows the result. */
type TapTime = Readonly<Record<'answer' | 'result', number>>;

/** Measures five servers on a slow phone: the time of each tap, and the long frames while a write and an election play. */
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
  const taps = await measureInTurn(folders, rounds, visit(timeTaps), LATENCY_MS);
  const frames = await measureInTurn(folders, rounds, visit(timeSlowFrames), LATENCY_MS);
  const tapFigures = (tap: TapName, until: keyof TapTime): readonly Measurement[] => {
    const medianOf = (side: keyof typeof taps): number =>
      median(taps[side].flatMap((times) => times[tap].map((time) => time[until])));
    const [page, release] = [medianOf('page'), medianOf('release')];
    const name = `${tap}.${until}`;
    const maxRatio = until === 'result' ? MAX_RESULT_PER_RELEASE[tap] : undefined;
    return [
      {
        name: `phone.${name}_ms`,
        value: page,
        unit: 'ms',
        ...(until === 'answer' && { atMost: MAX_ANSWER_MS }),
      },
      { name: `phone.release.${name}_ms`, value: release, unit: 'ms' },
      {
        name: `phone.${name}.per_release`,
        value: page / release,
        unit: '×',
        ...(maxRatio !== undefined && { atMost: maxRatio }),
      },
    ];
  };
  const countLongFrames = (side: keyof typeof frames) =>
    median(frames[side].map((round) => round.filter((ms) => ms > LONG_FRAME_MS).length));
  const inRelease = countLongFrames('release');
  return [
    ...(Object.keys(TAPS) as TapName[]).flatMap((tap) => [
      ...tapFigures(tap, 'answer'),
      ...tapFigures(tap, 'result'),
    ]),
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

/** Sends a write and crashes the leader while the run plays. Then steps from the new leader's win, and opens a sheet. */
async function timeTaps(page: Page): Promise<Record<TapName, readonly TapTime[]>> {
  const raftarium = await page.evaluateHandle<ConsoleApi>('raftarium');
  async function timeTap(name: TapName, count = 1): Promise<readonly TapTime[]> {
    const tap = await prepareTap(page, name);
    const times: TapTime[] = [];
    while (times.length < count) {
      times.push(await tap());
      await page.waitForTimeout(SETTLE_MS);
    }
    return times;
  }
  await slowDown(page);
  const send = await timeTap('send');
  await page.waitForFunction(hasAppliedEntry, raftarium, POLLING);
  const crash = await timeTap('crash');
  await page.waitForFunction(hasNewLeader, raftarium, POLLING);
  await raftarium.evaluate((run) => run.pause());
  await page.waitForTimeout(SETTLE_MS);
  const steps = await withImmediateSteps(page, async () => ({
    step_back: await timeTap('step_back', STEPS),
    step: await timeTap('step', STEPS),
  }));
  await page.locator('.to-menu').tap();
  await page.waitForTimeout(SETTLE_MS);
  return { send, crash, ...steps, sheet: await timeTap('sheet') };
}

/** Plays a write and an election, and returns the durations of the slow frames. */
async function timeSlowFrames(page: Page): Promise<readonly number[]> {
  const tapSend = await prepareTap(page, 'send');
  const tapCrash = await prepareTap(page, 'crash');
  const raftarium = await page.evaluateHandle<ConsoleApi>('raftarium');
  await slowDown(page);
  const durations = await page.evaluateHandle(recordSlowFrames);
  await tapSend();
  await page.waitForFunction(hasAppliedEntry, raftarium, POLLING);
  await tapCrash();
  await page.waitForFunction(hasNewLeader, raftarium, POLLING);
  return durations.jsonValue();
}

/** Returns a function that taps a button, and resolves to the tap's times. */
async function prepareTap(page: Page, tap: TapName): Promise<() => Promise<TapTime>> {
  const { button: name, changes } = TAPS[tap];
  // Finding the button uses the page's main thread, so it is done before the measurement.
  const button = await page.getByRole('button', { name }).first().elementHandle();
  return async () => {
    const box = await button?.boundingBox();
    if (!box) throw new Error(`the button "${name}" is not visible`);
    const timing = await page.evaluateHandle(timeNextClick, { changes, timeoutMs: TAP_TIMEOUT_MS });
    await page.touchscreen.tap(box.x + box.width / 2, box.y + box.height / 2);
    const times = await timing.evaluate(({ time }) => time);
    if (times === null) throw new Error(`the button "${name}" did not respond to a tap`);
    return times;
  };
}

/**
 * Times the next click, and gives null if its result is not painted in time. Runs in the page. The promise is in an
 * object, so that Playwright does not wait for it.
 */
function timeNextClick(options: { readonly changes: string; readonly timeoutMs: number }): {
  readonly time: Promise<TapTime | null>;
} {
  const readText = () => document.querySelector(options.changes)?.textContent;
  const time = new Promise<TapTime | null>((resolve) => {
    setTimeout(() => resolve(null), options.timeoutMs);
    function onClick({ timeStamp }: Event): void {
      let answer: number | undefined;
      requestAnimationFrame(function look() {
        const hasChanged = readText() !== before;
        if (!hasChanged) requestAnimationFrame(look);
        function afterPaint(): void {
          const ms = performance.now() - timeStamp;
          answer ??= ms;
          if (hasChanged) resolve({ answer, result: ms });
        }
        // The frame has been painted by the time the next task runs.
        void scheduler.postTask(afterPaint, { priority: 'user-blocking' });
      });
    }
    const before = readText();
    addEventListener('click', onClick, { once: true, capture: true });
  });
  return { time };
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
