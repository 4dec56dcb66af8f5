import type { Page } from '@playwright/test';
import { firstUnlessSoak } from '../support/sample-size.js';
import { lessonActionLabel, greetingPattern, lessonTitle, words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { hideDrawings } from './support/cut-off-parts.js';
import { switchLesson } from './support/switch-lesson.js';
import { expect, test } from './support/fixtures.js';

/** The headline at time 0, without a greeting. */
const START_HEADLINE = 'Three servers, no leader yet.';

const NEXT_BUTTON = '.lesson-controls .primary';

const VARIANTS = [
  { viewport: { width: 390, height: 664 }, locale: 'zh-CN' },
  { viewport: { width: 1366, height: 625 }, locale: 'en' },
  { viewport: { width: 800, height: 580 }, locale: 'zh-CN' },
] as const;

for (const { viewport, locale } of firstUnlessSoak(VARIANTS)) {
  test.describe(`On ${viewport.width} × ${viewport.height}, ${locale}`, () => {
    test.use({ viewport, locale });

    test('a lesson’s question and buttons are fully visible, and pass axe', async ({ page }) => {
      const lesson = page.locator('.lesson-card');
      await page.goto('/#lesson=one-two');
      for (const press of ['act', 'next']) {
        await expect(page.locator(NEXT_BUTTON)).toBeInViewport({ ratio: 1 });
        await page.locator(NEXT_BUTTON).click();
        await expect(lesson.locator('.seen')).toHaveCount(press === 'act' ? 1 : 0);
      }
      await expect(lesson.locator('.answers')).toBeInViewport({ ratio: 1 });
      await expectNoAxeViolations(page, 'a question');
      expect(await pageOverflow(page)).toEqual([0, 0]);
      // Stage, step and logs each have their own place.
      await switchLesson(page, 'own-term');
      await expect(page.locator(NEXT_BUTTON)).toBeInViewport({ ratio: 1 });
      expect((await boundingBoxOf(page.locator('.stage'))).width).toBeGreaterThan(
        viewport.width / 3,
      );
      await expect(page.locator('.log')).toBeVisible();
    });

    test('the result of an answer is fully visible, and so is the next button', async ({
      page,
    }) => {
      const lesson = page.locator('.lesson-card');
      await page.goto('/#lesson=write');
      await page.locator(NEXT_BUTTON).click();
      for (const step of [2, 3]) {
        await expect(lesson.locator('.seen')).toBeAttached();
        await page.locator(NEXT_BUTTON).click();
        await expect(page.locator('.step-number')).toContainText(`${step}`);
        await expect(page.locator('.step-number')).toBeInViewport({ ratio: 1 });
        await lesson.locator('.answers button').last().click();
        await expect(lesson.locator('.seen')).toBeAttached();
        for (const part of ['.seen', '.answer-feedback'])
          await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
        await expect(page.locator(NEXT_BUTTON)).toBeInViewport({ ratio: 1 });
      }
    });
  });
}

test('A frame without a headline shows the step’s text above its answers', async ({
  app,
  page,
}) => {
  await app.open('/lesson/leader/?parts=stage,log');
  await expect(page.locator('.lesson-card .question')).toBeVisible();
});

test('The space bar leads through a lesson, but waits for each answer', async ({ page }) => {
  await page.goto('/lesson/write/');
  for (const [step, stops] of [
    [1, [NEXT_BUTTON, '.seen']],
    [2, ['.answers', '.seen']],
    [3, ['.answers', '.seen']],
    [4, ['.answers']],
  ] as const) {
    for (const stop of stops) {
      await expect(page.locator(stop)).toBeAttached();
      await expect(page.locator('.step-number')).toContainText(`Step ${step} of`);
      await page.keyboard.press('Space');
      if (stop !== '.answers') continue;
      await expect(page.locator(stop)).toBeVisible();
      await page.keyboard.press('1');
    }
  }
});

test('Time runs during a detour from a lesson, a pause survives a reload, and the lesson resumes where it was left', async ({
  app,
  page,
}) => {
  await app.open('/lesson/leader-dies/');
  await page.getByRole('button', { name: words.lesson.experiment }).click();
  await page.getByRole('button', { name: words.page.actions.names.crashLeader }).click();
  // The step has a Pause button of its own until the detour begins.
  await expect(page.locator('.lesson-card')).toContainText(words.lesson.away);
  await app.pauseButton.click();
  await page.reload();
  await expect(page.locator('.lesson-card')).toContainText(words.lesson.away);
  await app.waitForFrame();
  await expect(app.playButton).toBeVisible();
  await page.getByRole('button', { name: words.lesson.resume }).click();
  await expect(page.locator(NEXT_BUTTON)).toHaveText('Ask S1 to write x = 2');
  await expect(app.modeName).toContainText(words.page.modes.numberedLesson(5));
  await app.exitButton.click();
  await expect(page.locator('.lesson-card')).toHaveCount(0);
});

for (const [path, viewport] of [
  ['/', { width: 1366, height: 625 }],
  ['/', { width: 390, height: 664 }],
  ['/?present=yes', { width: 1024, height: 768 }],
] as const) {
  test(`Each question of the longest lesson fits at ${viewport.width} × ${viewport.height}`, async ({
    app,
    page,
  }) => {
    await page.setViewportSize(viewport);
    await app.open(`${path}#lesson=own-term`);
    await hideDrawings(page);
    const [answers, stepNumber] = [page.locator('.answers'), page.locator('.step-number')];
    let questions = 0;
    while (!(await stepNumber.textContent())!.startsWith(words.lesson.step(13, 13))) {
      if ((await answers.count()) > 0) {
        questions++;
        await expect(page.locator('.step')).toBeInViewport({ ratio: 0.99 });
      }
      await page.keyboard.press('PageDown');
    }
    expect(questions).toBeGreaterThan(5);
  });
}

test('A screen reader hears nothing of commits in the logs until a lesson has explained them', async ({
  app,
  page,
}) => {
  await app.open('/lesson/write/');
  const row = page.locator('.log-row').first();
  await expect(row).toBeVisible();
  expect(await row.ariaSnapshot()).not.toMatch(/commit/);
  await switchLesson(page, 'two-leaders');
  await expect.poll(() => row.ariaSnapshot()).toMatch(/commit/);
});

test('A teacher picks a moment in the lesson editor, and shares the lesson from there', async ({
  app,
  page,
}) => {
  await app.openPaused();
  await app.openDoor('lessons');
  const sheet = app.sheet();
  await sheet.getByRole('button', { name: words.page.sheets.make }).click();
  const { make } = words.lesson;
  await sheet.getByRole('button', { name: words.page.playback.step }).click();
  await sheet.getByLabel(make.title).fill('My lesson');
  await sheet.getByRole('button', { name: make.begin }).click();
  await sheet.getByText(make.moreOfStep).click();
  await sheet.getByLabel(make.say).fill('Watch the timers.');
  await app.openDoor('share');
  // The step has nothing to do or to answer.
  await page.getByRole('button', { name: make.shareAnyway }).click();
  const link = page.getByRole('textbox', { name: words.share.link });
  await expect(link).toHaveValue(/#run=/);
  const student = await page.context().newPage();
  await student.goto(await link.inputValue());
  await expect(student.locator('.premise')).toHaveText('Watch the timers.');
});

test('A quiz ends with the wrong answers, the right ones, and a link to the lesson for each', async ({
  app,
  page,
}) => {
  const lesson = page.locator('.lesson-card');
  await app.open('/#lesson=test-a');
  for (let question = 1; question <= 14; question++) {
    await expect(page.locator('.step-number')).toContainText(`Step ${question} of 14`);
    await lesson.locator('.answers button').first().click();
  }
  const wrong = lesson.locator('.wrong-answers > li');
  await expect(wrong.first()).toBeVisible();
  await expect(lesson).toContainText(words.lesson.score(14 - (await wrong.count()), 14, true));
  await expect(wrong.first().locator('.right')).toHaveCount(1);
  await wrong.first().getByRole('button').click();
  await expect(lesson).toHaveAccessibleName(lessonTitle('five-logs'));
});

test.describe('A newcomer', () => {
  test('is asked to crash the leader, and sees the write survive', async ({ app, page }) => {
    await page.clock.install();
    await app.open('/');
    await expect(app.headline).toHaveText(greetingPattern('purpose'));
    await page.clock.runFor(15_000);
    await expect(app.headline).toHaveText(greetingPattern('will-it-survive'));
    const crash = app.actions.getByRole('button', { name: words.page.actions.names.crashLeader });
    await expect(crash).toHaveClass(/primary/);
    await crash.click();
    await expect(app.headlineRegion).toContainText(greetingPattern('watch-timers'));
    await page.clock.runFor(15_000);
    await expect(app.headline).toHaveText(greetingPattern('survived'));
    const suggested = page.locator('main .primary');
    await expect(suggested).toHaveText([words.page.actions.restart('S3')]);
    await suggested.click();
    await page.clock.runFor(1000);
    await expect(suggested).toHaveText([words.page.greeting.startLesson]);
  });

  test('is offered the introduction, and can continue it after a reload and from the home page', async ({
    app,
    page,
  }) => {
    await app.open('/');
    const offer = page.getByRole('button', { name: words.page.greeting.startLesson });
    await expect(offer).not.toHaveClass(/primary/);
    await page.locator('.to-present').click();
    await expect(app.exitButton).toBeVisible();
    await expect(offer).toHaveCount(0);
    await app.exitButton.click();
    await app.step();
    await expect(app.headline).not.toHaveText(greetingPattern('purpose'));
    await offer.click();
    await page.getByRole('button', { name: lessonActionLabel('30-minutes', 1) }).click();
    await page.locator('.lesson-controls .forward.primary').click();
    const readText = () => page.locator('.lesson-card .step').innerText();
    const text = await readText();
    await page.reload();
    await expect.poll(readText).toBe(text);
    await app.exitButton.click();
    await page.getByRole('button', { name: words.page.greeting.continueLesson }).click();
    await expect.poll(readText).toBe(text);
  });

  test('finds every shape in the help: each kind of message, role, cell and ballot, and the timeline', async ({
    app,
    page,
  }) => {
    await app.openPaused();
    await page.keyboard.press('?');
    const { help } = app;
    for (const kind of [
      words.help.legend.messages.vote,
      words.help.legend.messages.denied,
      words.help.legend.messages.heartbeat,
      words.help.legend.messages.entry,
      words.help.legend.messages.stored,
      words.help.legend.messages.lost,
      words.help.legend.messages.cut,
    ]) {
      await expect(
        help.getByRole('listitem').filter({ hasText: new RegExp(`${kind}$`) }),
      ).not.toHaveCount(0);
    }
    for (const role of ['leader', 'candidate', 'follower', 'down']) {
      await expect(help.locator(`.node.${role}`)).not.toHaveCount(0);
    }
    for (const cell of ['committed', 'stored', 'kept']) {
      await expect(help.locator(`.cell.${cell}`)).not.toHaveCount(0);
    }
    await expect(help.locator('.ballot')).toHaveCount(4);
    await expect(help).toContainText(words.help.legend.time.note);
  });

  test('can press a control before the scripts have loaded', async ({ app, page }) => {
    let isHeld = true;
    await page.route('**/assets/index-*.js', async (route) => {
      await expect.poll(() => isHeld).toBe(false);
      await route.continue();
    });
    await page.goto('/', { waitUntil: 'commit' });
    await expect(app.headline).toHaveText(greetingPattern('purpose'));
    await app.pauseButton.click();
    isHeld = false;
    await expect(app.playButton).toBeVisible();
    await expect(app.nodes()).toHaveCount(3);
  });

  test('sees no greeting or invitation in an iframe', async ({ page }) => {
    await page.route('**/around.html', (route) =>
      route.fulfill({
        contentType: 'text/html',
        body: '<iframe src="/" width="1300" height="800"></iframe>',
      }),
    );
    await page.goto('/around.html');
    const frame = page.frameLocator('iframe');
    await expect(frame.getByRole('heading', { level: 1 })).toHaveText(START_HEADLINE);
    await expect(frame.getByRole('button', { name: /^Scenarios/ })).toHaveCount(0);
    await frame.getByRole('button', { name: words.page.playback.step }).waitFor();
    await expect(frame.getByRole('button', { name: words.page.greeting.startLesson })).toHaveCount(
      0,
    );
  });
});

function pageOverflow(page: Page): Promise<readonly number[]> {
  return page.evaluate(() => [
    document.documentElement.scrollWidth - innerWidth,
    document.documentElement.scrollHeight - innerHeight,
  ]);
}

test('Lessons show request numbers and the table of clients, and a quiz can be left in presenter mode', async ({
  app,
  page,
}) => {
  await page.addInitScript(() => {
    const at = { began: 1, done: false, answers: {} };
    const progress = { 'only-once@2': { ...at, step: 7 }, 'joint-consensus': { ...at, step: 3 } };
    localStorage.setItem('raftarium.lessons', JSON.stringify(progress));
  });
  await app.open('/lesson/only-once/');
  await expect(app.logRow('S3').locator('.cell code')).toHaveText([/^C1#1/, /^C1#1/, /^C2#1/]);
  await expect(page.locator('.client-table tbody td:last-child')).toHaveText(['#1 → 1', '#1 → 2']);
  await switchLesson(page, 'joint-consensus');
  await page.keyboard.press('p');
  await expect(page.getByRole('button', { name: words.members.bet.check })).toBeVisible();
  await expect(page.getByRole('button', { name: words.lesson.next })).toBeInViewport({ ratio: 1 });
});
