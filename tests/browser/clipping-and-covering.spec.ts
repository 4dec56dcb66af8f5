import type { Locator } from '@playwright/test';
import { words } from '../support/words.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { expect, test } from './support/fixtures.js';
import { findClipped, gapTo } from './support/hidden-parts.js';

const CONTROLS =
  ':is(.bar, .acts, .transport) :is(button:not(.skip, .timeline *), select, code), .mode-name';
const ALWAYS_FREE = ['.headline-bar', '.transport > .buttons'];

async function expectUncovered(popup: Locator, parts: readonly string[]): Promise<void> {
  await expect(popup).toBeInViewport({ ratio: 0.99 });
  for (const part of parts) await expect.poll(() => gapTo(popup, part), part).toBeGreaterThan(-1);
}

const DEVICES = [
  {
    name: 'With a mouse',
    hasTouch: false,
    sizes: [
      [1366, 625],
      [1280, 720],
    ],
  },
  {
    name: 'On a touch screen',
    hasTouch: true,
    sizes: [
      [820, 1100],
      [360, 640],
      [844, 390],
      [667, 320],
    ],
  },
] as const;

for (const { name, hasTouch, sizes } of DEVICES) {
  test.describe(`${name}, at every size and also in presenter mode`, () => {
    test.use({ hasTouch });

    test('a server’s menu opens nearby without covering the server, the headline or Play', async ({
      app,
      page,
    }) => {
      await app.openPaused();
      await app.changeSetting('Servers', '5');
      for (const [width, height] of sizes) {
        await test.step(`${width} × ${height}`, async () => {
          await page.setViewportSize({ width, height });
          const isPhone = Math.min(width, height) < 400;
          for (const key of '12345v135p135v12345') {
            await page.keyboard.press(key);
            if (key === 'v')
              await page
                .locator('.lane-names button, [data-node]')
                .filter({ visible: true })
                .first()
                .waitFor();
            if ('pv'.includes(key)) continue;
            const menu = page.getByRole('group', { name: words.faults.menu.of(`S${key}`) });
            const server = `[data-node="S${key}"], .lane-names [aria-pressed="true"]`;
            // Beside a lane, or on a phone, the logs can be the only room.
            const sparesLogs = !isPhone && (await app.cluster.isVisible());
            await expectUncovered(menu, [
              server,
              ...ALWAYS_FREE,
              ...(sparesLogs ? ['.log-rows'] : []),
            ]);
            expect(
              await gapTo(menu, `${server}, [data-view="space-time"] .main-view`),
            ).toBeLessThan(65);
          }
          // Clear the selection and leave presenter mode.
          await page.keyboard.press('Escape');
          await page.keyboard.press('p');
          await expect(page.locator('.for-presenter')).toHaveCount(0);
        });
      }
    });

    test('no control is clipped, and neither More nor a hint covers the headline or Play', async ({
      app,
      page,
    }) => {
      await app.openPaused();
      await app.advance(1000);
      const events = await page.evaluate('raftarium.world().events');
      for (const [width, height] of sizes) {
        await test.step(`${width} × ${height}`, async () => {
          await page.setViewportSize({ width, height });
          for (let mode = 0; mode < 2; mode++) {
            const more = await app.openMore();
            await app.action('meet').waitFor();
            await expectUncovered(more, ALWAYS_FREE);
            expect(await findClipped(page, CONTROLS)).toEqual([]);
            await app.commandField.fill('x = 1000');
            await page.keyboard.press('Enter');
            await app.action('crashLeader').dblclick({ force: true });
            await expectUncovered(app.actions.getByRole('alert'), [
              ...ALWAYS_FREE,
              '.log-rows',
              '.acts > button',
              '.exit',
            ]);
            expect(await findClipped(page, CONTROLS)).toEqual([]);
            await page.keyboard.press('Control+z');
            await page.keyboard.press('p');
          }
          // Undo both requests, so that every size starts with the same logs.
          await page.keyboard.press('Control+z');
          await page.keyboard.press('Control+z');
          expect(await page.evaluate('raftarium.world().events')).toBe(events);
        });
      }
    });
  });
}

test('A hint stays for its whole time after the latest press of its button', async ({
  app,
  page,
}) => {
  await page.clock.install({ time: 0 });
  await app.openPaused();
  await app.sendButton.waitFor();
  await app.action('restart').waitFor();
  await page.clock.pauseAt(600_000);
  const hint = app.actions.getByRole('alert');
  for (const [name, button, ms] of [
    ['Restart', app.action('restart'), 5000],
    ['Send', app.sendButton, 8000],
  ] as const) {
    await test.step(name, async () => {
      for (let press = 0; press < 2; press++) {
        await button.click({ force: true });
        await page.clock.runFor(ms - 1000);
        await expect(hint).toBeVisible();
      }
      await page.clock.runFor(1500);
      await expect(hint).toBeHidden();
    });
  }
});

