import { words } from '../../support/words.js';
import { expect } from './fixtures.js';
import type { RaftariumPage } from './raftarium-page.js';

/** Plays a bug's demonstration at a high speed, and continues from its first wrong step until it pauses at the harm. */
export async function playToHarm({ page, playButton }: RaftariumPage): Promise<void> {
  for (let faster = 0; faster < 4; faster++) await page.keyboard.press('+');
  await expect(playButton).toBeVisible();
  const harm = page.locator('.by-broken');
  if (!(await harm.isVisible()))
    await page.getByRole('button', { name: words.scenarios.buttons.nextStop }).click();
  await expect(harm).toBeVisible();
}
