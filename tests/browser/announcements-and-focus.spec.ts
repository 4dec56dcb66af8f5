import { enAnnouncements } from '../../src/i18n/en/announcements.js';
import { factPattern, words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

test('A screen reader hears each lesson step, its answers and the feedback, each of them once', async ({
  page,
}) => {
  await page.goto('/lesson/write/');
  const card = page.locator('.lesson-card');
  const liveRegion = page.getByRole('status').first();
  const step = await card.locator('.step p').innerText();
  await expect(liveRegion).toHaveText(step);
  await card.locator('.primary').press('Enter');
  await expect(liveRegion).toContainText(await card.locator('.seen').innerText());
  await expect(liveRegion).not.toContainText(step);
  await card.locator('.primary').press('Enter');
  const question = await card.locator('.ask').innerText();
  await expect(liveRegion).toContainText(question);
  await expect(liveRegion).toContainText(/ 1: .* 2: /);
  await page.keyboard.press('1');
  await expect(liveRegion).toContainText(await card.locator('.told p').first().innerText());
  await expect(liveRegion).not.toContainText(question);
});

test('A step is announced even when the headline is hidden', async ({ app, page }) => {
  for (const address of ['/lesson/one-two/', '/scenario/replication/?parts=stage,log&play=no']) {
    await app.open(address);
    await app.step();
    await expect(page.getByRole('status').first()).toHaveText(/\p{L}/u);
  }
});

test('The focus moves from a delivered message to its node, and stays on a button that turns from Freeze into Thaw', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await app.stepUntil('headline', factPattern('starts-election'));
  await page.keyboard.press('Tab');
  await app.messages().first().focus();
  await app.stepUntil('headline', factPattern('votes-for'));
  await expect(page.locator('[data-node]:focus')).toHaveCount(1);
  await page.keyboard.press('2');
  const { names } = words.page.actions;
  await app.actions.getByRole('button', { name: names.freeze }).press('Enter');
  await expect(app.actions.getByRole('button', { name: names.thaw })).toBeFocused();
});

test('Opening a scenario or lesson from a list announces it and focuses its next control', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  const liveRegion = page.getByRole('status').first();
  await app.commandField.press('Escape');
  await expect(page.locator('.acts:focus-within')).toBeVisible();
  const { title } = words.scenarios.descriptions['split-vote'];
  await page.locator('.to-scenarios').press('Enter');
  const entry = app.sheet().getByRole('button', { name: new RegExp(`^${title}`) });
  await entry.waitFor();
  // These letters are shortcuts elsewhere, and the space would press the entry.
  await page.keyboard.type(title.slice(0, 7));
  await expect(entry).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(liveRegion).toContainText(title);
  await expect(liveRegion).toContainText(enAnnouncements.paused);
  await expect(app.playButton).toBeFocused();
  await page.keyboard.press('1');
  await page.keyboard.press('k');
  await page.keyboard.press('Escape');
  await expect(liveRegion).toContainText(enAnnouncements.back);
  await page.locator('.to-lessons').press('Enter');
  await app.sheet().locator('.next').press('Enter');
  await expect(page.locator('.lesson-card .primary')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(liveRegion).toContainText(words.lesson.did(''));
});
