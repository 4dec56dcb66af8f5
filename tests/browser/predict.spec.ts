import type { Locator, Page } from '@playwright/test';
import { ANY_VALUE, textPattern } from '../support/text-pattern.js';
import { factPattern, votePattern, words } from '../support/words.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';
import type { RaftariumPage } from './support/raftarium-page.js';

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true } as const;

const panel = (page: Page) => page.getByRole('region', { name: words.predict.title, exact: true });

const predictItem = async (app: RaftariumPage): Promise<Locator> =>
  (await app.openMore()).getByRole('button', { name: words.page.actions.names.predict });

/** Starts predictions with the key in a paused run, and waits for the first question. */
async function startPredicting(app: RaftariumPage): Promise<Locator> {
  await app.page.keyboard.press('g');
  const questionPanel = panel(app.page);
  await expect(app.page.locator('.by-question h1:visible')).toContainText('?');
  return questionPanel;
}

/** Opens a paused run without faults, at a high speed. */
async function openFastRun(app: RaftariumPage): Promise<void> {
  await app.openEmptyRun();
  for (let i = 0; i < 5; i++) await app.page.keyboard.press('+');
}

test.describe('Prediction mode', () => {
  test('opens its panel at once, even over a challenge', async ({ app, page }) => {
    await app.open('/scenario/lost-write/');
    await page.keyboard.press('g');
    await expect(panel(page)).toBeVisible();
    await page.keyboard.press('g');
    await expect(panel(page)).toHaveCount(0);
  });

  test('works with the keyboard alone', async ({ app, page }) => {
    await openFastRun(app);
    const questionPanel = await startPredicting(app);
    await expect(questionPanel).toBeFocused();
    await page.keyboard.press('Tab');
    await expect(
      questionPanel.getByRole('button', { name: words.predict.outcomes.vote.granted }),
    ).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(questionPanel).toContainText(words.predict.right);
    await expect(questionPanel.getByRole('button', { name: words.predict.goOn })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(questionPanel.getByRole('button', { name: words.predict.show })).toBeVisible();
    // Continuing without an answer reveals it.
    await page.keyboard.press('ArrowRight');
    await expect(questionPanel).toContainText(words.predict.shown);
    await expect(questionPanel).toContainText(words.predict.score(1, 1));
    await page.keyboard.press(' ');
    await expect(questionPanel.getByRole('button', { name: words.predict.show })).toBeVisible();
    // A digit chooses an answer. Escape leaves the mode.
    await page.keyboard.press('1');
    await expect(questionPanel).toContainText(textPattern(words.predict.score(ANY_VALUE, 2)));
    await page.keyboard.press('Escape');
    await expect(questionPanel).toHaveCount(0);
  });

  test('starts with its switch, scores a wrong and a right answer, and explains the decision', async ({
    app,
    page,
  }) => {
    await openFastRun(app);
    await (await predictItem(app)).click();

    const questionPanel = panel(page);
    await expect(app.headline).toContainText(/^S\d .*\?$/);
    const time = await app.time();
    await expect(app.playButton).toBeVisible();
    // The message in question is above all others.
    await expect(page.locator('.messages > *').last()).toHaveClass(/selected/);
    await questionPanel
      .getByRole('button', { name: words.predict.outcomes.vote['log-behind'] })
      .click();
    await expect(questionPanel).toContainText(words.predict.wrong);
    const empty = { index: 0, term: 0 };
    const question = { node: ANY_VALUE, exchange: { from: ANY_VALUE } } as never;
    const upToDate = words.predict.whyWrong(question, {
      kind: 'up-to-date',
      last: empty,
      own: empty,
    });
    await expect(questionPanel).toContainText(textPattern(upToDate));
    await expect(questionPanel).toContainText(factPattern('vote-was-free'));
    await expect(questionPanel).toContainText('§5.2, §5.4');
    await expect(questionPanel).toContainText(words.predict.score(0, 1));
    expect(await app.time()).toBe(time);
    await expect(app.headline).toHaveText(votePattern({ term: 1 }));

    await questionPanel.getByRole('button', { name: words.predict.goOn }).click();
    await expect(page.locator('.by-question h1:visible')).toContainText('?');
    await questionPanel.getByRole('button', { name: words.predict.outcomes.vote.granted }).click();
    await expect(questionPanel).toContainText(words.predict.right);
    await expect(questionPanel).toContainText(words.predict.score(1, 2));

    await app.exitButton.click();
    await expect(questionPanel).toHaveCount(0);
  });

  test('hides the future in the space-time diagram while it asks about the past', async ({
    app,
    page,
  }) => {
    await openFastRun(app);
    await app.advance(2000);
    await page.keyboard.press('Home');
    await page.keyboard.press('v');
    const veil = page.locator('.diagram .veil');
    await expect(veil).toHaveCSS('opacity', '0.45');
    await page.keyboard.press('g');
    await expect(page.locator('.by-question h1:visible')).toContainText('?');
    await expect(veil).toHaveCSS('opacity', '1');
  });

  test('applies an action at once during a question, and starts no branch', async ({
    app,
    page,
  }) => {
    await openFastRun(app);
    const questionPanel = await startPredicting(app);
    await page.evaluate(`raftarium.dispatch({ do: 'kill', node: 'S1' })`);
    await expect(app.headline).toHaveText(factPattern('you-crashed', { node: 'S1' }));
    // The run has stopped, and says how to continue.
    await expect(questionPanel.getByRole('button', { name: words.predict.goOn })).toBeVisible();
    await expect(questionPanel).toContainText(words.predict.waits);
    await expect(
      page.getByRole('button', { name: new RegExp(`^${words.page.branches.title}`) }),
    ).toHaveCount(0);
    await page.keyboard.press('g');
    await expect(panel(page)).toHaveCount(0);
  });

  test('keeps Continue visible on a short phone screen', async ({ app, page }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    await openFastRun(app);
    const questionPanel = await startPredicting(app);
    await page.keyboard.press('2');
    const goOn = questionPanel.getByRole('button', { name: words.predict.goOn });
    await expect(goOn).toBeInViewport({ ratio: 0.99 });
  });

  test('hides the coming stops', async ({ app }) => {
    await app.open('/scenario/figure-8/?play=no');
    await app.showControls();
    const stops = app.feed.getByRole('listitem');
    await stops.first().click();
    // The start, seven stops and the end.
    await expect(stops).toHaveCount(9);
    await (await predictItem(app)).click();
    await expect(stops).toHaveCount(0);
  });

  test('counts correct Raft’s answer as right when a bug is on', async ({ app, page }) => {
    await app.open('/scenario/figure-8-mistake/?play=no');
    const questionPanel = panel(page);
    await app.advance(104 - (await app.time()));
    await page.keyboard.press('g');
    const waits = words.predict.outcomes.commit['earlier-term'];
    const stored = {
      node: 'S1',
      exchange: {
        path: '/append_entries',
        from: 'S1',
        to: ANY_VALUE,
        request: { prevLogIndex: 1, entries: [] },
        reply: { body: { success: true } },
      },
    } as never;
    await expect(app.headline).toHaveText(textPattern(words.predict.ask(stored)));
    // No majority is known to have it yet.
    await questionPanel.getByRole('button', { name: waits }).click();
    await expect(questionPanel).toContainText(words.predict.wrong);
    await questionPanel.getByRole('button', { name: words.predict.goOn }).click();
    await questionPanel.getByRole('button', { name: waits }).click();
    await expect(questionPanel).toContainText(words.predict.trueOfCorrectRaft);
    await expect(questionPanel).toContainText(waits);
    await expect(questionPanel).toContainText(words.page.bugNames['commits-old-terms']);
    await expect(questionPanel).toContainText(words.predict.score(1, 2));
  });

  test.describe('on a phone', () => {
    test.use(PHONE);

    test('shows the answers below the logs, at least 44 px high', async ({ app, page }) => {
      await app.openPaused();
      for (let i = 0; i < 5; i++) await page.keyboard.press('+');
      await (await predictItem(app)).tap();
      const questionPanel = panel(page);
      await expect(app.headline).toContainText('?', { timeout: 20_000 });
      await expect(app.node('S2')).toBeInViewport();
      await expect(page.locator('.panel-button')).toHaveAttribute('aria-expanded', 'false');
      for (const button of await questionPanel.getByRole('button').all()) {
        expect((await boundingBoxOf(button)).height).toBeGreaterThanOrEqual(44);
      }
      await questionPanel.getByRole('button', { name: words.predict.show }).tap();
      await expect(questionPanel).toContainText(words.predict.shown);
      await app.exitButton.tap();
      await expect(questionPanel).toHaveCount(0);
      await expect(app.playButton).toBeVisible();
    });
  });

  test.describe('in Chinese', () => {
    test.use({ locale: 'zh-CN', contextOptions: { reducedMotion: 'reduce' } });

    test('passes axe in the question and in the result', async ({ app, page }) => {
      await app.open();
      for (let i = 0; i < 5; i++) await page.keyboard.press('+');
      await page.keyboard.press('g');
      const questionPanel = page.getByRole('region', { name: '先预测' });
      for (const marks of [0, 1]) {
        if (marks === 1)
          await questionPanel.getByRole('listitem').getByRole('button').last().click();
        await expect(questionPanel.getByRole('img')).toHaveCount(2 * marks);
        await expect(questionPanel.getByRole('listitem')).toHaveCount(marks === 1 ? 2 : 4);
        await expectNoAxeViolations(page, marks === 1 ? 'told' : 'asked', '.predict-panel');
      }
    });
  });
});
