import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, CDPSession, Page } from '@playwright/test';
import { reportProgress } from './progress.js';

/** The pages that ours is compared with. They are served under the same paths. */
export const MINIMAL_PAGE = 'bench/minimal-page.html';
export const EMPTY_PAGE = 'bench/empty-page.html';

/** The built page and the pages it is compared with, served locally, and a browser to open them. */
export interface BenchBrowser {
  readonly browser: Browser;
  readonly url: string;
  /** The folder with the built files. */
  readonly folder: string;
  readonly close: () => Promise<void>;
}

/** Loads Playwright only here, because it slows down all other measurements in this process. */
export async function startBenchBrowser(): Promise<BenchBrowser> {
  const { chromium } = await import('@playwright/test');
  const { build, preview } = await import('vite');
  const { findChromium, launchOptions } = await import('../scripts/browser.mjs');
  // A folder of its own, in case another build or bench runs at the same time.
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-bench-'));
  reportProgress('building the page');
  await build({ build: { outDir: folder, emptyOutDir: true }, logLevel: 'warn' });
  for (const file of [MINIMAL_PAGE, EMPTY_PAGE]) cpSync(file, join(folder, file));
  const server = await preview({ build: { outDir: folder }, preview: { port: 47931 } });
  const executablePath = findChromium();
  const browser = await chromium.launch({
    ...launchOptions,
    ...(executablePath !== null && { executablePath }),
  });
  return {
    browser,
    url: server.resolvedUrls?.local[0] ?? '',
    folder,
    async close() {
      await browser.close();
      await server.close();
      rmSync(folder, { recursive: true });
    },
  };
}

/** A page in the browser, with access to the browser's measurements. */
export interface MeasuredTab {
  readonly page: Page;
  readonly readMetrics: () => Promise<(name: string) => number>;
  readonly collectGarbage: () => Promise<unknown>;
  /** The number of animation frames that scripts have received since the page was opened. */
  readonly countFrames: () => Promise<number>;
}

/** Counts animation frames the same way on every page. */
export async function openMeasuredTab(
  { browser, url }: BenchBrowser,
  path = '',
): Promise<MeasuredTab> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.addInitScript(() => {
    const request = window.requestAnimationFrame.bind(window);
    let frames = 0;
    let last = -1;
    window.requestAnimationFrame = (callback) =>
      request((now) => {
        if (now !== last) frames++;
        last = now;
        callback(now);
      });
    Reflect.set(window, 'framesSoFar', () => frames);
  });
  await page.goto(`${url}${path}`);
  const session: CDPSession = await page.context().newCDPSession(page);
  // CPU time of the thread itself, independent of other programs.
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  return {
    page,
    async readMetrics() {
      const { metrics } = await session.send('Performance.getMetrics');
      return (name) => metrics.find((metric) => metric.name === name)?.value ?? NaN;
    },
    collectGarbage: () => session.send('HeapProfiler.collectGarbage'),
    countFrames: () => page.evaluate('framesSoFar()'),
  };
}
