import type { Locator } from '@playwright/test';
import { boxCenterOf, type Point } from '../../src/app/diagrams/stage/geometry.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { expect, test } from './support/fixtures.js';

const centreOf = async (element: Locator): Promise<Point> =>
  boxCenterOf(await boundingBoxOf(element));

const EVENTS = 'raftarium.world().events';
const COMMAND = 'raftarium.world().event.command';

test('A mouse drags the end of an election ring', async ({ app, page }) => {
  await app.openEmptyRun();
  const handle = page.locator('.timer-handle');
  const menu = page.locator('.selection-menu');
  const number = page.locator('.dragged .timer-number');
  async function dragTo(dx: number, dy: number): Promise<void> {
    await app.node('S1').hover();
    await handle.hover();
    await page.mouse.down();
    const { x, y } = await centreOf(app.node('S1'));
    await page.mouse.move(x + dx, y + dy);
    await expect(page.locator('.timer-number')).toHaveCount(3);
  }

  await test.step('The release sets the number that was shown, with one command', async () => {
    await expect(handle).toHaveCount(0);
    await dragTo(0, 50);
    const ms = parseInt((await number.textContent())!);
    expect(Math.abs(ms - 150)).toBeLessThan(3);
    await page.mouse.up();
    expect(await page.evaluate(COMMAND)).toEqual({ do: 'set-timer', node: 'S1', ms });
    expect(await page.evaluate(EVENTS)).toBe(1);
    await expect(page.locator('.countdown .ms').first()).toHaveText(String(ms));
    await expect(menu).toHaveCount(0);
  });

  await test.step('Escape cancels', async () => {
    await dragTo(50, 0);
    await page.keyboard.press('Escape');
    await expect(number).toHaveCount(0);
    await page.mouse.up();
    expect(await page.evaluate(EVENTS)).toBe(1);
    await expect(menu).toHaveCount(0);
  });

  await test.step('A click on the handle opens the server’s menu', async () => {
    await app.node('S1').hover();
    await handle.click();
    await expect(menu).toBeVisible();
    expect(await page.evaluate(EVENTS)).toBe(1);
  });

  await test.step('A drag pauses a run that only the menu held', async () => {
    await app.advance(600);
    await app.playButton.click();
    await expect(handle).toHaveCount(0);
    await app.node('S2').click();
    await handle.hover();
    await page.mouse.down();
    const { x, y } = await centreOf(app.node('S2'));
    await page.mouse.move(x + 50, y);
    const shown = (await number.textContent())!;
    await page.mouse.up();
    await expect(app.playButton).toBeVisible();
    await expect(page.locator('.countdown', { hasText: `${parseInt(shown)} ms` })).not.toHaveCount(
      0,
    );
    expect(await page.evaluate(COMMAND)).toMatchObject({ node: 'S2', ms: parseInt(shown) });
  });
});

test('A mouse drags an election ring away from its end', async ({ app, page }) => {
  await app.openEmptyRun();
  await app.node('S1').hover();
  const radius = Number(await page.locator('.timer-ring-target circle').getAttribute('r'));
  const { x, y } = await centreOf(app.node('S1'));
  await page.mouse.move(x + radius, y);
  await page.mouse.down();
  await page.mouse.move(x, y + radius, { steps: 4 });
  await page.mouse.up();
  expect(Math.abs((await page.evaluate<number>(`${COMMAND}.ms`)) - 150)).toBeLessThan(5);
  await expect(page.locator('.selection-menu')).toHaveCount(0);

  await page.mouse.click(x + radius, y);
  await expect(page.locator('.selection-menu')).toBeVisible();
  expect(await page.evaluate(EVENTS)).toBe(1);
});

test.describe('On a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('A thumb drags the end of an election ring', async ({ app, page }) => {
    await app.openEmptyRun();
    const session = await page.context().newCDPSession(page);
    const touch = (
      type: `touch${'Start' | 'Move' | 'End' | 'Cancel'}`,
      ...touchPoints: Point[]
    ): Promise<unknown> => session.send('Input.dispatchTouchEvent', { type, touchPoints });
    const number = page.locator('.timer-readout .dragged b');
    await app.node('S1').tap();
    await expect(page.locator('.selection-menu')).toBeVisible();
    const centre = await centreOf(app.node('S1'));
    async function dragDown(): Promise<void> {
      await touch('touchStart', await centreOf(page.locator('.timer-handle')));
      await touch('touchMove', { x: centre.x + 10, y: centre.y + 90 });
      await expect(number).toBeInViewport();
    }

    await test.step('A cancelled touch changes nothing', async () => {
      await dragDown();
      await touch('touchCancel');
      await expect(number).toHaveCount(0);
      expect(await page.evaluate(EVENTS)).toBe(0);
    });

    await test.step('The release sets the number that was shown above the thumb', async () => {
      await dragDown();
      expect((await centreOf(number)).y).toBeLessThan(centre.y);
      expect(await centreOf(app.node('S1'))).toEqual(centre);
      const ms = parseInt(await number.innerText());
      await touch('touchEnd');
      await expect.poll(() => page.evaluate(COMMAND)).toEqual({ do: 'set-timer', node: 'S1', ms });
    });
  });
});
