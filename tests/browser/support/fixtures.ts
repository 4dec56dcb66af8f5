import { expect, test as base, type BrowserContextOptions } from '@playwright/test';
import { RaftariumPage } from './raftarium-page.js';
import { ReusableTab } from './reusable-tab.js';

interface TestFixtures {
  /** Playwright's own fixture with all options of `test.use`. */
  _combinedContextOptions: BrowserContextOptions;
  app: RaftariumPage;
  /** Errors that a test causes on purpose. */
  expectedErrors: RegExp | null;
  quietConsole: void;
  /** Makes steps stop at every event, including heartbeats, instead of the page's default. */
  stepsByEvent: boolean;
}

/** Gives every test the page as `app`, and fails the test if the browser's console reports an error or a warning. */
export const test = base.extend<TestFixtures, { idleTabs: Map<string, ReusableTab> }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from this pattern.
  idleTabs: [({}, provide) => provide(new Map()), { scope: 'worker' }],
  /** Tests share a tab if their options differ at most in the window's size and the emulated media. */
  page: async ({ browser, idleTabs, _combinedContextOptions: options }, provide, testInfo) => {
    const { viewport, colorScheme, contrast, forcedColors, reducedMotion, ...device } = options;
    const key = JSON.stringify(device);
    const tab = idleTabs.get(key) ?? (await ReusableTab.open(browser, options));
    idleTabs.delete(key);
    await tab.page.setViewportSize(viewport!);
    await tab.page.emulateMedia({
      media: null,
      colorScheme: colorScheme ?? null,
      contrast: contrast ?? null,
      forcedColors: forcedColors ?? null,
      reducedMotion: reducedMotion ?? null,
    });
    await provide(tab.page);
    // Playwright reports what a failed test's page shows when its context closes.
    if (testInfo.status === 'failed' || testInfo.status === 'timedOut' || !tab.canBeReset()) {
      await tab.page.context().close();
    } else {
      await tab.reset();
      idleTabs.set(key, tab);
    }
  },
  context: ({ page }, provide) => provide(page.context()),
  stepsByEvent: [false, { option: true }],
  app: async ({ page, stepsByEvent }, provide) => {
    if (stepsByEvent) {
      await page.evaluate(() =>
        localStorage.setItem('raftarium.preferences', '{"stepSize":"event"}'),
      );
    }
    await provide(new RaftariumPage(page));
  },
  expectedErrors: [null, { option: true }],
  quietConsole: [
    async ({ page, expectedErrors }, provide) => {
      const errors: string[] = [];
      page.on('console', (message) => {
        if (message.text().startsWith('Service Worker registration blocked')) return;
        if (['error', 'warning', 'assert'].includes(message.type())) errors.push(message.text());
      });
      page.on('pageerror', (error) => errors.push(`uncaught: ${error.message}`));
      page.on('requestfailed', (request) => {
        // Downloads that are cancelled when a page is left are not errors.
        if (request.failure()?.errorText === 'net::ERR_ABORTED') return;
        errors.push(`no answer from ${request.url()}`);
      });
      await provide();
      const unexpected = errors.filter((error) => expectedErrors?.test(error) !== true);
      expect(unexpected, 'errors and warnings in the console').toEqual([]);
    },
    { auto: true },
  ],
});

export { expect };
