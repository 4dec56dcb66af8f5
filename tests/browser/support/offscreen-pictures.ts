import type { Page } from '@playwright/test';
import { takeScreenshot } from '../../views/screenshot.js';

/** The size of the off-screen picture. A window must have this size to show all of it. */
export const PICTURE_WINDOW = { width: 1920, height: 1080 };

/** A copy of the off-screen document at the time of one capture. */
interface DocumentCopy {
  readonly source: Document;
  readonly sheets: readonly CSSStyleSheet[];
  readonly root: HTMLElement;
  readonly scrollPositions: readonly (readonly [number, number])[];
}

declare global {
  var offscreenCopies: DocumentCopy[];
}

/** From now on, keeps a copy of the off-screen document each time that an export reads it. */
export async function recordOffscreenPictures(page: Page): Promise<void> {
  await page.evaluate(() => {
    globalThis.offscreenCopies = [];
    const readStyle = window.getComputedStyle.bind(window);
    let isCopyPending = false;
    window.getComputedStyle = (element, pseudo) => {
      const source = element.ownerDocument;
      if (source !== document && element === source.body && !isCopyPending) {
        isCopyPending = true;
        // By then, the capture has removed the elements that it adds for itself.
        queueMicrotask(() => {
          isCopyPending = false;
          offscreenCopies.push({
            source,
            sheets: [...source.adoptedStyleSheets],
            root: document.importNode(source.documentElement, true),
            scrollPositions: Array.from(source.body.querySelectorAll('*'), (one) => [
              one.scrollLeft,
              one.scrollTop,
            ]),
          });
        });
      }
      return readStyle(element, pseudo);
    };
  });
}

/** Returns the indexes of the copies that contain an element. There is one list for each export, in order. */
export function findOffscreenPictures(page: Page, selector: string): Promise<number[][]> {
  return page.evaluate((wanted) => {
    const indexesBySource = new Map<Document, number[]>();
    for (const [i, { source, root }] of offscreenCopies.entries())
      if (root.querySelector(wanted) !== null)
        indexesBySource.set(source, [...(indexesBySource.get(source) ?? []), i]);
    return [...indexesBySource.values()];
  }, selector);
}

/**
 * Returns the browser's own screenshot of a copy. With `svg`, that markup replaces the copy's content, so that it is
 * drawn with the same fonts.
 */
export async function screenshotOffscreenPicture(
  page: Page,
  index: number,
  svg?: string,
): Promise<Buffer> {
  const viewer = await page.evaluateHandle(
    async ([at, markup]) => {
      const { sheets, root, scrollPositions } = offscreenCopies[at]!;
      const frame = Object.assign(document.createElement('iframe'), { popover: 'manual' });
      frame.style.cssText = 'all: initial; position: fixed; inset: 0; width: 100%; height: 100%';
      frame.srcdoc = '<!doctype html>';
      document.body.append(frame);
      await new Promise((resolve) => frame.addEventListener('load', resolve));
      frame.showPopover();
      const { document: shown, CSSStyleSheet } = frame.contentWindow as Window & typeof globalThis;
      shown.documentElement.replaceWith(shown.importNode(root, true));
      shown.adoptedStyleSheets = sheets.map(({ cssRules }) => {
        const sheet = new CSSStyleSheet();
        sheet.replaceSync(Array.from(cssRules, ({ cssText }) => cssText).join('\n'));
        return sheet;
      });
      if (markup !== undefined) {
        // The page's security policy blocks a style element, but allows the same rules in a constructed sheet.
        const [style = '', rules = ''] = /<style>(.*?)<\/style>/.exec(markup) ?? [];
        const embedded = new CSSStyleSheet();
        embedded.replaceSync(rules);
        shown.adoptedStyleSheets.push(embedded);
        shown.body.innerHTML = markup.replace(style, '');
      }
      // Layout starts the download of the fonts.
      shown.body.getBoundingClientRect();
      await shown.fonts.ready;
      if (markup === undefined)
        for (const [i, element] of shown.body.querySelectorAll('*').entries())
          element.scrollTo(...scrollPositions[i]!);
      return frame;
    },
    [index, svg] as const,
  );
  await page.mouse.move(-1, -1);
  const screenshot = await takeScreenshot(page);
  await viewer.evaluate((frame) => frame.remove());
  return screenshot;
}
