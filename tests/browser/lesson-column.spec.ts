import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { words } from '../support/words.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { hideDrawings } from './support/cut-off-parts.js';
import { expect, test } from './support/fixtures.js';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const server = (page: Page, id: string) => page.locator(`.stage [data-node="${id}"] .disc`);

async function advanceUntil(page: Page, selector: string) {
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(page.locator(selector)).toBeVisible({ timeout: 1 });
  }).toPass({ intervals: [30] });
}

for (const [width, height, query] of [
  [1366, 625, ''],
  [1280, 720, '?present=yes'],
  [820, 1100, ''],
  [390, 664, ''],
  [844, 340, ''],
] as const)
  test(`A step reads from top to bottom beside a picture that stays in place, at ${width} × ${height}`, async ({
    app,
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await app.open(`/lesson/leader/${query}`);
    const boxesOf = (selectors: string[]) =>
      Promise.all(selectors.map((selector) => boundingBoxOf(page.locator(selector))));
    await expect(page.locator('.answers')).toBeInViewport({ ratio: 0.99 });
    // On a phone, the text scrolls to the feedback.
    const fixed = ['.stage', '.step-playback >> nth=0', ...(width > 1300 ? ['.question'] : [])];
    const before = await boxesOf(fixed);
    await page.locator('.answers button').first().click();
    // Let the step play to its end. On a slow machine, Skip could turn into Next step just before a click.
    await page.locator('.seen').waitFor();
    await expect(page.locator('.question')).toBeInViewport({ ratio: 0.99 });
    await expect(page.locator('.answer-list')).toHaveCount(0);
    await expect(page.locator('.seen')).toBeInViewport();
    await expect(page.locator('.answer-feedback .wrong')).toBeInViewport({ ratio: 0.99 });
    expect(await boxesOf(fixed)).toEqual(before);
    const parts = await boxesOf([
      '.premise',
      '.question',
      '.chosen-answer',
      '.answer-feedback',
      '.seen',
    ]);
    expect(new Set(parts.map(({ x }) => x)).size).toBe(1);
    expect(parts).toEqual(parts.toSorted((a, b) => a.y - b.y));
    const forward = await boundingBoxOf(page.locator('.forward'));
    const seen = await boundingBoxOf(page.locator('.seen'));
    // The way forward is under the text on a laptop or a projector, and otherwise under the thumb.
    if (width > 1000) expect(forward.y - seen.y - seen.height).toBeLessThan(24);
    else expect(height - forward.y - forward.height).toBeLessThan(24);
  });

/** Goes through the open lesson with the first answer of each question, and lists the steps whose text must scroll. */
const listScrollingSteps = (page: Page) =>
  page.evaluate(async () => {
    await document.fonts.ready;
    const scrolling = new Set<number>();
    for (;;) {
      const { scrollHeight, clientHeight } = document.querySelector('.lesson-text')!;
      const step = /\d+/.exec(document.querySelector('.step-number')!.textContent);
      if (scrollHeight > clientHeight) scrolling.add(Number(step));
      if (document.querySelector('.lesson-summary') !== null) return [...scrolling];
      const key = document.querySelector('.answers') === null ? 'PageDown' : '1';
      document.dispatchEvent(new KeyboardEvent('keydown', { key }));
      // React renders in a microtask.
      await Promise.resolve();
    }
  });

// Each lesson has some of the longest steps that fit its window. The numbers are the steps that are too long for it.
for (const [width, height, lesson, language, tooLong] of [
  [1366, 625, 'two-leaders', 'en', []],
  [1366, 625, 'leases', 'zh', []],
  // Its last step is the ending, with a list of missed questions.
  [700, 500, 'five-logs', 'en', [9]],
  [390, 664, 'write', 'zh', [2, 3, 4, 8]],
  [844, 340, 'leader', 'zh', [1, 2, 3, 5, 6, 8, 9, 10, 12]],
] as const)
  test.describe(`At ${width} × ${height}`, () => {
    test.use({ viewport: { width, height }, hasTouch: height < 400 || width < 400 });

    test(`the steps of ${lesson} need no scrolling (${language})`, async ({ app, page }) => {
      await app.open(`/lesson/${lesson}/?lang=${language}`);
      await page.locator('.step').waitFor();
      await hideDrawings(page);
      const scrolling = await listScrollingSteps(page);
      expect(scrolling.filter((step) => !new Set<number>(tooLong).has(step))).toEqual([]);
    });
  });

test('A lesson with chapters names them, and a chapter’s last button leads to the next', async ({
  app,
  page,
}) => {
  await app.open('/lesson/30-minutes/');
  const [place, minutes] = [page.locator('.step-number'), page.locator('.minutes-left')];
  const chapters = page.locator('.chapter-list > li > button');
  const minutesLeft = async () => Number.parseInt(await minutes.innerText(), 10);
  const minutesAtStart = await minutesLeft();
  await place.click();
  await expect(page.locator('.chapter-bar > span')).toHaveCount(8);
  await expect(chapters).toHaveCount(8);
  const names = await chapters.allInnerTexts();
  await chapters.nth(3).click();
  await expect(place).toContainText(names[3]!);
  expect(await minutesLeft()).toBeLessThan(minutesAtStart);
  await button(page, words.lesson.back).click();
  await expect(place).toContainText(names[2]!);
  await advanceUntil(page, '.forward.primary');
  await expect(page.locator('.forward')).toHaveText(/\?\s*$/);
  await page.keyboard.press('Enter');
  await expect(place).toContainText(names[3]!);
});

test('A press on a server answers, and the step can then be paused and replayed', async ({
  app,
  page,
}) => {
  await app.open('/lesson/leader/?speed=1/200');
  await expect(page.locator('.answers')).toBeVisible();
  await expect(page.locator('.lesson-controls button:not([aria-disabled="true"])')).toHaveCount(0);
  await expect(app.pauseButton).toHaveCount(0);
  const replayBox = await boundingBoxOf(button(page, words.lesson.replay));
  await server(page, 'S2').click({ force: true });
  await expect(page.locator('.answer-feedback')).toContainText(words.lesson.verdicts.right);
  await app.pauseButton.click();
  await app.playButton.click();
  expect(await boundingBoxOf(button(page, words.lesson.replay))).toEqual(replayBox);
  await button(page, words.lesson.skip).click();
  await expect(page.locator('.node.candidate')).toHaveCount(1);
  await expect(app.pauseButton).toHaveCount(0);
  await button(page, words.lesson.replay).click();
  await expect(page.locator('.node.candidate')).toHaveCount(0);
  await expect(page.locator('.answer-feedback')).toContainText(words.lesson.verdicts.right);
});

test('Crashing a server or cutting a link in the picture performs the step', async ({
  app,
  page,
}) => {
  await app.open('/lesson/one-two/');
  await server(page, 'S1').click({ force: true });
  await page.locator('.selection-menu .primary').click();
  await expect(page.locator('.seen')).toBeVisible();
  await button(page, words.lesson.next).click();
  await button(page, words.lesson.back).click();
  await expect(page.locator('.step-number')).toHaveText(words.lesson.step(1, 8));
  await expect(page.locator('.pressable-link')).toHaveCount(0);
  await advanceUntil(page, '.lesson-page[style*="2"]');
  await page.locator('.pressable-link .reach').click({ force: true });
  await expect(page.locator('.seen')).toBeVisible();
  await expect(page.locator('.step-number')).toHaveText(words.lesson.step(3, 8));
});

test('The tools appear on request, and leave the question in view', async ({ app, page }) => {
  await app.open('/lesson/five-logs/');
  await expect(page.locator('.answers')).toBeVisible();
  const tools = page.locator('.acts, .timeline, .details-panel').filter({ visible: true });
  await expect(tools).toHaveCount(0);
  await button(page, words.lesson.experiment).click();
  await page.keyboard.press('i');
  await expect(tools).toHaveCount(3);
  await expect(page.locator('.answers')).toBeInViewport({ ratio: 1 });
  await page.locator('.transport .play').click();
  await button(page, words.lesson.resume).click();
  await expect(page.locator('.answers')).toBeVisible();
  await advanceUntil(page, '.step-figure');
  await expect(tools).toHaveCount(0);
  await expect(page.locator('.stage')).toBeHidden();
  await expect(page.locator('.step-figure thead th').nth(1)).toHaveText('1');
  expect((await boundingBoxOf(page.locator('.step-figure td').first())).width).toBeGreaterThan(80);
});

test('Replication draws the leader’s records only in a step that shows them, and nothing else moves', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await app.open('/lesson/figure-2/');
  await advanceUntil(page, '[data-view="replication"]');
  const entry = page.locator('.log-rows .cell').first();
  await expect(entry).toBeVisible();
  await expect(page.locator('.records-heading')).toBeHidden();
  const { x, width } = await boundingBoxOf(entry);
  await advanceUntil(page, '.records-heading');
  expect(await boundingBoxOf(entry)).toMatchObject({ x, width });
});

