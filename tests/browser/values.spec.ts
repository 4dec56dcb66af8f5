import { enLogAnnotations as log } from '../../src/i18n/en/log-annotations.js';
import { enStateMachine as values } from '../../src/i18n/en/state-machine.js';
import { words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';

test('A snapshot opens the values, and a preview stops at lastApplied and names the follower that would need it', async ({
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
  const view = page.getByRole('region', { name: values.name, exact: true });
  await expect(view.getByRole('group', { name: words.page.log.title })).toBeFocused();
  const row = (id: string) => view.getByRole('listitem', { name: values.row(id) });
  const snapshot = view.getByRole('group', { name: 'S1', exact: true });
  await expect(row('S1').locator('.machine-value')).toHaveText(['x = 3', 'y = 2', 'z = 4']);
  await expect(snapshot.getByRole('code')).toHaveText(['x=1']);
  await expect(row('S2')).toContainText(values.down);

  await view.getByRole('button', { name: values.take, exact: true }).click();
  const form = view.getByRole('group', { name: values.take });
  const lastEntry = form.getByRole('slider', { name: values.lastEntry });
  // After a click, the arrow keys would step through the run.
  await page.keyboard.press('Tab');
  await lastEntry.press('End');
  await expect(lastEntry).toHaveValue('4');
  await expect(form).toContainText(values.wouldNeed('S2', 4));
  await lastEntry.press('ArrowLeft');
  await expect(form).toContainText(values.wouldDrop('S1', 2, 3));
  await expect(form.getByRole('code')).toHaveText(['x=3', 'y=2']);
  await expect(form).not.toContainText('InstallSnapshot');
  await expectNoAxeViolations(page, 'the preview of a snapshot', '.values-view');

  const start = 'raftarium.world().servers[0].node.log.start';
  expect(await page.evaluate(start)).toBe(1);
  await form.getByRole('button', { name: values.takeUpTo(3) }).click();
  expect(await page.evaluate(start)).toBe(3);
  await expect(snapshot).toContainText(values.snapshotUpTo(3, 1));
});

test('Without snapshots, the values are shown, and the page warns before it switches snapshots on', async ({
  app,
  page,
}) => {
  await app.openPaused();
  await app.advance(1200);
  await page.getByRole('tab', { name: words.page.logView.names.values }).click();
  const view = page.getByRole('region', { name: values.name, exact: true });
  await expect(view.locator('.machine-value', { hasText: 'x = 1' })).toHaveCount(3);

  await view.getByRole('button', { name: values.tryThem }).click();
  await expect(view).toContainText(values.startsNewCluster);
  expect(await page.evaluate('raftarium.world().capabilities')).toEqual([]);
  await view.getByRole('button', { name: values.switchOn }).click();
  expect(await page.evaluate('raftarium.world().capabilities')).toEqual(['snapshots']);
  await expect(view.getByText(values.noValues)).toHaveCount(3);
});

test('An applied entry travels to its value, and keys that do not fit are listed in a menu', async ({
  app,
  page,
}) => {
  await app.openPaused();
  await app.advance(1200);
  await page.getByRole('tab', { name: words.page.logView.names.values }).click();
  const row = page.getByRole('listitem', { name: values.row('S1') });

  await test.step('The entry moves right during playback, and then the value is marked', async () => {
    await page.evaluate(`window.lefts = [];
      requestAnimationFrame(function watch() {
        const entry = document.querySelector('.travelling-entry');
        if (entry) lefts.push(entry.getBoundingClientRect().left);
        requestAnimationFrame(watch);
      });
      raftarium.dispatch({ do: 'request', to: 'leader', command: 'SET x = 7' });
      raftarium.advance(15).then(() => raftarium.play())`);
    await expect
      .poll(() => page.evaluate('Math.max(...lefts) - lefts[0]'), { timeout: 30_000 })
      .toBeGreaterThan(50);
    await expect(page.locator('.machine-value.changed').first()).toHaveText(/x = .*7/);
    await page.evaluate('raftarium.pause()');
  });

  await test.step('The menu has all keys', async () => {
    await page.evaluate(`(async () => {
      for (let i = 0; i < 30; i++)
        raftarium.dispatch({ do: 'request', to: 'leader', command: 'SET key' + i + ' = 1' });
      await raftarium.advance(600);
    })()`);
    await expectNoAxeViolations(page, 'Values with many keys', '.values-view');
    await row.getByRole('button', { name: values.showAll('S1') }).click();
    await expect(row.getByRole('code').filter({ hasText: 'key' })).toHaveCount(30);
  });
});

test('Each server lists the last request of each client', async ({ app, page }) => {
  await app.open('/scenario/with-sessions/?play=no');
  await app.advance(2000);
  await page.getByRole('tab', { name: words.page.logView.names.values }).click();
  const [client = '', { sequence } = { sequence: 0 }] =
    Object.entries(
      await page.evaluate<Record<string, { sequence: number }>>(
        'raftarium.world().servers[1].sessions',
      ),
    )[0] ?? [];
  await expect(page.getByRole('listitem', { name: values.row('S2') })).toContainText(
    values.session(client, sequence),
  );
});

for (const view of ['cluster', 'replication'] as const) {
  test(`On a phone, a snapshot from a server’s menu keeps the ${view} view, and its offer can be pressed`, async ({
    app,
    page,
  }) => {
    await app.openEmptyRun();
    await page.evaluate(`(async () => {
      const { dispatch, advance } = raftarium;
      dispatch({ do: 'cluster', nodes: 3, preset: 'figure-2', capabilities: ['snapshots'] });
      dispatch({ do: 'time-out', node: 'S1' });
      await advance(150);
      dispatch({ do: 'kill', node: 'S3' });
      dispatch({ do: 'request', to: 'S1', command: 'SET x = 1' });
      await advance(300);
      dispatch({ do: 'beat', node: 'S1' });
    })()`);
    await app.showView(view);
    await page.setViewportSize({ width: 390, height: 664 });
    await page.keyboard.press('1');
    await page.getByRole('button', { name: words.page.actions.names.takeSnapshot }).click();
    await expect(app.headlineRegion).toContainText(words.page.headline.bypassesSnapshot(['S3']));
    await expect(page.locator(`[data-shows='${view}']`)).toBeVisible();
    const drop = page.getByRole('button', { name: words.page.headline.dropOldEntries });
    await expect(drop).toBeInViewport({ ratio: 1 });
    await drop.click();
    await expect(drop).toBeHidden();
  });
}
