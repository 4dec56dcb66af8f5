import type { FrameLocator, Page } from '@playwright/test';
import { shortPathSummaryWords } from '../../src/i18n/catalogs/short-path-summary.js';
import { words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';

test.use({ reducedMotion: 'reduce' });

const summary = shortPathSummaryWords.en;

/** Stores the step, from 1, at which the learner stopped in each lesson. */
async function stopAt(page: Page, steps: Readonly<Record<string, number>>): Promise<void> {
  // Without the steps of its questions, progress in this lesson would belong to their earlier order.
  const asked = [2, 3, 6, 7, 8];
  const progress = Object.entries(steps).map(([key, step]) => [
    key,
    { step: step - 1, began: 1, done: false, answers: {}, ...(key === 'majority' && { asked }) },
  ]);
  const text = JSON.stringify(Object.fromEntries(progress));
  await page.evaluate((stored) => localStorage.setItem('raftarium.lessons', stored), text);
}

/** Answers the open question, does the step's action if it has one, and waits for the step's end. */
async function finishStep(page: Page | FrameLocator, hasAction: boolean): Promise<void> {
  await page.locator('.answers button').first().click();
  if (hasAction) await page.locator('.lesson-controls .primary').click();
  await expect(page.locator('.lesson-card .seen')).toBeAttached();
}

test('The list continues the short path, which offers the rest of a lesson and survives a reload', async ({
  app,
  page,
}) => {
  const step = page.locator('.step-number');
  await stopAt(page, { majority: 4 });
  await app.open('/');
  await app.openDoor('lessons');
  await page.locator('.short-path-card').getByRole('button', { name: words.lesson.goOn }).click();
  await expect(step).toHaveText(words.lesson.step(4, 37));
  await expect(page).toHaveURL(/\/lesson\/30-minutes\/$/);
  await finishStep(page, true);
  await page.getByRole('button', { name: words.lesson.shortPath.restOfLesson(5) }).click();
  await expect(step).toHaveText(words.lesson.step(5, 10));
  await page.locator('.lesson-controls .primary').click();
  await page.getByRole('button', { name: words.lesson.shortPath.skipRest }).click();
  await expect(step).toHaveText(words.lesson.step(5, 37));
  await page.getByRole('button', { name: words.lesson.back, exact: true }).click();
  await expect(step).toHaveText(words.lesson.step(4, 37));
  await page.reload();
  await expect(step).toHaveText(words.lesson.step(4, 37));
  await step.click();
  await page.getByRole('button', { name: words.lesson.step(12, 37) }).click();
  await expect(step).toHaveText(words.lesson.step(12, 37));
});

test('The short path ends with its summary, which leads on', async ({ app, page }) => {
  const title = page.getByRole('heading', { name: summary.title });
  await stopAt(page, {
    majority: 5,
    'leader@2': 8,
    write: 7,
    'leader-dies@2': 8,
    'two-leaders@2': 8,
    'five-logs@2': 6,
  });
  await app.open('/lesson/30-minutes/');
  await expect(page.locator('.step-number')).toHaveText(words.lesson.step(37, 37));
  await finishStep(page, false);
  await page.getByRole('button', { name: words.lesson.next }).click();
  await expect(title).toBeVisible();
  await expectNoAxeViolations(page, 'the summary', '.sheet');
  await page.reload();
  await page.getByRole('button', { name: summary.course }).click();
  await page.getByRole('button', { name: words.lesson.shortPath.toSummary }).click();
  await page.getByRole('button', { name: summary.test }).click();
  await expect(page.locator('.step-number')).toHaveText(words.lesson.step(1, 14));
  await app.open('/lesson/30-minutes/');
  await page.getByRole('button', { name: summary.freePlay }).click();
  await expect(app.actions).toBeVisible();
  await expect(page.locator('.lesson-card')).toHaveCount(0);
});

test('The short path has a preview, and crosses from lesson to lesson in a frame', async ({
  app,
  page,
  request,
}) => {
  const html = await (await request.get('/lesson/30-minutes/')).text();
  expect(html).toContain(`og:title" content="${words.lesson.shortPath.title}`);
  await stopAt(page, { majority: 4 });
  await app.open('/');
  await page.setContent('<iframe src="/lesson/30-minutes/" width="700" height="600"></iframe>');
  const frame = page.frameLocator('iframe');
  await finishStep(frame, true);
  await frame.getByRole('button', { name: words.lesson.next }).click();
  await expect(frame.locator('.step-number')).toHaveText(words.lesson.step(5, 37));
});
