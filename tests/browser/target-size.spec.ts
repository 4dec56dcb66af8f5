import { words } from '../support/words.js';
import { findSmallTargets } from './support/target-size.js';
import { expect, test } from './support/fixtures.js';

const SHEETS = ['run', 'scenarios', 'lessons', 'act', 'time', 'menu'] as const;

for (const device of [
  { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true },
  { viewport: { width: 1366, height: 625 } },
]) {
  test.describe(`On ${device.viewport.width} × ${device.viewport.height}`, () => {
    test.use(device);

    test('every click target is at least 24 px in each direction, in every tab, sheet and dialog', async ({
      app,
      page,
    }) => {
      const found: string[] = [];
      const collectSmallTargets = async (where: string, within?: string) => {
        for (const target of await findSmallTargets(page, within))
          found.push(`${where}: ${target}`);
      };
      await app.openPaused();
      await collectSmallTargets('the start');
      await app.advance(400);
      await app.waitForFrame();
      await collectSmallTargets('a run');
      await page.keyboard.press('i');
      for (const tab of await page.getByRole('tab').all()) {
        await tab.click();
        await collectSmallTargets(`the tab ${await tab.innerText()}`, '.panel');
      }
      for (const sheet of SHEETS) {
        if (sheet === 'run') await app.openSetup();
        else await page.locator(`.to-${sheet}:visible`).first().click();
        await app.sheet().locator('h2').first().waitFor();
        for (const more of await app.sheet().locator('summary').all()) await more.click();
        await collectSmallTargets(`the sheet ${sheet}`, '.sheet');
      }
      await page.keyboard.press('Escape');
      await page.keyboard.press('?');
      await app.help.waitFor();
      await collectSmallTargets('help', 'dialog');
      await page.keyboard.press('Escape');
      await page.keyboard.press('p');
      await collectSmallTargets('presenter mode');
      await page.keyboard.press('v');
      await page.locator('.space-time').waitFor();
      await collectSmallTargets('space-time');
      expect(found).toEqual([]);
    });

    test('every click target of a lesson is at least 24 px, before and after an answer', async ({
      app,
      page,
    }) => {
      await app.open('/lesson/leader/');
      const card = page.locator('.lesson-card');
      await card.locator('.answers').waitFor();
      const found = [...(await findSmallTargets(page))];
      await page.keyboard.press('1');
      await card.locator('.told').waitFor();
      found.push(...(await findSmallTargets(page)));
      expect(found).toEqual([]);
    });
  });
}

test.describe('On a touch screen', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('tapping two nodes with the cut tool cuts the link between them', async ({ app, page }) => {
    await app.openEmptyRun();
    await page.locator('.to-act:visible').tap();
    await app.sheet().getByRole('button', { name: words.faults.breakIt.cut }).tap();
    await app.node('S1').tap();
    await app.node('S3').tap();
    expect(await page.evaluate('raftarium.world().cuts')).toEqual(['S1>S3', 'S3>S1']);
  });
});
