import { expect, test } from './support/fixtures.js';

test('The page follows the settings of the browser', async ({ app, page, context }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.emulateMedia({ colorScheme: 'dark' });
  await app.openPaused();

  await test.step('The dark theme prints on white', async () => {
    await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
    await page.emulateMedia({ media: 'print' });
    await expect(page.locator('body')).toHaveCSS('background-color', 'rgb(255, 255, 255)');
  });

  await test.step('Forced colours distinguish unselected tabs and disabled buttons', async () => {
    await page.emulateMedia({ media: 'screen', colorScheme: 'light', forcedColors: 'active' });
    await expect(page.getByRole('tab', { selected: false }).first()).toHaveCSS(
      'border-bottom-color',
      'rgb(255, 255, 255)',
    );
    await expect(page.getByRole('button', { disabled: true }).first()).not.toHaveCSS(
      'color',
      'rgb(0, 0, 0)',
    );
  });

  await test.step('The text has the browser’s size', async () => {
    await expect(page.locator('html')).toHaveCSS('font-size', '14px');
    const session = await context.newCDPSession(page);
    await session.send('Page.setFontSizes', { fontSizes: { standard: 24 } });
    await expect(page.locator('html')).toHaveCSS('font-size', '21px');
  });
});

test.describe('On a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('fields have 16 px text, so that iOS does not zoom in', async ({ app }) => {
    await app.openPaused();
    await expect(app.actions.locator('.code-field')).toHaveCSS('font-size', '16px');
    const sheet = await app.openScenarioList();
    await expect(sheet.getByRole('searchbox')).toHaveCSS('font-size', '16px');
  });
});
