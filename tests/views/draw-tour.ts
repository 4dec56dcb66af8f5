import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { Page } from '@playwright/test';
import { downloadWith } from '../browser/support/download.js';
import { RaftariumPage } from '../browser/support/raftarium-page.js';
import { words } from '../support/words.js';
import { watchLoading } from './loading.js';
import { takeScreenshot } from './screenshot.js';
import { WINDOWS, type Tour } from './tour.js';

export interface DrawnTour {
  /** The file of each view that was drawn, by the view's name. */
  readonly pictures: Readonly<Record<string, string>>;
  /** What ended the tour early, and any errors or warnings in the browser's console. */
  readonly errors: readonly string[];
}

const MAX_SCREENSHOTS = 20;

/** Draws a tour's views into a folder. If the tour fails, it returns the errors with the pictures taken so far. */
export async function drawTour(page: Page, tour: Tour, folder: string): Promise<DrawnTour> {
  const app = new RaftariumPage(page);
  const pictures: Record<string, string> = {};
  const errors = collectErrors(page);
  const waitUntilLoaded = watchLoading(app);

  function savePicture(name: string, png: Buffer): void {
    pictures[name] = join(folder, `${name}.png`);
    writeFileSync(pictures[name], png);
  }

  async function exportPicture(name: string): Promise<void> {
    await app.openShare('picture');
    savePicture(name, await downloadWith(page, words.export.png));
  }

  /** Takes screenshots until two in a row are equal, and saves the last one. */
  async function takePicture(name: string): Promise<void> {
    let previous: Buffer | undefined;
    for (let count = 0; count < MAX_SCREENSHOTS; count++) {
      await waitUntilLoaded();
      const picture = await takeScreenshot(page);
      if (previous?.equals(picture) === true) return savePicture(name, picture);
      previous = picture;
    }
    throw new Error(`The page kept changing at ${name}.`);
  }

  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  try {
    const url = new URL(tour.address, page.url());
    url.searchParams.set('play', 'no');
    if (!(await fetch(url, { method: 'HEAD' })).ok)
      throw new Error(`There is no page at ${url.pathname}.`);
    await page.setViewportSize(WINDOWS[tour.window]);
    await app.open(url.href);
    await waitUntilLoaded();
    await tour.visit(app, {
      waitUntilLoaded,
      takePicture: tour.isExported ? exportPicture : takePicture,
    });
  } catch (error) {
    errors.push(stripVTControlCharacters(String(error)).trim());
  }
  return { pictures, errors };
}

/** Returns a list that grows whenever the page reports an error or a warning. */
function collectErrors(page: Page): string[] {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(`Uncaught: ${error.message}`));
  page.on('console', (message) => {
    if (message.text().startsWith('Service Worker registration blocked')) return;
    if (['error', 'warning', 'assert'].includes(message.type())) errors.push(message.text());
  });
  return errors;
}
