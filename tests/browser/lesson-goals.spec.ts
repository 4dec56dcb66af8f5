import { enLessonGoals } from '../../src/i18n/en/lesson-goals.js';
import { words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

test('A lesson’s goal is missed and then reached by keyboard, with everything announced and in view', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await app.open('/lesson/majority/');
  const liveRegion = page.getByRole('status').first();
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const { goal, rule } = enLessonGoals.goals['crash-the-most'];
  await expect(page.locator('.step')).toBeVisible();
  while ((await button(words.lesson.compare).count()) === 0) await page.keyboard.press('PageDown');
  await button(words.lesson.compare).press('Enter');
  await expect(button(words.lesson.yourTurn)).toBeFocused();
  await expect(page.locator('.forward-buttons button').last()).toHaveText(words.lesson.yourTurn);
  await expect(page.locator('.lesson-card')).not.toContainText(words.lesson.finished);
  await page.keyboard.press('Enter');
  await expect(liveRegion).toContainText(goal!);
  await page.keyboard.press('Tab');
  await expect(button('Crash S2')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(liveRegion).toContainText(words.lesson.did('Crash S2'));
  await expect(button('Crash S2')).toBeFocused();
  await button('Write x = 2').press('Enter');
  await expect(liveRegion).toContainText(
    enLessonGoals.failure({ why: 'confirmedEarly', count: 1 }),
  );
  await expect(button(enLessonGoals.again)).toBeFocused();
  await page.keyboard.press('Enter');
  for (const move of ['Crash S2', 'Crash S3', 'Write x = 2']) {
    await expect(button(move)).toBeInViewport({ ratio: 1 });
    await button(move).press('Enter');
  }
  await expect(liveRegion).toContainText(rule);
  await expect(page.locator('.goal-reached')).toBeInViewport({ ratio: 1 });
  await expect(button(words.lesson.toNext)).toBeFocused();
  await expect(page.locator('.lesson-summary')).toContainText(words.lesson.finished);
  await page.setViewportSize({ width: 1366, height: 625 });
  await button('Lessons').click();
  await expect(button(words.lesson.goalReached)).toHaveCount(1);
});

test('A clicker opens the goal after a lesson’s last step', async ({ app, page }) => {
  await app.open('/lesson/majority/');
  await expect(page.locator('.step')).toBeVisible();
  while ((await page.locator('.your-turn').count()) === 0) await page.keyboard.press('PageDown');
  await page.keyboard.press('PageDown');
  await expect(page.locator('.goal-card')).toBeVisible();
});

test('A goal opens from Lessons, offers its actions in the picture, and survives a reload', async ({
  app,
  page,
}) => {
  await app.open('/');
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const [menu, turn] = [page.locator('.selection-menu'), page.locator('.goal-turn')];
  const isDown = enLessonGoals.obstacle({ why: 'down', server: 'S1' });
  await button('Lessons').click();
  await button(words.lesson.yourTurn).nth(3).click();
  await button('Start S1’s election').focus();
  await expect(page.getByRole('status').first()).toContainText(isDown);
  await expect(app.cluster).not.toContainText(/election in \d/);
  await page.locator('[data-node="S3"]').click();
  await menu.getByText('Start S3’s election').click();
  await app.logRow('S1').click();
  await expect(menu).toContainText(isDown);
  await menu.getByText('Restart S1').click();
  await page.reload();
  await expect(turn).toContainText('Restart S1');
  await button(words.lesson.back).click();
  await expect(turn).toContainText('Start S3’s election');
  await page.setViewportSize({ width: 667, height: 320 });
  await button('Restart S5').click();
  await button('Restart S5').click({ force: true });
  await expect(page.locator('.goal-obstacle')).toBeInViewport({ ratio: 0.9 });
});
