import { en as words } from '../../src/i18n/en/words.js';
import { expect, test } from './support/fixtures.js';

test('The request that caused a vote stays labelled in both diagrams, and a click inspects it', async ({
  app,
  page,
}) => {
  await app.open('/?play=no');
  await app.seek(700);
  await page.evaluate(`raftarium.dispatch({ do: 'time-out', node: 'S2' })`);
  await page.keyboard.press('ArrowRight');
  const cause = page.locator('.message.request[role="button"][data-part="cause"]');
  await expect(cause).toContainText(words.messageLabels.texts['asks-vote']);
  await expect(page.locator('.message.reply[data-part="effect"] .message-label')).toHaveCount(1);
  // Among three servers, the other request for a vote does not turn pale.
  await expect(page.locator('.message.request[role="button"]:not([data-part])').first()).toHaveCSS(
    'opacity',
    '1',
  );

  await page.keyboard.press('v');
  await expect(page.locator('.space-time').locator(cause)).toContainText(/S2→S\d:/);

  await page.keyboard.press('v');
  await page.locator('.stage').locator(cause).locator('.halo').click();
  await expect(page.getByRole('heading', { name: 'S2 → S3 /request_vote' })).toBeVisible();
});
