import { expectNoAxeViolations } from './support/axe.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { expect, test } from './support/fixtures.js';

/** At this stop of Figure 8, the headline names S5 and x = 3. */
const STOP_MS = 260;

test('Interactive names change neither the headline’s accessible name nor its height', async ({
  app,
  page,
}) => {
  await app.open('/?play=no#scenario=figure-8');
  await app.seek(STOP_MS);
  await expect(app.headline.locator('.object-name')).toHaveText(['S5', 'x = 3']);
  const text = (await app.headline.textContent()) ?? '';
  await expect(page.getByRole('heading', { name: text, exact: true })).toBeVisible();
  await expectNoAxeViolations(page, 'the headline', '.headline-bar');
  const { height } = await boundingBoxOf(app.headline);
  await app.headline.evaluate((heading, plain) => (heading.textContent = plain), text);
  expect((await boundingBoxOf(app.headline)).height).toBeCloseTo(height, 0);
});

test('The names of servers follow a changing headline', async ({ app, page }) => {
  await app.openPaused();

  await test.step('A name highlights its server on hover or focus, until the name disappears', async () => {
    await app.advance(1000);
    await page.evaluate(`raftarium.dispatch({ do: 'kill', node: 'S1' })`);
    // Long after the crash, no beat has a spot of its own.
    await app.advance(2000);
    const name = app.headline.locator('.server-name').first();
    const spots = app.cluster.locator('.server-spot');
    await expect(name).toBeVisible();
    await expect(spots).toHaveCount(0);
    await name.hover();
    await expect(spots).toHaveCount(1);
    await page.mouse.move(0, 0);
    await expect(spots).toHaveCount(0);
    await name.focus();
    await expect(spots).toHaveCount(1);
    await app.seek(0);
    await expect(spots).toHaveCount(0);
  });

  await test.step('A list of servers keeps its spaces', async () => {
    for (const groups of [[['S1']], [['S1', 'S2']], [['S2', 'S3']], [['S3']]]) {
      await page.evaluate(
        `void raftarium.dispatch(${JSON.stringify({ do: 'partition', groups })})`,
      );
      await app.waitForFrame();
      await expect(app.headline).toHaveText(/S\d, S\d/, { useInnerText: true });
    }
  });
});
