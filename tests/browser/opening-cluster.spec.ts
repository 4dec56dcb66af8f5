import type { Page } from '@playwright/test';
import { shareUnlessSoak } from '../support/sample-size.js';
import { expect, test } from './support/fixtures.js';

const MAX_SHIFT_PX = 4;

/** Holds back the page's main script. Returns a function that releases it, and waits for the live page. */
async function holdScript(page: Page): Promise<() => Promise<void>> {
  let isHeld = true;
  await page.route('**/assets/index-*.js', async (route) => {
    await expect.poll(() => isHeld).toBe(false);
    await route.continue();
  });
  return async () => {
    isHeld = false;
    await page.locator('[data-node]').first().waitFor();
  };
}

/** Runs in the page. Returns the text and the edges of each server's disc, as soon as `selector` matches. */
function findDiscs(selector: string) {
  if (document.querySelector(selector) === null) return null;
  return [...document.querySelectorAll('.stage .disc')].map((disc) => {
    const { left, top, right, bottom } = disc.getBoundingClientRect();
    const looks = [disc.parentElement?.textContent, getComputedStyle(disc).fill];
    return { looks, edges: [left, top, right, bottom] };
  });
}

/** `document.fonts.ready` would also wait for the script that is held back. */
async function waitForFonts(page: Page): Promise<void> {
  await page.waitForFunction(() => [...document.fonts].every(({ status }) => status !== 'loading'));
  await page.evaluate(() => new Promise(requestAnimationFrame));
}

async function expectSteadyTakeover(page: Page, release: () => Promise<void>): Promise<void> {
  await page.locator('.stage .disc').first().waitFor();
  await waitForFonts(page);
  const before = (await page.evaluate(findDiscs, '.stage .disc')) ?? [];
  // The run starts to play at once, so read the live page's first frame.
  const [live] = await Promise.all([page.waitForFunction(findDiscs, '[data-node]'), release()]);
  const after = (await live.jsonValue()) ?? [];
  expect(before).toHaveLength(3);
  expect(before.map(({ looks }) => looks)).toEqual(after.map(({ looks }) => looks));
  const liveEdges = after.flatMap(({ edges }) => edges);
  const shifts = before
    .flatMap(({ edges }) => edges)
    .map((edge, i) => Math.abs(edge - (liveEdges[i] ?? NaN)));
  expect(Math.max(...shifts)).toBeLessThanOrEqual(MAX_SHIFT_PX);
}

const WINDOWS = [
  [1366, 625, false],
  [1280, 720, false],
  [820, 1100, true],
  [390, 664, true],
  [844, 340, true],
  [320, 568, true],
] as const;

for (const [index, [width, height, hasTouch]] of WINDOWS.entries()) {
  test.describe(`In a window of ${width}×${height}`, () => {
    test.use({ viewport: { width, height }, hasTouch });

    for (const language of shareUnlessSoak(['en', 'zh'], index, 2)) {
      test(`the servers stay in place when the live page takes over (${language})`, async ({
        page,
      }) => {
        const release = await holdScript(page);
        await page.goto(`/?lang=${language}`, { waitUntil: 'commit' });
        await expectSteadyTakeover(page, release);
      });
    }
  });
}

test('The opening cluster follows a window that changes before the scripts have loaded', async ({
  page,
}) => {
  const release = await holdScript(page);
  await page.goto('/', { waitUntil: 'commit' });
  await page.locator('.stage .disc').first().waitFor();
  await waitForFonts(page);
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(page.locator('.stage .still')).toHaveAttribute('width', '390');
  await expectSteadyTakeover(page, release);
});

/** Opens an address or reloads the page, and expects that no stage is shown until the scripts have loaded. */
async function expectNoOpeningCluster(page: Page, navigate: () => Promise<unknown>): Promise<void> {
  const release = await holdScript(page);
  await navigate();
  await expect(page.locator('.transport .play')).toBeVisible();
  await expect(page.locator('.stage')).toHaveCount(0);
  await release();
}

for (const address of ['/scenario/figure-8/', '/#scenario=figure-8', '/lesson/majority/']) {
  test(`${address} does not show the opening cluster`, ({ page }) =>
    expectNoOpeningCluster(page, () => page.goto(address, { waitUntil: 'commit' })));
}

test('A tab with a saved run does not show the opening cluster', async ({ app, page }) => {
  await app.open('/');
  await page.evaluate("raftarium.dispatch({ do: 'cluster', nodes: 5, preset: 'figure-2' })");
  await expectNoOpeningCluster(page, () => page.reload({ waitUntil: 'commit' }));
  await expect(app.nodes()).toHaveCount(5);
});

test('A tab in presenter mode does not show the opening cluster', async ({ page }) => {
  await page.evaluate(() => sessionStorage.setItem('raftarium.presenting', 'yes'));
  await expectNoOpeningCluster(page, () => page.goto('/', { waitUntil: 'commit' }));
  await expect(page.locator('html')).toHaveAttribute('data-presenting');
});
