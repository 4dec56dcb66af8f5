import { enHints } from '../../src/i18n/en/hints.js';
import { caption, words } from '../support/words.js';
import { expect, test } from './support/test.js';

test('A screen reader hears each lesson step, its answers and the feedback, each of them once', async ({
  page,
}) => {
  await page.goto('/lesson/write/');
  const card = page.locator('.lesson-card');
  const told = page.getByRole('status').first();
  const step = await card.locator('.step p').innerText();
  await expect(told).toHaveText(step);
  await card.locator('.primary').press('Enter');
  await expect(told).toContainText(await card.locator('.seen').innerText());
  await expect(told).not.toContainText(step);
  await card.locator('.primary').press('Enter');
  const question = await card.locator('.ask').innerText();
  await expect(told).toContainText(question);
  await expect(told).toContainText(/ 1: .* 2: /);
  await page.keyboard.press('1');
  await expect(told).toContainText(await card.locator('.told p').first().innerText());
  await expect(told).not.toContainText(question);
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
  await app.openQuietRun();
  await app.stepUntil('headline', caption('starts-election'));
  await page.keyboard.press('Tab');
  await app.messages().first().focus();
  await app.stepUntil('headline', caption('votes-for'));
  await expect(page.locator('[data-node]:focus')).toHaveCount(1);
  await page.keyboard.press('2');
  const { names } = words.page.acts;
  await app.acts.getByRole('button', { name: names.freeze }).press('Enter');
  await expect(app.acts.getByRole('button', { name: names.thaw })).toBeFocused();
});

test('Opening a scenario or lesson from a list announces it and focuses its next control', async ({
  app,
  page,
}) => {
  await app.openQuietRun();
  const told = page.getByRole('status').first();
  await app.command.press('Escape');
  await expect(page.locator('.acts:focus-within')).toBeVisible();
  const { title } = words.scenarios.stories['split-vote'];
  await page.locator('.to-scenarios').press('Enter');
  const entry = app.sheet().getByRole('button', { name: new RegExp(`^${title}`) });
  await entry.waitFor();
  // These letters are shortcuts elsewhere, and the space would press the entry.
  await page.keyboard.type(title.slice(0, 7));
  await expect(entry).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(told).toContainText(title);
  await expect(told).toContainText(enHints.paused);
  await expect(app.playButton).toBeFocused();
  await page.keyboard.press('1');
  await page.keyboard.press('k');
  await page.keyboard.press('Escape');
  await expect(told).toContainText(enHints.back);
  await page.locator('.to-lessons').press('Enter');
  await app.sheet().locator('.next').press('Enter');
  await expect(page.locator('.lesson-card .primary')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(told).toContainText(words.lesson.did(''));
});
