import { readFileSync, writeFileSync } from 'node:fs';
import { env } from 'node:process';
import { chromium, type Page } from '@playwright/test';
import { preview } from 'vite';
import { enScenarios } from '../src/i18n/en/scenarios.js';
import { expectationDeadline } from '../src/teaching/scenarios/expectation.js';
import { LESSON_NAMES } from '../src/teaching/scenarios/lesson-names.js';
import { expectationsFromMetadata, loadScenario } from '../src/teaching/scenarios/load-scenario.js';
import { SCENARIO_NAMES, type ScenarioName } from '../src/teaching/scenarios/scenario-names.js';
import { findChromium, launchOptions } from './browser.mjs';
import { parseSiteUrl } from './build/site-url.js';

/*
 * Run after `npm run build`: takes the preview pictures for shared links, which show the built page at a moment of that
 * run. Without `SITE` or a browser, links have only a title and a description.
 */

/** The published address, such as `https://example.org/raftarium/`. Preview pictures need absolute links. */
const site = env['SITE'] ?? '';

/** Usual size of preview pictures, in px. */
const viewport = { width: 1200, height: 630 };

/** Time in ms at which the opening run has a leader and a client. */
const OPENING = 440;

try {
  if (site !== '') await takePictures(parseSiteUrl(site));
} catch (error) {
  // This is not fatal, because the page itself is already built.
  console.log(
    `Links will be shown without pictures: ${error instanceof Error ? error.message : ''}`,
  );
}

async function takePictures(siteUrl: string): Promise<void> {
  const executablePath = findChromium();
  if (executablePath === null) throw new Error('no browser was found.');
  const browser = await chromium.launch({ ...launchOptions, executablePath });
  const server = await preview({ preview: { port: 47_731 }, logLevel: 'warn' });
  try {
    const page = await browser.newPage({
      viewport,
      locale: 'en',
      reducedMotion: 'reduce',
      serviceWorkers: 'block',
    });
    const url = server.resolvedUrls?.local[0] ?? '';
    await takePicture(page, url, '', OPENING);
    // Lessons and recordings share the home page's picture, which gives away no answer.
    const folders = [
      '',
      ...LESSON_NAMES.map((name) => `lesson/${name}/`),
      ...Object.keys(enScenarios.recorded.descriptions).map((name) => `scenario/${name}/`),
    ];
    for (const folder of folders) addPictureTags(folder, `${siteUrl}picture.png`);
    for (const name of SCENARIO_NAMES) {
      const folder = `scenario/${name}/`;
      await takePicture(page, url, folder, telling(name));
      addPictureTags(folder, `${siteUrl}${folder}picture.png`);
    }
  } finally {
    await browser.close();
    await server.close();
  }
}

/** Takes a screenshot of a page at `time`, in simulated ms. */
async function takePicture(page: Page, url: string, folder: string, time: number): Promise<void> {
  await page.goto(`${url}${folder}?parts=sentence,stage,log`);
  await page.waitForFunction(() => 'raftarium' in window);
  await page.evaluate(`raftarium.seek(${time})`);
  // Switch to presenter mode, because the picture will be displayed small.
  await page.keyboard.press('p');
  await page.evaluate(async () => {
    await document.fonts.ready;
    await new Promise((drawn) => {
      requestAnimationFrame(() => requestAnimationFrame(drawn));
    });
  });
  await page.screenshot({ path: `dist/${folder}picture.png` });
}

/** Adds the preview picture's meta tags to the `index.html` in a folder. */
function addPictureTags(folder: string, pictureUrl: string): void {
  const file = `dist/${folder}index.html`;
  const picture = `<meta property="og:image" content="${pictureUrl}" />`;
  const card = '<meta name="twitter:card" content="summary_large_image" />';
  const html = readFileSync(file, 'utf8');
  writeFileSync(file, html.replace('</title>', `</title>\n    ${picture}\n    ${card}`));
}

/** Returns the time in ms for a scenario's preview picture, which is when half of its expectations have been met. */
function telling(name: ScenarioName): number {
  const { from = 0 } = loadScenario(name);
  const times = expectationsFromMetadata({ name, title: null, watch: null, expect: null })
    .filter((one) => !('never' in one))
    .map(expectationDeadline)
    .toSorted((a, b) => a - b);
  return Math.max(from, times[Math.floor(times.length / 2)] ?? 0);
}
