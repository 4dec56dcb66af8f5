import { words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

test.use({ viewport: { width: 1366, height: 625 } });

test('An action ends the selection unless the user has chosen to follow the server', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await app.advance(600);

  await test.step('An action in a server’s menu ends the selection, and Story stays', async () => {
    await app.node('S2').click();
    await expect(app.selectionMenu()).toContainText(/^S2/);
    await expect(app.logRow('S2')).toHaveClass(/selected/);
    await app.selectionAction('crash').click();
    await expect(app.logRow('S2')).not.toHaveClass(/selected/);
    await expect(
      page.getByRole('tab', { name: words.page.tabs.story, selected: true }),
    ).toBeVisible();
  });

  await test.step('A server stays selected after an action if a number key selected it', async () => {
    await page.keyboard.press('1');
    await app.selectionAction('crash').click();
    await expect(app.selectionMenu()).toHaveCount(0);
    await expect(app.logRow('S1')).toHaveClass(/selected/);
  });

  await test.step('A server stays selected after an action if the user has opened Inspect', async () => {
    await page.keyboard.press('Escape');
    await app.openTab('inspect');
    await app.actOnServer('S3', 'crash');
    await expect(app.selectionMenu()).toHaveCount(0);
    await expect(app.logRow('S3')).toHaveClass(/selected/);
  });
});