test('On a phone, five logs get the whole picture in a step that is only about them', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.addInitScript(() => {
    const progress = { 'own-term@2': { step: 0, began: 1, done: false, answers: {} } };
    localStorage.setItem('raftarium.lessons', JSON.stringify(progress));
  });
  await app.open('/lesson/own-term/');
  const [cluster, logs] = [page.locator('.main-view'), page.locator('.log-view')];
  await test.step('Rows do not touch beside the cluster and the tools', async () => {
    await button(page, words.lesson.experiment).click();
    await expect(page.locator('.acts')).toBeVisible();
    await expect(cluster).toHaveCSS('opacity', '1');
    expect((await boundingBoxOf(page.locator('.log-row').first())).height).toBeGreaterThan(20);
  });
  await advanceUntil(page, '[data-sole-diagram]');
  for (const size of [
    { width: 664, height: 390 },
    { width: 390, height: 664 },
  ]) {
    await page.setViewportSize(size);
    await expect(cluster).toHaveCSS('opacity', '0');
    expect(await boundingBoxOf(logs)).toEqual(await boundingBoxOf(cluster));
  }
  await test.step('The keyboard still reaches the cluster', async () => {
    await cluster.getByRole('button', { name: /^S1/ }).first().focus();
    await expect(cluster).toHaveCSS('opacity', '1');
  });
});

