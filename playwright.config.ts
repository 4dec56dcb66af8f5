import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';
import { findChromium, findOtherBrowsers, launchOptions } from './scripts/browser.mjs';
import type { OtherBrowser } from './tests/browser/support/webdriver-client.js';

const executablePath = findChromium();
const otherBrowsers = findOtherBrowsers().flatMap(({ name, path }) =>
  path === null ? [] : [{ name, path }],
);

/** The address of a running `npm run preview`. Without it, the page is built and served for the tests. */
const previewUrl = process.env['PREVIEW_URL']?.replace(/\/$/, '');

/**
 * A test's page is closed long before V8's optimizing compilers have paid off. With these higher thresholds, they
 * compile only the code that runs most often.
 */
const LATE_OPTIMIZATION =
  '--js-flags=--invocation-count-for-maglev=4000 --invocation-count-for-turbofan=60000';

/**
 * Lets all tabs and sites of a context share one process. A test that opens a second tab, or embeds the page in another
 * site, then finds the scripts compiled.
 */
const SHARED_PROCESS = '--renderer-process-limit=1';

export default defineConfig<object, { other: OtherBrowser }>({
  testDir: 'tests/browser',
  outputDir: 'test-results/browser',
  reporter: [['list'], ['json', { outputFile: 'test-results/browser.json' }]],
  fullyParallel: true,
  // A test often waits for its page, so one more worker than cores keeps the cores busy.
  workers: availableParallelism() + 1,
  forbidOnly: process.env['CI'] !== undefined,
  // Generous, for busy machines. The tests measure only simulated time, or the time of a fake clock.
  timeout: 180_000,
  expect: { timeout: 20_000 },
  use: {
    baseURL: previewUrl ?? `http://localhost:${process.env['PREVIEW_PORT']}`,
    launchOptions: {
      ...launchOptions,
      args: [...launchOptions.args, LATE_OPTIMIZATION, SHARED_PROCESS],
      ...(executablePath !== null && { executablePath }),
    },
    // A service worker would answer the requests that a test intercepts.
    serviceWorkers: 'block',
    actionTimeout: 30_000,
    screenshot: 'only-on-failure',
  },
  projects: [
    { name: 'Chromium' },
    ...otherBrowsers.map((other) => ({
      name: other.name,
      testMatch: 'tests/browser/cross-browser*.spec.ts',
      use: { other },
    })),
  ],
  ...(previewUrl === undefined && {
    webServer: {
      // If another checkout has the port, Vite takes the next one.
      // Vite's lock would refuse this server beside `npm run preview`.
      command: 'npx vite build && npx vite preview --bypass-lock --host localhost --port 47831',
      // Playwright puts the named group into the environment, as PREVIEW_PORT.
      wait: { stdout: /localhost:(?<preview_port>\d+)/ },
      env: { NO_COLOR: '1', FORCE_COLOR: '0' },
      timeout: 300_000,
    },
  }),
});
