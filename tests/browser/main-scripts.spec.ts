import type { Page } from '@playwright/test';
import { parse } from 'acorn';
import { words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

/** Playwright's tabs are always visible, so the tests imitate a hidden one. */
function hideTab(): void {
  Object.defineProperty(document, 'hidden', { value: true });
  document.dispatchEvent(new Event('visibilitychange'));
}

async function expectStart(page: Pick<Page, 'evaluate'>): Promise<void> {
  await expect.poll(() => page.evaluate(() => 'raftarium' in window)).toBe(true);
}

test('The notice for old browsers has a script in ES5 syntax', async ({ request }) => {
  const html = await (await request.get('/')).text();
  const scripts = html.match(/(?<=<script>).*?(?=<\/script>)/gs) ?? [];
  const notices = scripts.filter((code) => code.includes('old-browser'));
  expect(notices).toHaveLength(1);
  expect(() => parse(notices[0]!, { ecmaVersion: 5 })).not.toThrow();
});

test.describe('Without animation frames', () => {
  test.beforeEach(({ page }) => page.addInitScript('requestAnimationFrame = () => 0'));

  test('a first visit runs the main scripts only when its tab is hidden', async ({ page }) => {
    await page.goto('/');
    await expect(page.locator('.stage .disc')).toHaveCount(3);
    await expect(page.locator('script[type="module"]')).toHaveCount(0);
    await page.evaluate(hideTab);
    await expectStart(page);
  });

  test('a background tab starts', async ({ page }) => {
    await page.addInitScript(hideTab);
    await page.goto('/');
    await expectStart(page);
  });

  test('a hidden frame starts', async ({ page }) => {
    await page.route('**/around.html', (route) =>
      route.fulfill({ contentType: 'text/html', body: '<iframe src="/" hidden></iframe>' }),
    );
    await page.goto('/around.html');
    await expectStart(page.frames()[1]!);
  });

  for (const address of ['/lesson/majority/', '/scenario/figure-8/']) {
    test(`${address} starts`, async ({ page }) => {
      await page.goto(address);
      await expectStart(page);
    });
  }
});

test.describe('A first visit offers Try again', () => {
  test.use({ expectedErrors: /^(?!uncaught)|broken script/ });

  for (const [problem, file, response] of [
    ['the entry script is missing', 'index', { status: 503 }],
    ['an imported script is missing', 'page-react', { status: 503 }],
    ['the entry script throws', 'index', { body: 'throw new Error("broken script")' }],
  ] as const) {
    test(`when ${problem}`, async ({ page }) => {
      await page.route(`**/assets/${file}-*.js`, (route) =>
        route.fulfill({ contentType: 'text/javascript', ...response }),
      );
      await page.goto('/');
      const again = page.getByRole('button', { name: words.page.missing.again });
      await expect(again).toBeInViewport();
      await page.unrouteAll();
      await Promise.all([page.waitForEvent('load'), again.click()]);
      await expectStart(page);
    });
  }
});
