import type { ConsoleApi } from '../src/app/store/console-api.js';
import { enCapabilities } from '../src/i18n/en/capabilities.js';
import { en } from '../src/i18n/en/words.js';
import { waitForConsole, type BenchBrowser } from './bench-browser.js';
import { median, type Measurement } from './measurements.js';

/** How many times the user crashes the leader, in an ordinary run and in two long ones. */
const FULL_SIZE = { ordinary: 2, long: 20, longer: 200, rounds: 5 };

/** Runs in the page: among five servers, it sends a write, crashes the leader and restarts it, once a second. */
async function crashLeaders(raftarium: ConsoleApi, count: number): Promise<void> {
  raftarium.dispatch({ do: 'cluster', nodes: 5, preset: 'figure-2' });
  for (let i = 0; i < count; i++) {
    await raftarium.advance(500);
    const node = raftarium.world().servers.find((one) => one.node.leadership !== null)?.id ?? 'S1';
    raftarium.dispatch({ do: 'request', to: 'leader', command: `SET x = ${i}` });
    await raftarium.advance(100);
    raftarium.dispatch({ do: 'kill', node });
    await raftarium.advance(400);
    raftarium.dispatch({ do: 'restart', node });
  }
  raftarium.pause();
}

/** The ms from the click until both rows, and then the verdict, have been painted. */
interface ComparisonTimes {
  readonly rows: number;
  readonly verdict: number;
}

/** Runs in the page: clicks a button, and times the comparison that it opens. */
async function timeUntilVerdict(button: HTMLElement): Promise<ComparisonTimes> {
  const start = performance.now();
  async function paintedAfter(isReady: () => boolean): Promise<number> {
    while (!isReady()) await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
    return performance.now() - start;
  }
  button.click();
  const rows = await paintedAfter(
    () => document.querySelectorAll('.half .chart > svg').length === 2,
  );
  const verdict = await paintedAfter(
    () => !document.querySelector('.comparison [aria-busy="true"]'),
  );
  return { rows, verdict };
}

/** Times the first comparison of a visit. */
async function timeComparison(
  { browser, url }: BenchBrowser,
  crashes: number,
): Promise<ComparisonTimes> {
  // The service worker would still be storing the site, which it has long finished when a person has made a run.
  const page = await browser.newPage({
    viewport: { width: 1366, height: 625 },
    serviceWorkers: 'block',
  });
  await page.goto(`${url}?play=no`);
  await waitForConsole(page);
  await (await page.evaluateHandle<ConsoleApi>('raftarium')).evaluate(crashLeaders, crashes);
  await page.getByRole('button', { name: en.sheets.setup }).click();
  await page.getByRole('switch', { name: enCapabilities.names['pre-vote'] }).click();
  const button = page.getByRole('button', { name: enCapabilities.compareWithMyRun });
  const times = await button.evaluate(timeUntilVerdict);
  await page.close();
  return times;
}

/** Measures the time from a click on "Compare with my run" to the comparison. */
export async function measureComparedRuns(
  bench: BenchBrowser,
  size = FULL_SIZE,
): Promise<readonly Measurement[]> {
  async function medianTime(crashes: number): Promise<ComparisonTimes> {
    const times: ComparisonTimes[] = [];
    for (let round = 0; round < size.rounds; round++)
      times.push(await timeComparison(bench, crashes));
    return {
      rows: median(times.map(({ rows }) => rows)),
      verdict: median(times.map(({ verdict }) => verdict)),
    };
  }
  const ordinary = await medianTime(size.ordinary);
  const [long, longer] = [await medianTime(size.long), await medianTime(size.longer)];
  return [
    { name: 'what_if.ordinary_ms', value: ordinary.rows, unit: 'ms', atMost: 500 },
    {
      name: 'what_if.verdict_after_rows_ms',
      value: ordinary.verdict - ordinary.rows,
      unit: 'ms',
      atMost: 1000,
    },
    { name: 'what_if.long_verdict_ms', value: long.verdict, unit: 'ms' },
    { name: 'what_if.longer_ms', value: longer.rows, unit: 'ms' },
    { name: 'what_if.longer_vs_long', value: longer.rows / long.rows, unit: '×', atMost: 12 },
  ];
}
