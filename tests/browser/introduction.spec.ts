import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { lessonTitle, words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';

test.use({ reducedMotion: 'reduce' });

const ADDRESS = '/lesson/30-minutes/';

interface LessonFile {
  readonly steps: readonly unknown[];
  readonly next: readonly LessonFile[];
  readonly ending: { readonly links: readonly { readonly say: { readonly en: string } }[] };
}

const file = JSON.parse(
  readFileSync('src/teaching/scenarios/lessons/30-minutes.json', 'utf8'),
) as LessonFile;

async function storeFinishedIntroduction(page: Page): Promise<void> {
  const step = [file, ...file.next].flatMap(({ steps }) => steps).length;
  const text = JSON.stringify({ '30-minutes': { step, began: 1, done: true, answers: {} } });
  await page.evaluate((stored) => localStorage.setItem('raftarium.lessons', stored), text);
}

test('The ending of the introduction leads to lesson 7, and so does the home page', async ({
  app,
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name });
  await storeFinishedIntroduction(page);
  await app.open(ADDRESS);
  await expect(page.getByText(words.lesson.submit.title)).toBeInViewport();
  await expectNoAxeViolations(page, 'the ending', '.lesson-card');
  const card = page.locator('.lesson-card');
  await button(words.lesson.introduction.toNext).click();
  await expect(card).toHaveAccessibleName(lessonTitle('five-logs'));
  await app.openDoor('lessons');
  await button(words.lesson.introduction.toResult).click();
  for (const { say } of file.ending.links) {
    await button(say.en).click();
    await expect(page.locator('.lesson-ending')).toHaveCount(0);
    await app.open(ADDRESS);
  }
  await button(words.lesson.ending.freePlay).click();
  await expect(app.actions).toBeVisible();
  await app.open('/');
  await expect(app.actions).toBeVisible();
  await button(words.lesson.introduction.continueWith(7)).click();
  await expect(card).toHaveAccessibleName(lessonTitle('five-logs'));
});

test('A reloaded tab of the earlier introduction opens the new one, which links to the earlier place', async ({
  app,
  page,
}) => {
  await app.open(ADDRESS);
  const origin = new URL(page.url()).origin;
  const sample = readFileSync('tests/compat/stored-7dbfef9b/path-middle.json', 'utf8');
  // This runs after the page that is left has saved its own tab.
  await page.addInitScript(
    (text) => {
      const stored = JSON.parse(text) as Record<string, Record<string, string>>;
      Object.assign(localStorage, stored['localStorage']);
      Object.assign(sessionStorage, stored['sessionStorage']);
    },
    sample.replaceAll(/https?:\/\/[^/]+(?=\/lesson\/)/g, origin),
  );
  await page.reload();
  const card = page.locator('.lesson-card');
  await expect(card).toHaveAccessibleName(lessonTitle('30-minutes'));
  await page.getByRole('button', { name: words.lesson.introduction.place(4) }).click();
  await expect(card).toHaveAccessibleName(lessonTitle('write'));
  await expect(page.locator('.step-number')).toHaveText(words.lesson.step(4, 8));
});

test('The introduction has a preview, and opens in a frame', async ({ app, page, request }) => {
  const html = await (await request.get(ADDRESS)).text();
  expect(html).toContain(`og:title" content="${lessonTitle('30-minutes')}`);
  await app.open('/');
  await page.setContent(`<iframe src="${ADDRESS}" width="700" height="600"></iframe>`);
  const card = page.frameLocator('iframe').locator('.lesson-card');
  await expect(card).toHaveAccessibleName(lessonTitle('30-minutes'));
});