test.describe('On a phone in landscape', () => {
  test.use({ viewport: { width: 667, height: 320 }, hasTouch: true });

  test('the cluster has about half of the height in every state of the panel', async ({
    app,
    page,
  }) => {
    await app.openPaused();
    await app.advance(1000);
    for (const key of ['Escape', 'i', 'p', 'h']) {
      await page.keyboard.press(key);
      expect((await boundingBoxOf(app.cluster)).height, key).toBeGreaterThan(150);
    }
  });

  test('the menu of a message or link covers neither its target, the headline nor Play', async ({
    app,
    page,
  }) => {
    await app.openPaused();
    await app.advance(185);
    await app.messages().first().press('Enter');
    await expectUncovered(app.selectionMenu(), ['.message.selected', ...ALWAYS_FREE]);
    for (const link of await page.locator('.pressable-link').all()) {
      await link.press('Enter');
      await expectUncovered(page.locator('.of-link'), ALWAYS_FREE);
    }
  });

  test('a server’s menu stays usable beside the other views', async ({ app, page }) => {
    await app.openPaused();

    await test.step('It leaves most of Space-time visible', async () => {
      await page.keyboard.press('v');
      await page.locator('.lane-names button').first().tap();
      await expect(app.selectionMenu()).toBeVisible();
      const { width } = await boundingBoxOf(page.locator('.main-view'));
      expect((await boundingBoxOf(app.selectionMenu())).x).toBeGreaterThan(0.8 * width);
      await page.keyboard.press('Escape');
      await page.keyboard.press('v');
    });

    await test.step('It lies above the open panel', async () => {
      await app.openTab('votes');
      await app.actOnServer('S2', 'freeze');
      await expect(app.selectionMenu()).toBeHidden();
    });
  });

  test('a server’s menu closes while Space-time is still loading', async ({ app, page }) => {
    await page.route('**/space-time-diagram-*.js', () => {});
    await app.openPaused();
    await app.node('S2').tap();
    await expect(app.selectionMenu()).toBeVisible();
    await page.keyboard.press('v');
    await expect(app.selectionMenu()).toHaveCount(0);
  });

  test('☰, Values and Setup fit the window', async ({ app, page }) => {
    await app.openPaused();

    await test.step('No part of ☰ is clipped', async () => {
      await page.locator('.to-menu').tap({ force: true });
      await expect.poll(() => findClipped(page, '.menu button')).toEqual([]);
      await page.keyboard.press('Escape');
    });

    await test.step('No part of Values is clipped', async () => {
      await page.locator('.log-view [role="tab"]:last-child').tap({ force: true });
      await expect.poll(() => findClipped(page, '.values-view :is(li, button)')).toEqual([]);
    });

    await test.step('Setup offers nine servers', async () => {
      await app.changeSetting('Servers', '9');
      await expect(app.nodes()).toHaveCount(9);
    });
  });

  test('a lesson’s list of steps and Space-time fit the window', async ({ app, page }) => {
    await app.open('/lesson/majority/');

    await test.step('No part of the list is clipped', async () => {
      await page.locator('.step-number').tap({ force: true });
      await expect.poll(() => findClipped(page, '.step-list button')).toEqual([]);
      await page.keyboard.press('Escape');
    });

    await test.step('Space-time has enough room, and can be closed although the lesson hides the tabs', async () => {
      await page.locator('.to-menu').tap();
      await page.locator('.to-space-time').tap();
      await expect(page.locator('.lane-names button').last()).toBeInViewport();
      await page.getByRole('tab', { name: words.page.view.names.cluster }).tap();
      await expect(app.cluster).toBeVisible();
    });
  });
});

test('On a projector, By hand shows four messages with their buttons', async ({ app, page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await app.openPaused();
  await app.changeSetting('Servers', '5');
  await page.evaluate("raftarium.pause(), raftarium.dispatch({ do: 'time-out', node: 'S1' })");
  for (const key of 'ph') await page.keyboard.press(key);
  const messages = '.manual-mode-panel ul:first-of-type li';
  await expect(page.locator(messages)).toHaveCount(4);
  expect(await findClipped(page, `${messages} button`)).toEqual([]);
});

test('The Terms and roles view does not cover the logs, and adapts when they change', async ({
  app,
  page,
}) => {
  await app.openPaused();
  await page.locator('.log-view > .to-logs').click();
  const { clear, options: name } = words.logSheet;
  await page.getByRole('button', { name }).click();
  const options = page.getByRole('group', { name });
  await expectUncovered(options, ['.log-field']);
  await options.getByRole('textbox').fill('9');
  await page.getByRole('button', { name: clear, exact: true }).click();
  await expect(options.getByRole('textbox')).toHaveValue('');
});

test('With large text on a phone, the actions scroll behind the playback buttons', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await app.openPaused();
  await app.advance(1000);
  await page.evaluate("document.documentElement.style.setProperty('--text-scale', 1.5)");
  await expect.poll(() => gapTo(app.actions, '.transport')).toBeLessThan(0);
  const [actions, bar] = [
    await boundingBoxOf(app.actions),
    await boundingBoxOf(page.locator('.transport')),
  ];
  const y = Math.max(actions.y, bar.y) + 1;
  expect(await page.evaluate(`document.elementFromPoint(2, ${y}).className`)).toContain(
    'transport',
  );
});
