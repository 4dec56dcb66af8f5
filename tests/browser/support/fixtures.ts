import { expect, test as base } from '@playwright/test';
import { RaftariumPage } from './raftarium-page.js';

/** Gives every test the page as `app`, and fails the test if the browser's console reports an error or a warning. */
export const test = base.extend<{ app: RaftariumPage; quietConsole: void }>({
  /** Steps stop at every event, including heartbeats, unless a test changes that. */
  app: async ({ page }, provide) => {
    await page.addInitScript(() => {
      localStorage['raftarium.preferences'] ??= '{"everyEvent":true}';
    });
    await provide(new RaftariumPage(page));
  },
  quietConsole: [
    async ({ page }, provide) => {
      const errors: string[] = [];
      page.on('console', (message) => {
        if (message.text().startsWith('Service Worker registration blocked')) return;
        if (['error', 'warning', 'assert'].includes(message.type())) errors.push(message.text());
      });
      page.on('pageerror', (error) => errors.push(error.message));
      page.on('requestfailed', (request) => {
        // Downloads that are cancelled when a page is left are not errors.
        if (request.failure()?.errorText === 'net::ERR_ABORTED') return;
        errors.push(`no answer from ${request.url()}`);
      });
      await provide();
      expect(errors, 'errors and warnings in the console').toEqual([]);
    },
    { auto: true },
  ],
});

export { expect };
