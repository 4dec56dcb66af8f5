import { availableParallelism } from 'node:os';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vitest/config';
import { addresses } from './scripts/build/addresses.js';
import { firstPaint } from './scripts/build/first-paint.js';
import { element } from './scripts/build/element.js';
import { lastingAssets } from './scripts/build/lasting-assets.js';
import { offline } from './scripts/build/offline.js';
import { smallFonts } from './scripts/build/fonts.js';
import { oneFile } from './scripts/build/one-file.js';
import { policyInPage, smallPage, stylesInPage } from './scripts/build/in-page.js';

/** `--mode file` makes one file of the page, beside the site. */
export default defineConfig(({ mode }) => ({
  base: './',
  appType: 'mpa',
  plugins: [
    react(),
    firstPaint,
    smallFonts,
    smallPage,
    stylesInPage,
    mode === 'file' && oneFile,
    policyInPage,
    mode !== 'file' && [addresses, offline, element, lastingAssets],
  ],
  build: {
    modulePreload: { polyfill: false },
    chunkSizeWarningLimit: 700,
    rolldownOptions: {
      output: {
        // Without groups, each set of lazy features that share a module would get a file of its own.
        codeSplitting: {
          groups: [
            { name: 'page', tags: ['$initial'] },
            { name: 'icons', test: /lucide-react/ },
          ],
        },
      },
    },
  },
  test: {
    include: ['tests/**/*.test.ts'],
    exclude: ['tests/browser/**'],
    setupFiles: ['tests/support/seed.ts'],
    // Modules are loaded once for all files of a worker: no test leaves anything behind in one.
    isolate: false,
    // Not threads: a process that one thread starts would briefly keep open the ports that another has just closed.
    pool: 'forks',
    // With its usual limit on inlining, V8's optimizing compiler takes a quarter of the tests' CPU time.
    execArgv: ['--max-inlined-bytecode-size-cumulative=100'],
    // Each worker compiles all modules again. While tests wait for real processes, `npm test` runs its other checks.
    maxWorkers: availableParallelism(),
    // Of a file's tests with processes of their own, so many run at once: they must not keep each other waiting.
    maxConcurrency: 2,
    // A busy machine takes its time; no test asserts how long something takes.
    testTimeout: 120_000,
    expect: { poll: { timeout: 60_000 } },
    hookTimeout: 120_000,
    reporters: ['default', ['json', { outputFile: 'test-results/unit.json' }]],
  },
}));
