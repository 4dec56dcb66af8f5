import { caption, situation, words } from '../support/words.js';
import { answer, atIndex, cell, named } from './support/names.js';
import { expect, test } from './support/test.js';

test('A leader that is killed is replaced in a higher term, and catches up once it is back', async ({
  app,
  page,
}) => {
  await app.openQuietRun();
  const { leader: old } = await app.stepUntilLeader();
  await app.stepUntilQuiet();
  await app.sendCommand('SET x = 5');
  await app.stepUntil('sentence', /200/);

  // Killed with the keyboard.
  await app.node(old).click();
  await expect(app.node(old)).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press('k');
  await expect(app.headline).toHaveText(caption('you-crashed', { node: old }));
  await expect(app.node(old)).toHaveAccessibleName(named(old, 'down', 1));
  await expect(app.entry(old, cell(1, 'SET x = 5', 1, 'kept'))).toBeVisible();
  await expect(app.panel).toContainText(words.inspector.offDown);

  // A request to it is rejected with a reason.
  await app.sendCommand('SET x = 6');
  await expect(page.getByRole('alert')).toHaveText(words.page.client.down(old));
  await app.command.blur();
  await page.keyboard.press('Escape');
  await expect(app.send).toBeDisabled();

  // Another leader in a higher term has the committed entry and accepts more.
  const { leader, term } = await app.stepUntilLeader();
  expect(leader).not.toBe(old);
  expect(term).toBeGreaterThan(1);
  await app.openTab('votes');
  await expect(app.votes.getByRole('row', { name: new RegExp(`^term ${term} `) })).toContainText(
    words.log.votes.won(leader),
  );
  await app.sendCommand('SET x = 7');
  await app.stepUntil('sentence', answer(2, '7'));

  // It returns as a follower with its old log.
  await app.select(old);
  await page.keyboard.press('u');
  await expect(app.headline).toHaveText(caption('you-restarted', { node: old }));
  await expect(app.node(old)).toHaveAccessibleName(named(old, 'follower', 1));
  await expect(app.entries(old)).toHaveCount(1);
  await app.stepUntil('headline', caption('learns-commit', { node: old }));
  await app.openTab('events');
  await expect(app.feed).toContainText(caption('stores', { node: old, range: atIndex(2) }));
  await expect(app.node(old)).toHaveAccessibleName(named(old, 'follower', term));
  await expect(app.entry(old, cell(1, 'SET x = 5', 1, 'committed'))).toBeVisible();
  await expect(app.entry(old, cell(2, 'SET x = 7', term, 'committed'))).toBeVisible();
});

test('Buttons crash a node, restart it, and expire its election timer', async ({ app, page }) => {
  await app.openQuietRun();
  const { leader: old } = await app.stepUntilLeader();
  await app.node(old).click();
  await expect(app.acts.getByRole('button', { name: words.page.acts.names.timeOut })).toHaveCount(
    0,
  );
  await app.acts.getByRole('button', { name: words.page.acts.names.crash }).click();
  await expect(app.node(old)).toHaveAccessibleName(named(old, 'down', 1));

  const { leader } = await app.stepUntilLeader();
  expect(leader).not.toBe(old);
  await app.acts.getByRole('button', { name: words.page.acts.names.restart }).click();
  await expect(app.node(old)).toHaveAccessibleName(named(old, 'follower', 1));

  // Actions that fit the moment are offered without a selection. A double click does not press the button that appears
  // next.
  await page.keyboard.press('Escape');
  await app.acts.getByRole('button', { name: words.page.acts.crashLeader(leader) }).dblclick();
  await expect(app.node(leader)).toHaveAccessibleName(new RegExp(`^${leader}, Down`));
  await app.node(old).click();
  await app.panel.getByRole('button', { name: words.page.acts.names.timeOut }).click();
  await expect(app.node(old)).toHaveAccessibleName(new RegExp(`^${old}, Candidate`));
  // The headline gives the user's action as the reason, not the missing leader.
  const said = page.locator('.headline');
  await expect(said).toHaveText(caption('starts-election', { node: old, term: 2 }));
  await expect(said).toHaveText(caption('you-expired-timer', { node: old }));
});

test('A request times out when a majority is down, and the headline says why', async ({
  app,
  page,
}) => {
  await app.openQuietRun();
  expect(await app.time()).toBe(0);
  const { followers } = await app.stepUntilLeader();
  for (const id of followers) {
    await app.select(id);
    await page.keyboard.press('k');
  }
  await page.keyboard.press('Escape');
  await app.sendCommand('SET x = 5');
  await app.command.blur();
  // During playback, the headline describes the situation if nothing has just happened.
  for (let faster = 0; faster < 4; faster++) await page.keyboard.press('+');
  await app.playButton.click();
  await page.getByRole('heading', { name: situation('no-majority') }).waitFor();
  await app.step();
  await app.stepUntil('headline', caption('client-gives-up'));
  await app.openTab('events');
  await expect(app.feed).toContainText(caption('cannot-be-delivered'));
});
