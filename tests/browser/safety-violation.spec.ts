import { factPattern, words } from '../support/words.js';
import { nodeName } from './support/accessible-names.js';
import { chooseMemoryOnly } from './support/memory-only.js';
import { expect, test } from './support/fixtures.js';
import { showCauses } from './support/show-causes.js';

test('A memory-only voter that forgets its vote elects a second leader, and the run stops at the violation', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await chooseMemoryOnly(app);
  const { leader, term, followers } = await app.stepUntilLeader();
  expect(term).toBe(1);
  await app.advanceUntilQuiet();
  await expect(app.log).toContainText(words.page.safety.hold);

  // The leader crashes. The two others restart, and forget the term and their votes.
  await app.selectNode(leader);
  await page.keyboard.press('k');
  for (const id of followers) {
    await app.selectNode(id);
    await page.keyboard.press('k');
    await page.keyboard.press('u');
    await expect(app.node(id)).toHaveAccessibleName(nodeName(id, 'follower', 0));
  }
  // So one of them can be a candidate in the same term again, and gets the other's vote.
  const second = followers[1] ?? '';
  await page.keyboard.press('t');
  await expect(app.headline).toHaveText(factPattern('starts-election', { node: second, term: 1 }));
  await page.keyboard.press('+');
  await page.keyboard.press(' ');

  // The run stops at this event and reports the violation.
  await expect(app.headline).toHaveText(factPattern('two-leaders', { term: 1 }));
  for (const id of [leader, second]) await expect(app.headline).toContainText(id);
  await expect(app.headlineRegion).toContainText(
    words.page.safety.violatedAt(words.page.safety.properties['election-safety']),
  );
  await expect(app.headlineRegion).toHaveCSS('background-color', 'rgb(200, 16, 46)');
  await expect(app.playButton).toBeVisible();
  await expect(app.log).toContainText(
    words.page.safety.broken([words.page.safety.properties['election-safety']]),
  );

  const stoppedAt = await app.time();
  await app.waitForFrame();
  expect(await app.time()).toBe(stoppedAt);

  // No bug was switched on: this kind of Raft is unsafe by design.
  await expect(
    app.headlineRegion.getByRole('button', { name: words.violationProof.rerunFixed }),
  ).toBeVisible();
  await showCauses(app.page);
  await expect(app.panel).toContainText(words.violationProof.memoryOnly);

  // The user can continue to see the consequences.
  await app.panel.locator('.evidence button').last().click();
  await app.playButton.click();
  await expect(app.pauseButton).toBeVisible();
  await expect.poll(() => app.time()).toBeGreaterThan(stoppedAt);
});
