import { isBuiltInChallenge } from '../../src/teaching/scenarios/challenge-names.js';
import { SCENARIO_NAMES } from '../../src/teaching/scenarios/scenario-names.js';
import { shareUnlessSoak } from '../support/sample-size.js';
import { words } from '../support/words.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { hideDrawings } from './support/cut-off-parts.js';
import { expect, test } from './support/fixtures.js';

test.use({ viewport: { width: 1280, height: 720 }, contextOptions: { reducedMotion: 'reduce' } });

for (const [index, language] of ['en', 'zh'].entries())
  test(`On a projector, the diagrams keep their place through the stops of scenarios, in ${language}`, async ({
    app,
    page,
  }) => {
    test.slow();
    await app.open(`/?present=yes&lang=${language}`);
    await hideDrawings(page);
    const { width, height } = await boundingBoxOf(page.locator('.headline'));
    expect([width > 0.9 * 1280, height < 720 / 4]).toEqual([true, true]);
    const scenarios = SCENARIO_NAMES.filter((one) => !isBuiltInChallenge(one));
    for (const name of shareUnlessSoak(scenarios, index, 2)) {
      await page.evaluate(`location.hash = 'scenario=${name}'`);
      await page.waitForFunction(() => document.querySelector('.by-description .scenario-buttons'));
      // Replication loads on demand.
      await page.locator('.log-rows').waitFor();
      const places = await page.evaluate(async () => {
        const seen = new Set<string>();
        for (;;) {
          await new Promise(requestAnimationFrame);
          const boxes = [...document.querySelectorAll('.main-view, .log-rows')].map((part) =>
            part.getBoundingClientRect(),
          );
          seen.add(boxes.map((box) => [box.y, box.width, box.height].map(Math.round)).join(' '));
          if (document.querySelector('.scenario-buttons .lucide-rotate-ccw')) return [...seen];
          // The second press skips the way to the stop.
          for (const key of ['PageDown', 'PageDown'])
            document.dispatchEvent(new KeyboardEvent('keydown', { key }));
        }
      });
      expect.soft(places, name).toHaveLength(1);
    }
  });

test('On a laptop, the steps of a write change neither the title’s size nor the diagrams’ place', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 625 });
  await app.openEmptyRun(7);
  await app.advance(600);
  await app.sendCommand('x = 1');
  const measure = async () => ({
    titleSize: await app.headline.evaluate((title) => getComputedStyle(title).fontSize),
    diagram: await boundingBoxOf(page.locator('.main-view')),
  });
  const before = await measure();
  // The write ends with an explanation that takes a second line.
  const dense = page.locator('.headline[data-dense]');
  for (let steps = 0; steps < 10 && !(await dense.isVisible()); steps++) {
    await page.getByRole('main').press('ArrowRight');
    await app.waitForFrame();
    expect(await measure()).toEqual(before);
  }
  await expect(dense).toBeVisible();
});

test('A click on an entry changes the headline, and Restart stays Restart', async ({
  app,
  page,
}) => {
  await app.open('/scenario/figure-8/?present=yes');
  const cell = app.logRow('S1').locator('.cell').first();
  const place = await boundingBoxOf(cell);
  await cell.click();
  await expect(page.locator('.by-entry').getByRole('heading')).toBeVisible();
  expect(await boundingBoxOf(cell)).toEqual(place);
  await page.evaluate("raftarium.dispatch({ do: 'kill', node: 'S2' })");
  const restart = await boundingBoxOf(app.action('restart'));
  await app.action('restart').click();
  expect(await boundingBoxOf(app.action('restart'))).toEqual(restart);
});

const startElectionOf = (nodes: number) =>
  `raftarium.dispatch({ do: 'cluster', nodes: ${nodes}, preset: 'figure-2' }); raftarium.dispatch({ do: 'time-out', node: 'S1' })`;

test('By hand shows nine timers, and inspects a message without a menu', async ({ app, page }) => {
  await app.open('/?present=yes');
  await page.evaluate(startElectionOf(9));
  await page.keyboard.press('h');
  await expect(page.locator('.timer-buttons button').last()).toBeInViewport({ ratio: 1 });
  await page.getByTitle(words.faults.hand.inspect).first().click();
  await expect(page.getByRole('tabpanel')).toContainText('lastLogIndex');
  await expect(app.selectionMenu()).toHaveCount(0);
});

test.describe('On a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('By hand opens with whole messages in view', async ({ app, page }) => {
    await app.openPaused();
    for (const [nodes, messages] of [
      [3, 2],
      [4, 2],
      [5, 1],
      [9, 1],
    ] as const) {
      await test.step(`With ${nodes} servers`, async () => {
        await page.evaluate(startElectionOf(nodes));
        await page.keyboard.press('h');
        await expect(page.locator('.manual-mode-panel li').nth(messages - 1)).toBeInViewport({
          ratio: 1,
        });
        await page.keyboard.press('h');
        await expect(page.locator('.manual-mode-panel')).toHaveCount(0);
      });
    }
  });
});
