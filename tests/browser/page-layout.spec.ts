import type { Page } from '@playwright/test';
import { factPattern, lessonTitle, outcomePattern, words } from '../support/words.js';
import { nodeName } from './support/accessible-names.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { expect, test } from './support/fixtures.js';
import { WINDOW_SIZES } from './support/window-sizes.js';

const SHEETS = ['lessons', 'scenarios', 'break-it', 'setup', 'help'] as const;

for (const locale of ['en', 'zh-CN']) {
  test.describe(`In ${locale}`, () => {
    test.use({ locale, contextOptions: { reducedMotion: 'reduce' } });

    test('at every window size, no regions overlap, no control leaves its region, and no text is smaller than 12 px', async ({
      app,
      page,
    }) => {
      await app.open();
      await app.advance(652);
      await page.keyboard.press('1');
      for (const [width, height] of WINDOW_SIZES) {
        await page.setViewportSize({ width, height });
        await app.waitForFrame();
        expect.soft(await findMisplacedRegions(page), `${width} × ${height}`).toEqual([]);
        expect
          .soft(await smallestFontSize(page), `${width} × ${height}`)
          .toBeGreaterThanOrEqual(12);
      }
    });
  });
}

for (const [width, height] of [
  [1366, 625],
  [900, 600],
  [390, 664],
] as const) {
  test.describe(`At ${width} × ${height}`, () => {
    test.use({ viewport: { width, height } });

    test('the page keeps its layout when panels, sheets and modes open', async ({ app, page }) => {
      await app.openPaused();
      await app.advance(652);

      await test.step('nothing moves, except that a tool takes room from the logs', async () => {
        const before = await placesOfRegions(page);
        const tools = {
          'a server': () => app.node('S1').locator('.disc').click(),
          // On a phone, the cluster shrinks for the open panel, which would otherwise cover servers.
          ...(width > height && {
            Votes: () => app.openTab('votes'),
            Rules: () => app.openTab('rules'),
          }),
        };
        const openers = {
          ...tools,
          Share: () => app.openShare(),
          More: () => app.actions.getByRole('button', { name: words.page.actions.more }).click(),
          Setup: () => app.openSetup(),
        };
        for (const [name, open] of Object.entries(openers)) {
          await open();
          await app.waitForFrame();
          // The logs and the panel are listed just before the playback bar.
          const fixed = (places: readonly string[]) =>
            name in tools && width > height ? places.toSpliced(-3, 2) : places;
          expect.soft(fixed(await placesOfRegions(page)), name).toEqual(fixed(before));
          await page.keyboard.press('Escape');
          if (width > height) await app.openTab('story');
        }
      });

      await test.step('Exit is at the same spot in every sheet and mode, beside its name', async () => {
        const { modes, sheets } = words.page;
        await expect(app.exitButton).toHaveCount(0);
        const { title } = words.scenarios.descriptions['figure-8'];
        const openers: readonly (readonly [string, () => Promise<unknown>])[] = [
          ...SHEETS.map((sheet) => [sheets[sheet], () => app.openDoor(sheet)] as const),
          [modes['by-hand'], () => page.keyboard.press('h')],
          [modes.predict, () => page.keyboard.press('g')],
          [title, () => app.openScenario(title)],
          [lessonTitle('majority'), () => page.evaluate(`location.hash = 'lesson=majority'`)],
        ];
        const spots = new Set<string>();
        for (const [name, open] of openers) {
          await open();
          await expect(app.modeName).toContainText(name);
          spots.add(JSON.stringify(await boundingBoxOf(app.exitButton)));
          if (SHEETS.some((sheet) => sheets[sheet] === name)) {
            await app.sheet().getByRole('heading').first().waitFor();
            const overflow = await app.sheet().evaluate((one) => one.scrollWidth - one.clientWidth);
            expect.soft(overflow, `${name} is no wider than the window`).toBe(0);
          }
          await app.exitButton.click();
          await expect(app.exitButton).toHaveCount(0);
        }
        expect([...spots]).toHaveLength(1);
      });
    });
  });
}

