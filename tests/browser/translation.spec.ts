import type { Page } from '@playwright/test';
import { greetingPattern, words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';
import { RaftariumPage } from './support/raftarium-page.js';

/** Replaces text nodes with `<font>` elements as Chrome's translator does, now and later. The words stay the same. */
function startTranslator(): void {
  const { body } = document;
  function translate(): void {
    for (const parent of body.querySelectorAll(':not(font, script, style, textarea, svg *)')) {
      if (!(parent instanceof HTMLElement && parent.translate)) continue;
      for (const node of parent.childNodes) {
        if (!(node instanceof Text)) continue;
        node.replaceWith(Object.assign(document.createElement('font'), { textContent: node.data }));
      }
    }
  }
  translate();
  new MutationObserver(translate).observe(body, { childList: true, subtree: true });
}

/** Without the announcements, which depend on real time. */
function visibleWordsOf(page: Page): Promise<readonly string[]> {
  return page.locator('.page').evaluate((root: HTMLElement) => {
    root
      .querySelector<HTMLElement>('.in-words[role="status"]')
      ?.style.setProperty('display', 'none');
    return root.innerText.split(/\s+/);
  });
}

type Action = (app: RaftariumPage) => Promise<unknown>;

const repeat = (length: number, action: Action): Action[] => Array.from({ length }, () => action);
const press =
  (key: string): Action =>
  ({ page }) =>
    page.keyboard.press(key);

const answerFirstOptions: Action = async ({ page }) => {
  for (const task of await page.locator('.exercise-task').all())
    await task.locator('input').first().press('Space');
};

const VISITS: Readonly<Record<string, readonly [address: string, ...actions: Action[]]>> = {
  'free play': [
    '/?play=no',
    ...repeat(5, (app) => app.advance(130)),
    ...['1', 'i', 'k'].map(press),
    (app) => app.advance(400),
    (app) => app.openTab('votes'),
    (app) => app.seek(200),
  ],
  'the first visit': ['/', ...repeat(7, (app) => app.advance(100))],
  'a scenario': [
    '/scenario/figure-8/',
    ...['a', 'b', 'c', 'a'].map(
      (letter): Action =>
        (app) =>
          app.stop(letter).click(),
    ),
  ],
  'a lesson': [
    '/lesson/leader/',
    ({ page }) => page.locator('.answers').waitFor(),
    ...repeat(6, press('PageDown')),
  ],
  'an exercise': [
    '/#exercise=occur.elect.safe-5-1-k3f9-v2',
    ({ page }) => page.getByLabel(words.exercise.name).fill('Ann'),
    press('Enter'),
    ({ page }) => page.locator('.exercise-task').first().waitFor(),
    answerFirstOptions,
    ({ page }) => page.getByRole('button', { name: words.exercise.finish }).click(),
    ({ page }) => page.locator('.exercise-task').last().getByRole('button').first().click(),
    (app) => app.cluster.waitFor(),
    (app) => app.advance(300),
    (app) => app.exitButton.click(),
  ],
};

for (const [name, [address, ...actions]] of Object.entries(VISITS)) {
  test(`A translated page has the same sentences as an untranslated one in ${name}`, async ({
    page,
    browser,
  }) => {
    await using otherPage = await browser.newPage();
    const apps = [page, otherPage].map((one) => new RaftariumPage(one));
    for (const app of apps) {
      // The first visit then waits, so both pages show the same moment.
      await app.page.emulateMedia({ reducedMotion: 'reduce' });
      await app.open(address);
    }
    await page.evaluate(startTranslator);
    for (const action of actions) {
      await Promise.all(
        apps.map(async (app) => {
          await action(app);
          // An entry that appears under the pointer shows its command, but only once the browser notices the pointer.
          await app.page.mouse.move(0, 0);
          await app.waitForFrame();
          await app.page
            .getByRole('button', {
              name: words.page.playback.pause,
              exact: true,
              includeHidden: true,
            })
            .and(app.page.locator('.transport *, .lesson-controls *'))
            .waitFor({ state: 'detached' });
        }),
      );
      await expect(async () =>
        expect(await visibleWordsOf(page)).toEqual(await visibleWordsOf(otherPage)),
      ).toPass({ timeout: 20_000 });
    }
    await expect(page.locator('.page font').first()).toBeAttached();
  });
}

test('A translated first visit keeps playing, and keeps its names and commands', async ({
  app,
  page,
}) => {
  await page.clock.install();
  await app.open('/');
  await page.evaluate(startTranslator);
  await page.clock.runFor(15_000);
  await expect(app.headline).toHaveText(greetingPattern('will-it-survive'));
  await expect(app.headline.locator('font').first()).toBeVisible();
  await expect(app.headline.locator('.server-name, .entry-name')).toHaveCount(2);
  await expect(page.locator(':is(.brand span, .server-name, .entry-name, code) font')).toHaveCount(
    0,
  );
});
