import type { Page } from '@playwright/test';

/**
 * Finds text around the stage, or in another part of the page, that is cut off or overlaps other text, by the browser's
 * boxes. Scrolled text may be partly visible, and an ellipsis is allowed.
 */
export function findUnreadableText(
  page: Pick<Page, 'evaluate'>,
  part = '.page',
): Promise<readonly string[]> {
  return page.evaluate((within) => {
    interface TextLine {
      readonly of: Node;
      readonly text: string;
      readonly box: DOMRect;
    }
    const found = new Set<string>();

    // The page can only call functions that are defined here.
    // oxlint-disable-next-line unicorn/consistent-function-scoping
    const intersect = (a: DOMRect, b: DOMRect) => {
      const [x, y] = [Math.max(a.x, b.x), Math.max(a.y, b.y)];
      const width = Math.min(a.right, b.right) - x;
      const height = Math.min(a.bottom, b.bottom) - y;
      return new DOMRect(x, y, Math.max(0, width), Math.max(0, height));
    };
    /** The visible part of a line. Reports it if the line is cut off. */
    const visibleBoxOf = (line: TextLine, of: Element): DOMRect => {
      let { box } = line;
      for (
        let ancestor: Element | null = of;
        ancestor !== null;
        // An open menu lies above the page, so the regions around it do not cut it off.
        ancestor = ancestor.matches(':popover-open') ? null : ancestor.parentElement
      ) {
        const { overflowX, overflowY, textOverflow, display, clipPath, contain } =
          getComputedStyle(ancestor);
        if (clipPath !== 'none') return new DOMRect();
        const clips = overflowX !== 'visible' || /strict|content|paint/.test(contain);
        if (!clips || display === 'inline') continue;
        const visible = intersect(box, ancestor.getBoundingClientRect());
        const isOut = visible.width < 1 || visible.height < 1;
        if (isOut) return new DOMRect();
        const isCut =
          (overflowX !== 'auto' && textOverflow !== 'ellipsis' && visible.width < box.width - 1) ||
          (overflowY !== 'auto' && visible.height < box.height - 1);
        if (isCut) found.add(`“${line.text}” is cut off`);
        box = visible;
      }
      return box;
    };

    const lines: TextLine[] = [];
    const texts = document.createTreeWalker(document.querySelector(within)!, NodeFilter.SHOW_TEXT);
    for (let node = texts.nextNode(); node !== null; node = texts.nextNode()) {
      const of = node.parentElement!;
      const text = node.textContent?.trim() ?? '';
      if (text === '' || of.closest('.stage, .skip, option') !== null) continue;
      if (!of.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
      const range = document.createRange();
      range.selectNodeContents(node);
      for (const { x, y, width, height } of range.getClientRects()) {
        // Letters without the space above and below them.
        const line = {
          of: node,
          text,
          box: new DOMRect(x, y + 0.25 * height, width, 0.5 * height),
        };
        const box = visibleBoxOf(line, of);
        if (box.width > 1) lines.push({ ...line, box });
      }
    }
    // If the page or a sheet scrolls, its text passes behind the controls at the bottom.
    const main = document.querySelector('.sheet') ?? document.querySelector('.page > main');
    const foot =
      main && main.scrollHeight > main.clientHeight
        ? main.querySelector('.transport, .log-sheet > footer')
        : null;
    lines.forEach((a, i) => {
      for (const b of lines.slice(i + 1)) {
        if (foot?.contains(a.of) !== foot?.contains(b.of)) continue;
        const { width, height } = intersect(a.box, b.box);
        if (a.of !== b.of && width > 1 && height > 1) found.add(`“${a.text}” on “${b.text}”`);
      }
    });
    return [...found];
  }, part);
}
