import { QUESTION_SET_LOADERS } from '../../src/teaching/scenarios/lesson-loaders.js';
import { INTRODUCTION_NAME, LESSON_NAMES } from '../../src/teaching/scenarios/lesson-names.js';
import { isBuiltInChallenge } from '../../src/teaching/scenarios/challenge-names.js';
import { SCENARIO_NAMES } from '../../src/teaching/scenarios/scenario-names.js';
import { IS_SOAK, shareUnlessSoak } from '../support/sample-size.js';
import { factPattern, lessonActionLabel, words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { findCutOffParts } from './support/cut-off-parts.js';
import { expect, test } from './support/fixtures.js';
import { showCauses } from './support/show-causes.js';

const { tabs } = words.page;

/** The smallest phones, upright and on their side. */
const EXTREME_SIZES = [
  { width: 360, height: 640 },
  { width: 740, height: 340 },
] as const;

test('The panel of a scenario can be shown and hidden', async ({ app, page }) => {
  await app.open('/scenario/replication/?play=no');

  await test.step('A scenario opens with the panel hidden, and the user can show it', async () => {
    const nextStop = page.getByRole('button', { name: words.scenarios.buttons.nextStop });
    const hide = () => page.getByRole('button', { name: tabs.hide }).click();
    const escape = () => page.keyboard.press('Escape');
    await nextStop.dblclick();
    await expectNoAxeViolations(page, 'a story');
    const ways = [
      [() => app.showControls(), hide],
      [() => showCauses(page), escape],
      [() => page.keyboard.press('i'), hide],
      [() => app.node('S1').click(), escape],
      [() => app.showControls(), () => nextStop.click()],
    ] as const;
    for (const [show, putAway] of ways) {
      await expect(app.panel).toBeHidden();
      await show();
      await expect(app.panel).toBeVisible();
      await putAway();
    }
    await expect(app.panel).toBeHidden();
    await expect(app.exitButton).toBeVisible();
  });

  await test.step('An action in a scenario keeps the focus, and Hide leaves the focus in the page', async () => {
    await app.seek(600);
    await app.action('crashLeader').press('Enter');
    await expect(app.headline).toHaveText(factPattern('you-crashed'));
    await expect(app.action('crashLeader')).toBeFocused();
    await page.keyboard.press('i');
    await page.getByRole('button', { name: tabs.hide }).press('Enter');
    await expect(app.panel).toBeHidden();
    await expect(page.getByRole('main')).toBeFocused();
  });
});

for (const [place, address, width, height] of [
  ['presenter mode', '/?present=yes&play=no', 1280, 720],
  ['a scenario', '/scenario/replication/?play=no', 1366, 625],
  ['a scenario on a phone', '/scenario/replication/?play=no', 390, 664],
  ['a scenario of an embed’s size', '/scenario/replication/?play=no', 640, 400],
] as const) {
  test(`In ${place}, no action moves a button of the action row`, async ({ app, page }) => {
    await page.setViewportSize({ width, height });
    await app.open(address);
    await app.advance(600);
    const buttons = app.actions.locator('> button:visible, > form button');
    const boxes = async () => Promise.all((await buttons.all()).map((one) => boundingBoxOf(one)));
    const before = await boxes();
    const send = () => app.sendButton.click();
    const steps = [
      send,
      send,
      () => app.action('crashLeader').click(),
      () => app.action('restart').click(),
      () => page.evaluate(`raftarium.dispatch({ do: 'partition', groups: [['S1']] })`),
      () => app.action('heal').click(),
    ];
    for (const step of steps) {
      await step();
      await app.waitForFrame();
      expect(await boxes()).toEqual(before);
      await expect(page.locator('.details-panel')).toHaveCount(0);
    }
    await app.showControls();
    await expect(page.locator('.hide-controls')).toBeVisible();
    expect(await boxes()).toEqual(before);
  });
}

test('With the top bar hidden, no button covers another', async ({ app, page }) => {
  await app.open('/scenario/figure-8/?parts=stage,log');
  const bar = await boundingBoxOf(page.locator('.bar'));
  for (const button of await page.locator('.log-view > :is(button, .tabs) >> visible=true').all()) {
    const control = (await button.getByRole('tab').all()).at(-1) ?? button;
    const { x, width } = await boundingBoxOf(control);
    expect(x + width).toBeLessThanOrEqual(bar.x);
  }
});

test('On a phone in portrait, a lesson’s three rows are tall enough to tap', async ({
  app,
  page,
}) => {
  await page.setViewportSize(EXTREME_SIZES[0]);
  await app.open('/lesson/write/');
  await expect
    .poll(async () => (await boundingBoxOf(app.logRow('S1'))).height)
    .toBeGreaterThanOrEqual(28);
});

test('On a phone in landscape, a comparison shows both runs and Play, and Break it shows a rule', async ({
  app,
  page,
}) => {
  await page.setViewportSize(EXTREME_SIZES[1]);
  await app.open('/#comparison=snapshots');
  await expect(page.locator('.comparison .chart').last()).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.comparison .play')).toBeInViewport({ ratio: 1 });
  await app.exitButton.click();
  await app.openRuleEditor();
  await expect(page.locator('.rules textarea').first()).toBeInViewport({ ratio: 1 });
});

// Outside a soak, each scenario is checked once in each language, and once at each size. The lessons are
// left to the next tests.
for (const [localeIndex, locale] of ['en', 'zh-CN'].entries()) {
  for (const [sizeIndex, viewport] of EXTREME_SIZES.entries()) {
    test.describe(`At ${viewport.width} × ${viewport.height}, in ${locale}`, () => {
      test.use({ locale, viewport, hasTouch: true, contextOptions: { reducedMotion: 'reduce' } });

      test('nothing is cut off in free play, at any stop, or in any step of a lesson', async ({
        app,
        page,
      }) => {
        test.slow();
        await app.open();
        const half = localeIndex + sizeIndex;
        const halfOf = (names: readonly string[]) => shareUnlessSoak(names, half, 2);
        const scenarios = halfOf(SCENARIO_NAMES.filter((name) => !isBuiltInChallenge(name)));
        const lessons = IS_SOAK ? LESSON_NAMES : [];
        const { places, cutOff } = await findCutOffParts(page, scenarios, [
          ...lessons,
          ...halfOf(Object.keys(QUESTION_SET_LOADERS)),
        ]);
        expect(places).toBeGreaterThan(4 * scenarios.length + 10 * lessons.length);
        expect(cutOff).toEqual([]);
      });
    });
  }
}

// The last size is a laptop at 200% zoom.
for (const [width, height, locale, largeEntries] of [
  [1366, 768, 'en', { [INTRODUCTION_NAME]: { width: 56, term: 15 } }],
  [390, 664, 'zh-CN', {}],
  [683, 330, 'en', {}],
] as const)
  test.describe(`At ${width} × ${height}, in ${locale}`, () => {
    test.use({
      locale,
      viewport: { width, height },
      hasTouch: width < 1000,
      contextOptions: { reducedMotion: 'reduce' },
    });

    test('every step of every lesson has readable entries, and nothing is cut off', async ({
      app,
      page,
    }) => {
      test.slow();
      await app.open();
      const found = await findCutOffParts(page, [], LESSON_NAMES, largeEntries);
      expect(found.cutOff).toEqual([]);
      expect(found.placesWithEntries).toBeGreaterThan(10 * LESSON_NAMES.length);
    });
  });

test.describe('On a phone', () => {
  test.use({ hasTouch: true, isMobile: true });

  test('a wrong answer stays in view when the rest of the step does not fit', async ({
    app,
    page,
  }) => {
    await page.setViewportSize({ width: 844, height: 340 });
    await app.open('/lesson/write/?speed=1');
    // Two quick taps on this spot would be a double tap, which the lesson ignores.
    await page.getByRole('button', { name: lessonActionLabel('write', 1) }).press('Enter');
    await expect(page.locator('.lesson-card .seen')).toBeAttached();
    await page.getByRole('button', { name: words.lesson.next }).tap();
    await page.locator('.answers button').last().tap();
    await expect(page.locator('.lesson-card .seen')).toBeAttached();
    await expect(page.locator('.answer-feedback .wrong svg')).toBeInViewport({ ratio: 1 });
  });
});

test('In a class, a scenario opens with its question', async ({ app }) => {
  await app.open('/#class=scenario/split-vote');
  await expect(app.headlineRegion).toContainText(words.scenarios.descriptions['split-vote'].watch);
});
