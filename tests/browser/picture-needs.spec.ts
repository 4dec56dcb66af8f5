import type { Page } from '@playwright/test';
import { encodeRunLink } from '../../src/formats/run-link.js';
import { parseScenario } from '../../src/formats/run-file.js';
import { TEACHERS_RUN, teachersLesson, withNonsenseTexts } from '../support/teachers-lesson.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { expect, test } from './support/fixtures.js';

async function linkTo(file: unknown) {
  const parsed = parseScenario(file);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return `/?play=no#run=${await encodeRunLink(parsed.value)}`;
}

const diagramsOf = (page: Page) => [page.locator('.main-view'), page.locator('.log-view')] as const;

const LESSON = teachersLesson({
  ask: 'Which log entry, heartbeat or timer does the client wait for?',
});

for (const [texts, file] of [
  ['its own texts', LESSON],
  ['nonsense', withNonsenseTexts(LESSON)],
] as const)
  test(`A teacher’s lesson with ${texts} shows every diagram, message, countdown and client`, async ({
    app,
    page,
  }) => {
    await app.open(await linkTo(file));
    await expect(page.locator('.lesson-card .answers')).toBeVisible();
    for (const [width, height] of [
      [1366, 625],
      [390, 664],
    ] as const) {
      await page.setViewportSize({ width, height });
      await expect(page.locator('.countdown .ms')).toHaveCount(4);
      await expect(page.locator('.countdown')).toHaveCount(4);
      for (const diagram of diagramsOf(page)) await expect(diagram).toHaveCSS('opacity', '1');
      await expect(page.locator('.messages > .message')).toHaveCount(4);
      await expect(
        page
          .locator('.stage .still')
          .getByText(/y ?= ?2/)
          .first(),
      ).toBeVisible();
    }
  });

test('A stop that asks for the logs gives them the whole picture, but only on a phone', async ({
  app,
  page,
}) => {
  const end = { at: 425, title: 'Compare them.', picture: { diagram: 'logs' } };
  await app.open(await linkTo({ ...TEACHERS_RUN, end }));
  await page.locator('.scenario-buttons').waitFor({ state: 'attached' });
  await app.seek(425);
  await expect(page.locator('[data-sole-diagram]')).toBeVisible();
  const [cluster, logs] = diagramsOf(page);
  await expect(cluster).toHaveCSS('opacity', '1');
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(cluster).toHaveCSS('opacity', '0');
  expect(await boundingBoxOf(logs)).toEqual(await boundingBoxOf(cluster));
});
