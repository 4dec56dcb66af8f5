import type { Locator } from '@playwright/test';
import { enNodeInspector } from '../../src/i18n/en/node-inspector.js';
import { factPattern, words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';
import type { RaftariumPage } from './support/raftarium-page.js';
import { showCauses } from './support/show-causes.js';

test.use({ viewport: { width: 1366, height: 625 } });

const timerField = (app: RaftariumPage, id: string): Locator =>
  app.panel.getByRole('textbox', { name: enNodeInspector.table.timerOf(id) });
const eventCount = (app: RaftariumPage): Promise<number> =>
  app.page.evaluate('raftarium.world().events');

async function typeTimers(app: RaftariumPage): Promise<void> {
  await app.openTab('inspect');
  await timerField(app, 'S1').click();
  for (const [id, ms] of Object.entries({ S1: '160', S2: '185', S3: '270' })) {
    await expect(timerField(app, id)).toBeFocused();
    await app.page.keyboard.type(`${ms} ms`);
    await app.page.keyboard.press(id === 'S3' ? 'Enter' : 'Tab');
    await expect(timerField(app, id)).toHaveValue(ms);
  }
  expect(await eventCount(app)).toBe(3);
}

async function typeLatency(
  app: RaftariumPage,
  from: string,
  to: string,
  text: string,
): Promise<void> {
  await app.cluster.getByRole('button', { name: words.faults.link.title(from, to) }).press('Enter');
  await app.selectionMenu().getByRole('textbox').click();
  await app.page.keyboard.type(text);
}

test('Three typed timers and three typed latencies elect S2 at 205 ms', async ({ app, page }) => {
  await app.openEmptyRun();
  await typeTimers(app);
  for (const [from, to, ms] of [
    ['S1', 'S2', 60],
    ['S1', 'S3', 60],
    ['S2', 'S3', 10],
  ] as const) {
    await typeLatency(app, from, to, `${ms}\n`);
    await expect(app.headline).toHaveText(factPattern('link-takes-both-ways', { from, to, ms }));
  }
  await app.openTab('story');
  await expect(app.feed.getByRole('listitem')).toHaveCount(6);
  expect((await app.stepUntilLeader()).leader).toBe('S2');
  expect(await page.evaluate('raftarium.world().time')).toBe(205);
  await showCauses(page);
  await expect(page.locator('.cause-summary')).toContainText(/25\sms/);
});

test('A timer field pauses the run, and ignores an unchanged, cancelled or invalid time', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await app.openTab('inspect');
  await app.playButton.click();
  const field = timerField(app, 'S2');
  await field.click();
  await expect(app.playButton).toBeVisible();
  const [shown, events] = [await field.inputValue(), await eventCount(app)];
  for (const [text, key] of [
    [`${shown} ms`, 'Enter'],
    ['77', 'Escape'],
    ['soon', 'Tab'],
  ] as const) {
    await field.fill(text);
    await field.press(key);
    await expect(field).toHaveValue(shown);
  }
  await expect(field).toHaveAccessibleDescription(words.page.invalidMs(1, 600_000));
  expect(await eventCount(app)).toBe(events);
  await expectNoAxeViolations(page, 'invalid timer');
  await field.fill('1500');
  await field.press('Enter');
  await expect(field).toHaveValue('1,500');
});

test('A click outside the menu commits a latency, and one Undo takes it back', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await typeLatency(app, 'S1', 'S2', '501\n');
  await expect(app.selectionMenu().getByRole('alert')).toHaveText(words.page.invalidMs(1, 500));
  await expectNoAxeViolations(page, 'link menu');
  await page.keyboard.type('60');
  await app.headline.click();
  expect(await eventCount(app)).toBe(1);
  await page.keyboard.press('ControlOrMeta+z');
  await expect.poll(() => eventCount(app)).toBe(0);
});

test('The panel of a phone stays open between timer fields', async ({ app, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await app.openEmptyRun();
  await typeTimers(app);
  await expectNoAxeViolations(page, 'timers on a phone');
});

test('Between two events, screen readers get the time left that the field shows', async ({
  app,
}) => {
  await app.openEmptyRun();
  await app.advance(100);
  await app.openTab('inspect');
  await expect(timerField(app, 'S1')).not.toHaveValue('');
  const shown = await timerField(app, 'S1').inputValue();
  await expect(app.cluster.locator('.in-words li').first()).toContainText(
    words.page.stage.electionLeft(shown),
  );
});
