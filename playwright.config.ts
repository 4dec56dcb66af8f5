import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';
import { findBrowser, findOthers, launchOptions } from './scripts/browser.mjs';
import type { Other } from './tests/browser/support/other-engines.js';

const executablePath = findBrowser();
const others = findOthers().flatMap(({ name, path }) => (path === null ? [] : [{ name, path }]));

/**
 * Fewer processes and threads take less CPU time, and there is a browser for each core anyway. A test's page is closed
 * before the optimizing compilers pay off.
 */
const FRUGAL = [
  '--renderer-process-limit=1',
  '--in-process-gpu',
  '--js-flags=--single-threaded --no-maglev --no-opt --no-flush-bytecode --min-semi-space-size=32',
];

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
  forbidOnly: process.env['CI'] !== undefined,
  use: {
    baseURL: `http://localhost:${process.env['PREVIEW_PORT']}`,
    launchOptions: {
      ...launchOptions,
      args: [...launchOptions.args, ...FRUGAL],
      ...(executablePath !== null && { executablePath }),
    },
    actionTimeout: 30_000,
    trace: 'on-first-retry',
  },
  // The most important stories are repeated in the other engines, or in Chromium if there is no other.
  projects: [
    { name: 'Chromium', testIgnore: others.length > 0 ? 'engines.spec.ts' : [] },
    ...others.map((other) => ({ name: other.name, testMatch: 'engines.spec.ts', use: { other } })),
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
