import type { Page } from '@playwright/test';

/**
 * Resolves when a paused page has been idle for a frame without changing. A part that measures itself is drawn again
 * after the next frame, and so are the parts inside it, so no fixed number of frames is enough.
 */
export function waitForSteadyLayout(page: Pick<Page, 'evaluate'>): Promise<void> {
  return page.evaluate(async () => {
    const changes: MutationRecord[] = [];
    const observer = new MutationObserver((records) => changes.push(...records));
    observer.observe(document.body, { subtree: true, childList: true, attributes: true });
    do {
      await new Promise(requestAnimationFrame);
      // Chromium may not start another idle period in a page that draws no more frames.
      await new Promise((done) => requestIdleCallback(done, { timeout: 1000 }));
    } while (changes.splice(0).length > 0);
    observer.disconnect();
  });
}
