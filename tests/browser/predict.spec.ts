import type { Locator, Page } from '@playwright/test';
import { ANY, like } from '../support/like.js';
import { caption, words } from '../support/words.js';
import { boxOf } from './support/boxes.js';
import { passesAxe } from './support/axe.js';
import { expect, test } from './support/test.js';
import type { Raftarium } from './support/raftarium.js';

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true } as const;

const panel = (page: Page) => page.getByRole('region', { name: words.predict.title, exact: true });

/** Starts predictions with the key in a paused run, and waits for the first question. */
async function firstQuestion(app: Raftarium): Promise<Locator> {
  await app.page.keyboard.press('g');
  const asked = panel(app.page);
  await expect(app.headline).toContainText('?');
  return asked;
}

/** Opens a paused run without faults, at a high speed. */
async function openFastRun(app: Raftarium): Promise<void> {
  await app.openQuietRun();
  for (let i = 0; i < 5; i++) await app.page.keyboard.press('+');
}

test.describe('Prediction mode', () => {
  test('opens its panel at once, even over a challenge', async ({ page }) => {
    await page.goto('/scenario/lost-write/');
    await expect(page.getByRole('tab', { name: 'Challenge' })).toBeVisible();
    await page.evaluate(() => 'raftarium' in window);
    await page.keyboard.press('g');
    await expect(panel(page)).toBeVisible();
    await page.keyboard.press('g');
    await expect(panel(page)).toHaveCount(0);
  });

  test('also asks about a decision that a timer triggers', async ({ app, page }) => {
    await app.openPaused();
    await app.openScenario(words.scenarios.stories['with-check-quorum'].title);
    // Just before the heartbeat at which S1 steps down.
    await page.evaluate(`raftarium.pause(); raftarium.advance(100);
      while (raftarium.world().servers[0].node.leadership) raftarium.advance(1);
      raftarium.seek(raftarium.world().time - 1)`);
    await page.keyboard.press('g');
    await panel(page).getByRole('button', { name: words.predict.outcomes.quorum.resigns }).click();
    await expect(panel(page)).toContainText(words.predict.right);
    await expect(app.headline).toContainText(caption('steps-down-alone'));
  });

  test('works with the keyboard alone', async ({ app, page }) => {
    await openFastRun(app);
    const asked = await firstQuestion(app);
    await expect(asked).toBeFocused();
    await page.keyboard.press('Tab');
    await expect(
      asked.getByRole('button', { name: words.predict.outcomes.vote.granted }),
    ).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(asked).toContainText(words.predict.right);
    await expect(asked.getByRole('button', { name: words.predict.goOn })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(asked.getByRole('button', { name: words.predict.show })).toBeVisible();
    // Continuing without an answer reveals it.
    await page.keyboard.press('ArrowRight');
    await expect(asked).toContainText(words.predict.shown);
    await expect(asked).toContainText(words.predict.score(1, 1));
    await page.keyboard.press(' ');
    await expect(asked.getByRole('button', { name: words.predict.show })).toBeVisible();
    // A digit chooses an answer. Escape clears the selection, and predictions continue.
    await page.keyboard.press('1');
    await expect(asked).toContainText(like(words.predict.score(ANY, 2)));
    await page.keyboard.press('Escape');
    await expect(asked).toBeVisible();
    await page.keyboard.press('g');
    await expect(asked).toHaveCount(0);
  });

  test('starts from the scenario list, scores a wrong and a right answer, and explains the decision', async ({
    app,
    page,
  }) => {
    await openFastRun(app);
    await app.openList();
    await page.getByRole('button', { name: words.predict.start }).click();

    const asked = panel(page);
    await expect(app.headline).toContainText(/^S\d .*\?$/);
    const time = await app.time();
    await expect(app.playButton).toBeVisible();
    // The message in question is above all others.
    await expect(page.locator('.messages > *').last()).toHaveClass(/selected/);
    await asked.getByRole('button', { name: words.predict.outcomes.vote['log-behind'] }).click();
    await expect(asked).toContainText(words.predict.wrong);
    const empty = { index: 0, term: 0 };
    const question = { node: ANY, exchange: { from: ANY } } as never;
    const upToDate = words.predict.against(question, {
      kind: 'up-to-date',
      last: empty,
      own: empty,
    });
    await expect(asked).toContainText(like(upToDate));
    await expect(asked).toContainText(caption('vote-was-free'));
    await expect(asked).toContainText('§5.2, §5.4');
    await expect(asked).toContainText(words.predict.score(0, 1));
    expect(await app.time()).toBe(time);
    await expect(app.headline).toHaveText(caption('votes-for', { term: 1 }));

    await asked.getByRole('button', { name: words.predict.goOn }).click();
    await expect(app.headline).toContainText('?');
    await asked.getByRole('button', { name: words.predict.outcomes.vote.granted }).click();
    await expect(asked).toContainText(words.predict.right);
    await expect(asked).toContainText(words.predict.score(1, 2));

    await app.openList();
    await page.getByRole('button', { name: words.predict.start, pressed: true }).click();
    await expect(asked).toHaveCount(0);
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
    await expect(app.headline).toContainText('?');
    await expect(veil).toHaveCSS('opacity', '1');
  });

  test('applies an action at once during a question, and starts no branch', async ({
    app,
    page,
  }) => {
    await openFastRun(app);
    const asked = await firstQuestion(app);
    await page.evaluate(`raftarium.dispatch({ do: 'kill', node: 'S1' })`);
    await expect(app.headline).toHaveText(caption('you-crashed', { node: 'S1' }));
    // The run has stopped, and says how to continue.
    await expect(asked.getByRole('button', { name: words.predict.goOn })).toBeVisible();
    await expect(asked).toContainText(words.predict.waits);
    await expect(
      page.getByRole('button', { name: new RegExp(`^${words.page.branches.title}`) }),
    ).toHaveCount(0);
    await page.keyboard.press('g');
    await expect(panel(page)).toHaveCount(0);
  });

  test('hides a scenario’s expectations, and counts correct Raft’s answer as right when a bug is on', async ({
    app,
    page,
  }) => {
    await openFastRun(app);
    const asked = await firstQuestion(app);
    await app.openList();
    await page
      .getByRole('button', {
        name: new RegExp(`^${words.scenarios.stories['figure-8-mistake'].title}`),
      })
      .click();
    // It plays, because the run had only stopped for a question.
    await expect(app.headline).toContainText('2');
    await app.openTab('scenario');
    const card = page.getByRole('region', {
      name: words.scenarios.stories['figure-8-mistake'].title,
    });
    await expect(card).toContainText(words.scenarios.card.untold);
    await expect(card.getByRole('listitem')).toHaveCount(0);
    await page.keyboard.press('g');
    await expect(card.getByRole('listitem')).not.toHaveCount(0);

    await page.evaluate('raftarium.pause()');
    await app.advance(104 - (await app.time()));
    await page.keyboard.press('g');
    const waits = words.predict.outcomes.commit['earlier-term'];
    const stored = {
      node: 'S1',
      exchange: {
        path: '/append_entries',
        from: 'S1',
        to: ANY,
        request: { prevLogIndex: 1, entries: [] },
        reply: { body: { success: true } },
      },
    } as never;
    await expect(app.headline).toHaveText(like(words.predict.ask(stored)));
    // No majority is known to have it yet.
    await asked.getByRole('button', { name: waits }).click();
    await expect(asked).toContainText(words.predict.wrong);
    await asked.getByRole('button', { name: words.predict.goOn }).click();
    await asked.getByRole('button', { name: waits }).click();
    await expect(asked).toContainText(words.predict.rightByPaper);
    await expect(asked).toContainText(waits);
    await expect(asked).toContainText(words.page.mistakes['commits-old-terms']);
    await expect(asked).toContainText(words.predict.score(1, 2));
  });

  test.describe('on a phone', () => {
    test.use(PHONE);

    test('shows the answers in place of the log, at least 44 px high', async ({ app, page }) => {
      await app.openPaused();
      for (let i = 0; i < 5; i++) await page.keyboard.press('+');
      await app.openList();
      await page.getByRole('button', { name: words.predict.start }).tap();
      const asked = panel(page);
      await expect(app.headline).toContainText('?', { timeout: 20_000 });
      for (const button of await asked.getByRole('button').all()) {
        expect((await boxOf(button)).height).toBeGreaterThanOrEqual(44);
      }
      await asked.getByRole('button', { name: words.predict.show }).tap();
      await expect(asked).toContainText(words.predict.shown);
      await asked.getByRole('button', { name: words.predict.stop }).tap();
      await expect(asked).toHaveCount(0);
      await expect(app.playButton).toBeVisible();
    });
  });

  test.describe('in Chinese', () => {
    test.use({ locale: 'zh-CN', contextOptions: { reducedMotion: 'reduce' } });

    test('passes axe in the question and in the result', async ({ app, page }) => {
      await app.open();
      for (let i = 0; i < 5; i++) await page.keyboard.press('+');
      await page.keyboard.press('g');
      const asked = page.getByRole('region', { name: '先预测' });
      for (const marks of [0, 1]) {
        if (marks === 1) await asked.getByRole('listitem').getByRole('button').last().click();
        await expect(asked.getByRole('img')).toHaveCount(2 * marks);
        await expect(asked.getByRole('listitem')).toHaveCount(marks === 1 ? 2 : 4);
        await passesAxe(page, marks === 1 ? 'told' : 'asked', '.predict-panel');
      }
    });
  });
});
