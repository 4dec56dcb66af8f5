import type { Page } from '@playwright/test';
import { words } from '../../support/words.js';

/** Opens the causes with Why?. If the explanation is shortened, that button first shows the remaining sentences. */
export async function showCauses(page: Page): Promise<void> {
  const { ask, showCauses: label } = words.page.headline;
  const why = page.locator('.headline').getByRole('button', { name: ask });
  const isShortened = (await why.getAttribute('popovertarget')) !== null;
  await why.click();
  if (isShortened) await page.getByRole('button', { name: label }).click();
}
