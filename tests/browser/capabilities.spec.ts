import type { Locator } from '@playwright/test';
import { enCapabilityComparisons } from '../../src/i18n/en/capability-comparisons.js';
import { enStateMachine as fold } from '../../src/i18n/en/state-machine.js';
import { enLog as log } from '../../src/i18n/en/log.js';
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
  await expect(page.getByRole('status').first()).toContainText(which.inHalf.with(''));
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

const centreOf = (element: Locator) =>
  element.evaluate((one) => {
    const { x, y, width, height } = one.getBoundingClientRect();
    return [x + width / 2, y + height / 2] as const;
  });

test('A snapshot opens as a table, whose boundary stops at lastApplied and shows which follower would need it', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await page.evaluate(`(async () => {
    const { dispatch, advance } = raftarium;
    dispatch({ do: 'cluster', nodes: 3, preset: 'figure-2', capabilities: ['snapshots'] });
    dispatch({ do: 'time-out', node: 'S1' });
    for (const [i, key] of [...'xyxzy'].entries()) {
      await advance(150);
      if (i === 3) dispatch({ do: 'kill', node: 'S2' });
      dispatch({ do: 'request', to: 'S1', command: 'SET ' + key + ' = ' + (i + 1) });
    }
    dispatch({ do: 'compact', node: 'S1', index: 1 });
  })()`);
  await page.getByRole('button', { name: log.opens('S1', 1, 1) }).press('Enter');
  const view = page.getByRole('region', { name: fold.name });
  await expect(view.getByRole('group', { name: fold.title('S1') })).toBeFocused();
  await expect(view.getByRole('cell')).toHaveText(['1', '3', '–', '2', '–', '4']);
  await view
    .getByRole('slider', { name: fold.entries('S3') })
    .getByText('y=2')
    .hover();
  await expect(view.locator('.pointed')).toHaveText(['2']);

  const edge = view.getByRole('slider', { name: fold.edge('S1') });
  const [x, y] = await centreOf(edge);
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + 700, y);
  await page.mouse.up();
  await expect(edge).toHaveAttribute('aria-valuenow', '4');
  await expect(view).toContainText(fold.needs('S2', true));
  await expect(view.locator('.pointed')).toHaveText(['y=2', '2', '2']);

  await page.keyboard.press('Tab');
  await edge.press('ArrowLeft');
  await expect(view).not.toContainText('InstallSnapshot');
  const start = 'raftarium.world().servers[0].node.log.start';
  expect(await page.evaluate(start)).toBe(1);
  await view.getByRole('button', { name: fold.take(3) }).click();
  expect(await page.evaluate(start)).toBe(3);
  await expectNoAxeViolations(page, 'the log beside the table', '.folding');
});

test('Beside an entry, each set of voters has its own tally', async ({ app, page }) => {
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
  for (const name of [log.tally(2, old, 3, 2), log.tally(2, next, 1, 2)]) {
    await expect(app.logRow('S1').getByRole('img', { name })).toBeInViewport({ ratio: 1 });
  }
  await page.evaluate(`raftarium.dispatch({ do: 'time-out', node: 'S2' }); raftarium.advance(60)`);
  await app.openTab('votes');
  await expect(
    app.votes.getByRole('img', { name: log.votes.inSet('S2', next, 1, 2) }),
  ).toBeVisible();
});
