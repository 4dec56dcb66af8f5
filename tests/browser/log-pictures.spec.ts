import { en } from '../../src/i18n/en/words.js';
import { expect, test } from './support/fixtures.js';
import { switchLesson } from './support/switch-lesson.js';

test.use({ viewport: { width: 390, height: 664 } });

test('The first lessons draw only what they have introduced', async ({ app, page }) => {
  await app.open('/#lesson=one-two');

  await test.step('The first lesson labels a crashed server, but no role', async () => {
    const label = page.locator('.node .words text').filter({ visible: true });
    await expect(page.locator('[data-node="S1"]')).toHaveAccessibleName('S1, x=1');
    await expect(label).toHaveCount(0);
    await page.evaluate(`raftarium.dispatch({ do: 'kill', node: 'S1' })`);
    await expect(label).toHaveText(en.roles.down);
  });

  await test.step('Logs are introduced as labelled empty slots, and then show the applied value', async () => {
    await switchLesson(page, 'write');
    await expect(app.logRow('S1').locator('.log-slot')).toHaveCount(3);
    await expect(page.locator('.log-axis')).toContainText(en.log.index);
    await expect(page.locator('.log-term, .log-vote')).toHaveCount(0);
    await page.evaluate(`raftarium.dispatch({ do: 'request', to: 'S1', command: 'SET x = 7' })`);
    await app.advance(300);
    await expect(page.locator('.machine-row').nth(1).locator('.machine-value')).toContainText(
      /x = \d/,
    );
  });
});

test('Deleted entries are crossed out in their row, and then go', async ({ app, page }) => {
  await app.open('/#scenario=conflicting-tail');
  await expect(app.logRow('S1')).toContainText('y=2');
  await page.evaluate('raftarium.pause(); raftarium.seek(157)');
  await expect(app.logRow('S1').locator('.struck')).toContainText(['x=2', 'y=2']);
  await expect(app.logRow('S1').locator('.cell').last()).toContainText('x=3', {
    useInnerText: true,
  });
  await page.evaluate('raftarium.seek(300)');
  await expect(page.locator('.deleted-entries, .struck')).toHaveCount(0);
});
