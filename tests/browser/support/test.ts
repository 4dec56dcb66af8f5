import {
  expect,
  test as base,
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
} from '@playwright/test';
import { Raftarium } from './raftarium.js';

/**
 * Gives every test the page as `app`, and fails if the browser's console reports anything. Each test gets a new page
 * for a first-time visitor, in a window shared by similar tests, so that the browser compiles the scripts only once.
 */
export const test = base.extend<
  { windsClock: boolean; app: Raftarium; quietConsole: void },
  { windowOf: (kind: string) => Promise<BrowserContext> }
>({
  windowOf: [
    async ({ browser }, provide) => {
      const windows = new Map<string, BrowserContext>();
      await provide(async (kind) => {
        const window = windows.get(kind) ?? (await openWindow(browser, kind));
        windows.set(kind, window);
        return window;
      });
      await Promise.all([...windows.values()].map((window) => window.close()));
    },
    { scope: 'worker' },
  ],
  /** Tests that control the clock need a window of their own, because it affects the whole window. */
  windsClock: [false, { option: true }],
  context: async (
    { browser, windsClock, windowOf, baseURL, locale, hasTouch, isMobile, contextOptions },
    provide,
  ) => {
    const device = { baseURL, locale, hasTouch, isMobile, ...USUAL_LOOK };
    // Responses blocked by a test must not come from the browser's cache.
    const kind = JSON.stringify({ serviceWorkers: 'block', ...contextOptions, ...device });
    const context = await (windsClock ? openWindow(browser, kind) : windowOf(kind));
    await provide(context);
    if (windsClock) {
      await context.close();
      return;
    }

    // The first page stays open, because the browser keeps compiled scripts only while one is.
    const [stays, ...pages] = context.pages();
    await Promise.all(pages.map((page) => page.close()));
    if (stays?.url().endsWith(IDLE) === false) await stays.goto(IDLE);
    await stays?.evaluate(() => localStorage.clear());
    await context.clearPermissions();
  },
  page: async ({ context, viewport, colorScheme, contextOptions: { reducedMotion } }, provide) => {
    const page = await context.newPage();
    if (viewport !== null) await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme, reducedMotion: reducedMotion ?? null });
    await provide(page);
  },
  /** Steps stop at every event, including heartbeats, unless a test changes that. */
  app: async ({ page }, provide) => {
    await page.addInitScript(() => {
      localStorage['raftarium.preferences'] ??= '{"everyEvent":true}';
    });
    await provide(new Raftarium(page));
  },
  quietConsole: [
    async ({ page }, provide) => {
      const complaints: string[] = [];
      page.on('console', (message) => {
        if (message.text().startsWith('Service Worker registration blocked')) return;
        if (['error', 'warning', 'assert'].includes(message.type()))
          complaints.push(message.text());
      });
      page.on('pageerror', (error) => complaints.push(error.message));
      page.on('requestfailed', (request) => {
        // Downloads that are cancelled when a page is left are not errors.
        if (request.failure()?.errorText === 'net::ERR_ABORTED') return;
        complaints.push(`no answer from ${request.url()}`);
      });
      await provide();
      expect(complaints, 'errors and warnings in the console').toEqual([]);
    },
    { auto: true },
  ],
});

/** Each page sets these for itself, so that tests which differ only in them share a window. */
const USUAL_LOOK = {
  viewport: { width: 1280, height: 720 },
  colorScheme: 'light',
  reducedMotion: 'no-preference',
} as const satisfies BrowserContextOptions;

/** A file of the page without any effect. */
const IDLE = '/icon.svg';

const openWindow = (browser: Browser, kind: string) =>
  browser.newContext(JSON.parse(kind) as BrowserContextOptions);

export { expect };
