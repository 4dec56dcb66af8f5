import { words } from '../support/words.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { switchLesson } from './support/switch-lesson.js';
import { expect, test } from './support/fixtures.js';

test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

test('The playback controls tolerate imprecise touches', async ({ app, page }) => {
  await app.openPaused();

  await test.step('A tap on Pause does not resume a run that has just paused by itself', async () => {
    await app.playButton.tap();
    const { x, y, width, height } = (await app.pauseButton.boundingBox())!;
    // Both happen before anyone could notice the first.
    await page.evaluate(
      ([left, top]) => {
        const control = document.elementFromPoint(left, top)!.closest('button')!;
        const at = { bubbles: true, clientX: left, clientY: top, detail: 1 };
        (window as unknown as { raftarium: { pause: () => void } }).raftarium.pause();
        control.dispatchEvent(new PointerEvent('pointerdown', at));
        return new Promise<void>((done) => {
          queueMicrotask(() => {
            control.dispatchEvent(new PointerEvent('click', at));
            done();
          });
        });
      },
      [x + width / 2, y + height / 2] as const,
    );
    await expect(app.playButton).toBeVisible();
  });

  await test.step('Dragging the timeline continues when the thumb drifts upwards', async () => {
    await app.startNewRun(1);
    await app.advance(600);
    await page.evaluate('raftarium.pause()');
    const timeline = page.locator('.scrubber');
    const { x, y, width, height } = (await timeline.boundingBox())!;
    const touch = (type: string, at: number, drift: number) =>
      timeline.dispatchEvent(type, {
        pointerId: 1,
        pointerType: 'touch',
        buttons: type === 'pointerup' ? 0 : 1,
        clientX: x + at * width,
        clientY: y + height - 2 - drift,
      });
    // Only a real finger can be captured.
    await timeline.evaluate((element) => {
      element.setPointerCapture = () => {};
      element.hasPointerCapture = () => true;
    });
    await touch('pointerdown', 0.5, 0);
    const pressed = await app.time();
    await touch('pointermove', 0.25, 60);
    await touch('pointerup', 0.25, 60);
    const dragged = await app.time();
    expect(dragged).toBeGreaterThan(0);
    expect(dragged).toBeLessThan(0.7 * pressed);
  });
});

test('Back closes one thing at a time', async ({ app, page }) => {
  await app.openEmptyRun();

  await test.step('Back closes Share, then the menu around it, and stays on the page', async () => {
    const share = await app.openShare();
    await page.goBack();
    await expect(share).toBeHidden();
    await expect(page.locator('.to-menu')).toHaveAttribute('aria-expanded', 'true');
    await page.goBack();
    await expect(page.locator('.to-menu')).toHaveAttribute('aria-expanded', 'false');
  });

  await test.step('Back closes the open sheet, then returns to the run before the scenario', async () => {
    await app.stepUntilLeader();
    const time = await app.time();
    await app.openScenario(words.scenarios.descriptions['split-vote'].title);
    await expect(page).toHaveURL(/\/scenario\/split-vote\//);
    await app.openSetup();
    await page.evaluate(() => history.back());
    await expect(app.sheet()).toBeHidden();
    await expect(page).toHaveURL(/\/scenario\/split-vote\//);
    await page.evaluate(() => history.back());
    await expect.poll(() => app.time()).toBe(time);
  });
});

test('Back returns to the linking page after a menu was closed in another way', async ({
  app,
  page,
}) => {
  await app.open('/?play=no');
  await page.goto('/scenario/split-vote/');
  await page.waitForFunction(() => 'raftarium' in window);
  const share = await app.openShare();
  await page.locator('.to-menu').tap();
  await expect(share).toBeHidden();
  await page.evaluate(() => history.back());
  await expect(page).toHaveURL('/?play=no');
});

test('A lesson keeps the cluster, the log and its text in view, up to the last step', async ({
  app,
  page,
}) => {
  await app.open('/lesson/write/');
  const card = page.locator('.lesson-card');
  const next = page.locator('.lesson-controls .primary');
  const [answers, sentence] = [card.locator('.answers button'), card.locator('textarea')];
  while ((await sentence.count()) === 0) {
    if ((await answers.count()) > 0) await page.keyboard.press('1');
    else if ((await next.count()) > 0) await next.dispatchEvent('click');
    else await page.keyboard.press('PageDown');
    if ((await card.locator('.seen').count()) === 0) continue;
    for (const part of [app.cluster, app.logRow('S3'), card.locator('.seen'), next])
      await expect(part).toBeInViewport({ ratio: 0.95 });
  }
  await card.getByRole('button', { name: words.lesson.compare }).tap();
  for (const part of [app.logRow('S3'), card.locator('.points'), next])
    await expect(part).toBeInViewport({ ratio: 1 });
});

test('A question shows all its answers on a small phone', async ({ app, page }) => {
  await page.setViewportSize({ width: 360, height: 560 });
  await app.open('/lesson/leader/');
  const answers = page.locator('.answers button');
  await expect(answers).toHaveCount(3);
  for (const answer of await answers.all()) await expect(answer).toBeInViewport({ ratio: 1 });
});

test('Lesson steps about logs, snapshots and members show the relevant view and a button to continue', async ({
  app,
  page,
}) => {
  await page.addInitScript(() => {
    const at = { began: 1, done: false, answers: {} };
    const progress = {
      'figure-2@3': { ...at, step: 3 },
      'log-grows@2': { ...at, step: 8 },
      'joint-consensus': { ...at, step: 3 },
    };
    localStorage.setItem('raftarium.lessons', JSON.stringify(progress));
  });
  await app.open('/lesson/figure-2/');
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(app.logRow('S2').getByTitle(/^nextIndex/)).toBeInViewport({
      ratio: 1,
      timeout: 500,
    });
  }).toPass();
  // Even the smallest snapshot is drawn as a book, with a spine and pages.
  await switchLesson(page, 'log-grows');
  await expect(page.locator('.message.request .snapshot-block .pages')).toHaveCount(1);
  await switchLesson(page, 'joint-consensus');
  await page.getByRole('button', { name: words.members.bet.check }).tap();
  await expect(page.getByRole('button', { name: words.lesson.next })).toBeInViewport({ ratio: 1 });
});

