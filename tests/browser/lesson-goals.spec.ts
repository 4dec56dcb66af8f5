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
});
