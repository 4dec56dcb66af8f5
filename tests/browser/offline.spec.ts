import { execFileSync } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import { words } from '../support/words.js';
import { ReleaseServer } from './support/release-server.js';
import { expect, test } from './support/fixtures.js';

test.use({ serviceWorkers: 'allow', contextOptions: { reducedMotion: 'reduce' } });

test('After one visit, scenario addresses, Break it and the other language work offline', async ({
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
  await app.switchLanguage('中文');
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await page.context().setOffline(false);
});

test('The single-file build works from a file: address', async ({ app, page }, testInfo) => {
  const build = ['build', '--mode', 'file', '--outDir', testInfo.outputDir];
  execFileSync(process.execPath, ['node_modules/vite/bin/vite.js', ...build], { stdio: 'pipe' });
  await page.goto(pathToFileURL(testInfo.outputPath('raftarium.html')).href);
  await app.openScenario(words.scenarios.descriptions['figure-7'].title);
  await expect(app.nodes()).toHaveCount(7);
  await page.reload();
  await expect(app.nodes()).toHaveCount(7);
  // Such a page cannot start the plot's worker.
  await expect((await app.openSetup()).locator('.trial-plot .dot')).toHaveCount(100);
});

test('After a new release, the new page opens offline although the browser has cached the old one', async ({
  page,
  context,
}) => {
  const site = await ReleaseServer.open();
  const { address } = site;
  const waitUntilCached = (name: string) =>
    page.waitForFunction(async (one) => {
      const registration = await navigator.serviceWorker.ready;
      await registration.update();
      const names = await caches.keys();
      const page = await (
        await caches.open(names.find((cacheName) => cacheName.endsWith(` ${one}`)) ?? '')
      ).match('./');
      return registration.installing === null && page !== undefined;
    }, name);
  const nodes = (one: typeof page) => one.locator('[data-node]').first();
  await page.goto(address);
  await waitUntilCached('first');
  site.release('second');
  await waitUntilCached('second');
  // The old worker ends with its last tab.
  await page.goto('about:blank');
  await site.close();
  await context.setOffline(true);
  const later = await context.newPage();
  await later.goto(address);
  await expect(nodes(later)).toBeVisible();
  await expect(later.locator('script[src*="index-second"]')).toHaveCount(1);
  await context.setOffline(false);
});
