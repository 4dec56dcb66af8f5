import type { Page } from '@playwright/test';
import { CLASS_KEY_PREFIX } from '../src/app/features/presenting/my-classes/storage-keys.js';
import { storedClassOf } from '../src/app/features/presenting/my-classes/stored-class.js';
import { runItemOf, type ClassItem } from '../src/formats/class-document.js';
import { enPictureExport } from '../src/i18n/en/picture-export.js';
import { en } from '../src/i18n/en/words.js';
import { parseScenario } from '../src/formats/run-file.js';
import { waitForConsole, waitForPaint, type BenchBrowser } from './bench-browser.js';
import { median, type Measurement } from './measurements.js';

const TYPED = 'Who wins the vote?';

/** Returns a class item with the given number of pages. Its logs grow by one entry for every ten pages. */
function itemWithPages(pages: number): ClassItem {
  const times = Array.from({ length: pages - 2 }, (_, i) => 400 + 20 * i);
  const scenario = parseScenario({
    raftarium: 11,
    seed: 1,
    title: 'Writes',
    agenda: times
      .filter((_, i) => i % 10 === 0)
      .map((at, i) => ({ at, do: 'request', command: `SET x = ${i}` })),
    stops: times.map((at) => ({ at, explains: 'event' })),
    end: { at: 400 + 20 * pages, explains: 'result' },
  });
  if (!scenario.ok) throw new Error(JSON.stringify(scenario.problems));
  return runItemOf('Writes', scenario.value);
}

async function openClassEditor(
  { browser, url }: BenchBrowser,
  pages: number,
  classes = 1,
): Promise<Page> {
  const page = await browser.newPage({ serviceWorkers: 'block' });
  await page.addInitScript(
    ([prefix, count, stored]) => {
      for (let id = 0; id < count; id++) localStorage.setItem(prefix + id, stored);
      window.print = () => {};
    },
    [
      CLASS_KEY_PREFIX,
      classes,
      JSON.stringify(storedClassOf({ name: 'Week', items: [itemWithPages(pages)] })),
    ] as const,
  );
  await page.goto(`${url}?play=no`);
  await waitForConsole(page);
  await page.getByRole('button', { name: en.top.myClass }).click();
  await page.locator('.class-editor-strip button').nth(1).click();
  return page;
}

/** Returns the median ms from a key press to the next paint. */
async function timeTyping(page: Page): Promise<number> {
  await page.locator('.class-editor-fields textarea').first().fill('?');
  const times: number[] = [];
  for (const key of TYPED) {
    const start = performance.now();
    await page.keyboard.type(key);
    await page.evaluate(waitForPaint);
    times.push(performance.now() - start);
  }
  return median(times);
}

/** Times typing before and after the strip's pictures are drawn, and printing from the click to the finished PDF. */
async function timePlan(
  bench: BenchBrowser,
  pages: number,
): Promise<Record<'busy' | 'idle' | 'print', number>> {
  const page = await openClassEditor(bench, pages);
  const waitForAll = (selector: string): Promise<unknown> =>
    page.waitForFunction(
      ([all, count]) => document.querySelectorAll(all).length === count,
      [selector, pages] as const,
      { timeout: 300_000, polling: 50 },
    );
  const busy = await timeTyping(page);
  await waitForAll('.class-editor-thumbnail > svg');
  const start = performance.now();
  await page.getByRole('button', { name: enPictureExport.handOut.print }).click();
  await waitForAll('.hand-out > section');
  await page.pdf({ preferCSSPageSize: true });
  const print = performance.now() - start;
  const idle = await timeTyping(page);
  await page.close();
  return { busy, idle, print };
}

/** Compares typing with 20 stored classes and with one. The two take turns, so that a busy machine slows both. */
async function typingRatioOfManyClasses(
  bench: BenchBrowser,
  pages: number,
  rounds: number,
): Promise<number> {
  async function timeWith(classes: number): Promise<number> {
    const page = await openClassEditor(bench, pages, classes);
    const ms = await timeTyping(page);
    await page.close();
    return ms;
  }
  const ratios: number[] = [];
  while (ratios.length < rounds) ratios.push((await timeWith(20)) / (await timeWith(1)));
  return median(ratios);
}

/** Measures how printing grows with the number of pages, and whether missing pictures or other classes delay typing. */
export async function measureHandOut(
  bench: BenchBrowser,
  { few, many, rounds } = { few: 10, many: 100, rounds: 5 },
): Promise<readonly Measurement[]> {
  const small = await timePlan(bench, few);
  const large = await timePlan(bench, many);
  return [
    { name: 'hand-out.many-pages', value: large.print, unit: 'ms' },
    { name: 'hand-out.growth', value: large.print / small.print, unit: '×', atMost: 12 },
    { name: 'hand-out.key-press', value: large.busy, unit: 'ms' },
    {
      name: 'hand-out.key-press.pending-pictures',
      value: large.busy / large.idle,
      unit: '×',
      atMost: 1.5,
    },
    {
      name: 'hand-out.key-press.many-classes',
      value: await typingRatioOfManyClasses(bench, many, rounds),
      unit: '×',
      atMost: 1.2,
    },
  ];
}
