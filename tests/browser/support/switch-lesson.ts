import { expect, type Page } from '@playwright/test';

/** Opens another lesson without loading the page again. */
export async function switchLesson(page: Page, lesson: string): Promise<void> {
  const card = page.locator('.lesson-card');
  const title = (await card.getAttribute('aria-label')) ?? '';
  await page.waitForFunction(() => 'raftarium' in window);
  await page.evaluate(`location.hash = 'lesson=${lesson}'`);
  await expect(card).not.toHaveAttribute('aria-label', title);
}
