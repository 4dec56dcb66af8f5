/* Compares exported files with the browser's own screenshot of the off-screen picture from which they were made. */
import { execFileSync, spawnSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { encodeRunLink } from '../../src/formats/run-link.js';
import FIGURE_1 from '../../src/teaching/scenarios/library/figure-1.json' with { type: 'json' };
import { readBuiltInFile } from '../../src/teaching/scenarios/scenario-document.js';
import { words } from '../support/words.js';
import { findDifferentRegions, pngFile, type ImageFile } from './support/different-regions.js';
import { downloadWith } from './support/download.js';
import { expect, test } from './support/fixtures.js';
import {
  findOffscreenPictures,
  PICTURE_WINDOW,
  recordOffscreenPictures,
  screenshotOffscreenPicture,
} from './support/offscreen-pictures.js';
import type { RaftariumPage } from './support/raftarium-page.js';

const THEMES = ['light', 'dark'] as const;
const VIEWS = { cluster: '.stage', replication: '.replication', 'space-time': '.space-time' };

type View = keyof typeof VIEWS;

test.use({ viewport: PICTURE_WINDOW, reducedMotion: 'reduce' });

const scenarioAt = (name: string, ms: number) => async (app: RaftariumPage) => {
  await app.open(`/scenario/${name}/?play=no`);
  await app.seek(ms);
};

/** The followers check a write whose text is too long for its cell. */
async function openLongWrite(app: RaftariumPage): Promise<void> {
  await app.openEmptyRun(7);
  await app.advance(400);
  for (const command of ['x = 1', 'owner = alice', 'address = Bahnhofstrasse-12']) {
    await app.advance(150);
    await app.sendCommand(command);
  }
  await app.stepThrough(1);
}

const MOMENTS = {
  'an election': scenarioAt('first-election', 197),
  'a write': openLongWrite,
  'a repair': scenarioAt('conflicting-tail', 157),
  'a partition': scenarioAt('partition', 920),
  'a snapshot': scenarioAt('with-snapshots', 555),
};

async function showView(page: Page, view: View): Promise<void> {
  await page.locator(`.tab-${view}`).click();
  await page.locator(`.main-view ${VIEWS[view]}`).waitFor();
}

const chooseTheme = (page: Page, theme: string) =>
  page.getByRole('combobox', { name: words.page.top.themes.title }).selectOption(theme);

/** Compares an exported image with a screenshot. If they differ, both are saved with the test's results. */
async function expectSamePixels(
  page: Page,
  name: string,
  screenshot: Buffer,
  exported: ImageFile,
): Promise<void> {
  const regions = await findDifferentRegions(page, pngFile(screenshot), exported);
  if (regions.length > 0) {
    await writeFile(test.info().outputPath(`${name}, screen.png`), screenshot);
    await writeFile(test.info().outputPath(`${name}.${exported.type.slice(-3)}`), exported.bytes);
  }
  expect.soft(regions, `the regions in which ${name} differs from the screen`).toEqual([]);
}

test('The PNG of Values has the pixels of the screen, with a changed value and two leaders', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await page.evaluate(`(async () => {
    const { dispatch, advance } = raftarium;
    dispatch({ do: 'time-out', node: 'S1' });
    await advance(150);
    dispatch({ do: 'request', to: 'S1', command: 'SET x = 1' });
    await advance(200);
    dispatch({ do: 'partition', groups: [['S1']] });
    await advance(1000);
    dispatch({ do: 'request', to: 'leader', command: 'SET x = 2' });
  })()`);
  await page.getByRole('tab', { name: words.page.logView.names.values }).click();
  while ((await page.locator('.machine-value s').count()) === 0) await app.stepThrough(1);
  await recordOffscreenPictures(page);
  await app.openShare('picture');
  const png = await downloadWith(page, words.export.png);
  const copy = (await findOffscreenPictures(page, '.machine-value.differs')).flat().at(-1)!;
  const screenshot = await screenshotOffscreenPicture(page, copy);
  await expectSamePixels(page, 'the PNG of Values', screenshot, pngFile(png));
});

for (const [moment, open] of Object.entries(MOMENTS))
  test(`The PNG and the SVG of ${moment} have the pixels of the screen, in every view`, async ({
    app,
    page,
  }) => {
    await open(app);
    await recordOffscreenPictures(page);
    for (const [i, view] of (Object.keys(VIEWS) as View[]).entries()) {
      await showView(page, view);
      await app.openShare('picture');
      // Share keeps the last theme, and draws another preview for each change.
      for (const theme of i % 2 === 0 ? THEMES : THEMES.toReversed()) {
        await chooseTheme(page, theme);
        const png = await downloadWith(page, words.export.png);
        const svg = (await downloadWith(page, words.export.svg)).toString();
        const copies = await findOffscreenPictures(page, `[data-theme=${theme}] ${VIEWS[view]}`);
        const copy = copies.flat().at(-1)!;
        const screenshot = await screenshotOffscreenPicture(page, copy);
        await expectSamePixels(page, `the ${theme} PNG of ${view}`, screenshot, pngFile(png));
        const drawnSvg = await screenshotOffscreenPicture(page, copy, svg);
        await expectSamePixels(page, `the ${theme} SVG of ${view}`, screenshot, pngFile(drawnSvg));
      }
      await page.keyboard.press('Escape');
    }
  });

