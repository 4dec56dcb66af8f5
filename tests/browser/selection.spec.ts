import { words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

test.use({ viewport: { width: 1366, height: 625 } });

test.beforeEach(async ({ app }) => {
  await app.openEmptyRun();
  await app.advance(600);
});

test('An action in a server’s menu ends the selection, and Story stays', async ({ app, page }) => {
  await app.node('S2').click();
  await expect(app.selectionMenu()).toContainText(/^S2/);
  await expect(app.logRow('S2')).toHaveClass(/selected/);
  await app.selectionAction('crash').click();
  await expect(app.logRow('S2')).not.toHaveClass(/selected/);
  await expect(
    page.getByRole('tab', { name: words.page.tabs.story, selected: true }),
  ).toBeVisible();
});

test('A server stays selected after an action if a number key selected it', async ({
  app,
  page,
}) => {
  await page.keyboard.press('2');
  await app.selectionAction('crash').click();
  await expect(app.selectionMenu()).toHaveCount(0);
  await expect(app.logRow('S2')).toHaveClass(/selected/);
});

test('A server stays selected after an action if the user has opened Inspect', async ({ app }) => {
  await app.openTab('inspect');
  await app.actOnServer('S2', 'crash');
  await expect(app.selectionMenu()).toHaveCount(0);
  await expect(app.logRow('S2')).toHaveClass(/selected/);
});
