import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';
import { findBrowser, findOthers, launchOptions } from './scripts/browser.mjs';
import type { Other } from './tests/browser/support/other-engines.js';

const executablePath = findBrowser();
const others = findOthers().flatMap(({ name, path }) => (path === null ? [] : [{ name, path }]));

const IS_CI = process.env['CI'] !== undefined;

/** A test's page is closed before most optimized code pays off, and before its garbage fills the memory. */
const SHORT_LIVED = [
  '--single-threaded',
  '--no-opt',
  '--invocation-count-for-maglev=3000',
  '--no-flush-bytecode',
  '--no-incremental-marking',
  '--min-semi-space-size=32',
  '--initial-old-space-size=500',
];

/** Fewer processes and threads take less CPU time, and there is a browser for each core anyway. */
const FRUGAL = [
  '--renderer-process-limit=1',
  '--in-process-gpu',
  '--disable-gpu',
  '--disable-software-rasterizer',
  `--js-flags=${SHORT_LIVED.join(' ')}`,
];

/** Without memory for pixels, Chromium lays out the page and handles input as usual, but screenshots are blank. */
const NO_PIXELS = '--force-gpu-mem-available-mb=0';

const chromiumWith = (args: readonly string[]) => ({
  launchOptions: {
    ...launchOptions,
    args: [...launchOptions.args, ...FRUGAL, ...args],
    ...(executablePath !== null && { executablePath }),
  },
});

/** The only tests that look at pixels. */
const ENGINES = 'engines.spec.ts';

/** `npm test` builds the page while its other checks run. */
const BUILD = process.env['IS_BUILT'] === undefined ? 'npm run build --ignore-scripts && ' : '';

export default defineConfig<object, { other: Other }>({
  testDir: 'tests/browser',
  outputDir: 'test-results/browser',
  reporter: [['list'], ['json', { outputFile: 'test-results/browser.json' }]],
  fullyParallel: true,
  // A busy machine takes its time; what is measured in the tests is simulated or wound-on time.
  timeout: 180_000,
  expect: { timeout: 20_000 },
  // One that fails is run once more, to record what happens; if it passes then, the end of the run names it all the same.
  retries: 1,
  // Each test waits for frames part of the time.
  workers: availableParallelism() + 1,
  forbidOnly: IS_CI,
  use: {
    baseURL: `http://localhost:${process.env['PREVIEW_PORT']}`,
    ...chromiumWith([]),
    actionTimeout: 30_000,
    trace: 'on-first-retry',
  },
  projects: [
    // The main stories run in the other engines, or in Chromium if there is none. Those start slowly, so they go first.
    ...others.map((other) => ({ name: other.name, testMatch: ENGINES, use: { other } })),
    ...(others.length === 0 ? [{ name: 'Chromium, with pixels', testMatch: ENGINES }] : []),
    // Nobody watches the tests in CI.
    { name: 'Chromium', testIgnore: ENGINES, use: chromiumWith(IS_CI ? [NO_PIXELS] : []) },
  ],
  // The built page without the pictures of its runs, on the first free port from an unusual one on.
  webServer: {
    command: `${BUILD}npm run preview -- --host localhost --port 47831`,
    env: { NO_COLOR: '1', FORCE_COLOR: '0' },
    // A busy machine takes its time to build.
    timeout: 300_000,
    wait: { stdout: /localhost:(?<preview_port>\d+)/ },
  },
});
