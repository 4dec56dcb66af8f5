import type { Page } from '@playwright/test';
import { situationPattern, words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';
import { TOURS } from './support/surfaces.js';
import { findSmallTargets } from './support/target-size.js';
import { findUnreadableText } from './support/unreadable-text.js';

const LAPTOP = { viewport: { width: 1366, height: 625 } };
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

/** axe is slow, and the languages share all elements, so it runs once for each window and each language. */
const VARIANTS = [
  { device: LAPTOP, locale: 'en', runsAxe: true },
  { device: LAPTOP, locale: 'zh-CN', runsAxe: false },
  { device: PHONE, locale: 'en', runsAxe: false },
  { device: PHONE, locale: 'zh-CN', runsAxe: true },
] as const;

for (const { device, locale, runsAxe } of VARIANTS) {
  test.describe(`On ${device.viewport.width} × ${device.viewport.height}, ${locale}`, () => {
    test.use({ ...device, locale, contextOptions: { reducedMotion: 'reduce' } });

    for (const [surface, tour] of Object.entries(TOURS)) {
      test(`every ${surface} has readable text and targets of 24 px${runsAxe ? ', and passes axe' : ''}`, async ({
        app,
        page,
      }) => {
        await tour(app, async (name, selector) => {
          await app.waitForFrame();
          expect.soft(await findUnreadableText(page, selector), `text of ${name}`).toEqual([]);
          if (runsAxe)
            await expectNoAxeViolations(page, name, selector === 'body' ? undefined : selector);
          expect.soft(await findSmallTargets(page, selector), `targets of ${name}`).toEqual([]);
        });
      });
    }
  });
}

test('The document’s title and lang attribute follow the language, and language and theme survive a reload', async ({
  app,
  page,
}) => {
  await app.openPaused();
  const root = page.locator('html');
  await expect(page).toHaveTitle(words.page.title);
  await expect(root).toHaveAttribute('lang', 'en');
  const light = await backgroundColour(page);

  await app.switchLanguage('中文');
  await expect(page).toHaveTitle('Raftarium：在浏览器里看 Raft 运行');
  await expect(root).toHaveAttribute('lang', 'zh-CN');
  await expect(app.headline).toHaveText('三台服务器，还没有领导者');
  await page.locator('.to-appearance').click();
  await page.getByRole('button', { name: '深色' }).click();
  expect(await backgroundColour(page)).not.toBe(light);

  await page.reload();
  await expect(app.headline).toHaveText('三台服务器，还没有领导者');
  await expect(page).toHaveTitle('Raftarium：在浏览器里看 Raft 运行');
  await expect(root).toHaveAttribute('lang', 'zh-CN');
  expect(await backgroundColour(page)).not.toBe(light);

  await app.switchLanguage('English');
  await page.reload();
  await expect(app.headline).toHaveText(situationPattern('three-nodes'));
});

test.describe('In a dark, Chinese browser', () => {
  test.use({ locale: 'zh-CN', colorScheme: 'dark' });

  test('the page starts in the browser’s language and colours', async ({ page }) => {
    await page.goto('/');
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  });
});

function backgroundColour(page: Page): Promise<string> {
  return page.evaluate(() => getComputedStyle(document.body).backgroundColor);
}
