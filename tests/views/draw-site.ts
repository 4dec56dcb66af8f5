import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { Browser } from '@playwright/test';
import { preview } from 'vite';
import { previewPlugin } from '../../scripts/build/preview.js';
import { ReusableTab } from '../browser/support/reusable-tab.js';
import { drawTour, type DrawnTour } from './draw-tour.js';
import { tourName, type Tour } from './tour.js';

/** A built page. */
export interface Site {
  readonly folder: string;
  /** The commit under which the pictures are cached, or null to draw them every time. */
  readonly cacheKey: string | null;
}

/** A change to one of these files makes the cached pictures obsolete. */
const DRAWING_SOURCES = [
  'scripts/browser.mjs',
  'tests/browser/support/raftarium-page.ts',
  ...[
    'compare-sites',
    'draw-site',
    'draw-tour',
    'loading',
    'main-views',
    'screenshot',
    'stop-views',
    'tour',
  ].map((name) => `tests/views/${name}.ts`),
];

function picturesFolder({ cacheKey }: Site, browser: Browser): string {
  const hash = createHash('sha256').update(browser.version());
  for (const file of DRAWING_SOURCES) hash.update(readFileSync(file));
  return join(
    '.cache/views/pictures',
    cacheKey === null ? 'uncached' : `${cacheKey}-${hash.digest('hex').slice(0, 8)}`,
  );
}

/** Draws the tours that are not cached, in one tab per core. A tour with errors is never cached. */
export async function drawSite(
  browser: Browser,
  site: Site,
  tours: readonly Tour[],
): Promise<Map<Tour, DrawnTour>> {
  const root = picturesFolder(site, browser);
  const recordOf = (tour: Tour) => join(root, tourName(tour), 'tour.json');
  const cached = tours.filter((tour) => site.cacheKey !== null && existsSync(recordOf(tour)));
  const drawn = new Map(
    cached.map((tour) => [tour, JSON.parse(readFileSync(recordOf(tour), 'utf8')) as DrawnTour]),
  );
  const queue = tours.filter((tour) => !drawn.has(tour));
  const server = await preview({
    configFile: false,
    appType: 'mpa',
    plugins: [previewPlugin],
    build: { outDir: site.folder },
    logLevel: 'error',
  });

  async function drawQueuedTours(): Promise<void> {
    let tab: ReusableTab | undefined;
    for (let tour = queue.shift(); tour !== undefined; tour = queue.shift()) {
      tab ??= await ReusableTab.open(browser, {
        baseURL: server.resolvedUrls?.local[0] ?? '',
        locale: 'en-US',
        reducedMotion: 'reduce',
        serviceWorkers: 'block',
      });
      const result = await drawTour(tab.page, tour, join(root, tourName(tour)));
      drawn.set(tour, result);
      process.stdout.write(result.errors.length === 0 ? '·' : 'F');
      if (result.errors.length === 0) {
        writeFileSync(recordOf(tour), JSON.stringify(result));
        await tab.reset();
      } else {
        await tab.page.context().close();
        tab = undefined;
      }
    }
    await tab?.page.context().close();
  }

  try {
    process.stdout.write(`Pages to load: ${queue.length} (${cached.length} cached) `);
    await Promise.all(Array.from({ length: availableParallelism() }, drawQueuedTours));
    process.stdout.write('\n');
    return drawn;
  } finally {
    await server.close();
  }
}
