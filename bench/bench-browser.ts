import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from '@playwright/test';
import { reportProgress, type Measurement } from './measurements.js';

/** The built page, served locally, and a browser to open it. */
export interface BenchBrowser {
  readonly browser: Browser;
  readonly url: string;
  /** The folder with the built files. */
  readonly folder: string;
}

/**
 * Builds and serves the page, and calls `measure` with a browser. Playwright is imported only here, because it slows
 * down all other measurements in this process.
 */
export async function withBenchBrowser(
  measure: (bench: BenchBrowser) => Promise<readonly Measurement[]>,
): Promise<readonly Measurement[]> {
  const { chromium } = await import('@playwright/test');
  const { build, preview } = await import('vite');
  const { findChromium, launchOptions } = await import('../scripts/browser.mjs');
  // Build into a temporary folder, in case another build or benchmark runs at the same time.
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-bench-'));
  reportProgress('building the page');
  await build({ build: { outDir: folder, emptyOutDir: true }, logLevel: 'warn' });
  const server = await preview({ build: { outDir: folder }, preview: { port: 47931 } });
  const executablePath = findChromium();
  const browser = await chromium.launch({
    ...launchOptions,
    ...(executablePath !== null && { executablePath }),
  });
  try {
    return await measure({ browser, url: server.resolvedUrls?.local[0] ?? '', folder });
  } finally {
    await browser.close();
    await server.close();
    rmSync(folder, { recursive: true });
  }
}

/** Waits until the page has started up. Its last step is to expose the console API as `window.raftarium`. */
export async function waitForConsole(page: Pick<Page, 'waitForFunction'>): Promise<void> {
  await page.waitForFunction(() => 'raftarium' in window, null, { polling: 20 });
}

/**
 * Measures steps with reduced motion, so that the first frame after a press draws the step's result. An animated step
 * draws its result half a second later, and its first frame would hide that cost.
 */
export async function withImmediateSteps<T>(page: Page, measure: () => Promise<T>): Promise<T> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.evaluate(waitForPaint);
  const result = await measure();
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.evaluate(waitForPaint);
  return result;
}

/** Waits until the next frame is painted. Runs in the page. */
export function waitForPaint(): Promise<void> {
  return new Promise((resolve) => {
    requestAnimationFrame(() => setTimeout(resolve));
  });
}
