import { readFileSync } from 'node:fs';
import type axe from 'axe-core';
import { expect, type Page } from '@playwright/test';

/**
 * Controls whose drawn text is an abbreviation or a symbol, so that their names cannot contain it word for word (WCAG
 * 2.5.3). The rule holds for all other controls.
 */
const ABBREVIATED = [
  // A disc with "S1 t1" is named "S1, Follower, term 1". The name begins with what a voice user would say.
  '.node > .press',
  '.lane-names button',
  // Several entries are drawn as "x=1 t1", so that text could not select one.
  '.log-cells .cell',
  // A bubble shows a request that changes as the run plays. The button is named after its server.
  '.clients',
  // A message's glyph shows a term or a command, which its name spells out after the sender and the receiver.
  '.message',
  '.track-message',
  // An icon in Space-time holds an index or a term, and its name is a sentence about the event.
  '.lane-event',
  // A thumbnail is a picture of the cluster. The name begins with its stop.
  '.class-editor-strip > button',
  // "A−" and "A+" are symbols for the text size, to which the criterion does not apply.
  '.switch:has(> output) > button',
].join();

/** Runs axe on the page or a part of it, in both themes. Continues after a failure, so that all are reported. */
export async function expectNoAxeViolations(
  page: Page,
  label: string,
  selector?: string,
): Promise<void> {
  // Loaded once per page, because that takes as long as running it.
  if (!(await page.evaluate("'axe' in window")))
    await page.evaluate(readFileSync('node_modules/axe-core/axe.min.js', 'utf8'));
  const found = await page.evaluate(
    async ([within, abbreviated]) => {
      const isExempt = (rule: string, element: Element | undefined): boolean =>
        rule === 'label-content-name-mismatch' && element?.matches(abbreviated) === true;
      const runAxe = async (rules?: string[]) => {
        // Text that is fading in has too little contrast.
        for (const animation of document.getAnimations())
          if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
        const { violations } = await window.axe.run(within ?? document, {
          elementRef: true,
          resultTypes: ['violations'],
          // The page has no media.
          preload: false,
          // The one rule of WCAG 2.2 is off by default.
          ...(rules === undefined
            ? { rules: { 'target-size': { enabled: true } } }
            : { runOnly: rules }),
        });
        return violations
          .map(({ id, nodes }) => ({
            rule: id,
            where: nodes
              .filter(({ element }) => !isExempt(id, element))
              .map(({ target, failureSummary }) => `${target.join(' ')}: ${failureSummary}`),
          }))
          .filter(({ where }) => where.length > 0);
      };
      const { dataset } = document.documentElement;
      const theme = dataset['theme'];
      const allViolations = await runAxe();
      // Themes only differ in colours.
      dataset['theme'] = theme === 'dark' ? 'light' : 'dark';
      allViolations.push(...(await runAxe(['color-contrast'])));
      dataset['theme'] = theme;
      return allViolations;
    },
    [selector, ABBREVIATED] as const,
  );
  expect.soft(found, label).toEqual([]);
}

declare global {
  interface Window {
    readonly axe: typeof axe;
  }
}
