import { attemptFieldsOf, formatResultLine } from '../src/formats/lesson-result.js';
import { en } from '../src/i18n/en/words.js';
import { waitForConsole, waitForPaint, type BenchBrowser } from './bench-browser.js';
import { median, type Measurement } from './measurements.js';

const QUESTIONS = 14;
const START = 1_800_000_000_000;

function resultOfStudent(number: number): string {
  return formatResultLine({
    about: 'test-a',
    studentName: `Student ${number}`,
    choices: Array.from({ length: QUESTIONS }, (_, id) => ({
      id,
      chosen: (number + id) % 3,
      correct: [id % 3],
    })),
    run: null,
    ...attemptFieldsOf(START + number, START + number + 600_000),
  });
}

interface MarkingTimes {
  /** The ms from pasting a class's results until their table is painted. */
  readonly paste: number;
  /** The ms that the page is busy after a key that changes no result. */
  readonly key: number;
}

const KEYS = 5;

async function timeMarking(
  { browser, url }: BenchBrowser,
  students: number,
): Promise<MarkingTimes> {
  const page = await browser.newPage({
    permissions: ['clipboard-read', 'clipboard-write'],
    serviceWorkers: 'block',
  });
  await page.goto(`${url}?play=no`);
  await waitForConsole(page);
  await page.locator('.bar .to-lessons:visible').click();
  await page.getByRole('button', { name: en.sheets.results }).click();
  await page.locator('.check-results textarea').click();
  async function paste(count: number): Promise<number> {
    const text = Array.from({ length: count }, (_, i) => resultOfStudent(i)).join('\n');
    await page.evaluate((lines) => navigator.clipboard.writeText(lines), text);
    await page.keyboard.press('ControlOrMeta+A');
    const start = performance.now();
    await page.keyboard.press('ControlOrMeta+V');
    await page.waitForFunction(
      (rows) => document.querySelectorAll('.check-results tbody tr').length === rows,
      count,
      { timeout: 120_000 },
    );
    await page.evaluate(waitForPaint);
    return performance.now() - start;
  }
  // The first result loads the lessons, which is not part of the marking.
  await paste(1);
  const ms = await paste(students);
  const keys: number[] = [];
  while (keys.length < KEYS) {
    const start = performance.now();
    await page.keyboard.press('Enter');
    await page.waitForFunction(
      () => document.querySelector('.check-results [role=status]')?.textContent === '',
    );
    await page.evaluate(waitForPaint);
    keys.push(performance.now() - start);
  }
  await page.close();
  return { paste: ms, key: median(keys) };
}

/** Measures how the time to mark a class grows with ten times as many students, and what a key in the box costs. */
export async function measureMarking(
  bench: BenchBrowser,
  { students, rounds } = { students: 200, rounds: 3 },
): Promise<readonly Measurement[]> {
  const [small, large]: [MarkingTimes[], MarkingTimes[]] = [[], []];
  for (let round = 0; round < rounds; round++) {
    small.push(await timeMarking(bench, students));
    large.push(await timeMarking(bench, 10 * students));
  }
  const largePaste = median(large.map(({ paste }) => paste));
  const smallPaste = median(small.map(({ paste }) => paste));
  const key = median(large.map((times) => times.key));
  return [
    { name: 'marking.large-class', value: largePaste, unit: 'ms' },
    { name: 'marking.growth', value: largePaste / smallPaste, unit: '×', atMost: 12 },
    { name: 'marking.key', value: key / largePaste, unit: '×', atMost: 0.25 },
  ];
}