test('Presenter mode shows the same page, large enough for the back row, and can be left again', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await app.openPaused();
  await app.advance(652);
  const time = await app.time();
  await page.keyboard.press('p');
  await expect(page.getByRole('banner').getByRole('button')).toHaveText([
    words.page.top.skip,
    words.page.top.exit,
    '',
  ]);
  await expect(app.log).toBeInViewport();
  expect(Math.round(await smallestFontSize(page))).toBeGreaterThanOrEqual(19);
  expect(await findMisplacedRegions(page)).toEqual([]);
  await page.keyboard.press('w');
  await expect(app.panel.getByRole('button', { name: words.causes.close })).toBeVisible();
  expect(Math.round(await smallestFontSize(page, '.panel'))).toBeGreaterThanOrEqual(19);
  await page.keyboard.press('Escape');
  await app.actions.getByRole('button', { name: words.page.actions.names.crashLeader }).click();
  await expect(app.headline).toHaveText(factPattern('you-crashed'));
  // Some clickers send Escape.
  for (let i = 0; i < 3; i++) await page.keyboard.press('Escape');
  await expect(app.modeName).toHaveText(words.page.top.present);
  await app.exitButton.click();
  await expect(page.getByRole('button', { name: words.page.top.presentWord })).toBeVisible();
  expect(await app.time()).toBe(time);
});

test('An open tool gets at least 320 px of a laptop’s panel, and the logs have one height for all tabs', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 800 });
  await app.openPaused();
  await app.advance(652);
  const heightOf = async (selector: string) => (await boundingBoxOf(page.locator(selector))).height;
  const logsHeight = await heightOf('.log-view');
  for (const [name, open, sign] of [
    ['Rules', () => app.openTab('rules'), '.code'],
    ['Inspect', () => app.openTab('inspect'), '.inspector'],
    ['Why?', () => page.keyboard.press('w'), '.causes-panel'],
    ['By hand', () => page.keyboard.press('h'), '.manual-mode-panel'],
    ['Predict', () => page.keyboard.press('g'), '.predict-panel'],
  ] as const) {
    await open();
    await page.locator(sign).waitFor();
    expect.soft(await heightOf('.panel'), name).toBeGreaterThanOrEqual(320);
    expect.soft(await heightOf('.log-view'), name).toBe(logsHeight);
    await expect(app.feed).toHaveCount(0);
  }
});

test.describe('On a touch screen', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('controls are 44 px high in every tab and sheet, and a request and a crash work by touch', async ({
    app,
    page,
  }) => {
    await app.openPaused();
    await app.advance(652);
    // Large controls leave room for a line of text with the terms.
    expect((await boundingBoxOf(page.locator('.timeline'))).height).toBeGreaterThan(18);
    expect.soft(await findShortControls(page), 'the log').toEqual([]);
    for (const tab of ['inspect', 'votes', 'roles', 'rules', 'story'] as const) {
      await app.openTab(tab);
      expect.soft(await findShortControls(page), tab).toEqual([]);
    }
    await page.locator('.panel-button').tap();
    for (const door of [...SHEETS, 'share'] as const) {
      await app.openDoor(door);
      await page.locator('.sheet :is(h2, h3):visible, .share input').first().waitFor();
      expect.soft(await findShortControls(page), door).toEqual([]);
    }
    await page.keyboard.press('Escape');
    await page.keyboard.press('Escape');
    await app.exitButton.tap();
    await app.actions.getByRole('button', { name: words.page.client.send }).tap();
    await expect(app.headline).toHaveText(factPattern('stores-command', { command: 'x = 5' }));
    await app.node('S1').locator('.disc').tap();
    await page.getByRole('button', { name: words.page.actions.names.crash, exact: true }).tap();
    await expect(app.node('S1')).toHaveAccessibleName(nodeName('S1', 'down', 1));
  });
});

test('A screen reader gets one sentence for each step, forward or back, and hears how an election ends', async ({
  app,
  page,
}) => {
  await app.openPaused();
  await app.openScenario(words.scenarios.descriptions['split-vote'].title);
  await page.evaluate('raftarium.pause()');
  await app.seek(0);
  const liveRegion = app.announcements.last();
  const announcements = new Set<string>();
  for (let step = 0; step < 14; step++) {
    await app.step();
    await expect(liveRegion).toContainText(await app.headline.innerText());
    const sentence = await liveRegion.innerText();
    announcements.add(sentence);
  }
  // The first step can share an announcement with the seek. Six later steps are stops, which have no time.
  const later = [...announcements].slice(1);
  expect(later).toHaveLength(13);
  expect(later.filter((sentence) => /^\d+ ms: /.test(sentence))).toHaveLength(7);
  expect([...announcements].join(' ')).toMatch(outcomePattern('split', { term: 1 }));
  const last = await liveRegion.innerText();
  for (let back = 0; back < 3; back++) await page.keyboard.press('ArrowLeft');
  await expect(liveRegion).not.toHaveText(last);
  // The last step must have been announced, or it would share an announcement with the next key.
  await app.waitForFrame();
  await expect(liveRegion).toContainText(await app.headline.innerText());
  await page.keyboard.press('2');
  await expect(liveRegion).toHaveText(/^S2, /);
});

