/* The page does not move under the pointer, and it does not stay paused unnoticed. */
import { words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

test('The user’s tab returns when they click beside the selected server', async ({ app, page }) => {
  await app.openPaused();
  await app.advance(300);
  const tab = (name: 'story' | 'inspect') => page.getByRole('tab', { name: words.page.tabs[name] });
  await app.node('S1').click();
  await expect(tab('inspect')).toHaveAttribute('aria-selected', 'true');
  // The menu loads later, so wait until it has its place. The middle of the ring stays empty.
  await expect(app.selectionMenu()).toBeVisible();
  await app.cluster.click();
  await expect(app.selectionMenu()).toBeHidden();
  await expect(tab('story')).toHaveAttribute('aria-selected', 'true');
});

test('A double click does not press the button that replaces the first one', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 800 });
  await app.open('/');
  await app.openSetup();
  await app.sheet().locator('.primary').dblclick({ delay: 60 });
  await expect(app.sheet()).toHaveCount(0);
  const offer = app.headlineRegion.getByRole('button').last();
  await offer.evaluate((button) => button.addEventListener('click', () => (button.id = 'pressed')));
  // The offer is at the same place only in some windows, so repeat the second click on it.
  await offer.hover();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await expect(page.locator('#pressed')).toHaveCount(0);
  await expect(app.nodes()).toHaveCount(3);

  await test.step('Both clicks count on a button that stays', async () => {
    await app.pauseButton.click();
    await app.advance(400);
    await app.sendButton.dblclick({ delay: 60 });
    await app.advance(200);
    await expect(app.entries('S1')).toHaveCount(2);
  });
});

test('The run plays again after Share, each sheet, and an action that follows a drag', async ({
  app,
  page,
}) => {
  await app.openPaused();
  await app.advance(300);
  await app.playButton.click();
  await app.openShare('picture');
  await expect(app.playButton).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(app.pauseButton).toBeVisible();
  for (const door of ['lessons', 'scenarios', 'break-it', 'setup', 'help'] as const) {
    await app.openDoor(door);
    await page.getByRole('button', { name: words.page.top.exit }).click();
    await expect(app.pauseButton, door).toBeVisible();
  }
  await page.locator('.timeline').click({ position: { x: 30, y: 12 } });
  await expect(app.playButton).toBeVisible();
  await app.partition('S1');
  await expect(app.pauseButton).toBeVisible();
});

test('A challenge says that an action waits for Play', async ({ app, page }) => {
  await app.open('/scenario/lost-write/');
  const note = page.getByText(words.page.playback.awaitsPlay);
  await app.sendButton.click();
  await expect(note).toBeVisible();
  await app.playButton.click();
  await expect(note).toBeHidden();
});

test('Rules shows the procedure that its heading names, while the run plays', async ({
  app,
  page,
}) => {
  await app.openPaused();
  await app.advance(300);
  await app.openTab('rules');
  await page.clock.install();
  await app.playButton.click();
  const headings = new Set<string>();
  for (let look = 0; look < 30; look++) {
    await page.clock.runFor(200);
    const [heading, isInView] = await page.locator('.code').evaluate((code) => {
      const now = code.querySelector('.code-now')!;
      const top = code.querySelector('.ran li:has(mark)')?.getBoundingClientRect().top;
      const { bottom } = code.closest('.panel')!.getBoundingClientRect();
      const isShown =
        top === undefined || (now.getBoundingClientRect().bottom - 1 <= top && top < bottom);
      return [now.textContent, isShown] as const;
    });
    expect(isInView, heading).toBe(true);
    headings.add(heading);
  }
  expect(headings.size).toBeGreaterThan(2);
});

test('The top bar does not count the hidden run’s servers over a comparison', async ({
  app,
  page,
}) => {
  await app.open('/#comparison=pre-vote');
  await expect(page.locator('.comparison')).toBeVisible();
  await expect(page.locator('.bar')).not.toContainText(words.page.top.nodes(3));
});
