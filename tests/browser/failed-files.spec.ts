import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { parseRunFile } from '../../src/formats/run-file.js';
import { encodeRunLink } from '../../src/formats/run-link.js';
import { shareUnlessSoak } from '../support/sample-size.js';
import { words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

test.use({
  expectedErrors: /^(?!uncaught)|dynamically imported|preload CSS/,
  contextOptions: { reducedMotion: 'reduce' },
});

const LESSON_FILE = 'src/teaching/scenarios/lessons/majority.json';

/** Opens an address as a new visitor, or in a tab with this session storage. */
async function visit(page: Page, address: string, session: object): Promise<void> {
  await page.goto('/icon.svg');
  await page.evaluate((items) => {
    localStorage.clear();
    sessionStorage.clear();
    Object.assign(sessionStorage, items);
  }, session);
  await page.goto(address);
}

/** Opens an address, and returns the files that it requests. Share is prefetched after the start, so it is left out. */
async function findFiles(page: Page, address: string, session: object): Promise<readonly string[]> {
  await visit(page, address, session);
  await page.waitForFunction(() => 'raftarium' in window);
  await page.waitForLoadState('networkidle');
  const urls = await page.evaluate(() =>
    performance.getEntriesByType('resource').map(({ name }) => name),
  );
  const last = urls.findIndex((url) => url.includes('/console-api-'));
  return [...new Set(urls.slice(0, last + 1))].filter((url) => /\.(?:js|css|json)$/.test(url));
}

/** The files of the home page are the same for all tests, so each worker looks them up only once. */
let homePageFiles: readonly string[] | undefined;

/** Describes the page. It also pretends that the page is left, to see whether the tab saves its run. */
const describePage = (page: Page) =>
  page.evaluate(() => {
    const before = sessionStorage.getItem('raftarium.run');
    sessionStorage.removeItem('raftarium.run');
    dispatchEvent(new Event('pagehide'));
    const saves = sessionStorage.getItem('raftarium.run') !== null;
    if (!saves && before !== null) sessionStorage.setItem('raftarium.run', before);
    return {
      saves,
      address: location.href,
      mode: document.querySelector('.mode-name')?.textContent,
      servers: document.querySelectorAll('.stage [data-node]').length,
      isLesson: document.querySelector('.lesson-card') !== null,
    };
  });

/**
 * Opens an address, and then opens it again without each of its files in turn. The same page must appear, either at
 * once or after Try again. To save time, the home page's files fail only at its own address, and only a soak tries
 * more than a third of the files.
 */
async function failEachFile(page: Page, address: string, session = {}): Promise<void> {
  test.slow();
  const common = address === '/' ? [] : (homePageFiles ??= await findFiles(page, '/', {}));
  if (address.includes('/own.json'))
    await page.route('/own.json', (route) => route.fulfill({ path: LESSON_FILE }));
  const files = (await findFiles(page, address, session)).filter((url) => !common.includes(url));
  // These parts can be drawn after the console is ready, and the expected page must include them.
  if (address.includes('#comparison='))
    await expect(page.locator('.stage [data-node]')).toHaveCount(9);
  if (/^\/(?:\??lesson|#run=)/.test(address))
    await expect(page.locator('.lesson-card')).toBeAttached();
  const expected = await describePage(page);
  expect(expected).toMatchObject({
    saves: true,
    address: expect.not.stringMatching(/#(?:run|trace)=/),
  });
  const again = page.getByRole('button', { name: words.page.missing.again }).last();
  await expect(again).toBeHidden();

  // Unlike `page.route`, this keeps the browser's cache of compiled scripts.
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Network.enable');
  const block = (urls: string[]) => devTools.send('Network.setBlockedURLs', { urls });
  expect(files).not.toEqual([]);
  // Addresses have many files in common, so they take different thirds.
  for (const file of shareUnlessSoak(files.toSorted(), address.length, 3)) {
    await test.step(`without ${file}`, async () => {
      let isBlocked = true;
      await block([file]);
      await visit(page, address, session);
      await expect(async () => {
        if (isBlocked && (await again.isVisible())) {
          isBlocked = false;
          await block([]);
          await Promise.all([page.waitForEvent('load'), again.click()]);
        }
        expect(await describePage(page)).toEqual(expected);
        expect(await again.isVisible()).toBe(false);
      }).toPass({ intervals: [100], timeout: 30_000 });
    });
  }
  await devTools.detach();
}

test.describe('Whichever file fails, the right page or Try again appears', () => {
  for (const address of [
    '/',
    '/lesson/leader/',
    '/scenario/figure-8/',
    '/scenario/real-etcd/',
    '/?lesson=/own.json',
    '/#trace=/own.json',
    '/#class=lesson/leader,scenario/figure-8',
    '/#logs=1,1/1/1',
    '/#exercise=occur.elect.safe-5-1-m7q2-v2',
    '/#question=two-leaders',
    '/#comparison=pre-vote',
  ]) {
    test(`at ${address}`, ({ page }) => failEachFile(page, address));
  }

  test('at a link that contains a lesson', async ({ page }) => {
    const text = readFileSync(LESSON_FILE, 'utf8');
    const lesson = parseRunFile(text, text.length);
    if (!lesson.ok) throw new Error('the lesson is invalid');
    await failEachFile(page, `/#run=${await encodeRunLink(lesson.value)}`);
  });

  test('in a tab that was saved in By hand', async ({ app, page }) => {
    await app.openEmptyRun(7);
    await app.advance(500);
    await page.keyboard.press('h');
    await expect(page.locator('.mode-name')).toBeVisible();
    await describePage(page);
    await failEachFile(
      page,
      '/',
      await page.evaluate(() => Object.fromEntries(Object.entries(sessionStorage))),
    );
  });
});

for (const [what, file] of [
  ['its texts are missing', 'words-zh-*.js'],
  ['a style sheet is missing', 'lesson-*.css'],
] as const) {
  test(`A Chinese lesson offers Try again in Chinese when ${what}`, async ({ page }) => {
    await page.route(`**/assets/${file}`, (route) => route.fulfill({ status: 503 }));
    await page.goto('/lesson/leader/?lang=zh');
    await expect(page.locator('.start-failed:lang(zh) button')).toBeInViewport();
  });
}

test('A link whose file is missing stays in the address until its notice is dismissed', async ({
  app,
  page,
}) => {
  await page.route('/own.json', (route) => route.fulfill({ status: 404 }));
  await page.goto('/?play=no#trace=/own.json');
  await expect(page.getByRole('button', { name: words.page.missing.again })).toBeVisible();
  await expect(page).toHaveURL(/#trace=/);
  await page.getByRole('alert').getByRole('button').last().click();
  await expect(page).not.toHaveURL(/#trace=/);
  await page.waitForFunction(() => 'raftarium' in window);
  await app.advance(600);
  await app.sendCommand('mine = 1');
  await app.advance(100);
  await page.reload();
  await expect(app.entries('S1').last()).toContainText('mine');
  await expect(page.locator('.banner')).toHaveCount(0);
});

test('Scenarios offers Try again when its runs cannot be loaded', async ({ app, page }) => {
  await page.route('**/assets/scenario-library-*.js', (route) => route.fulfill({ status: 503 }));
  await app.openPaused();
  const sheet = await app.openScenarioList();
  await expect(sheet.getByRole('button', { name: words.page.missing.again })).toBeVisible();
});
