import type { Page } from '@playwright/test';
import { expect, test } from './support/fixtures.js';

// In order, because each test looks for the traces of the one before it.
test.describe.configure({ mode: 'serial' });

const CHANGES: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  'the state of its tab': async (page) => {
    await page.goto('/?play=no');
    await page.waitForFunction(() => 'raftarium' in window);
    await page.evaluate("localStorage.left = document.cookie = window.name = 'left=yes'");
    await page.setViewportSize({ width: 390, height: 664 });
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.route('/icon.svg', (route) => route.abort());
    await page.context().grantPermissions(['clipboard-read']);
    await page.context().newPage();
    await page.context().setOffline(true);
  },
  'the scripts of its tab': (page) => page.addInitScript("window.name = 'left'"),
  'the clock': (page) => page.clock.install({ time: 0 }),
  nothing: () => Promise.resolve(),
};

for (const [what, change] of Object.entries(CHANGES)) {
  test(`A test that changes ${what} sees no state from earlier tests`, async ({
    page,
    context,
  }) => {
    await page.reload();
    const found = await page.evaluate(async () => ({
      stored: [localStorage.length, sessionStorage.length, document.cookie, window.name],
      hasHistory: history.length > 2,
      width: innerWidth,
      isDark: matchMedia('(prefers-color-scheme: dark)').matches,
      hasFakeClock: new Date().getFullYear() < 2000,
      clipboard: (await navigator.permissions.query({ name: 'clipboard-read' as never })).state,
    }));
    expect(found).toEqual({
      stored: [0, 0, '', ''],
      hasHistory: false,
      width: 1280,
      isDark: false,
      hasFakeClock: false,
      clipboard: 'prompt',
    });
    expect(context.pages()).toEqual([page]);
    await change(page);
  });
}
