import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { capitalizeName } from '../../src/app/ui/formatting.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { en } from '../../src/i18n/en/words.js';
import { zh } from '../../src/i18n/zh/words.js';
import { votePattern, words } from '../support/words.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { expect, test } from './support/fixtures.js';
import type { RaftariumPage } from './support/raftarium-page.js';

const SCREENS = [
  { name: 'in presenter mode', width: 1280, height: 720, presents: true },
  { name: 'on a phone', width: 390, height: 664, presents: false },
];

/** The lines of each example: its source, and then a title and a reason in each language. */
const EXAMPLES = readFileSync('tests/i18n/headline-examples.txt', 'utf8')
  .trim()
  .split('\n\n')
  .map((example) => example.split('\n').map((line) => line.trim()));

const longestLine = (line: number): string =>
  EXAMPLES.map((example) => example[line]!).reduce((a, b) => (b.length > a.length ? b : a));

const LANGUAGES = [
  { language: 'en', texts: en, title: longestLine(1), reason: longestLine(2) },
  { language: 'zh', texts: zh, title: longestLine(3), reason: longestLine(4) },
];

const LONG_TEXT = `The first sentence stays. ${'This sentence takes up some more room. '.repeat(20)}This is the last one.`;
const QUESTION = 'Who leads next?';

async function dispatch(page: Page, ...commands: readonly SimulationCommand[]): Promise<void> {
  for (const command of commands)
    await page.evaluate(`raftarium.dispatch(${JSON.stringify(command)})`);
}

/** Puts other words into the headline, which fits itself to them. The citation and the buttons stay. */
async function replaceHeadline(page: Page, title: string, reason: string): Promise<void> {
  await page.locator('.headline').evaluate(
    (headline, texts) => {
      headline.querySelector('h1 > span')!.replaceChildren(texts.title);
      const ending = headline.querySelector('.headline-ending')!;
      ending.parentElement!.replaceChildren(texts.reason, ending);
    },
    { title, reason },
  );
}

/** Lists the headline's characters that are hidden, clipped or covered. */
const unseenCharacters = (page: Page): Promise<string> =>
  page.locator('.headline').evaluate((headline) => {
    const room = headline.parentElement!.getBoundingClientRect();
    const walker = document.createTreeWalker(headline, NodeFilter.SHOW_TEXT);
    const range = document.createRange();
    let unseen = '';
    while (walker.nextNode()) {
      const node = walker.currentNode as Text;
      if (node.parentElement!.closest('.without-logs')) continue;
      for (const { 0: character, index } of node.data.matchAll(/\S/g)) {
        range.setStart(node, index);
        range.setEnd(node, index + 1);
        const { x, y, width, height, right, bottom } = range.getBoundingClientRect();
        const top = document.elementFromPoint(x + width / 2, y + height / 2);
        const isSeen =
          node.parentElement!.closest('.in-words') === null &&
          headline.contains(top) &&
          Math.max(room.top - y, right - room.right, bottom - room.bottom) <= 1;
        if (!isSeen) unseen += character;
      }
    }
    return unseen;
  });

async function expectWholeHeadline(page: Page): Promise<void> {
  await expect.poll(() => unseenCharacters(page)).toBe('');
  await expect(page.locator('.transport')).toBeInViewport({ ratio: 0.99 });
}

/** A text that is only for screen readers is 1 px wide. */
async function expectReadable(element: Locator, text: string): Promise<void> {
  await expect(element).toHaveText(text);
  await expect(element).toBeInViewport({ ratio: 0.9 });
  expect((await boundingBoxOf(element)).width).toBeGreaterThan(50);
}

/** Opens a scenario with these stops, and goes to the first one. */
async function openAtStop(app: RaftariumPage, stops: readonly object[]): Promise<void> {
  const { page } = app;
  const file = { raftarium: 12, seed: 1, title: 'Notes', agenda: [], stops };
  await app.openPaused();
  await app.openScenarioList();
  await page.locator('input[type="file"]').setInputFiles({
    name: 'notes.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(file)),
  });
  await page.locator('.scenario-buttons').waitFor();
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageDown');
}

