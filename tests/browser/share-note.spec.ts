import { words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

test('A note in Share survives a reload, and is not offered for another run', async ({
  app,
  page,
}) => {
  const share = page.getByRole('button', { name: words.page.share.title, exact: true });
  const note = page.getByLabel(words.share.yourNote);
  await page.goto('/scenario/split-vote/');
  await expect(app.nodes().first()).toBeVisible();
  await page.waitForFunction(() => 'raftarium' in window);
  await page.keyboard.press('r');
  await share.click();
  await expect(page.getByText(words.share.localLink.warning)).toBeInViewport();
  await note.fill('Anna, look at this vote');
  await page.reload();
  await page.waitForFunction(() => 'raftarium' in window);
  await share.click();
  await expect(note).toHaveValue('Anna, look at this vote');
  await page.keyboard.press('Escape');
  await app.openScenario(words.scenarios.descriptions['figure-7'].title);
  await expect(page.locator('.server-button')).toHaveCount(7);
  await share.click();
  await expect(note).toHaveValue('');
});
