import { factPattern, votePattern, words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';

for (const viewport of [
  { width: 1366, height: 625 },
  { width: 1280, height: 720 },
]) {
  test(`Inspect needs no scrolling and keeps its columns at ${viewport.width} × ${viewport.height}`, async ({
    app,
    page,
  }) => {
    await page.setViewportSize(viewport);
    await app.openPaused();
    await app.seed();
    await page.evaluate(`(async () => {
      raftarium.dispatch({ do: 'cluster', nodes: 5, preset: 'figure-2' });
      raftarium.dispatch({ do: 'time-out', node: 'S1' });
      await raftarium.advance(80);
      raftarium.dispatch({ do: 'partition', groups: [['S1'], ['S2', 'S3', 'S4', 'S5']] });
      raftarium.dispatch({ do: 'time-out', node: 'S2' });
    })()`);
    await app.openTab('inspect');
    await expect(app.panel.getByRole('columnheader')).toHaveCount(6);
    const measure = () =>
      app.panel.evaluate((panel) => ({
        hidden: [panel.scrollWidth - panel.clientWidth, panel.scrollHeight - panel.clientHeight],
        columns: [...panel.querySelectorAll('thead th')].map((th) => th.getBoundingClientRect().x),
      }));
    const fitting = { ...(await measure()), hidden: [0, 0] };
    for (let step = 0; step < 20; step++) {
      await app.step();
      expect(await measure()).toEqual(fitting);
    }
    await expect(app.panel.getByRole('rowheader', { name: 'nextIndex' })).toHaveCount(2);
    await app.selectNode('S3');
    expect(await measure()).toEqual(fitting);
  });
}

test.describe('With steps of single events', () => {
  test.use({ stepsByEvent: true });

  test('Inspect shows a step’s request and changes, and highlights the hovered item', async ({
    app,
    page,
  }) => {
    await app.openEmptyRun();
    await app.openTab('inspect');
    const [voter = ''] = await app.stepUntil('headline', votePattern());
    await expect(app.panel.getByRole('heading', { level: 2 })).toContainText(
      `→ ${voter} /request_vote`,
    );
    await expect(app.panel.getByRole('img', { name: words.messageDetails.holds })).toHaveCount(4);
    await expect(app.variable('currentTerm', voter)).toHaveAccessibleName(
      words.inspector.table.changed('0', '1'),
    );
    await expectNoAxeViolations(page, 'panel', '.panel');

    await app.stepUntilLeader();
    await app.sendCommand('SET x = 5');
    await app.advance(60);
    await app.variable('nextIndex', voter).hover();
    await expect(app.log.locator('.pointed')).toHaveAttribute('title', 'nextIndex 2');
    await app.sendCommand('SET x = 6');
    await app.stepUntil('headline', factPattern('stores'));
    await app.panel.getByText('prevLogIndex').hover();
    await expect(app.log.locator('.pointed')).toHaveText([/x=5/, /x=5/]);
  });
});

test('A variable that loses its value has no dash beside its arrow', async ({ app, page }) => {
  await app.openPaused();
  await app.seek(700);
  await page.getByRole('tab', { name: 'Inspect' }).click();
  await page.getByRole('button', { name: 'Crash leader' }).click();
  await expect(app.panel.locator('.variables mark').first()).toHaveText('1→∅');
});
