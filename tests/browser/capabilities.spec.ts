import { enCapabilityComparisons } from '../../src/i18n/en/capability-comparisons.js';
import { enVotes } from '../../src/i18n/en/votes.js';
import { enCapabilities as which } from '../../src/i18n/en/capabilities.js';
import { words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';

test('Keys control an open comparison, and the user’s run stays unchanged', async ({
  app,
  page,
}) => {
  await app.openPaused();
  const events = await page.evaluate('raftarium.world().events');

  await app.openScenario('Pre-vote');
  await expect(app.headline).toHaveText(which.headline('pre-vote'));
  await page.keyboard.press('End');
  const [withoutHalf, withHalf] = [page.locator('.half').first(), page.locator('.half').last()];
  await expect(withoutHalf).toContainText(enCapabilityComparisons['pre-vote'].without.title);
  await expect(withoutHalf.locator('.node.leader')).toContainText('S2');
  await expect(withHalf.locator('.node.leader')).toContainText('S3');
  await expectNoAxeViolations(page, 'a comparison', '.comparison');
  await page.keyboard.press('Home');
  const start = await app.time();
  await page.keyboard.press('PageDown');
  expect(await app.time()).toBeGreaterThan(start);
  await expect(page.getByRole('status').first()).toContainText(which.inHalf.without(''));
  await page.keyboard.press('b');
  await expect(page.locator('dialog.black')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(withoutHalf).toBeVisible();

  await page.keyboard.press('Escape');
  await expect(app.cluster).toBeVisible();
  expect(await page.evaluate('raftarium.world().events')).toBe(events);
});

test('In presenter mode, a clicker steps through a comparison, and its arrow opens one version', async ({
  app,
  page,
}) => {
  await app.open('/scenario/with-pre-vote/?play=no&present=yes');
  await app.advance(2000);
  await app.headlineRegion
    .getByRole('button', { name: words.scenarios.buttons.comparison })
    .click();
  await expect(app.headline).toHaveText(which.headline('pre-vote'));
  await expect(app.playButton).toBeVisible();
  const start = await app.time();
  await page.keyboard.press('ArrowDown');
  expect(await app.time()).toBeGreaterThan(start);
  await page.keyboard.press('PageUp');
  expect(await app.time()).toBe(start);
  const { title, name } = enCapabilityComparisons['pre-vote'].without;
  await page.getByRole('button', { name: which.open(title) }).click();
  await expect(app.cluster).toBeVisible();
  await expect(page.getByRole('banner')).toContainText(name);
});

test('PageUp at the start of a comparison returns to the scenario that led to it', async ({
  app,
  page,
}) => {
  await app.open('/scenario/with-pre-vote/?play=no');
  const stops = page.getByRole('group', { name: words.page.playback.stops });
  await stops.getByRole('button').last().click();
  await expect(app.headlineRegion).toContainText(words.scenarios.buttons.comparison);
  const conclusion = await app.headline.innerText();
  await page.keyboard.press('PageDown');
  await expect(app.headline).toHaveText(which.headline('pre-vote'));
  await page.keyboard.press('Home');
  await page.keyboard.press('PageUp');
  await expect(page.locator('.half')).toHaveCount(0);
  await expect(app.headline).toHaveText(conclusion, { useInnerText: true });
});

test('In the table of votes, each set of voters has its own tally', async ({ app, page }) => {
  await app.openEmptyRun();
  const [old, next] = [
    ['S1', 'S2', 'S3'],
    ['S1', 'S4', 'S5'],
  ];
  await page.evaluate(`(async () => {
    const { dispatch, advance } = raftarium;
    dispatch({ do: 'cluster', nodes: 5, preset: 'figure-2', capabilities: ['joint-consensus'], members: ${JSON.stringify(old)} });
    dispatch({ do: 'time-out', node: 'S1' });
    await advance(150);
    dispatch({ do: 'partition', groups: [['S4', 'S5']] });
    dispatch({ do: 'reconfigure', voters: ${JSON.stringify(next)} });
    await advance(100);
  })()`);
  await page.evaluate(`raftarium.dispatch({ do: 'time-out', node: 'S2' }); raftarium.advance(60)`);
  await app.openTab('votes');
  await expect(app.votes.getByRole('img', { name: enVotes.inSet('S2', next, 1, 2) })).toBeVisible();
});

test('A comparison has a URL, survives a reload, and can be part of a class', async ({
  app,
  page,
}) => {
  const halves = page.locator('.half');
  await page.goto('/#comparison=pre-vote');
  await expect(halves).toHaveCount(2);
  await test.step('Share gives this URL, not the suspended run', async () => {
    const menu = await app.openShare();
    await expect(menu.getByRole('textbox')).toHaveValue(/#comparison=pre-vote$/);
    await expect(menu).toContainText(words.share.comparison.note);
    await expect(menu.getByRole('tab')).toHaveCount(4);
  });
  await page.reload();
  await expect(halves).toHaveCount(2);
  await page.locator('.bar .exit').click();
  await expect(page).not.toHaveURL(/#/);

  await page.goto('/#class=comparison/pre-vote,scenario/replication');
  await expect(halves).toHaveCount(2);
  await page.keyboard.press('End');
  await page.keyboard.press('PageDown');
  await expect(page).toHaveURL(/&at=2$/);
  await expect(halves).toHaveCount(0);
  await page.keyboard.press('PageUp');
  await expect(halves).toHaveCount(2);
});
