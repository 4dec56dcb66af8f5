import { measureInFontOf } from './capture-styles.js';
import type { StyledTextRun } from './drawable.js';

const ELLIPSIS = '…';

/** Returns the x at which the browser ends an element's overflowing lines with an ellipsis, or Infinity. */
export function findEllipsisLimit(element: Element, style: CSSStyleDeclaration): number {
  const hasEllipsis =
    style.textOverflow === 'ellipsis' && style.overflowX !== 'visible' && style.direction === 'ltr';
  if (!hasEllipsis) return Infinity;
  const inset = Number.parseFloat(style.paddingRight) + Number.parseFloat(style.borderRightWidth);
  return element.getBoundingClientRect().right - inset;
}

/** Lengths from layout and from a range of text are rounded differently, by less than this. */
const ROUNDING_PX = 0.1;

/** If a line reaches past the limit, replaces its end with an ellipsis. */
export function withEllipsis(
  runs: readonly StyledTextRun[],
  limit: number,
  measurer: CanvasRenderingContext2D,
): readonly StyledTextRun[] {
  if (runs.at(-1)!.end <= limit + ROUNDING_PX) return runs;
  for (const [i, run] of [...runs.entries()].toReversed()) {
    const characters = Array.from(run.text);
    for (let count = characters.length; count > 0; count--) {
      const text = characters.slice(0, count).join('') + ELLIPSIS;
      const end = run.x + measureInFontOf(run, text, measurer);
      if (end <= limit + ROUNDING_PX) return [...runs.slice(0, i), { ...run, text, end }];
    }
  }
  // Browsers clip a line whose first character does not fit beside the ellipsis.
  return runs;
}