test('On a laptop, the diagrams stay in place between steps, and a selection ends with its step', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 625 });
  await app.open('/lesson/leader-dies/');
  const before = await boundingBoxOf(page.locator('.stage'));
  await server(page, 'S2').click({ force: true });
  await expect(page.locator('.log-row.selected')).toHaveCount(1);
  await advanceUntil(page, '.answers');
  expect(await boundingBoxOf(page.locator('.stage'))).toEqual(before);
  await expect(page.locator('.log-row.selected')).toHaveCount(0);
});

test('A learner picks two majorities, and is told what they share', async ({ app, page }) => {
  await app.open('/lesson/majority/');
  await advanceUntil(page, '.lesson-page[style*="5"]');
  await expect(page.locator('.member-result')).toContainText(
    words.members.majorities.pickFirst(3, 5),
  );
  await expect(page.getByRole('region', { name: words.lesson.exercise })).toBeFocused();
  for (const id of ['S1', 'S2', 'S4', 'S3', 'S5']) await server(page, id).click({ force: true });
  await expect(page.locator('.member-result')).toContainText(words.members.majorities.pickSecond);
  await expect(page.locator('.stage-note').first()).toBeVisible();
  await page.locator('.member-picks').getByRole('button', { name: 'S4' }).press('Enter');
  await expect(page.locator('.member-result')).toContainText(
    words.members.majorities.shared(['S4']),
  );
});

test('On a phone, the rule of Figure 8 stands out and is read to its end after a wrong answer', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 600 });
  const progress = { 'own-term@2': { step: 5, began: 1, done: false, answers: {} } };
  await page.addInitScript(
    (saved) => localStorage.setItem('raftarium.lessons', saved),
    JSON.stringify(progress),
  );
  await app.open('/lesson/own-term/');
  await page.locator('.answers button').first().click();
  await advanceUntil(page, '.seen.key-point');
  await expect(page.locator('.answer-feedback .right')).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('.seen')).toBeInViewport({ ratio: 0.99 });
});

test('Share offers the address of the introduction that an earlier release left in a tab', async ({
  app,
  page,
}) => {
  const sample = readFileSync('tests/compat/stored-c7e6b734/introduction-middle.json', 'utf8');
  const saved = (JSON.parse(sample) as { sessionStorage: Record<string, string> }).sessionStorage;
  await page.addInitScript(
    (run) => sessionStorage.setItem('raftarium.run', run),
    saved['raftarium.run'],
  );
  await app.open('/');
  await page.locator('.lesson-card').waitFor();
  await button(page, 'Share').click();
  await expect(page.getByLabel(words.share.link, { exact: true })).toHaveValue(
    /lesson\/30-minutes\/$/,
  );
});
