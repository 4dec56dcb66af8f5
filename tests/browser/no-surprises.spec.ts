/* The page does not move under the pointer, and it does not stay paused unnoticed. */
import { words } from '../support/words.js';
import { boundingBoxOf } from './support/bounding-box.js';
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
});

test('Impatient clicks do not open the lesson whose button appears under them', async ({
  app,
  page,
}) => {
  await app.open('/');
  await app.pauseButton.click();
  const offer = page.getByRole('button', { name: words.page.greeting.startLesson });
  await offer.waitFor();
  const { x, y, width, height } = await boundingBoxOf(offer);
  const input = await page.context().newCDPSession(page);
  const start = Date.now() / 1000;
  /** Gives the click its own time, so that a slow machine does not spread the clicks. */
  async function clickAt(seconds: number): Promise<void> {
    const click = { x: x + width / 2, y: y + height / 2, button: 'left', clickCount: 1 } as const;
    for (const type of ['mousePressed', 'mouseReleased'] as const)
      await input.send('Input.dispatchMouseEvent', { ...click, type, timestamp: start + seconds });
  }
  await offer.evaluate((button) => {
    button.addEventListener('click', () => (document.body.id = 'pressed'));
    button.setAttribute('inert', '');
  });
  await clickAt(0);
  await page.locator('[inert][data-opens-lesson]').evaluate((one) => one.removeAttribute('inert'));
  for (const seconds of [0.6, 1.2, 1.8]) await clickAt(seconds);
  await expect(page.locator('#pressed')).toHaveCount(0);
  await clickAt(3);
  await expect(page.locator('.lesson-card')).toBeVisible();
});

test('Send takes a suggestion only once it could be seen', async ({ app, page }) => {
  await app.openPaused();
  await app.advance(400);
  const input = await page.context().newCDPSession(page);
  const start = Date.now() / 1000;
  const { x, y } = await boundingBoxOf(app.sendButton);
  await app.commandField.fill('SET y = 2');
  // Three impatient clicks, two writes in a row, and a double click.
  for (const seconds of [0, 0.15, 0.6, 1.2, 1.5, 3, 3.15]) {
    const click = { x: x + 9, y: y + 9, button: 'left', clickCount: 1 } as const;
    for (const type of ['mousePressed', 'mouseReleased'] as const)
      await input.send('Input.dispatchMouseEvent', { ...click, type, timestamp: start + seconds });
  }
  await app.waitForTap();
  await app.advance(200);
  await expect(app.entries('S1')).toHaveCount(4);
});

test('A second Enter does not send the next suggestion', async ({ app, page }) => {
  await page.clock.install();
  await app.openPaused();
  await app.advance(400);
  await app.commandField.fill('SET y = 2');
  await page.clock.pauseAt(Date.now() + 3_600_000);
  for (const key of ['Enter', 'Enter']) await page.keyboard.press(key);
  await page.clock.resume();
  await app.advance(200);
  await expect(app.entries('S1')).toHaveCount(1);
});

test('A paused run says so under a title that asks what will happen', async ({ app }) => {
  await app.openPaused();
  await app.advance(400);
  const tag = app.headlineRegion.getByText(words.page.playback.paused, { exact: true });
  await expect(tag).toBeHidden();
  await app.action('crashLeader').click();
  await expect(app.headline).toHaveText(/\?$/);
  await expect(tag).toBeVisible();
  await app.playButton.click();
  await expect(tag).toBeHidden();
});

test('With two leaders, a phone shows the whole typed request', async ({ app, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await app.openPaused();
  await app.advance(400);
  await page.evaluate(`raftarium.dispatch({ do: 'partition', groups: [['S3']] })`);
  await app.advance(600);
  await expect(app.actions.getByRole('combobox')).toBeVisible();
  await app.commandField.fill('SET name = bob');
  const hiddenWidth = () => app.commandField.evaluate((one) => one.scrollWidth - one.clientWidth);
  await expect.poll(hiddenWidth).toBe(0);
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