test('A server’s menu shows what the server knows', async ({ app, page }) => {
  const name = words.page.modes.viewpoint('S1');
  await app.openEmptyRun();
  await app.node('S1').tap();
  await app.selectionMenu().getByRole('button', { name }).tap();
  await expect(page.getByRole('banner')).toContainText(name);
  await expect(app.selectionMenu()).toHaveCount(0);
});

test('The collapsed panel of a challenge shows the steps, Hint and Start again', async ({
  app,
}) => {
  const { soFar, steps, hint, again } = words.scenarios.card;
  await app.open('/#scenario=two-leaders');
  for (const text of [soFar(steps(0)), hint, again])
    await expect(app.panel.getByText(text, { exact: true })).toBeInViewport({ ratio: 1 });
});

test('A link among five servers can be cut from a server’s menu', async ({ app, page }) => {
  await app.open('/scenario/figure-8/?play=no');
  await app.node('S4').tap();
  await app
    .selectionMenu()
    .getByRole('combobox', { name: words.faults.menu.linkTo })
    .selectOption('S2');
  await app
    .selectionMenu()
    .getByRole('button', { name: words.page.actions.names.cut, exact: true })
    .tap();
  const cuts = await page.evaluate<string[]>('raftarium.world().cuts');
  expect(cuts.filter((link) => link.includes('S2') && link.includes('S4'))).toHaveLength(2);
});

test('With five servers, the cluster is 200 px high and every log is in view', async ({
  app,
  page,
}) => {
  const expectRoom = async () => {
    expect((await boundingBoxOf(page.locator('.stage'))).height).toBeGreaterThanOrEqual(200);
    for (const part of [app.logRow('S1'), app.logRow('S5'), app.actions])
      await expect(part).toBeInViewport({ ratio: 0.95 });
    expect(await page.locator('main').evaluate((one) => one.scrollHeight - one.clientHeight)).toBe(
      0,
    );
  };
  await app.openPaused();
  await app.changeSetting('Servers', '5');
  await app.advance(600);
  await expectRoom();
  await app.open('/scenario/figure-8/?play=no');
  for (let presses = 0; presses < 16; presses++) {
    await page.keyboard.press('PageDown');
    await expectRoom();
  }
});

test('The Story has rows only while it can be seen', async ({ app, page }) => {
  const rows = page.locator('.story-row');
  await app.openPaused();
  await app.advance(600);
  await expect(rows).toHaveCount(0);
  await page.locator('.panel-button').tap();
  await expect(rows.last()).toBeVisible();
  await page.locator('.panel-button').tap();
  await expect(rows).toHaveCount(0);
  await page.setViewportSize({ width: 1366, height: 900 });
  await expect(rows.last()).toBeVisible();
});
