import type { Page } from '@playwright/test';

/** Starts counting how often the page measures the text size of one of its windows. Returns a function for the count. */
export async function countTextSizeReads(page: Page): Promise<() => Promise<number>> {
  const counter = await page.evaluateHandle(() => {
    const styleOf = window.getComputedStyle;
    const calls = { count: 0 };
    window.getComputedStyle = (element, pseudo) => {
      if (element.tagName === 'HTML') calls.count++;
      return styleOf(element, pseudo);
    };
    return calls;
  });
  return () => counter.evaluate(({ count }) => count);
}
