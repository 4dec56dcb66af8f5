import type { Locator, Page } from '@playwright/test';

/** The visible elements of a selector that are cut by the window or an ancestor, or whose text does not fit. */
export function findClipped(page: Page, selector: string): Promise<string[]> {
  return page
    .locator(selector)
    .filter({ visible: true })
    .evaluateAll(async (elements) => {
      if (elements.length === 0) return ['nothing is visible'];
      const entries = await new Promise<IntersectionObserverEntry[]>((done) => {
        const observer = new IntersectionObserver((all) => {
          observer.disconnect();
          done(all);
        });
        for (const element of elements) observer.observe(element);
      });
      // An element with a clip path is only there for screen readers.
      return entries
        .filter(({ target }) => getComputedStyle(target).clipPath === 'none')
        .filter(
          ({ target, intersectionRatio }) =>
            intersectionRatio < 0.97 ||
            target.scrollWidth > target.clientWidth + 1 ||
            (target.matches('p') && target.scrollHeight > target.clientHeight + 2),
        )
        .map(({ target }) => target.ariaLabel ?? target.textContent);
    });
}

/** The distance in px to the nearest visible element of a selector: negative if they overlap, and Infinity if there is none. */
export function gapTo(element: Locator, selector: string): Promise<number> {
  return element.evaluate((one, others) => {
    const a = one.getBoundingClientRect();
    const gaps = [...document.querySelectorAll(others)]
      .filter((other) => other.checkVisibility({ visibilityProperty: true }))
      .map((other) => other.getBoundingClientRect())
      .map((b) => Math.max(a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom));
    return Math.round(Math.min(...gaps));
  }, selector);
}
