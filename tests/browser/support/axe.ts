import { readFileSync } from 'node:fs';
import type axe from 'axe-core';
import { expect, type Page } from '@playwright/test';

/** Runs axe on the page or a part of it, in both themes. Continues after a failure, so that all are reported. */
export async function expectNoAxeViolations(
  page: Page,
  label: string,
  selector?: string,
): Promise<void> {
  // Loaded once per page, because that takes as long as running it.
  if (!(await page.evaluate("'axe' in window")))
    await page.evaluate(readFileSync('node_modules/axe-core/axe.min.js', 'utf8'));
  const found = await page.evaluate(async (within) => {
    const runAxe = async (rules?: string[]) => {
      // Text that is fading in has too little contrast.
      for (const animation of document.getAnimations())
        if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
      const { violations } = await window.axe.run(within ?? document, {
        resultTypes: ['violations'],
        // The page has no media.
        preload: false,
        // The one rule of WCAG 2.2 is off by default.
        ...(rules === undefined
          ? { rules: { 'target-size': { enabled: true } } }
          : { runOnly: rules }),
      });
      return violations.map(({ id, nodes }) => ({
        rule: id,
        where: nodes.map(({ target, failureSummary }) => `${target.join(' ')}: ${failureSummary}`),
      }));
    };
    const { dataset } = document.documentElement;
    const theme = dataset['theme'];
    const allViolations = await runAxe();
    // Themes only differ in colours.
    dataset['theme'] = theme === 'dark' ? 'light' : 'dark';
    allViolations.push(...(await runAxe(['color-contrast'])));
    dataset['theme'] = theme;
    return allViolations;
  }, selector);
  expect.soft(found, label).toEqual([]);
}

declare global {
  interface Window {
    readonly axe: typeof axe;
  }
}
