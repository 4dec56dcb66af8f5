import type { Browser } from '@playwright/test';
import type { BenchBrowser } from './bench-browser.js';
import { measureInTurn, throttle } from './comparison.js';
import { median, type Measurement } from './measurements.js';

const CHANGED_FRAMES = 10;
const NETWORK = { downloadThroughput: 9e6 / 8, uploadThroughput: 9e6 / 8, latency: 60 };

/** Measures the time from navigation to the tenth frame in which the drawing has changed, with an empty cache. */
export async function measureStartup(
  { browser, folder }: BenchBrowser,
  releaseFolder: string,
  rounds = 9,
): Promise<readonly Measurement[]> {
  const folders = { page: folder, release: releaseFolder };
  const times = await measureInTurn(folders, rounds, (url) => msUntilMoving(browser, url));
  const [pageMs, releaseMs] = [median(times.page), median(times.release)];
  return [
    { name: 'startup.moving_ms', value: pageMs, unit: 'ms' },
    { name: 'startup.release.moving_ms', value: releaseMs, unit: 'ms' },
    { name: 'startup.per_release', value: pageMs / releaseMs, unit: '×', atMost: 1 },
  ];
}

async function msUntilMoving(browser: Browser, url: string): Promise<number> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 625 } });
  await throttle(page, NETWORK);
  await page.addInitScript(watchDrawing, CHANGED_FRAMES);
  await page.goto(url, { waitUntil: 'commit' });
  const movingAt = await page.waitForFunction(
    (): unknown => Reflect.get(window, 'movingAt'),
    null,
    { polling: 200 },
  );
  const ms = await movingAt.jsonValue();
  await page.close();
  return Number(ms);
}

/** Runs in the page before any other script. Sets `movingAt` once the stage has changed in this many frames. */
function watchDrawing(frames: number): void {
  let hasChanged = false;
  let count = 0;
  new MutationObserver((records) => {
    hasChanged ||= records.some(({ target }) => target.parentElement?.closest('.stage') != null);
  }).observe(document, { attributes: true, childList: true, subtree: true });
  requestAnimationFrame(function countFrame() {
    if (hasChanged) count++;
    hasChanged = false;
    if (count < frames) requestAnimationFrame(countFrame);
    else Reflect.set(window, 'movingAt', performance.now());
  });
}