for (const [view, selector] of [
  ['values', '.machine-box'],
  ['roles', '.role-figure'],
] as const)
  test(`The PNG of a stop with ${view} has the pixels of the screen`, async ({ app, page }) => {
    const scenario = readBuiltInFile({ ...FIGURE_1, picture: { view } });
    await app.open(`/?play=no#run=${await encodeRunLink(scenario)}`);
    await page.locator(`main ${selector}`).first().waitFor();
    await app.seek(188);
    await recordOffscreenPictures(page);
    await app.openShare('picture');
    const png = pngFile(await downloadWith(page, words.export.png));
    const copy = (await findOffscreenPictures(page, selector)).flat().at(-1)!;
    await expectSamePixels(page, view, await screenshotOffscreenPicture(page, copy), png);
  });

test('The comparison finds one missing tick, cell or label', async ({ app, page }) => {
  await openLongWrite(app);
  await showView(page, 'replication');
  await recordOffscreenPictures(page);
  await app.openShare('picture');
  const png = pngFile(await downloadWith(page, words.export.png));
  const copy = (await findOffscreenPictures(page, VIEWS.replication)).flat().at(-1)!;
  for (const part of ['.badge path', '.cell', '.records-heading > span']) {
    const setHidden = (isHidden: boolean) =>
      page.evaluate(
        ([index, selector, visibility]) => {
          offscreenCopies[index]!.root.querySelector<HTMLElement>(selector)!.style.visibility =
            visibility;
        },
        [copy, part, isHidden ? 'hidden' : ''] as const,
      );
    await setHidden(true);
    const screenshot = pngFile(await screenshotOffscreenPicture(page, copy));
    expect(await findDifferentRegions(page, screenshot, png), part).not.toEqual([]);
    await setHidden(false);
  }
});

for (const [view, theme] of [
  ['cluster', 'light'],
  ['replication', 'dark'],
] as const)
  test(`A ${theme} GIF of ${view} has the colours of terms that last only a few frames`, async ({
    app,
    page,
  }) => {
    await app.openPaused();
    await page.evaluate(`(async () => {
      await raftarium.advance(300);
      raftarium.dispatch({ do: 'time-out', node: 'S1' });
      await raftarium.advance(80);
      raftarium.dispatch({ do: 'time-out', node: 'S2' });
      await raftarium.advance(440);
    })()`);
    await recordOffscreenPictures(page);
    await app.openShare('clip');
    const { clip, subject } = words.export;
    await page
      .getByRole('combobox', { name: subject })
      .selectOption(view === 'cluster' ? 'stage' : view);
    await chooseTheme(page, theme);
    await page.getByRole('button', { name: clip.wholeRun }).click();
    await page.getByRole('combobox', { name: words.page.playback.speed }).selectOption('0.5');
    const bytes = await downloadWith(page, clip.make);
    await page.keyboard.press('Escape');
    // The estimate of the file's size also captures frames, but fewer.
    const copies = (await findOffscreenPictures(page, VIEWS[view])).reduce((a, b) =>
      b.length > a.length ? b : a,
    );
    // 820 ms at half speed are 33 frames. Terms 1 and 2 are in frames 10 and 14, and not in the middle.
    // The still start takes 20 frames before them, and the still end is captured once after them.
    for (const frame of [0, 10, 14, 32]) {
      const screenshot = await screenshotOffscreenPicture(page, copies.at(frame - 34)!);
      await expectSamePixels(page, `frame ${frame}`, screenshot, {
        bytes,
        type: 'image/gif',
        frame: 20 + frame,
      });
    }
  });

test('The pages of a printed run in Replication have the pixels of the screen', async ({
  app,
  page,
}) => {
  test.skip(spawnSync('pdftoppm', ['-v']).status !== 0, 'pdftoppm is not installed.');
  await app.open('/scenario/conflicting-tail/?play=no');
  await showView(page, 'replication');
  await recordOffscreenPictures(page);
  await page.evaluate(() => void (window.print = () => {}));
  await (await app.openShare('pdf')).getByText(words.export.handOut.print).click();
  const pages = page.locator('.hand-out > section');
  await pages.first().waitFor({ state: 'attached' });
  const pdf = await page.pdf({ preferCSSPageSize: true });
  const copies = (await findOffscreenPictures(page, VIEWS.replication)).at(-1)!;
  expect(copies).toHaveLength(await pages.count());
  for (const number of [3, 5]) {
    // The picture takes 91% of the page's width, and starts 4.5% of that width from the left and 1.5% from the top.
    const crop = '-scale-to 2110 -x 95 -y 32 -W 1920 -H 1080';
    const options = `-png -f ${number} -l ${number} ${crop} -`.split(' ');
    const png = execFileSync('pdftoppm', options, { input: pdf, maxBuffer: Infinity });
    const screenshot = await screenshotOffscreenPicture(page, copies[number - 1]!);
    await expectSamePixels(page, `page ${number}`, screenshot, pngFile(png));
  }
});
