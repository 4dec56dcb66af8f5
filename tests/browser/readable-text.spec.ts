import { expect, test } from './support/fixtures.js';
import { findUnreadableText } from './support/unreadable-text.js';

/** A time with seven digits, in ms. */
const SEVEN_DIGIT_TIME_MS = 1_100_000;

for (const [where, address, width, height] of [
  ['On a projector', '/?present=yes', 1280, 720],
  ['On a phone', '/?play=no', 360, 640],
] as const) {
  test.describe(where, () => {
    test.use({ viewport: { width, height }, contextOptions: { reducedMotion: 'reduce' } });

    test('no text is cut off or overlaps, in a long run or in a sheet', async ({ app, page }) => {
      await app.open(address);
      await app.seek(SEVEN_DIGIT_TIME_MS);
      await app.waitForFrame();
      expect(await app.time()).toBe(SEVEN_DIGIT_TIME_MS);
      expect.soft(await findUnreadableText(page), 'the page').toEqual([]);
      for (const key of ['?', 'm']) {
        await page.keyboard.press(key);
        await expect(app.sheet().locator('svg').first()).toBeVisible();
        expect.soft(await findUnreadableText(page, '.sheet'), `after ${key}`).toEqual([]);
        await page.keyboard.press('Escape');
        await expect(app.sheet()).toBeHidden();
      }
    });
  });
}

test('The page adapts to paper and to the window', async ({ app, page }) => {
  await app.openPaused();

  await test.step('The page prints on one sheet of the window’s size', async () => {
    const { width, height } = page.viewportSize()!;
    const print = async () => {
      const pdf = (await page.pdf({ preferCSSPageSize: true })).toString('latin1');
      return Array.from(pdf.matchAll(/\/MediaBox \[0 0 ([\d.]+) ([\d.]+)\]/g), ([, ...sides]) =>
        // A PDF has 72 points per inch, and a browser 96 px.
        sides.map((side) => Math.round((Number(side) * 96) / 72)),
      );
    };
    await expect.poll(print).toEqual([[width, height]]);
  });

  await test.step('Every waiting client is drawn or counted, at every window size', async () => {
    await app.seek(2000);
    for (let x = 1; x <= 6; x++)
      await page.evaluate(
        `raftarium.dispatch({ do: 'request', to: 'leader', command: 'SET x = ${x}' })`,
      );
    for (const [width, height] of [
      [1440, 789],
      [800, 580],
      [390, 664],
    ] as const) {
      await page.setViewportSize({ width, height });
      const client = page.locator('.stage .client');
      await expect
        .poll(async () => {
          const drawn = await client.locator('.person').count();
          return drawn + Number(await client.getByText(/^\+\d+$/).textContent());
        }, `${width} × ${height}`)
        .toBe(6);
    }
  });
});

test('All of the help can be read on a projector', async ({ app, page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await app.open('/?present=yes');
  await page.keyboard.press('?');
  const legend = page.locator('.sheet .legend');
  await expect(legend.locator('svg').first()).toBeVisible();
  for (const section of await legend.locator('section').all()) {
    // Text that is scrolled out of view is not checked.
    await section.evaluate((one) => one.scrollIntoView({ block: 'center' }));
    expect.soft(await findUnreadableText(page, '.sheet .legend')).toEqual([]);
  }
});

test('No value in a log cell and no row of the Story is truncated', async ({ app, page }) => {
  await app.openEmptyRun();
  await app.advance(1000);
  for (const value of ['201', '20001', '20000000000000000001']) {
    await page.evaluate(
      `raftarium.dispatch({ do: 'request', to: 'leader', command: 'SET x = ${value}' })`,
    );
    await app.advance(100);
  }
  const findCutTexts = () =>
    page
      .locator('.log .cell code, .story-text')
      .evaluateAll((all) =>
        all.filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.textContent),
      );
  for (const [width, height] of [
    [1366, 625],
    [1000, 625],
    [844, 340],
    [390, 664],
  ] as const) {
    await page.setViewportSize({ width, height });
    await app.waitForFrame();
    await expect(
      page.locator('.log .cell code', { hasText: /^x=(201|…)$/ }).first(),
    ).toBeAttached();
    await expect.poll(findCutTexts, `${width} × ${height}`).toEqual([]);
  }
});

test('A client that times out has an icon beside its bubble, at every window size', async ({
  app,
  page,
}) => {
  await app.openPaused();
  await page.evaluate(`raftarium.dispatch({ do: 'cluster', nodes: 5, preset: 'figure-2' })`);
  await app.advance(700);
  await page.evaluate(
    `raftarium.dispatch({ do: 'partition', groups: [['S1', 'S2'], ['S3', 'S4'], ['S5']] })`,
  );
  await page.evaluate(`raftarium.dispatch({ do: 'request', to: 'leader', command: 'SET x = 13' })`);
  await app.advance(1010);
  for (const [width, height] of [
    [1366, 800],
    [820, 1100],
    [390, 664],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(page.locator('.stage .client.gone .person')).toHaveCount(1);
  }
});
