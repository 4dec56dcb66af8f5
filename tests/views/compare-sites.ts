import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { findChromium, launchOptions } from '../../scripts/browser.mjs';
import { fail } from '../../scripts/build-commit.mjs';
import { writeContactSheets } from './contact-sheets.js';
import { drawSite, type Site } from './draw-site.js';
import { MAIN_TOURS } from './main-views.js';
import { measureChange } from './measure-change.js';
import { reportChanges } from './report.js';
import { listStopTours } from './stop-views.js';
import { tourName, type Tour } from './tour.js';
import { pairViews, rankChanges, type ViewChange } from './view-changes.js';

const FOLDER = '.cache/views/differences';

interface Selection {
  readonly stops: boolean;
  readonly language: string;
  readonly grep: RegExp;
}

function selectTours(siteFolders: readonly string[], { stops, language, grep }: Selection): Tour[] {
  if (!existsSync(`src/i18n/${language}/words.ts`)) fail(`There is no language "${language}".`);
  const tours = stops ? listStopTours(siteFolders, language) : MAIN_TOURS;
  const selected = tours.filter((tour) => grep.test(tourName(tour)));
  if (selected.length === 0)
    fail(`No name matches ${grep}. Names look like "${tourName(tours[0]!)}".`);
  return selected;
}

/** Draws two built pages and reports their differences. Resolves to true if every view was drawn and is unchanged. */
export async function compareSites(
  beforeSite: Site,
  afterSite: Site,
  selection: Selection,
): Promise<boolean> {
  const tours = selectTours([beforeSite.folder, afterSite.folder], selection);
  rmSync(FOLDER, { recursive: true, force: true });
  mkdirSync(FOLDER, { recursive: true });
  const browser = await chromium.launch({
    ...launchOptions,
    // If only part of a tile is repainted, the antialiasing depends on which frames were drawn earlier.
    args: [...launchOptions.args, '--disable-partial-raster'],
    executablePath: findChromium() ?? fail('No Chromium was found. See tests/README.md.'),
  });
  try {
    const drawnBefore = await drawSite(browser, beforeSite, tours);
    const drawnAfter = await drawSite(browser, afterSite, tours);
    const page = await browser.newPage();
    const views: ViewChange[] = [];
    const errors: string[] = [];
    for (const tour of tours) {
      const name = tourName(tour);
      const before = drawnBefore.get(tour)!;
      const after = drawnAfter.get(tour)!;
      errors.push(...before.errors.map((error) => `${name} (before): ${error}`));
      errors.push(...after.errors.map((error) => `${name} (after): ${error}`));
      for (const pair of pairViews(name, before.pictures, after.pictures))
        views.push(await measureChange(page, pair));
    }
    const changes = rankChanges(views);
    await writeContactSheets(page, changes, FOLDER);
    reportChanges(changes, errors, FOLDER);
    console.log(`Changed views: ${changes.length} of ${views.length}. Errors: ${errors.length}.`);
    return changes.length === 0 && errors.length === 0;
  } finally {
    await browser.close();
  }
}
