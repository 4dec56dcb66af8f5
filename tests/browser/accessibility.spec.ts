import type { Page } from '@playwright/test';
import { sampleSize } from '../support/sample-size.js';
import { situationPattern, words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';
import { TOURS } from './support/surfaces.js';
import { findSmallTargets } from './support/target-size.js';
import { findUnreadableText } from './support/unreadable-text.js';

const LAPTOP = { viewport: { width: 1366, height: 625 } };
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

/** The first two cover both windows and both languages. English is on the phone, because its words need more room. */
const VARIANTS = [
  { device: PHONE, locale: 'en' },
  { device: LAPTOP, locale: 'zh-CN' },
  { device: PHONE, locale: 'zh-CN' },
  { device: LAPTOP, locale: 'en' },
] as const;

for (const { device, locale } of VARIANTS.slice(0, sampleSize(2, VARIANTS.length))) {
  test.describe(`On ${device.viewport.width} × ${device.viewport.height}, ${locale}`, () => {
    test.use({ ...device, locale, contextOptions: { reducedMotion: 'reduce' } });

    for (const [surface, tour] of Object.entries(TOURS)) {
      test(`every ${surface} has readable text and targets of 24 px, and passes axe`, async ({
        app,
        page,
      }) => {
        await tour(app, async (name, selector) => {
          await app.waitForFrame();
          expect.soft(await findUnreadableText(page, selector), `text of ${name}`).toEqual([]);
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
