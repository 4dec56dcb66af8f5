import type { Page } from '@playwright/test';
import { words } from '../support/words.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { expect, test } from './support/fixtures.js';

const SCREENS = [
  { name: 'in presenter mode', width: 1280, height: 720, presents: true },
  { name: 'on a small phone', width: 320, height: 620, presents: false },
];

const START = `raftarium.dispatch({ do: 'cluster', nodes: 5, preset: 'figure-2' });
  raftarium.dispatch({ do: 'time-out', node: 'S4' })`;
const CUT_OFF_LEADER = `raftarium.dispatch({ do: 'isolate', node: 'S4' });
  raftarium.dispatch({ do: 'request', to: 'S4', command: 'SET lost = 1' })`;

const measure = async (page: Page) => ({
  size: await page.locator('.headline > p').evaluate((text) => getComputedStyle(text).fontSize),
  rows: Object.values(await boundingBoxOf(page.locator('.log-rows'))).map(Math.round),
});

test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const { name, presents, ...viewport } of SCREENS)
  test(`A long explanation keeps its size and continues under Why? ${name}`, async ({
    app,
    page,
  }) => {
    await page.setViewportSize(viewport);
    await app.openEmptyRun();
    await page.evaluate(START);
    await app.advance(100);
    await page.locator('.tab-replication').dispatchEvent('click');
    if (presents) await page.keyboard.press('p');
    await page.evaluate("raftarium.dispatch({ do: 'request', to: 'S4', command: 'SET x = 1' })");
    await expect(page.locator('.strip')).toBeVisible();
    await app.waitForFrame();
    const before = await measure(page);
    await app.advance(150);
    await page.evaluate(CUT_OFF_LEADER);
    await app.advance(1500);
    await expect(page.locator('.strip')).toHaveCount(0);
    await expect.poll(() => measure(page)).toEqual(before);

    const last = 'can commit new writes.';
    await expect(page.locator('.headline > p')).toContainText(last);
    await page.getByRole('button', { name: words.page.headline.ask }).click();
    const moved = page.locator('.moved-sentences');
    await expect(moved).toContainText(last);
    await expect(moved.locator('p')).toBeInViewport({ ratio: 1 });
    await expect(moved.locator('p')).toHaveCSS('font-size', before.size);
    await moved.getByRole('button', { name: words.page.headline.showCauses }).click();
    await expect(page.locator('.causes-panel')).toBeVisible();
    await expect(moved).toBeHidden();
  });
