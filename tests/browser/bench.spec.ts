import { expect, test as base } from '@playwright/test';
import type { BenchBrowser } from '../../bench/bench-browser.js';
import { measureDamagedInputs } from '../../bench/damaged-inputs.js';
import { measureComparedRuns } from '../../bench/compared-runs.js';
import { measureHandOut } from '../../bench/hand-out.js';
import { measureLongRuns } from '../../bench/long-run.js';
import { measureLinkStartup } from '../../bench/link-startup.js';
import { measureMarking } from '../../bench/marking.js';
import type { Measurement } from '../../bench/measurements.js';
import { measurePage } from '../../bench/page.js';
import { measurePhone } from '../../bench/phone.js';
import { measureStartup } from '../../bench/startup.js';

// The benchmarks open their own pages.
const test = base.extend<{ bench: BenchBrowser }>({
  bench: ({ browser, baseURL }, provide) =>
    provide({ browser, url: `${baseURL}/`, folder: 'dist' }),
});

function expectFinite(figures: readonly Measurement[]): void {
  expect(figures).not.toEqual([]);
  expect(figures.filter(({ value }) => !Number.isFinite(value))).toEqual([]);
}

test('The "page" benchmark reports a finite value for each metric', async ({ bench }) => {
  const times = { settleMs: 0, measureMs: 0, leakMs: 0 };
  expectFinite(await measurePage(bench, { rounds: 1, loads: 1, entries: 5, events: 50, ...times }));
});

test('The "long" benchmark reports a finite value for each metric', async ({ bench }) => {
  const ms = { faults: 400, lecture: 400, requests: 400 };
  expectFinite(await measureLongRuns(bench, { ms, eventsByHand: 3, rounds: 1, frames: 1 }));
});

test('The "startup" benchmark detects that the animation has started', async ({ bench }) => {
  // A shallow clone has no earlier release.
  expectFinite(await measureStartup(bench, bench.folder, 1));
});

test('Each kind of link is shown after at most 20 files', async ({ bench }) => {
  const figures = await measureLinkStartup(bench, bench.folder, 1);
  expectFinite(figures);
  const fileCounts = figures.filter(({ name }) => name.endsWith('.files'));
  expect(fileCounts).toHaveLength(5);
  expect(fileCounts.filter(({ value }) => value > 20)).toEqual([]);
});

test('The "marking" benchmark reports a finite value for each metric', async ({ bench }) => {
  expectFinite(await measureMarking(bench, { students: 2, rounds: 1 }));
});

test('The "what-if" benchmark reports a finite value for each metric', async ({ bench }) => {
  expectFinite(await measureComparedRuns(bench, { ordinary: 1, long: 1, longer: 1, rounds: 1 }));
});

test('The "hand-out" benchmark reports a finite value for each metric', async ({ bench }) => {
  expectFinite(await measureHandOut(bench, { few: 3, many: 3, rounds: 1 }));
});

test('The "phone" benchmark measures tap latency', async ({ bench }) => {
  expectFinite(await measurePhone(bench, bench.folder, { rounds: 1, speed: '1' }));
});

test('The page opens or refuses damaged links and files, without an error or a lost run', async ({
  bench,
}) => {
  const figures = await measureDamagedInputs(bench, 40);
  const countOf = (outcome: string) => figures.find(({ name }) => name.endsWith(outcome))?.value;
  expectFinite(figures);
  expect([countOf('thrown'), countOf('lost')]).toEqual([0, 0]);
  expect(countOf('opened')).toBeGreaterThan(0);
  expect(countOf('refused')).toBeGreaterThan(0);
});
