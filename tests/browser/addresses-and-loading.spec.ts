import type { Route } from '@playwright/test';
import { enScenarios } from '../../src/i18n/en/scenarios.js';
import majority from '../../src/teaching/scenarios/lessons/majority.json' with { type: 'json' };
import { ANY_VALUE, textPattern } from '../support/text-pattern.js';
import { lessonTitle, words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

// These tests cause failed requests, which the browser logs. Only uncaught errors fail them.
test.use({ expectedErrors: /^(?!uncaught)/ });

/** A short link to 1,000,000 events of nine nodes with thousands of messages in flight, which take minutes to play. */
const VERY_LONG_RUN = 'HcexCcAwAAPBXVw_QSK48BpphTYw6bJ_wNddjMni_fYmFvEUt1RiXHTNlmQ8gynhM-sgbfsD';

test('The page stays responsive while a very long run opens, and Stop keeps the previous run', async ({
  app,
  page,
}) => {
  await page.goto(`/#run=${VERY_LONG_RUN}`);
  const progressBar = page.getByRole('progressbar', {
    name: textPattern(words.fileProblems.opening(ANY_VALUE)),
  });
  await expect(progressBar).toBeVisible();
  await page.getByRole('button', { name: words.fileProblems.stop, exact: true }).click();
  await expect(progressBar).toHaveCount(0);
  await expect(app.nodes()).toHaveCount(3);
  await expect(app.pauseButton).toBeVisible();
});

test('A part that fails to load shows an error, and the run survives the retry', async ({
  app,
  page,
}) => {
  // Intercepts from the start, because a page that is already running switches to interception asynchronously.
  let isOffline = false;
  await page.route('**/*', (route) => (isOffline ? route.abort() : route.continue()));
  await app.openEmptyRun(7);
  await app.advance(300);
  isOffline = true;
  await page.keyboard.press('m');
  const missing = page.getByRole('alert').filter({ hasText: words.page.missing.part });
  await expect(missing).toBeInViewport();
  await app.advance(100);
  expect(await page.evaluate('raftarium.world().time')).toBeGreaterThan(300);

  const again = page.getByRole('button', { name: words.page.missing.again });
  await again.click();
  await expect(page.getByRole('alert')).toContainText(words.page.missing.away);
  isOffline = false;
  const opened = page.waitForEvent('load');
  await again.click();
  await opened;
  await page.waitForFunction(() => 'raftarium' in window);
  expect(await app.seed()).toBe(7);
  expect(await app.time()).toBe(400);
  await page.keyboard.press('m');
  await expect(app.sheet().getByRole('heading').first()).toBeVisible();
});

test('A link to remote nodes connects only after the user agrees', async ({ page }) => {
  const requestedUrls: string[] = [];
  await page.route('http://node.example:7001/**', (route) => {
    requestedUrls.push(route.request().url());
    return route.abort();
  });
  await page.goto('/?play=no#attach=http://node.example:7001');
  const sheet = page.getByRole('region', { name: words.page.sheets.connect });
  await expect(sheet.getByRole('status')).toContainText(words.attached.sheet.asks);
  expect(requestedUrls).toEqual([]);
  await sheet.getByRole('button', { name: words.attached.sheet.attach, exact: true }).click();
  await expect(sheet.getByRole('status')).toContainText(
    textPattern(words.attached.problems['nobody-answers'](ANY_VALUE)),
  );
  // A node that does not answer is asked once more.
  expect([...new Set(requestedUrls)]).toEqual(['http://node.example:7001/state?limit=0']);
});

test('The page’s security policy blocks an inline script that is added later', async ({
  app,
  page,
}) => {
  await app.open();
  const ran = await page.evaluate(() => {
    const script = document.createElement('script');
    script.textContent = 'window.stranger = true';
    document.body.append(script);
    return 'stranger' in window;
  });
  expect(ran).toBe(false);
});

test('The address bar names the open scenario, and a reload keeps the position', async ({
  app,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await app.open('/scenario/figure-8/');
  await expect(page).toHaveTitle('Figure 8 · Raftarium');
  await expect(app.nodes()).toHaveCount(5);
  await app.openScenario(words.scenarios.descriptions['split-vote'].title);
  await expect(page).toHaveURL('/scenario/split-vote/');
  await app.advance(20);
  const time = await app.time();
  // A reload returns to the same position, not to the beginning.
  await page.reload();
  await expect(app.nodes()).toHaveCount(4);
  expect(await app.time()).toBe(time);
  await page.keyboard.press('Shift+N');
  await expect(page).toHaveURL('/');

  await app.openScenario(words.scenarios.recorded.descriptions['real-etcd'].title);
  await expect(page).toHaveURL('/scenario/real-etcd/');
  await page.reload();
  await expect(app.panel).toContainText(words.traceReport.watch['real-etcd']);
});

test('The browser’s Back button exits one mode at a time, and then leaves the page', async ({
  app,
  page,
}) => {
  await page.goto('/icon.svg');
  await app.openEmptyRun(7);
  await app.advance(300);
  const { title } = words.scenarios.descriptions['split-vote'];
  await app.openScenario(title);
  await page.keyboard.press('h');
  await expect(app.modeName).toHaveText(words.page.modes['by-hand'], { useInnerText: true });
  await app.openDoor('help');
  await page.goBack();
  await expect(app.modeName).toHaveText(words.page.modes['by-hand'], { useInnerText: true });
  await page.goBack();
  await expect(app.modeName).toContainText(title, { useInnerText: true });
  await expect(page).toHaveURL('/scenario/split-vote/?play=no');
  await page.goBack();
  await expect(app.exitButton).toHaveCount(0);
  await expect(page).toHaveURL('/?play=no');
  expect([await app.seed(), await app.time()]).toEqual([7, 300]);

  await page.goForward();
  await expect(app.modeName).toContainText(title);
  // The entry of a mode that was left with Exit is skipped.
  await app.exitButton.click();
  await page.evaluate(() => history.back());
  await expect(page).toHaveURL('/icon.svg');
});

test('Back returns to free play after a reload in a scenario', async ({ app, page }) => {
  await app.openEmptyRun(7);
  await app.advance(300);
  await app.openScenario(words.scenarios.descriptions['split-vote'].title);
  await page.reload();
  await page.waitForFunction(() => 'raftarium' in window);
  await page.goBack();
  await expect(app.exitButton).toHaveCount(0);
  expect([await app.seed(), await app.time()]).toEqual([7, 300]);
});

test('A built-in recording is kept apart from the user’s own work', async ({ app, page }) => {
  await app.open('/scenario/real-etcd/?play=no');

  await test.step('It loses its title and its verdict while the user’s branch is simulated', async () => {
    const { title } = words.scenarios.recorded.descriptions['real-etcd'];
    await expect(app.panel).toContainText(words.traceReport.verdict.title);
    await page.evaluate("raftarium.dispatch({ do: 'kill', node: 'S1' })");
    await expect(app.modeName).toContainText(words.page.modes.simulated('4,822'));
    await expect(page).not.toHaveTitle(new RegExp(title));
    await expect(app.panel).toContainText(words.traceReport.simulated('4,822'));
    await expect(app.panel).not.toContainText(words.traceReport.verdict.title);
    await page.getByRole('button', { name: words.page.top.exit }).click();
    await expect(app.modeName).toContainText(title);
    await expect(app.panel).toContainText(words.traceReport.verdict.title);
  });

  await test.step('It is shared by its URL, or as a picture', async () => {
    await expect(app.modeName).toContainText(words.page.modes.recording);
    const menu = await app.openShare();
    await expect(menu.getByRole('textbox')).toHaveValue(/\/scenario\/real-etcd\/$/);
    await app.openShare('picture');
    await expect(menu.getByRole('img')).toHaveJSProperty('naturalWidth', 1920);
    await app.openShare('file');
    await expect(menu).toContainText(words.share.bundled);
  });
});

test('A misspelled scenario URL opens the list, and suggests the nearest name', async ({
  app,
  page,
}) => {
  await page.goto('/scenario/figur-8/');
  await expect(page.getByRole('alert')).toContainText('"figure-8"');
  await expect(
    app
      .sheet()
      .getByRole('button', {
        name: new RegExp(`^${words.scenarios.descriptions['figure-8'].title}`),
      })
      .first(),
  ).toBeVisible();
});

test('A misspelled lesson URL suggests the nearest name, and keeps the previous lesson open', async ({
  page,
}) => {
  await page.goto('/lesson/majority/');
  const lesson = page.getByRole('region', { name: lessonTitle('majority') });
  await expect(lesson).toBeVisible();
  // Only then does the page save its state when it is left.
  await page.waitForFunction(() => 'raftarium' in window);
  await page.goto('/lesson/majorty/');
  await expect(page.getByRole('alert')).toContainText('"majority"');
  await expect(lesson).toBeVisible();
});

for (const [address, title] of [
  ['/lesson/majority/', majority.title.en],
  ['/lesson/majority/?lang=zh', majority.title.zh],
  ['/scenario/figure-8/', enScenarios.descriptions['figure-8'].title],
] as const) {
  test(`${address} shows its title before the scripts have run`, async ({ page }) => {
    await page.route('**/assets/index-*.js', (route) => route.abort());
    await page.goto(address);
    await expect(page.getByRole('heading', { name: title })).toBeVisible();
    await page.unrouteAll();
  });
}

test('A lesson opens with the files that its HTML names, without the editor, marking or scenarios', async ({
  page,
}) => {
  const scripts = new Set<string>();
  page.on('request', (request) =>
    scripts.add(/\/assets\/(.*)-.{8}\.js$/.exec(request.url())?.[1] ?? ''),
  );
  const held: Route[] = [];
  await page.route('**/assets/index-*.js', (route) => void held.push(route));
  await page.goto('/lesson/majority/', { waitUntil: 'commit' });
  await expect
    .poll(() => [...scripts])
    .toEqual(expect.arrayContaining(['link', 'lesson', 'majority']));
  await expect.poll(() => held.length).toBe(1);
  await held[0]?.continue();
  await expect(page.locator('.lesson-card')).toBeAttached();
  expect([...scripts].filter((name) => /editor|results|scenario|recording/.test(name))).toEqual([]);
  await page.unrouteAll();
});
