/** Regenerates the pictures of the README, the manual and the getting-started guide from the built page. */
import { chromium, type Locator } from '@playwright/test';
import { preview } from 'vite';
import { addCrashOfLeader } from '../tests/browser/support/class-editor-steps.js';
import {
  followStep,
  GUIDE_STEPS,
  watchGreeting,
} from '../tests/browser/support/getting-started-steps.js';
import { RaftariumPage } from '../tests/browser/support/raftarium-page.js';
import { words } from '../tests/support/words.js';
import { findChromium, launchOptions } from './browser.mjs';

/** The manual's `page.png` is a labelled copy of this picture. */
const PICTURE_TO_LABEL = 'commit.png';

/** The simulated ms between the actions in `space-time.png`. Each wait becomes a fold. */
const WAIT_MS = 5000;

/** The time in ms of the stop in Figure 8 at which x = 2 is overwritten. The clip leads up to that stop. */
const OVERWRITTEN_AT = 684;

/** A time in ms at which all servers of the opening run have committed its write, and no message is in flight. */
const SETTLED_AT = 640;

/** A time in ms at which S1's election timer is low, so that the clip of a crash has only a short wait. */
const CRASH_AT = 800;

/** The simulated ms within which the opening run elects a new leader after a crash. */
const ELECTION_MS = 300;

const executablePath = findChromium();
if (executablePath === null)
  throw new Error('Screenshots need Chromium or Chrome. Install one, or set CHROMIUM_PATH.');

const browser = await chromium.launch({ ...launchOptions, executablePath });
const server = await preview({ preview: { port: 47_732 }, logLevel: 'warn' });
try {
  for (const save of [
    saveGuidePictures,
    saveLesson,
    saveReplication,
    saveSpaceTime,
    saveClassEditor,
    saveClip,
    saveCrashClip,
  ]) {
    const page = await browser.newPage({
      baseURL: server.resolvedUrls?.local[0] ?? '',
      viewport: { width: 1200, height: 640 },
      locale: 'en',
      serviceWorkers: 'block',
    });
    await save(new RaftariumPage(page));
    await page.close();
  }
} finally {
  await browser.close();
  await server.close();
}

async function saveGuidePictures(app: RaftariumPage): Promise<void> {
  await watchGreeting(app);
  for (const step of GUIDE_STEPS) {
    await followStep(app, step);
    if (step.picture !== undefined) await saveScreenshot(app, step.picture);
    if (step.picture === PICTURE_TO_LABEL) await saveLabelledScreenshot(app);
  }
}

/** Saves the introduction's question about a longer, but older log. */
async function saveLesson(app: RaftariumPage): Promise<void> {
  const { page } = app;
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await app.open('/lesson/30-minutes/');
  const question = page.locator('.lesson-card').getByText('What would be lost').first();
  while (!(await question.isVisible())) {
    await page.keyboard.press('PageDown');
    await app.waitForFrame();
  }
  await saveScreenshot(app, 'lesson.png');
}

/** Saves the moment at which the first follower stores a write. */
async function saveReplication(app: RaftariumPage): Promise<void> {
  await app.page.emulateMedia({ reducedMotion: 'reduce' });
  await app.open('/?play=no');
  await app.advance(SETTLED_AT);
  await app.showView('replication');
  await app.sendCommand('SET y = 2');
  await app.step();
  await app.page.locator('.at-receiver[data-accepted]').waitFor();
  await saveScreenshot(app, 'replication.png');
}

/** Does the README's three things to try, with a long wait before each, and saves their Space-time diagram. */
async function saveSpaceTime(app: RaftariumPage): Promise<void> {
  await watchGreeting(app);
  await app.pauseButton.click();
  await app.advance(WAIT_MS);
  // Go to a fixed time, because the time of the click on Pause varies.
  await app.seek(WAIT_MS);
  await app.action('crashLeader').click();
  await app.advance(WAIT_MS);
  await app.sendCommand('SET y = 2');
  await app.advance(WAIT_MS);
  await app.action('restart').click();
  await app.advance(WAIT_MS);
  const menu = await app.openShare('picture');
  await menu.getByLabel(words.export.subject).selectOption('space-time');
  await saveDownload(menu.getByRole('button', { name: words.export.png }), 'space-time.png');
}