/** The boxes of the page's regions and of the servers, also behind a sheet. */
function placesOfRegions(page: Page): Promise<readonly string[]> {
  return page
    .locator('.page > .bar, .page > main > *, main .stage .node .disc')
    .evaluateAll((parts) =>
      parts.map((part) => {
        const { x, y, width, height } = part.getBoundingClientRect();
        return [x + width / 2, y + height / 2, part instanceof SVGElement ? 0 : height]
          .map(Math.round)
          .join(' ');
      }),
    );
}

/** Regions that overlap or leave the window, and controls that leave their region. */
function findMisplacedRegions(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    // The actions can stand in the top bar, between its parts.
    const names =
      '.brand .to-lessons .bar-end .bar .headline-bar .main-view .acts .log-view .details-panel .transport'.split(
        ' ',
      );
    const regions = names.flatMap((name) => {
      const one = document.querySelector(`.page ${name}`);
      return one?.checkVisibility({ visibilityProperty: true })
        ? [{ name, one, box: one.getBoundingClientRect() }]
        : [];
    });
    const found: string[] = [];
    const playbackBar = document.querySelector('.transport')!.getBoundingClientRect();
    if (document.documentElement.scrollWidth > innerWidth) found.push('wider than the window');
    if (playbackBar.bottom > innerHeight + 0.5) found.push('the foot is out of the window');
    for (const [i, a] of regions.entries()) {
      for (const b of regions.slice(i + 1)) {
        // Scrolled content passes behind the controls at the bottom.
        if (b.name === '.transport') continue;
        // So can the top bar in the headline's row, where `findUnreadableText` checks that it covers no text.
        if (a.one.closest('.for-presenter') && b.name === '.headline-bar') continue;
        if (b.one.contains(a.one) || (a.name === '.bar' && b.name === '.acts')) continue;
        const overlapX = Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left);
        const overlapY = Math.min(a.box.bottom, b.box.bottom) - Math.max(a.box.top, b.box.top);
        if (overlapX > 1 && overlapY > 1) found.push(`${a.name} on ${b.name}`);
      }
      if (!['.bar', '.acts', '.transport'].includes(a.name)) continue;
      for (const control of a.one.querySelectorAll('button:not(.skip), input')) {
        const { left, right, top, bottom } = control.getBoundingClientRect();
        const out = left < a.box.left - 1 || right > a.box.right + 1;
        const isVisible = control.checkVisibility({ visibilityProperty: true });
        if (isVisible && (out || top < a.box.top - 1 || bottom > a.box.bottom + 1))
          found.push(`${control.ariaLabel ?? control.textContent} out of ${a.name}`);
      }
    }
    return found;
  });
}

/** The smallest visible text on the page or in a part of it, in px. */
function smallestFontSize(page: Page, part = 'body'): Promise<number> {
  return page.evaluate((within) => {
    const texts = document.createTreeWalker(document.querySelector(within)!, NodeFilter.SHOW_TEXT);
    let smallest = Infinity;
    for (let text = texts.nextNode(); text !== null; text = texts.nextNode()) {
      const parent = text.parentElement;
      if (
        parent === null ||
        text.textContent?.trim() === '' ||
        parent.closest('.in-words, script, style')
      )
        continue;
      if (parent.checkVisibility({ visibilityProperty: true }))
        smallest = Math.min(smallest, parseFloat(getComputedStyle(parent).fontSize));
    }
    return Math.round(smallest * 100) / 100;
  }, part);
}

/** Visible controls that are too small for a fingertip: less than 44 px high. */
function findShortControls(page: Page): Promise<readonly string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll('button, select, summary, input, [role="tab"]')].flatMap(
      (control) => {
        if (!control.checkVisibility({ visibilityProperty: true })) return [];
        // Glossary terms are text, and the clock is a single button.
        if (control.matches('.explained, .ask, .skip, .clock *')) return [];
        const { height } = (control.closest('label') ?? control).getBoundingClientRect();
        return height < 43.5 ? [`${control.ariaLabel ?? control.textContent}: ${height}`] : [];
      },
    ),
  );
}