test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const { name, presents, ...viewport } of SCREENS)
  test.describe(name, () => {
    test.use({ viewport });

    for (const { language, texts, title, reason } of LANGUAGES) {
      test.describe(language, () => {
        test.beforeEach(async ({ app, page }) => {
          await app.open(`/?play=no&lang=${language}`);
          await dispatch(page, { do: 'cluster', nodes: 5, preset: 'figure-2' });
          if (presents) await page.keyboard.press('p');
        });

        test('The longest title and the longest reason are shown whole', async ({ app, page }) => {
          await dispatch(page, { do: 'time-out', node: 'S4' });
          await expectWholeHeadline(page);
          await app.advance(100);
          await dispatch(
            page,
            { do: 'isolate', node: 'S4' },
            { do: 'request', to: 'S4', command: 'SET lost = 1' },
          );
          await app.advance(1500);
          await expectWholeHeadline(page);
          await replaceHeadline(page, title, reason);
          await expectWholeHeadline(page);
        });

        test('A violation is shown whole, with the name of its bug', async ({ app, page }) => {
          await dispatch(
            page,
            { do: 'mistake', node: null, mistake: 'votes-for-anyone' },
            { do: 'time-out', node: 'S1' },
            { do: 'time-out', node: 'S2' },
          );
          await app.advance(100);
          await page.locator('.by-broken .headline-actions button').waitFor();
          await expectWholeHeadline(page);
          const bugName = capitalizeName(texts.bugNames['votes-for-anyone']);
          await expectReadable(page.locator(presents ? '.bug-name' : '.bar-badge span'), bugName);
          const property = texts.safety.violatedAt(texts.safety.properties['state-machine-safety']);
          await replaceHeadline(page, title, texts.headline.broken(property, reason));
          await expectWholeHeadline(page);
        });
      });
    }

    test('An author’s long text keeps its size and its question, and continues under Why?', async ({
      app,
      page,
    }) => {
      await openAtStop(app, [
        { at: 10, name: 'Long', title: 'A long text', why: `${LONG_TEXT} ${QUESTION}` },
        { at: 20, name: 'Short', title: 'A short text', why: 'This fits.' },
      ]);
      if (presents) await page.keyboard.press('p');
      const text = page.locator('.headline > p');
      await expect.poll(() => unseenCharacters(page)).toMatch(/^This.*lastone\.$/);
      await expect(text.locator('.sentence').last()).toHaveText(QUESTION);
      await expect(text.locator('.sentence').last()).toHaveCSS('font-weight', '650');
      const size = await text.evaluate((element) => getComputedStyle(element).fontSize);

      await page.getByRole('button', { name: words.page.headline.ask }).click();
      const moved = page.locator('.moved-sentences');
      await expect(moved).toContainText('This is the last one.');
      await expect(moved.locator('p')).toBeInViewport({ ratio: 1 });
      await expect(moved.locator('p')).toHaveCSS('font-size', size);
      await page.keyboard.press('PageDown');
      await expect(moved).toBeHidden();
      await expect(text).toContainText('This fits.');
      await expect(text).toHaveCSS('font-size', size);
    });
  });

test('A teacher’s long text is still shortened while the run plays on from its stop', async ({
  app,
  page,
}) => {
  await openAtStop(app, [
    { at: 10, explains: 'result', why: LONG_TEXT },
    { at: 60_000, explains: 'result' },
  ]);
  await expect(page.locator('.by-stop')).toContainText(LONG_TEXT);
  const { height } = await boundingBoxOf(app.headlineRegion);
  await page.emulateMedia({ reducedMotion: null });
  await page.keyboard.press('PageDown');
  await expect(page.locator('.by-run')).toContainText(LONG_TEXT);
  await expect(page.locator('.by-run .sentence').last()).toHaveClass(/in-words/);
  expect((await boundingBoxOf(app.headlineRegion)).height).toBeLessThanOrEqual(height);
});

test('The headline gives a server’s verdict only if the logs are left out', async ({
  app,
  page,
}) => {
  for (const parts of ['sentence,stage', 'sentence,stage,log']) {
    await app.open(`/?play=no&parts=${parts}`);
    await dispatch(page, { do: 'kill', node: 'S2' }, { do: 'time-out', node: 'S1' });
    await app.stepUntil('headline', votePattern());
    const verdict = app.headlineRegion.locator('.without-logs');
    await expect(verdict).toHaveText(/\p{L}/u);
    await expect(verdict).toBeVisible({ visible: !parts.includes('log') });
  }
});

test('The top bar of a phone names the bug of a counterexample', async ({ app, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await app.openPaused();
  const verdict = await app.pickBug('vote-forgotten');
  await verdict.getByRole('button', { name: words.bugLab.showIt }).click();
  await expect(app.headline).toContainText(en.bugNames['vote-forgotten']);
  await app.advance(200);
  await page.locator('.by-broken').waitFor();
  await expectReadable(app.modeName.locator('b'), capitalizeName(en.bugNames['vote-forgotten']));
});
