import type { Locator, Page } from '@playwright/test';
import { words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

test.describe('The tooltip of a Raft term', () => {
  test('appears under the pointer', async ({ app, page }) => {
    await app.openPaused();
    await app.selectNode('S1');

    await test.step('It stays while the pointer is on the term or the tooltip, and closes with Escape', async () => {
      const name = glossaryTerm(app.panel, 'votedFor');
      await name.hover();
      const tooltip = page.getByRole('tooltip');
      await expect(tooltip).toHaveText(/Figure 2, §5\.2$/);
      await expect(tooltip).toBeInViewport({ ratio: 1 });
      // In the panel, the tooltip is beside its term, so that it covers neither this term nor the next.
      const [term, box] = [(await name.boundingBox())!, (await tooltip.boundingBox())!];
      const gap = Math.max(box.x - term.x - term.width, term.x - box.x - box.width);
      expect(Math.abs(gap - 10)).toBeLessThanOrEqual(1);
      await tooltip.hover();
      await expect(tooltip).toBeVisible();
      await app.headline.hover();
      await expect(tooltip).toHaveCount(0);
      await name.hover();
      await expect(tooltip).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(tooltip).toHaveCount(0);
    });

    await test.step('It is fully visible in the log and in the panel', async () => {
      await app.advance(900);
      for (const [region, name] of [
        [app.log, new RegExp(`^${words.page.log.committed}`)],
        [app.panel, 'currentTerm'],
      ] as const) {
        await glossaryTerm(region, name).hover();
        const tooltip = page.getByRole('tooltip');
        await expect(tooltip).toBeInViewport({ ratio: 1 });
        await app.headline.hover();
        await expect(tooltip).toHaveCount(0);
      }
    });

    await test.step('It appears in Help', async () => {
      await page.keyboard.press('?');
      await glossaryTerm(app.help, new RegExp(`^${words.page.log.committed}`)).hover();
      await expect(page.getByRole('tooltip')).toBeVisible();
      await app.exitButton.click();
    });

    await test.step('It is in Chinese on a Chinese page', async () => {
      await app.selectNode('S1');
      await app.switchLanguage('中文');
      await glossaryTerm(page, 'votedFor').hover();
      await expect(page.getByRole('tooltip')).toHaveText(/图 2，§5\.2$/);
    });
  });

  test('exists for every field of a message', async ({ app, page }) => {
    await app.openPaused();
    await app.step();
    await app.messages().first().focus();
    await page.keyboard.press('Enter');
    // The menu takes the focus once it has loaded, which would close a tooltip.
    await expect(page.locator('.selection-menu')).toBeFocused();
    for (const name of ['term', 'candidateId', 'lastLogIndex', 'lastLogTerm']) {
      // An explanation stays while the pointer is on it, and can cover the next name.
      await app.headline.hover();
      await expect(page.getByRole('tooltip')).toHaveCount(0);
      await glossaryTerm(app.panel, name).hover();
      await expect(page.getByRole('tooltip')).toHaveText(/Figure 2, §5/);
    }
    await page.keyboard.press('Escape');
    await app.headline.hover();
    await expect(page.getByRole('tooltip')).toHaveCount(0);
  });

  test('is the accessible description of the focused control', async ({ app, page }) => {
    await app.openPaused();
    // Only a leader has all of these.
    await app.selectNode((await app.stepUntilLeader()).leader);
    await app.showInspectDetails();
    for (const [region, name, description] of [
      [app.panel, 'currentTerm', /Figure 2, §5\.1$/],
      [app.panel, /nextIndex/, /Figure 2, §5\.3$/],
      [app.panel, words.inspector.machine, /§2$/],
    ] as const) {
      const control = glossaryTerm(region, name);
      await app.stepButton.focus();
      await focusByKey(control);
      await expect(control).toHaveAccessibleDescription(description);
    }
    await app.openSetup();
    await focusByKey(app.sheet().locator('button[data-field][aria-pressed="true"]').first());
    await expect(page.getByRole('tooltip')).toContainText('currentTerm');
    await page.keyboard.press('Escape');
    await expect(page.getByRole('tooltip')).toHaveCount(0);
  });

  test.describe('On a phone', () => {
    test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

    test('appears on a tap, until something else is tapped', async ({ app, page }) => {
      await app.openPaused();
      await app.selectNode('S1');
      await glossaryTerm(app.panel, 'currentTerm').tap();
      await expect(page.getByRole('tooltip')).toContainText('§5.1');
      // The explanation covers the next name.
      await app.headline.tap();
      await glossaryTerm(app.panel, 'votedFor').tap();
      await expect(page.getByRole('tooltip')).toContainText('§5.2');
      await app.headline.tap();
      await expect(page.getByRole('tooltip')).toHaveCount(0);
    });
  });
});

function glossaryTerm(region: Locator | Page, name: string | RegExp): Locator {
  return region
    .getByRole('button', { name, exact: true })
    .or(region.locator('code.explained').getByText(name, { exact: true }));
}

/** Like the Tab key, because a focus set by a script is not visible. */
async function focusByKey(control: Locator): Promise<void> {
  await control.focus();
  await control.page().keyboard.press('Shift+Tab');
  await control.page().keyboard.press('Tab');
  await expect(control).toBeFocused();
}
