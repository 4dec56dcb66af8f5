import { expect, test as base, type ViewportSize } from '@playwright/test';
import { openOther, type AnyBrowser, type AnyPage, type Other } from './other-engines.js';

/** A visitor's page in any browser. */
export class Visitor {
  readonly page: AnyPage;

  constructor(page: AnyPage) {
    this.page = page;
  }

  press(key: string): Promise<void> {
    return this.page.keyboard.press(key);
  }

  async click(selector: string): Promise<void> {
    const [x, y] = await this.page.evaluate((one) => {
      const box = document.querySelector(one)!.getBoundingClientRect();
      return [box.x + box.width / 2, box.y + box.height / 2] as const;
    }, selector);
    await this.page.mouse.click(x, y);
  }

  /** The name or text of an element. */
  reads(selector: string): Promise<string> {
    return this.page.evaluate((one) => {
      const element = document.querySelector(one);
      return element?.getAttribute('aria-label') ?? element?.textContent ?? '';
    }, selector);
  }

  async sees(selector: string, words: RegExp | string): Promise<void> {
    await expect.poll(() => this.reads(selector), SOON).toMatch(words);
  }

  /** Steps with the button until the headline has this text. */
  async stepTo(headline: RegExp): Promise<void> {
    for (let now = ''; !headline.test(now); now = await this.reads('h1')) {
      const before = await this.reads('h1');
      await this.click('[aria-label="One event forward"]');
      await expect.poll(() => this.reads('h1'), SOON).not.toBe(before);
    }
  }
}

const SOON = { intervals: [10, 20, 50, 100] };

/** Tests that run in the project's engine: Chromium's, or another one. */
export const test = base.extend<
  { visit: (window: ViewportSize) => Promise<Visitor> },
  { other: Other | null; anyBrowser: AnyBrowser }
>({
  other: [null, { option: true, scope: 'worker' }],
  anyBrowser: [
    async ({ other, playwright, launchOptions }, provide, { project }) => {
      const browser = await (other === null
        ? playwright.chromium.launch(launchOptions)
        : openOther(other, project.outputDir));
      await provide(browser);
      await browser.close();
    },
    { scope: 'worker' },
  ],
  /** Opens the page in a new window, with the run at its beginning. */
  visit: async ({ anyBrowser, baseURL }, provide) => {
    await provide(async (viewport) => {
      const page = await anyBrowser.newPage({ viewport });
      await page.goto(`${baseURL}/?play=no`);
      const visitor = new Visitor(page);
      await visitor.sees('h1', 'Three nodes, no leader yet.');
      return visitor;
    });
  },
});
