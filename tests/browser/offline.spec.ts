import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { BrowserContext, Page } from '@playwright/test';
import { enHelp } from '../../src/i18n/en/help.js';
import { words } from '../support/words.js';
import { ReleaseServer } from './support/release-server.js';
import { expect, test } from './support/fixtures.js';

test.use({ serviceWorkers: 'allow', contextOptions: { reducedMotion: 'reduce' } });

/** Follows the link in Help, and lists the packages that the page's sources import, but that its text does not name. */
async function packagesWithoutLicence(page: Page): Promise<readonly string[]> {
  const imported = readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((file) => /^(?!node|api).*\.(?:tsx?|css)$/.test(file))
    .flatMap(
      (file) =>
        readFileSync(`src/${file}`, 'utf8').match(
          /(?<=(?:\bfrom |\bimport\(|\burl\()')(?:@[\w-]+\/)?[\w-]+(?=[/'])/g,
        ) ?? [],
    );
  expect(imported).toEqual(expect.arrayContaining(['mediabunny', '@fontsource-variable/inter']));
  await page.keyboard.press('?');
  const opened = page.context().waitForEvent('page');
  await page.getByRole('link', { name: enHelp.help.licences }).click();
  const tab = await opened;
  const text = await tab.locator('pre').innerText();
  await tab.close();
  // The package d3 only re-exports its parts, such as d3-array.
  // d3-array has the code of internmap in its own file.
  return [...new Set([...imported, 'internmap'])].filter(
    (name) => !text.includes(name === 'd3' ? '\nd3-' : `\n${name} `),
  );
}

test('After one visit, scenario URLs, Break it, the licences and the other language work offline', async ({
  app,
  page,
}) => {
  await app.open();
  await page.evaluate(async () => {
    await navigator.serviceWorker.ready;
  });
  await page.context().setOffline(true);
  await page.goto('/scenario/figure-8/');
  await expect(app.nodes()).toHaveCount(5);
  await page.keyboard.press('m');
  await expect(app.sheet().getByRole('heading').first()).toBeVisible();
  await page.keyboard.press('Escape');
  expect(await packagesWithoutLicence(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await app.switchLanguage('中文');
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await page.context().setOffline(false);
});

test('The single-file build takes over when index.html is opened from disk', async ({
  app,
  page,
}, testInfo) => {
  cpSync('dist', testInfo.outputDir, { recursive: true });
  const build = ['build', '--mode', 'file', '--outDir', testInfo.outputDir];
  execFileSync(process.execPath, ['node_modules/vite/bin/vite.js', ...build], { stdio: 'pipe' });
  // The browser logs errors for the scripts that it refuses, so the redirect gets a tab of its own.
  const tab = await page.context().newPage();
  const fileUrl = (path: string) => pathToFileURL(testInfo.outputPath(path)).href;
  for (const [folder, hash] of [
    ['', ''],
    ['scenario/figure-8/', '#scenario=figure-8'],
  ]) {
    await tab.goto(fileUrl(`${folder}index.html`), { waitUntil: 'commit' });
    await expect(tab).toHaveURL(`${fileUrl('raftarium.html')}${hash}`);
  }
  await tab.close();
  // The page saves its run only once it has finished its setup, for which `open` waits.
  await app.open(fileUrl('raftarium.html'));
  await app.openScenario(words.scenarios.descriptions['figure-7'].title);
  await expect(page.locator('.server-button')).toHaveCount(7);
  await page.reload();
  await expect(page.locator('.server-button')).toHaveCount(7);
  // Such a page cannot start the plot's worker.
  await expect((await app.openSetup()).locator('.trial-plot .dot')).toHaveCount(100);
  await page.keyboard.press('Escape');
  expect(await packagesWithoutLicence(page)).toEqual([]);
});

test('Help links to the licence of every package and font that the page imports', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  expect(await packagesWithoutLicence(page)).toEqual([]);
});

test('On a host without folder indexes, the page can be reloaded online and offline', async ({
  app,
  page,
}) => {
  const site = await ReleaseServer.open({ hasFolderIndex: false });
  await page.goto(`${site.address}index.html`);
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  await expect(page).toHaveURL(`${site.address}index.html`);
  await app.openScenario(words.scenarios.descriptions['figure-7'].title);
  await expect(page).toHaveURL(`${site.address}scenario/figure-7/index.html`);
  await page.reload();
  await expect(page.locator('.server-button')).toHaveCount(7);
  await site.close();
  await page.reload();
  await expect(page.locator('.server-button')).toHaveCount(7);
});

test('The service worker does not answer for other pages in its folder', async ({
  page,
  context,
}) => {
  const site = await ReleaseServer.open();
  const { address } = site;
  await page.goto(address);
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  await site.close();
  for (const path of ['week3.html', 'lesson/week3/']) {
    const tab = await context.newPage();
    await expect(tab.goto(`${address}${path}`)).rejects.toThrow('ERR_CONNECTION_REFUSED');
  }
});

test('The offline copy opens when the host answers with a server error', async ({ app, page }) => {
  const site = await ReleaseServer.open();
  await page.goto(site.address);
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  site.breakDown();
  await page.goto(`${site.address}scenario/figure-8/`);
  await expect(app.nodes()).toHaveCount(5);
  await site.close();
});

test('The page starts in a sandboxed tab, where service workers are forbidden', async ({
  page,
}) => {
  const headers = {
    'content-security-policy': 'sandbox allow-scripts',
    'access-control-allow-origin': '*',
  };
  await page.route('**/*', (route) =>
    route.fulfill({ path: `dist${new URL(route.request().url()).pathname}`, headers }),
  );
  await page.goto('/lesson/leader/index.html');
  await expect.poll(() => page.evaluate(() => 'raftarium' in window)).toBe(true);
});

const entryScript = (tab: Page, build: string) => tab.locator(`script[src*="index-${build}"]`);

/** Waits until the site's new worker is installed, and returns a function that reads its state. */
async function installUpdate(page: Page) {
  const [worker] = await Promise.all([
    page.context().waitForEvent('serviceworker'),
    page.evaluate('navigator.serviceWorker.ready.then((registration) => registration.update())'),
  ]);
  const workerState = () => worker.evaluate('serviceWorker.state');
  await expect.poll(workerState).toBe('installed');
  return workerState;
}

test.describe('After a new release', () => {
  let site: ReleaseServer;

  test.beforeEach(async ({ page }) => {
    site = await ReleaseServer.open();
    await page.goto(site.address);
    // From then on, the page gets its scripts from the worker, and no longer from the site.
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  });

  test('the update fetches only the files that changed', async ({ page, context }) => {
    const font = readdirSync('dist/assets').find((name) => name.endsWith('.woff2'));
    const changed = [`assets/${font}`, 'index.html'];
    // Without the HTTP cache, the unchanged files can come only from the stored release.
    await (await context.newCDPSession(page)).send('Network.clearBrowserCache');
    site.releaseEdits('second', changed);
    const requestsBefore = site.requests.length;
    const workerState = await installUpdate(page);
    const requests = site.requests.slice(requestsBefore);
    expect(requests.filter((path) => path !== 'service-worker.js').toSorted()).toEqual(changed);
    // The old release is deleted with its last tab, so the new one needs its own copies.
    await page.goto('about:blank');
    await expect.poll(workerState).toBe('activated');
    await expectBuildToOpenOffline(context, 'first');
  });

  test('the old page opens offline if the new worker received the page of another release', async ({
    page,
    context,
  }) => {
    site.release('second');
    site.replacePage('third');
    const workerState = await page.evaluate(async () => {
      const registration = await navigator.serviceWorker.ready;
      await registration.update();
      const worker = registration.installing;
      await new Promise((resolve) => {
        worker?.addEventListener('statechange', resolve);
      });
      return worker?.state;
    });
    expect(workerState).toBe('redundant');
    await expectBuildToOpenOffline(context, 'first');
  });

  test('the new page opens offline although the browser has cached the old one', async ({
    page,
    context,
  }) => {
    const workerState = await installSecondRelease(page);
    // The old worker ends with its last tab.
    await page.goto('about:blank');
    await expect.poll(workerState).toBe('activated');
    await expectBuildToOpenOffline(context, 'second');
  });

  test('the new page opens offline while a tab keeps the old worker running', async ({
    page,
    context,
  }) => {
    await installSecondRelease(page);
    await expectBuildToOpenOffline(context, 'second');
  });

  test('a page that only the new release has opens offline under the old worker', async ({
    page,
    context,
  }) => {
    site.release('second');
    site.addPage('scenario/new/index.html');
    await installUpdate(page);
    await expectBuildToOpenOffline(context, 'second', 'scenario/new/');
  });

  test('the old page opens offline if only a part of the new one has arrived', async ({
    context,
  }) => {
    site.release('second');
    site.removeEntryScript();
    const tab = await context.newPage();
    await tab.goto(site.address);
    // A reload puts the new page into the browser's cache.
    await tab.reload();
    await expect(entryScript(tab, 'second')).toHaveCount(1);
    await expectBuildToOpenOffline(context, 'first');
  });

  function installSecondRelease(page: Page) {
    site.release('second');
    return installUpdate(page);
  }

  async function expectBuildToOpenOffline(context: BrowserContext, build: string, path = '') {
    const { address } = site;
    await site.close();
    await context.setOffline(true);
    const tab = await context.newPage();
    await tab.goto(address + path);
    const server = tab.locator('[data-node]').first();
    // This build does not really have the new page's scenario, so a sheet covers the servers there.
    await (path === '' ? expect(server).toBeVisible() : expect(server).toBeAttached());
    await expect(entryScript(tab, build)).toHaveCount(1);
  }
});
