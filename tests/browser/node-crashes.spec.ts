import { factPattern, words } from '../support/words.js';
import {
  clientReplyText,
  singleIndexPhrase,
  logCellName,
  nodeName,
} from './support/accessible-names.js';
import { expect, test } from './support/fixtures.js';
import { storyPattern } from './support/story-pattern.js';

test('A leader that is killed is replaced in a higher term, and catches up once it is back', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  const { leader: oldLeader } = await app.stepUntilLeader();
  await app.advanceUntilQuiet();
  await app.sendCommand('SET x = 5');
  await app.stepUntil('clients', clientReplyText('5'));

  // Killed with the keyboard.
  await app.node(oldLeader).click();
  await expect(app.node(oldLeader)).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press('k');
  await expect(app.headline).toHaveText(factPattern('you-crashed', { node: oldLeader }));
  await expect(app.node(oldLeader)).toHaveAccessibleName(nodeName(oldLeader, 'down', 1));
  await expect(app.entry(oldLeader, logCellName(1, 'SET x = 5', 1, 'kept'))).toBeVisible();
  await app.openTab('inspect');
  await expect(app.panel).toContainText(words.inspector.titles.down(oldLeader));

  // A request to it is rejected with a reason.
  await app.sendCommandTo(oldLeader, '');
  await expect(page.getByRole('alert')).toHaveText(words.page.client.down(oldLeader));
  await app.headline.click();
  await expect(app.sendButton).toBeDisabled();

  // Another leader in a higher term has the committed entry and accepts more.
  const { leader, term } = await app.stepUntilLeader();
  expect(leader).not.toBe(oldLeader);
  expect(term).toBeGreaterThan(1);
  await app.openTab('votes');
  await expect(app.votes.getByRole('row', { name: new RegExp(`^term ${term} `) })).toContainText(
    words.votes.won(leader),
  );
  await app.sendCommand('SET x = 7');
  await app.stepUntil('clients', clientReplyText('7'));

  // It returns as a follower with its old log.
  await app.selectNode(oldLeader);
  await page.keyboard.press('u');
  await expect(app.headline).toHaveText(factPattern('you-restarted', { node: oldLeader }));
  await expect(app.cluster.locator('.server-spot')).toHaveCount(1);
  await expect(app.node(oldLeader)).toHaveAccessibleName(nodeName(oldLeader, 'follower', 1));
  await expect(app.entries(oldLeader)).toHaveCount(1);
  await app.stepUntil('headline', new RegExp(`${oldLeader} .*stores entr`));
  await app.filterStory();
  await expect(app.feed).toContainText(storyPattern('cannot-be-delivered'));
  await expect(app.feed).toContainText(
    storyPattern('stores', { node: oldLeader, range: singleIndexPhrase(2) }),
  );
  await expect(app.node(oldLeader)).toHaveAccessibleName(nodeName(oldLeader, 'follower', term));
  await expect(app.entry(oldLeader, logCellName(1, 'SET x = 5', 1, 'committed'))).toBeVisible();
  await expect(app.entry(oldLeader, logCellName(2, 'SET x = 7', term, 'committed'))).toBeVisible();
});

test('Buttons crash a node, restart it, and expire its election timer', async ({ app, page }) => {
  await app.openEmptyRun();
  const { leader: oldLeader } = await app.stepUntilLeader();
  await app.node(oldLeader).click();
  await expect(app.selectionAction('heartbeat')).toBeVisible();
  await expect(app.selectionAction('timeOut')).toHaveCount(0);
  await app.selectionAction('crash').click();
  await expect(app.selectionMenu()).toHaveCount(0);
  await expect(app.node(oldLeader)).toHaveAccessibleName(nodeName(oldLeader, 'down', 1));

  const { leader } = await app.stepUntilLeader();
  expect(leader).not.toBe(oldLeader);
  await app.action('restart').click();
  await expect(app.node(oldLeader)).toHaveAccessibleName(nodeName(oldLeader, 'follower', 1));

  await page.keyboard.press('Escape');
  await app.action('crashLeader').click();
  await expect(app.node(leader)).toHaveAccessibleName(new RegExp(`^${leader}, Down`));
  await app.actOnServer(oldLeader, 'timeOut');
  await expect(app.node(oldLeader)).toHaveAccessibleName(new RegExp(`^${oldLeader}, Candidate`));
  // The headline gives the user's action as the reason, not the missing leader.
  const headline = page.locator('.headline');
  await expect(headline).toHaveText(factPattern('starts-election', { node: oldLeader, term: 2 }));
  await expect(headline).toHaveText(factPattern('timer-was-forced', { node: oldLeader }));
});
