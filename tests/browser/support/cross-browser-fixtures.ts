import { expect, test as base, type ViewportSize } from '@playwright/test';
import { situationPattern, words } from '../../support/words.js';
import {
  launchOtherBrowser,
  type DrivenBrowser,
  type DrivenPage,
  type OtherBrowser,
} from './webdriver-client.js';

/** A visitor's page in any browser. */
export class Visitor {
  readonly page: DrivenPage;

  constructor(page: DrivenPage) {
    this.page = page;
  }

  press(key: string): Promise<void> {
    return this.page.keyboard.press(key);
  }

  async click(selector: string): Promise<void> {
    const [x, y] = await this.page.evaluate((query) => {
      const box = document.querySelector(query)!.getBoundingClientRect();
      return [box.x + box.width / 2, box.y + box.height / 2] as const;
    }, selector);
    await this.page.mouse.click(x, y);
  }

  /** Waits for a visible control whose name starts with this text, scrolls to it and clicks it. */
  async clickControl(name: string, selector = 'button'): Promise<void> {
    const findCenter = (): Promise<readonly [number, number] | null> =>
      this.page.evaluate(
        async ([start, query]) => {
          // A menu gets its place in the next frame, which a busy WebKit can delay for a second.
          await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
          for (const control of document.querySelectorAll(query)) {
            if (!(control.ariaLabel ?? control.textContent).trim().startsWith(start)) continue;
            control.scrollIntoView({ block: 'nearest' });
            const box = control.getBoundingClientRect();
            const center = [box.x + box.width / 2, box.y + box.height / 2] as const;
            if (control.contains(document.elementFromPoint(...center))) return center;
          }
          return null;
        },
        [name, selector] as const,
      );
    // Wait until the control stays in place, because the parts around it may still be loading.
    let center: readonly [number, number] | null = null;
    const hasSettled = async (): Promise<boolean> => {
      const before = center;
      center = await findCenter();
      return center !== null && String(center) === String(before);
    };
    await expect.poll(hasSettled, { message: `${selector} ${name} is visible` }).toBe(true);
    await this.page.mouse.click(...center!);
  }

  /** The name or text of an element. */
  textOf(selector: string): Promise<string> {
    return this.page.evaluate((query) => {
      const element = document.querySelector(query);
      return element?.getAttribute('aria-label') ?? element?.textContent ?? '';
    }, selector);
  }

  async expectText(selector: string, text: RegExp | string): Promise<void> {
    await expect.poll(() => this.textOf(selector), FAST_POLLING).toMatch(text);
  }

  /** Steps with the button until the headline has this text. */
  async stepUntilHeadline(headline: RegExp): Promise<void> {
    for (let now = ''; !headline.test(now); now = await this.textOf('h1')) {
      const before = await this.textOf('h1');
      await this.click(`[aria-label="${words.page.playback.step}"]`);
      await expect.poll(() => this.textOf('h1'), FAST_POLLING).not.toBe(before);
    }
  }
}

const FAST_POLLING = { intervals: [10, 20, 50, 100] };

/** Tests that run in the project's engine: Chromium's, or another one. */
export const test = base.extend<
  {
    openWindow: (size: ViewportSize) => Promise<DrivenPage>;
    visit: (size: ViewportSize) => Promise<Visitor>;
  },
  { other: OtherBrowser | null; anyBrowser: DrivenBrowser }
>({
  other: [null, { option: true, scope: 'worker' }],
  anyBrowser: [
    async ({ other, playwright, launchOptions }, provide, { project }) => {
      const browser = await (other === null
        ? playwright.chromium.launch(launchOptions)
        : launchOtherBrowser(other, project.outputDir));
      await provide(browser);
      await browser.close();
    },
    { scope: 'worker' },
  ],
  /** Opens an empty window, and closes the one before. In WebKit, each window has a compositor that draws with OpenGL. */
  openWindow: async ({ anyBrowser }, provide) => {
    let page: DrivenPage | undefined;
    await provide(async (viewport) => {
      await page?.close();
      // Headless Chromium denies the clipboard unless it is granted, even during a click.
      page = await anyBrowser.newPage({ viewport, permissions: ['clipboard-write'] });
      return page;
    });
    await page?.close();
  },
  /** Opens the page in a new window, with the run at its beginning. */
  visit: async ({ openWindow, baseURL }, provide) => {
    await provide(async (size) => {
      const page = await openWindow(size);
      await page.goto(`${baseURL}/?play=no`);
      const visitor = new Visitor(page);
      await visitor.expectText('h1', situationPattern('three-nodes'));
      return visitor;
    });
  },
});
