import { boundingBoxOf } from './support/bounding-box.js';
import { findSmallTargets } from './support/target-size.js';
import { expect, test } from './support/fixtures.js';

for (const device of [
  { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true },
  { viewport: { width: 1366, height: 625 } },
]) {
  test.describe(`On ${device.viewport.width} × ${device.viewport.height}`, () => {
    test.use(device);

    test('every click target of a lesson is at least 24 px, before and after an answer', async ({
      app,
      page,
    }) => {
      await app.open('/lesson/leader/');
      const card = page.locator('.lesson-card');
      await card.locator('.answers').waitFor();
      const found = [...(await findSmallTargets(page))];
      await page.keyboard.press('1');
      await card.locator('.answer-feedback').waitFor();
      found.push(...(await findSmallTargets(page)));
      expect(found).toEqual([]);
    });
  });
}

test.describe('On a touch screen', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('tapping a link between two servers offers to cut it', async ({ app, page }) => {
    await app.openEmptyRun();
    const link = page.locator('.pressable-link').nth(1);
    const { x, y, width, height } = await boundingBoxOf(link.locator('.reach'));
    await page.touchscreen.tap(x + width / 2, y + height / 2);
    await app.selectionAction('cut').tap();
    expect(await page.evaluate('raftarium.world().cuts')).toEqual(['S1>S3', 'S3>S1']);
  });
});
