import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { expect, test } from './support/fixtures.js';
import { findUnreadableText } from './support/unreadable-text.js';

const SCREENS = [
  { name: 'on a laptop', width: 1366, height: 625, presents: false },
  { name: 'in presenter mode', width: 1280, height: 720, presents: true },
  { name: 'on a phone', width: 390, height: 664, presents: false },
];
const EXAMPLES = [
  { nodes: 3, key: '账户余额', first: '一百万元', lost: '九十万元', kept: '三百万元' },
  { nodes: 5, key: 'customer', first: 'Margaret', lost: 'Jonathan', kept: 'Isabella' },
];

for (const { name, presents, ...viewport } of SCREENS) {
  test(`The diagrams show which value was lost and which was read ${name}`, async ({
    app,
    page,
  }) => {
    async function play(command: SimulationCommand, ms: number) {
      await page.evaluate(`raftarium.dispatch(${JSON.stringify(command)})`);
      await app.advance(ms);
    }
    const visible = { useInnerText: true };
    await page.setViewportSize(viewport);
    await app.openEmptyRun();
    if (presents) await page.keyboard.press('p');

    for (const { nodes, key, first, lost, kept } of EXAMPLES) {
      await test.step(key, async () => {
        const write = (to: string, value: string) =>
          play({ do: 'request', to, command: `SET ${key} = ${value}` }, 200);
        await play({ do: 'cluster', nodes, preset: 'figure-2' }, 0);
        await play({ do: 'time-out', node: 'S1' }, 100);
        await write('S1', first);
        await write('S1', first);
        const whole = new RegExp(`${key}=\\s*${first}`);
        await expect(app.entries('S2')).toContainText([whole, whole], visible);

        await play({ do: 'partition', groups: [['S1']] }, 0);
        await play({ do: 'time-out', node: 'S2' }, 100);
        for (let i = 0; i < 2; i++) await write('S1', lost);
        await write('S2', kept);
        await expect(app.logRow('S1')).toContainText(lost, visible);
        await expect(app.logRow('S2')).toContainText(kept, visible);
        expect(await findUnreadableText(page, '.log')).toEqual([]);

        await play({ do: 'heal-all' }, 0);
        for (let i = 0; i < 40 && (await page.locator('.struck').count()) === 0; i++)
          await app.step();
        await expect(app.logRow('S1').locator('.struck')).toHaveCount(2);
        await expect(
          page
            .locator('.struck:not(.marked, .in-slot), .deleted-entries')
            .filter({ hasText: lost })
            .first(),
        ).toBeVisible();
        await expect(app.logRow('S1')).toContainText(kept, visible);

        await play({ do: 'request', to: 'S2', command: `GET ${key}` }, 60);
        await expect(page.locator('.client:not(.done)')).toContainText(lost);
        await expect(page.locator('.speech.done')).toContainText(kept);
      });
    }
  });
}

test('On a laptop, the request field shows an ordinary request whole', async ({ app, page }) => {
  await page.setViewportSize({ width: 1366, height: 625 });
  await app.openEmptyRun();
  await app.commandField.fill('SET balance = 100');
  const hiddenPx = await app.commandField.evaluate(
    (field) => field.scrollWidth - field.clientWidth,
  );
  expect(hiddenPx).toBe(0);
});

test.describe('On a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('a request takes a tap, typing and Enter, and the open panel leaves all servers in view', async ({
    app,
    page,
  }) => {
    await app.openEmptyRun();
    await app.advance(600);
    await app.commandField.tap();
    await page.keyboard.type('city = Oslo');
    await page.keyboard.press('Enter');
    await expect(app.log).toContainText('Oslo');

    await page.locator('.panel-button').tap();
    const panelTop = (await boundingBoxOf(page.locator('.panel-body'))).y;
    for (const id of ['S1', 'S2', 'S3']) {
      const { y, height } = await boundingBoxOf(app.node(id).locator('.disc'));
      expect(y + height).toBeLessThanOrEqual(panelTop);
    }
  });
});
