import type { Locator } from '@playwright/test';
import { firstUnlessSoak } from '../support/sample-size.js';
import { textPattern } from '../support/text-pattern.js';
import { factPattern, words } from '../support/words.js';
import type { RaftariumPage } from './support/raftarium-page.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';

/** Opens space-time at the commit of a run with an election and a request. */
async function openDiagram(app: RaftariumPage): Promise<Locator> {
  await app.openEmptyRun();
  await app.stepUntilLeader();
  await app.advanceUntilQuiet();
  await app.sendCommand('SET x = 5');
  await app.advanceUntilQuiet();
  await app.page.keyboard.press('v');
  const diagram = app.page.getByRole('region', { name: words.spaceTime.label });
  await expect(
    diagram.getByRole('button', { name: textPattern(words.spaceTime.events.leader(1)) }),
  ).toBeVisible();
  return diagram;
}

const xOf = async (marker: Locator) => (await marker.boundingBox())!.x;

const messages = (diagram: Locator) => diagram.getByRole('button', { name: / to S\d: / });

test.describe('The space-time diagram', () => {
  test('shows the messages, events and partitions of a run', async ({ app, page }) => {
    const diagram = await openDiagram(app);
    // During a fold, the diagram shows the election as well as the write.
    await app.advance(600);

    await test.step('replaces the cluster when V is pressed, and its shapes have accessible names', async () => {
      await expect(app.cluster).toHaveCount(0);
      await expect(messages(diagram).filter({ hasText: '?' })).toHaveCount(2);
      const { events } = words.spaceTime;
      for (const what of [events.election, events.request('x = 5'), events.commit(1)]) {
        await expect(diagram.getByRole('button', { name: what })).toBeVisible();
      }
      await page.keyboard.press('v');
      await expect(app.cluster).toBeVisible();
      await expect(diagram).toHaveCount(0);
      await page.keyboard.press('v');
      await expect(diagram).toBeVisible();
    });

    await test.step('selects a message, seeks to a clicked event, and selects a clicked node', async () => {
      const end = await app.time();
      await app.waitForFrame();
      const voteRequest = messages(diagram).filter({ hasText: '?' }).first();
      await voteRequest.focus();
      await page.keyboard.press('Enter');
      await expect(app.panel).toContainText('/request_vote');
      await expect(voteRequest).toHaveClass(/selected/);
      const won = diagram.getByRole('button', {
        name: textPattern(words.spaceTime.events.leader(1)),
      });
      const at = Number(/^([\d,]+) ms/.exec((await won.getAttribute('aria-label')) ?? '')?.[1]);
      await won.locator('.target').click();
      await expect(app.headline).toHaveText(factPattern('wins', { term: 1 }));
      expect(await app.time()).toBe(at);
      await diagram.getByRole('button', { name: /^S2, / }).click();
      await expect(app.panel.getByRole('heading', { level: 2 })).toContainText('S2');
      await page.keyboard.press('Escape');
      await app.seek(end);
    });

    await test.step('draws a partition as one labelled band, without a label for each lost message', async () => {
      await page.evaluate(
        "raftarium.dispatch({ do: 'partition', groups: [['S1', 'S2'], ['S3']] })",
      );
      await app.advance(150);
      await expect(diagram.locator('.partition-label')).toContainText(
        words.spaceTime.partitionShort,
      );
      await expect(diagram.locator('.partition-band')).toHaveCount(1);
      await expect(diagram.locator('.way.undelivered').first()).toBeVisible();
      await expect(diagram.getByText(words.spaceTime.short.lost, { exact: true })).toHaveCount(0);
      await page.getByRole('tab', { name: words.page.view.names.cluster }).click();
      await expect(app.cluster).toBeVisible();
    });
  });

  test('can be zoomed and panned', async ({ app, page }) => {
    const diagram = await openDiagram(app);

    await test.step('follows the distance that a trackpad scrolls, and keeps a pinch from zooming the page', async () => {
      const markers = diagram.locator('.lane-event .target');
      const spread = async () => (await xOf(markers.last())) - (await xOf(markers.nth(1)));
      const before = await spread();
      await diagram.hover();
      for (let i = 0; i < 15; i++) await page.mouse.wheel(0, -2);
      await expect.poll(async () => (await spread()) / before).toBeCloseTo(1.25 ** 0.3, 2);
      const x = await xOf(markers.last());
      for (let i = 0; i < 15; i++) await page.mouse.wheel(2, 0);
      await expect.poll(() => xOf(markers.last())).toBeCloseTo(x - 30, 0);
      for (const selector of ['.diagram', '.scrubber']) {
        const zoomsPage = await page.locator(selector).evaluate((element) =>
          element.dispatchEvent(
            new WheelEvent('wheel', {
              deltaY: -2,
              ctrlKey: true,
              bubbles: true,
              cancelable: true,
            }),
          ),
        );
        expect(zoomsPage).toBe(false);
      }
    });

    await test.step('zooms with the wheel, pans by dragging, and has a button to follow the playhead again', async () => {
      // Leaving the diagram resets its zoom.
      for (const key of 'vv') await page.keyboard.press(key);
      const box = await diagram.boundingBox();
      if (box === null) throw new Error('no diagram');
      const axisLabels = () => diagram.locator('.axis text').allTextContents();
      const middle = { x: box.x + box.width / 2, y: box.y + box.height - 60 };
      const time = await app.time();
      await page.mouse.move(middle.x, middle.y);
      await page.mouse.down();
      await page.mouse.move(middle.x + 200, middle.y, { steps: 4 });
      await page.mouse.up();
      expect(await app.time()).toBeLessThan(time - 20);
      const follow = diagram.getByRole('button', { name: words.spaceTime.follow });
      await expect(follow).toHaveCount(0);
      await page.mouse.wheel(0, -100);
      await expect(follow).toBeVisible();
      const [zoomed, there] = [await axisLabels(), await app.time()];
      await page.mouse.down();
      await page.mouse.move(middle.x - 300, middle.y, { steps: 4 });
      await page.mouse.up();
      await expect.poll(axisLabels).not.toEqual(zoomed);
      expect(await app.time()).toBe(there);
      for (let i = 0; i < 30; i++) await page.mouse.wheel(0, 100);
      await follow.click();
      await expect(follow).toHaveCount(0);
      await expect(
        diagram.getByRole('button', { name: textPattern(words.spaceTime.events.leader(1)) }),
      ).toBeVisible();
    });
  });

  test('follows a long run', async ({ app, page }) => {
    const diagram = await openDiagram(app);

    await test.step('keeps the story in view after a long wait, and says how long that was', async () => {
      await app.advance(11_000);
      await expect(diagram.locator('.fold text').last()).toHaveText(/^\+1[01]\.\d s$/);
      await expect(
        diagram.getByRole('button', { name: words.spaceTime.events.commit(1) }),
      ).toBeInViewport();
      await expect(page.locator('.timeline .folds')).toBeVisible();
    });

    await test.step('scrolls with the playhead if quiet periods are not skipped', async () => {
      await page.keyboard.press('q');
      await app.waitForFrame();
      // At a tenth of real time, 60 ms take less than a second.
      await page.keyboard.press('+');
      await page.keyboard.press('+');
      const before = await app.time();
      const axisLabels = diagram.locator('.axis text');
      const first = (await axisLabels.first().textContent()) ?? '';
      await page.keyboard.press('Space');
      await expect.poll(() => app.time()).toBeGreaterThan(before + 60);
      await page.keyboard.press('Space');
      await expect(axisLabels.first()).not.toHaveText(first);
      await app.seek(40);
      await expect(axisLabels.first()).toHaveText('20');
    });
  });

  for (const { locale, viewport } of firstUnlessSoak([
    { locale: 'en-US', viewport: { width: 1440, height: 900 } },
    { locale: 'zh-CN', viewport: { width: 390, height: 844 } },
  ] as const)) {
    test.describe(`In ${locale}, ${viewport.width} wide`, () => {
      test.use({ locale });

      test('passes axe during an election and with a node down', async ({ app, page }) => {
        await page.setViewportSize(viewport);
        await page.emulateMedia({ reducedMotion: 'reduce' });
        await app.open();
        await app.advance(470);
        await page.keyboard.press('v');
        await expect(page.locator('.lane-event').first()).toBeVisible();
        await expectNoAxeViolations(page, 'election', '.space-time');
        await page.keyboard.press('1');
        await page.keyboard.press('k');
        await app.advance(300);
        await expectNoAxeViolations(page, 'a node down', '.space-time');
      });
    });
  }
});

test('Space-time has room for a request and its reply in a recording of a slow network', async ({
  app,
  page,
}) => {
  await app.open('/#scenario=real-etcd');
  await page.locator('.timeline-stops button').nth(4).click();
  await page.keyboard.press('v');
  const ticks = page.locator('.space-time .axis text');
  await expect(ticks.first()).toBeVisible();
  const times = (await ticks.allTextContents()).map((text) => Number(text.replaceAll(',', '')));
  // A message in this recording takes about 300 ms.
  expect(Math.max(...times) - Math.min(...times)).toBeGreaterThanOrEqual(600);
});
