import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { readAsDataUrl } from './measure-change.js';
import { describeChange, type ViewChange } from './view-changes.js';

/** With more or smaller pictures, their text would be unreadable when the whole sheet is on screen. */
const VIEWS_PER_SHEET = 3;
const SHEET_WIDTH = 2000;

const STYLE = `
  body { margin: 12px; background: #ddd; font: 18px sans-serif }
  h2 { margin: 14px 0 4px; font-size: 22px }
  section { display: flex; gap: 10px }
  figure { margin: 0; max-width: 41% }
  figure:nth-child(3) { max-width: 17% }
  img { display: block; max-width: 100%; max-height: 600px; background: white }`;

function renderFigure(caption: string, url: string | undefined): string {
  return `<figure>${caption}${url === undefined ? ': not drawn' : `<img src="${url}">`}</figure>`;
}

function renderChange(change: ViewChange): string {
  const { before, after, difference } = change;
  return `<h2>${describeChange(change)}</h2><section>
    ${renderFigure('Before', before && readAsDataUrl(before))}
    ${renderFigure('After', after && readAsDataUrl(after))}
    ${difference ? renderFigure('Difference', difference.picture) : ''}
  </section>`;
}

/** Returns the file name of the sheet that shows the change at an index. */
export function sheetNameAt(index: number): string {
  return `sheet-${String(Math.floor(index / VIEWS_PER_SHEET) + 1).padStart(3, '0')}.png`;
}

/** Writes the changes to numbered PNG files, in the given order. */
export async function writeContactSheets(
  page: Page,
  changes: readonly ViewChange[],
  folder: string,
): Promise<void> {
  await page.setViewportSize({ width: SHEET_WIDTH, height: 100 });
  for (let i = 0; i < changes.length; i += VIEWS_PER_SHEET) {
    const rows = changes.slice(i, i + VIEWS_PER_SHEET).map(renderChange);
    await page.setContent(`<!doctype html><style>${STYLE}</style>${rows.join('')}`);
    await page.screenshot({ path: join(folder, sheetNameAt(i)), fullPage: true });
  }
}