async function saveClassEditor(app: RaftariumPage): Promise<void> {
  const { page } = app;
  const { editor, ownItem } = words.presenter;
  await page.setViewportSize({ width: 1366, height: 720 });
  const stops = await addCrashOfLeader(app);
  await page.getByRole('textbox', { name: ownItem.title }).fill('A write survives a crash');
  for (const item of ['lesson/leader', 'scenario/figure-8']) {
    await page.getByRole('button', { name: editor.addOther }).click();
    await page.getByLabel(editor.what).selectOption(item);
    await page.getByRole('button', { name: editor.add, exact: true }).click();
  }
  await page.locator('.class-editor-item').first().click();
  await stops.nth(2).click();
  await page
    .getByRole('textbox', { name: editor.headline })
    .fill('How many votes does a candidate need?');
  await stops.last().locator('svg').first().waitFor({ state: 'attached' });
  await saveScreenshot(app, 'class-editor.png');
}

async function saveClip(app: RaftariumPage): Promise<void> {
  await app.open('/#scenario=figure-8');
  await app.advance(OVERWRITTEN_AT - (await app.time()));
  const menu = await app.openShare('clip');
  await saveDownload(menu.getByRole('button', { name: words.export.clip.make }), 'clip.gif');
}

/** Saves the README's first picture: the leader crashes, and the other two servers elect a new one. */
async function saveCrashClip(app: RaftariumPage): Promise<void> {
  await app.open('/?play=no');
  await app.advance(CRASH_AT);
  await app.action('crashLeader').click();
  await app.advance(ELECTION_MS);
  const menu = await app.openShare('clip');
  await saveDownload(menu.getByRole('button', { name: words.export.clip.make }), 'crash.gif');
}

/** Clicks a button, and saves the file that the page exports. */
async function saveDownload(button: Locator, file: string): Promise<void> {
  const path = `docs/images/${file}`;
  const [download] = await Promise.all([
    button.page().waitForEvent('download', { timeout: 300_000 }),
    button.click(),
  ]);
  await download.saveAs(path);
  console.log(path);
}

async function saveScreenshot({ page }: RaftariumPage, file: string): Promise<void> {
  const path = `docs/images/${file}`;
  await page.mouse.move(0, 0);
  await page.screenshot({
    path,
    animations: 'disabled',
    style: ':focus { outline: none !important }',
  });
  console.log(path);
}

/** Saves `page.png`, in which each area of the page has the name that the manual uses. */
async function saveLabelledScreenshot(app: RaftariumPage): Promise<void> {
  const { page } = app;
  await labelArea(page.locator('.bar'), 'top bar', 'top: 5px; left: 47%');
  await labelArea(app.headlineRegion, 'headline', 'top: -5px; left: 65%');
  await labelArea(app.cluster.locator('..'), 'cluster', 'top: 6px; right: 8px');
  await labelArea(app.actions, 'actions', 'bottom: 100%; right: 8px');
  await labelArea(app.log.locator('..'), 'logs', 'top: 3px; left: 58%');
  await labelArea(app.panel.locator('..'), 'panel', 'top: 3px; left: 58%');
  await labelArea(page.getByRole('slider').locator('..'), 'timeline', 'top: 3px; right: 8px');
  await saveScreenshot(app, 'page.png');
  await page.locator('.area-frame').evaluateAll((frames) => {
    for (const frame of frames) frame.remove();
  });
}

/** Draws a frame with a name around an area. `position` is the CSS that places the name in the frame. */
async function labelArea(area: Locator, name: string, position: string): Promise<void> {
  await area.evaluate(
    (element, label) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      const colour = '#7b2cbf';
      const frame = document.createElement('div');
      frame.className = 'area-frame';
      frame.style.cssText = `position: fixed; z-index: 1000; box-sizing: border-box;
      left: ${x + 1}px; top: ${y + 1}px; width: ${width - 2}px; height: ${height - 2}px;
      border: 2px solid ${colour}; border-radius: 8px`;
      const tag = document.createElement('b');
      tag.textContent = label.name;
      tag.style.cssText = `position: absolute; ${label.position}; padding: 0 10px; border-radius: 6px;
      background: ${colour}; color: white; font-size: 17px; line-height: 26px`;
      frame.append(tag);
      document.body.append(frame);
    },
    { name, position },
  );
}
