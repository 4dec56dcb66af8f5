import type { Page } from '@playwright/test';
import { shareUnlessSoak } from '../support/sample-size.js';
import { expect, test } from './support/fixtures.js';
import { stageLogRepair } from './support/log-repair.js';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const SCREENS = [
  { name: 'a laptop', width: 1366, height: 625, query: '' },
  { name: 'a projector', width: 1280, height: 720, query: '&present=yes' },
  { name: 'a phone', width: 390, height: 664, query: '' },
];

const TWELVE_INDEXES = Array.from({ length: 12 }, (_, i) => `${i + 1}`);

const placesOf = (page: Page) =>
  page.locator('.log-index, .log-row .log-cells, .log-term, .log-vote').evaluateAll((parts) =>
    parts.map((part) => {
      const { x, y, width, height } = part.getBoundingClientRect();
      return [x, y, width, height].map(Math.round).join();
    }),
  );

const logsOf = (page: Page) =>
  page.evaluate('JSON.stringify(raftarium.world().servers.map(({ node }) => [...node.log]))');

for (const [index, { name, query, ...viewport }] of SCREENS.entries()) {
  test(`On ${name}, a repair of ten entries moves nothing while no log changes`, async ({
    app,
    page,
  }) => {
    await page.setViewportSize(viewport);
    await app.open(`/?play=no${query}`);
    await stageLogRepair(app);
    const placesByLogs = new Map<unknown, string[]>();
    const struckCounts = new Set<number>();
    for (let step = 0; step < 40; step++) {
      await app.waitForFrame();
      const [logs, places] = [await logsOf(page), await placesOf(page)];
      expect(places, `step ${step}`).toEqual(placesByLogs.get(logs) ?? places);
      placesByLogs.set(logs, places);
      struckCounts.add(await app.logRow('S1').locator('.struck').count());
      await app.step();
    }
    expect([placesByLogs.size, ...struckCounts]).toEqual([2, 0, 10]);
    await expect(page.locator('.struck')).toHaveCount(0);
  });

  for (const view of shareUnlessSoak(['cluster', 'replication'] as const, index, 2))
    test(`On ${name}, Figure 7 has the same twelve columns at every step in ${view}`, async ({
      app,
      page,
    }) => {
      await page.setViewportSize(viewport);
      await app.open(`/scenario/figure-7/?play=no${query}`);
      await app.showView(view);
      await expect(page.locator('.log-index')).toHaveText(TWELVE_INDEXES);
      await app.waitForFrame();
      const places = await placesOf(page);
      for (let time = 0; time < 600;) {
        await app.step();
        time = await app.time();
        expect(await placesOf(page), `${time} ms`).toEqual(places);
      }
    });
}
