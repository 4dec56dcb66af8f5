import type { Page } from '@playwright/test';
import { factPattern, words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

const messagePositions = (page: Page) =>
  page
    .locator('[role="button"].message > .anchor')
    .evaluateAll((anchors) => anchors.map((anchor) => anchor.getAttribute('points')).join());

test('A step is animated unless the user skips the animation or prefers reduced motion', async ({
  app,
  page,
}) => {
  async function goToFirstTimeout(): Promise<void> {
    await app.seek(0);
    await app.step();
    await page.clock.runFor(100);
    await expect(app.messages()).toHaveCount(2);
  }
  await page.clock.install({ time: 0 });
  await app.openPaused();
  await page.clock.pauseAt(600_000);

  await test.step('In a round, the diagrams show each arrival, and the headline waits', async () => {
    await goToFirstTimeout();
    await page.keyboard.press('ArrowRight');
    await page.clock.runFor(900);
    await expect(app.node('S2')).toContainText('term 1');
    await expect(app.node('S1')).toContainText('term 0');
    await expect(app.headline).toHaveText(factPattern('starts-election'));
  });

  await test.step('With reduced motion, a step shows its result at once', async () => {
    await goToFirstTimeout();
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.keyboard.press('ArrowRight');
    await expect(app.headline).toContainText('vote for');
  });

  await test.step('A step of one event moves the messages for half a second, and then shows its result', async () => {
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await app.speedButton.click();
    await page.getByRole('radio', { name: words.page.playback.stepSizes.event }).check();
    await page.keyboard.press('Escape');
    await goToFirstTimeout();
    const positions = new Set([await messagePositions(page)]);
    await page.keyboard.press('ArrowRight');
    for (let frame = 0; frame < 4; frame++) {
      await page.clock.runFor(100);
      positions.add(await messagePositions(page));
    }
    expect(positions.size).toBe(5);
    await expect(app.headline).toHaveText(factPattern('starts-election'));
    await page.clock.runFor(150);
    await expect(app.headline).toContainText('votes for');
  });

  await test.step('A key or a click finishes the animation, so fast presses lose no step', async () => {
    await goToFirstTimeout();
    for (let press = 0; press < 3; press++) await page.keyboard.press('ArrowRight');
    await expect(app.headline).toContainText('votes for');
    await page.mouse.click(2, 300);
    await expect(app.headline).toHaveText(factPattern('wins'));
  });
});
