import type { Locator, Page } from '@playwright/test';
import { words } from '../support/words.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { expect, test } from './support/fixtures.js';

test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

async function tap(page: Page, button: Locator): Promise<void> {
  const { x, y, width, height } = await boundingBoxOf(button);
  await page.touchscreen.tap(x + width / 2, y + height / 2);
}

const commandsOfCrashedServer = (page: Page) =>
  page.evaluate<string[]>(
    "[...raftarium.world().servers.find(({ status }) => status === 'down').node.log].map(({ command }) => command)",
  );

// With the clock paused, no frame is drawn until a test lets time pass.
test.beforeEach(async ({ app, page }) => {
  await page.clock.install({ time: 0 });
  await app.openEmptyRun();
  await app.advance(1000);
  await page.clock.pauseAt(600_000);
});

test('A tapped button is drawn as pressed, and acts after that frame', async ({ app, page }) => {
  const crash = app.action('crashLeader');
  await tap(page, crash);
  await expect(crash).not.toHaveCSS('filter', 'none');
  await expect(app.action('restart')).toHaveText(words.page.actions.names.restart);
  await page.clock.runFor(20);
  await expect(app.action('restart')).toHaveText(/S\d/);
  await expect(crash).toHaveCSS('filter', 'none');
});

test('Two taps within one frame act twice, in order', async ({ app, page }) => {
  await app.commandField.fill('SET first = 1');
  await tap(page, app.sendButton);
  await tap(page, app.action('crashLeader'));
  await page.clock.runFor(20);
  await app.waitForTap();
  expect(await commandsOfCrashedServer(page)).toEqual(['SET first = 1']);
});

test('A tap acts on the moment at which it was made, while the run plays', async ({
  app,
  page,
}) => {
  await page.evaluate('raftarium.play()');
  await page.clock.runFor(100);
  const tappedAt = await page.evaluate<number>('raftarium.span()[1]');
  await tap(page, app.sendButton);
  await page.clock.runFor(20);
  await app.waitForTap();
  expect(await page.evaluate('raftarium.world().event.kind')).toBe('command');
  expect(await page.evaluate('raftarium.world().time')).toBe(Math.floor(tappedAt));
});

test('A key acts at once, and after an earlier tap', async ({ app, page }) => {
  await tap(page, app.action('crashLeader'));
  await app.action('restart').press('Enter');
  await expect(app.headline).toContainText('You restarted');
});
