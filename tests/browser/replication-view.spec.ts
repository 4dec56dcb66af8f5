import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { enReplication } from '../../src/i18n/en/replication.js';
import { words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';
import type { RaftariumPage } from './support/raftarium-page.js';

test.use({ viewport: { width: 1366, height: 625 }, contextOptions: { reducedMotion: 'reduce' } });

const strip = (page: Page) => page.getByRole('group', { name: enReplication.strip });
const rowOfS2 = (page: Page) => page.locator('.server-row').nth(1);

/** Opens the view at the moment at which the leader S1 has sent its first entry. */
async function openAtWrite(app: RaftariumPage): Promise<void> {
  await app.openEmptyRun();
  await app.page.evaluate("raftarium.dispatch({ do: 'time-out', node: 'S1' })");
  await app.advance(90);
  await app.showView('replication');
  await app.sendCommand('SET owner = alice');
}

test('By hand, the leader’s records change only when the reply is delivered', async ({
  app,
  page,
}) => {
  await openAtWrite(app);
  await page.locator('.transport .play').press('h');
  await expect(page.getByRole('region', { name: words.faults.hand.title })).toBeVisible();
  const [message, records] = [
    rowOfS2(page).locator('.track-message'),
    rowOfS2(page).locator('.record b'),
  ];
  await message.click();
  await expect(strip(page)).toContainText(/S2 accepts.*S1 has not got the reply yet/);
  await expect(records).toHaveText(['1', '0']);
  await message.click();
  await expect(strip(page)).toContainText('S1 commits');
  await expect(records).toHaveText(['2', /^1/]);
  await expect(app.logRow('S2')).toContainText('S1’s records for S2: nextIndex 2, matchIndex 1');
});

test('A message, a link and a server have their menus, also by keyboard', async ({ app, page }) => {
  await openAtWrite(app);
  await expectNoAxeViolations(page, 'Replication');
  const choose = (name: RegExp) =>
    app.selectionMenu().getByRole('button', { name }).first().press('Enter');
  await rowOfS2(page).locator('.track-message').press('Enter');
  await choose(/^Drop/);
  await expect(strip(page)).toContainText('The request is lost on its way to S2.');
  await rowOfS2(page).locator('.track-line').press('Enter');
  await choose(/^Cut/);
  await expect(rowOfS2(page)).toContainText(enReplication.cut);
  await rowOfS2(page).locator('.server-button').press('Enter');
  await choose(/^Crash/);
  await expect(app.headline).toContainText('You crashed S2');
  await expect(strip(page)).toHaveCount(0);
});

test('The strip shows no decision while Predict asks for it', async ({ app, page }) => {
  await openAtWrite(app);
  await page.locator('.transport .play').press('g');
  await expect(page.locator('.by-question h1:visible')).toContainText('?');
  await expect(strip(page)).toContainText('The request has not reached');
  await page.getByRole('button', { name: words.predict.show }).click();
  await expect(strip(page)).toContainText('accepts');
});

test('A picture and a link keep the view and its switch', async ({ app, page }) => {
  await openAtWrite(app);
  const termsAlone = page.getByRole('switch', { name: enReplication.termsAlone });
  await termsAlone.click();
  const menu = await app.openShare('picture');
  const download = page.waitForEvent('download');
  await menu.getByRole('button', { name: words.export.svg }).click();
  const svg = await readFile(await (await download).path(), 'utf8');
  for (const name of ['prevLogIndex', 'matchIndex']) expect(svg).toContain(name);
  await page.keyboard.press('Escape');

  const link = (await app.openShare()).locator('input[readonly]');
  await expect(link).toHaveValue(/#run=/);
  const address = await link.inputValue();
  await page.goto('about:blank');
  await page.goto(address);
  await expect(strip(page)).toContainText('entry 1 to store');
  await expect(termsAlone).toBeChecked();
});

test('An embed with parts keeps its diagrams in a scenario that chooses Replication', async ({
  app,
  page,
}) => {
  await page.goto('/scenario/figure-7/?play=no&parts=stage,log');
  await expect(app.cluster).toBeVisible();
  await expect(app.log).toBeVisible();
  await expect(strip(page)).toHaveCount(0);
});

test.describe('With normal motion', () => {
  test.use({ contextOptions: { reducedMotion: 'no-preference' } });

  test('a copy leaves the leader’s cell, and moves from its track into the follower’s slot', async ({
    app,
    page,
  }) => {
    await page.clock.install();
    await app.openEmptyRun();
    await page.evaluate("raftarium.dispatch({ do: 'time-out', node: 'S1' })");
    await app.advance(90);
    await app.showView('replication');
    await page.clock.pauseAt(await page.evaluate(() => Date.now() + 1000));
    await page.evaluate(
      "raftarium.play(); raftarium.dispatch({ do: 'request', to: 'leader', command: 'SET y = 2' })",
    );
    const frames: Record<'source' | 'copy' | 'slot', DOMRect | undefined>[] = [];
    for (let frame = 0; frame < 30; frame++) {
      await page.clock.runFor(150);
      frames.push(
        await page.evaluate(() => {
          const [source, copy, slot] = [
            '.leader .cell',
            '.track-message:has(code)',
            '.follower .cell',
          ].map(
            (selector) =>
              [...document.querySelectorAll(selector)]
                .find((one) => one.checkVisibility({ opacityProperty: true }))
                ?.getBoundingClientRect()
                .toJSON() as DOMRect | undefined,
          );
          return { source, copy, slot };
        }),
      );
    }
    const { source, copy } = frames.find((one) => one.copy)!;
    expect(copy!.left).toBeLessThan(source!.right);
    expect(Math.abs(copy!.top + copy!.height / 2 - source!.top - source!.height / 2)).toBeLessThan(
      2,
    );
    const slotLefts = frames.flatMap(({ slot }) => slot?.left ?? []);
    expect(slotLefts[0]).toBeGreaterThan(source!.left + source!.width / 2);
    expect(slotLefts.at(-1)).toBeCloseTo(source!.left, 0);
  });
});
