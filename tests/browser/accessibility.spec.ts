import type { Page } from '@playwright/test';
import { situationPattern, words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';
import type { RaftariumPage } from './support/raftarium-page.js';

/**
 * A laptop and a phone, each in one language because the languages share all elements. axe checks each in both themes.
 */
const VARIANTS = [
  { viewport: { width: 1366, height: 625 }, locale: 'en' },
  { viewport: { width: 390, height: 664 }, locale: 'zh-CN' },
] as const;

for (const { viewport, locale } of VARIANTS) {
  test.describe(`On ${viewport.width} × ${viewport.height}, ${locale}`, () => {
    test.use({ viewport, locale, contextOptions: { reducedMotion: 'reduce' } });

    test('passes axe during an election, after a crash, and in every tab and sheet', async ({
      app,
      page,
    }) => {
      // Keeps the run paused until the election.
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await app.open();
      await stepUntilShown(app, 'candidate');
      await expectNoAxeViolations(page, 'mid-election');
      await stepUntilShown(app, 'committed');
      await page.keyboard.press('1');
      await page.keyboard.press('k');
      await stepUntilShown(app, 'down');
      await page.keyboard.press('i');
      await expectNoAxeViolations(page, 'replicated, one node killed');
      for (const tab of await page.getByRole('tab').all()) {
        await tab.click();
        await expectNoAxeViolations(page, `the tab ${await tab.innerText()}`, '.panel, .log');
      }
      for (const sheet of ['run', 'scenarios', 'lessons', 'act', 'time', 'menu'] as const) {
        if (sheet === 'run') await app.openSetup();
        else await page.locator(`.to-${sheet}:visible`).first().click();
        await page.locator('.sheet h2').waitFor();
        for (const more of await page.locator('.sheet summary').all()) await more.click();
        await expectNoAxeViolations(page, `the sheet ${sheet}`, '.sheet');
      }
      await page.locator('.sheet').getByRole('button').first().press('Escape');
      await page.keyboard.press('?');
      await page.getByRole('dialog').waitFor();
      await expectNoAxeViolations(page, 'help', 'dialog');
    });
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
  await expect(app.headline).toHaveText('三个节点，还没有领导者');
  await page.locator('.to-menu:visible').click();
  await page.getByRole('button', { name: '深色' }).click();
  expect(await backgroundColour(page)).not.toBe(light);

  await page.reload();
  await expect(app.headline).toHaveText('三个节点，还没有领导者');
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

/** Steps to a situation that can be recognized in every language. */
async function stepUntilShown(
  app: RaftariumPage,
  situation: 'candidate' | 'leader' | 'committed' | 'down',
): Promise<void> {
  const target = {
    candidate: '.node.candidate',
    leader: '.node.leader',
    committed: '.log-row .cell.committed',
    down: '.node.down',
  }[situation];
  await app.page.evaluate(async (selector) => {
    for (let steps = 0; steps < 400 && document.querySelector(selector) === null; steps++) {
      document.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight' }));
      await new Promise((done) => {
        setTimeout(done);
      });
    }
  }, target);
  await expect(app.page.locator(target).first()).toBeAttached();
}

function backgroundColour(page: Page): Promise<string> {
  return page.evaluate(() => getComputedStyle(document.body).backgroundColor);
}
