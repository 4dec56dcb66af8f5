import type { Page } from '@playwright/test';
import { factPattern, votePattern, words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';
import type { RaftariumPage } from './support/raftarium-page.js';

const { hand, partition } = words.faults;
const list = (page: Page) => page.getByRole('region', { name: hand.title });
const button = (page: Page, name: string) => list(page).getByRole('button', { name }).first();

test.use({ viewport: { width: 1366, height: 625 } });

/** Opens By hand with five servers, where S1 has just sent its four requests for votes. */
async function openAtElection(app: RaftariumPage): Promise<void> {
  const { page } = app;
  await app.openEmptyRun();
  await page.evaluate("raftarium.dispatch({ do: 'cluster', nodes: 5, preset: 'figure-2' })");
  await page.keyboard.press('h');
  await button(page, hand.runOutThis('S1', hand.kinds.election)).click();
}

test('Quick clicks on one spot deliver one message each, while no animation has time to end', async ({
  app,
  page,
}) => {
  await page.clock.install({ time: 0 });
  await openAtElection(app);
  await button(page, hand.deliverThis('S1 → S2')).hover();
  await page.clock.pauseAt(600_000);
  for (const next of ['S1 → S3', 'S1 → S4', 'S1 → S5', 'S2 → S1', 'S3 → S1', 'S4 → S1']) {
    await page.mouse.down();
    await page.mouse.up();
    await expect(list(page).getByRole('listitem').first()).toContainText(next);
  }
  await page.clock.runFor(600);
  await expect(app.headline).toHaveText(factPattern('wins'));
});

test('The page does not change between the press of a button and its release', async ({
  app,
  page,
}) => {
  await page.clock.install({ time: 0 });
  await openAtElection(app);
  await page.clock.pauseAt(600_000);
  await button(page, hand.deliverThis('S1 → S2')).click();
  await page.mouse.down();
  await page.clock.runFor(1000);
  await expect(app.headline).toHaveText(factPattern('starts-election'));
  await page.mouse.up();
  await page.clock.runFor(600);
  await expect(app.headline).toHaveText(votePattern({ node: 'S3' }));
});

test('The list of messages points at the stage, and fits a laptop in presenter mode', async ({
  app,
  page,
}) => {
  await openAtElection(app);

  await test.step('Only the message under the pointer or focus is highlighted', async () => {
    const highlighted = page.locator('.message.selected');
    await button(page, hand.deliverThis('S1 → S3')).hover();
    await expect(highlighted).toHaveAccessibleName(/^S1 → S3/);
    await button(page, hand.dropThis('S1 → S4')).focus();
    await expect(highlighted).toHaveAccessibleName(/^S1 → S4/);
  });

  await test.step('In presenter mode, the logs, the timers and a message are in view', async () => {
    await page.keyboard.press('p');
    await expect(page.locator('.panel-head')).toBeHidden();
    for (const name of [hand.runOutThis('S5', hand.kinds.election), hand.deliverThis('S1 → S3')])
      await expect(button(page, name)).toBeInViewport({ ratio: 0.95 });
    const logs = (await page.locator('.log-view').boundingBox())!;
    expect((await list(page).boundingBox())?.y).toBeGreaterThanOrEqual(logs.y + logs.height);
  });
});

test('Dropped messages do not pile up when the run is shown again', async ({ app, page }) => {
  await openAtElection(app);
  await button(page, words.page.messages.dropAll).click();
  await button(page, hand.runOutThis('S2', hand.kinds.election)).click();
  await app.exitButton.click();
  await expect(app.messages().and(page.locator(':not(.lost)'))).toHaveCount(4);
  await expect(page.locator('.message.lost')).toHaveCount(0);
});

test('By hand stays on after a partition and a reload', async ({ app, page }) => {
  await openAtElection(app);
  await app.action('partition').click();
  await expect(app.headline).toHaveText(partition.title);
  await app.node('S2').click();
  await page.getByRole('button', { name: partition.start }).click();
  await expect(list(page)).toContainText(hand.lostOnCutLinks);
  await page.reload();
  await expect(list(page)).toContainText(hand.lostOnCutLinks);
});
