/* oxlint-disable unicorn/consistent-function-scoping -- A function that runs in the page cannot use this file's scope. */
import { isBuiltInChallenge } from '../../src/teaching/scenarios/challenge-names.js';
import { SCENARIO_NAMES } from '../../src/teaching/scenarios/scenario-names.js';
import { shareUnlessSoak } from '../support/sample-size.js';
import { findCoveredEntries } from './support/covered-entries.js';
import { hideDrawings } from './support/cut-off-parts.js';
import { expect, test } from './support/fixtures.js';

/** Moments with a comparison of two logs, an overwrite, and a count, in ms. */
const FIGURE_8_STOPS = [623, 684, 697];

/** The texts in the logs that a tick, a cross or a verdict covers, and the verdicts that leave their row or the logs. */
function findCoveredTexts(log: Element): readonly string[] {
  const boxesOf = (element: Element) => {
    const range = document.createRange();
    range.selectNodeContents(element);
    return [...range.getClientRects()];
  };
  const verdicts = [...log.querySelectorAll('.log-verdict p')];
  const marks = [
    ...Array.from(log.querySelectorAll('.badge circle'), (one) => one.getBoundingClientRect()),
    ...verdicts.flatMap(boxesOf),
  ];
  const covers = (a: DOMRect, b: DOMRect) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 3;
  const covered = [...log.querySelectorAll('.log-row :is(code, small, b), .log-ends')]
    .filter((text) => boxesOf(text).some((box) => marks.some((mark) => covers(box, mark))))
    .map(({ textContent }) => textContent);
  const misplaced = verdicts.filter((verdict) => {
    const node = verdict.parentElement?.ariaLabel;
    const row = [...log.querySelectorAll('.log-row')].find(
      (one) => node && one.querySelector('.log-name')?.textContent.includes(node),
    );
    const [box, room] = [verdict.getBoundingClientRect(), (row ?? log).getBoundingClientRect()];
    return box.top < room.top - 1 || box.bottom > room.bottom + 1;
  });
  return [...covered, ...misplaced.map(({ textContent }) => textContent)];
}

test('Annotations and verdicts cover no text, and move no row', async ({ app, page }) => {
  await app.open('/?play=no#scenario=figure-8');
  const start = await app.time();
  for (const [width, height] of [
    [1366, 625],
    [390, 664],
  ] as const) {
    await test.step(`At ${width} × ${height}`, async () => {
      await page.setViewportSize({ width, height });
      await app.seek(start);
      await app.waitForFrame();
      const firstColumn = () =>
        page
          .locator('.log-row .log-cells > :first-child')
          .evaluateAll((cells) =>
            cells.map((cell) => JSON.stringify(cell.getBoundingClientRect())),
          );
      const before = await firstColumn();
      for (const time of FIGURE_8_STOPS) {
        await app.seek(time);
        await expect(page.locator('.log-verdict').first()).toBeVisible();
        await expect(page.locator('.log :is(.badge, .gained)').first()).toBeVisible();
        expect(await page.locator('.log').evaluate(findCoveredTexts)).toEqual([]);
        expect(await firstColumn()).toEqual(before);
      }
    });
  }
});

const WINDOWS = [
  [1366, 700],
  [390, 664],
  [844, 340],
] as const;

for (const [index, [width, height]] of WINDOWS.entries()) {
  test(`No marker covers an entry at any stop, at ${width} × ${height}`, async ({ app, page }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await app.open();
    await hideDrawings(page);
    const scenarios = SCENARIO_NAMES.filter((name) => !isBuiltInChallenge(name));
    const { covered, marked } = await page.evaluate(
      findCoveredEntries,
      shareUnlessSoak(scenarios, index, WINDOWS.length),
    );
    expect(covered).toEqual([]);
    expect(marked).toBeGreaterThan(0);
  });
}

test('Early in its animation, a new entry and its highlight are transparent unless the user prefers reduced motion', async ({
  app,
  page,
}) => {
  await page.clock.install({ time: 0 });
  await app.open('/?play=no#scenario=leader-crash');
  await app.seek(915);
  await page.clock.pauseAt(3_600_000);
  for (const [reducedMotion, opacity] of [
    ['no-preference', '0'],
    ['reduce', '1'],
  ] as const) {
    await test.step(reducedMotion, async () => {
      await page.emulateMedia({ reducedMotion });
      await app.seek(915);
      await page.evaluate('raftarium.play()');
      await page.clock.runFor(400);
      await expect(page.locator('.landing')).toHaveCSS('opacity', opacity);
      await expect(page.locator('.log .gained')).toHaveCSS('opacity', opacity);
      await page.evaluate('raftarium.pause()');
      await page.clock.runFor(100);
      await expect(page.locator('.landing')).toHaveCount(0);
    });
  }
});

test('The verdict appears after the headline only when the logs are hidden', async ({
  app,
  page,
}) => {
  const verdict = page.locator('.headline').getByText('entry 1 has term 1 in both logs');
  for (const [parts, visible] of [
    ['sentence,log', false],
    ['sentence,stage', true],
  ] as const) {
    await app.open(`/?play=no&parts=${parts}`);
    await app.advance(870 - (await app.time()));
    await expect(verdict).toHaveCount(1);
    await expect(verdict).toBeVisible({ visible });
  }
});

test('A row says "cut off" only when the cluster is hidden', async ({ app, page }) => {
  const row = page
    .getByRole('listitem', { name: /cut off/ })
    .and(page.locator('.log-row'))
    .first();
  for (const parts of ['log', 'stage,log']) {
    await app.open(`/scenario/minority-leader/?play=no&parts=${parts}`);
    await app.advance(700 - (await app.time()));
    await expect(row).toBeVisible();
    await expect(row.locator('.log-cut-off')).toBeVisible({ visible: parts === 'log' });
  }
});
