import { ANY, like } from '../support/like.js';
import { caption, words } from '../support/words.js';
import { answer, cell } from './support/names.js';
import { expect, test } from './support/test.js';

test('The leader stores a request, replicates it and commits it, and the followers learn of the commit later', async ({
  app,
}) => {
  await app.openQuietRun();
  const { leader, followers } = await app.stepUntilLeader();
  await app.stepUntilQuiet();
  await expect(app.log).toContainText(words.page.log.empty);

  await app.sendCommand('SET x = 5');
  await expect(app.clients).toHaveText(
    like(words.clients.inWords('A', leader, 'SET x = 5', words.clients.waits(ANY, 1))),
  );
  await expect(app.command).toHaveAttribute('placeholder', 'SET x = 6');

  // At first, only the leader has the entry.
  await expect(app.headline).toHaveText(
    caption('stores-command', { node: leader, command: 'x=5', index: 1 }),
  );
  await expect(app.entry(leader, cell(1, 'SET x = 5', 1, 'stored'))).toBeVisible();
  for (const id of followers) await expect(app.entries(id)).toHaveCount(0);
  await expect(app.inFlight().filter({ hasText: words.verbs.append.entries(1) })).toHaveCount(2);
  await app.select(leader);
  await expect(app.panel).toContainText(words.inspector.machineEmpty);

  // A follower stores it, which the leader does not know yet.
  const [first = ''] = await app.stepUntil('headline', caption('stores'));
  await expect(app.entry(first, cell(1, 'SET x = 5', 1, 'stored'))).toBeVisible();
  await expect(app.entry(leader, cell(1, 'SET x = 5', 1, 'stored'))).toBeVisible();
  await expect(app.clients).toHaveText(like(words.clients.waits(ANY, 1)));

  // Its reply makes a majority: the leader commits, applies the entry and answers the client.
  await app.stepUntil(
    'headline',
    caption('commits', { node: leader, to: 1, copies: 2, clusterSize: 3 }),
  );
  await expect(app.entry(leader, cell(1, 'SET x = 5', 1, 'committed'))).toBeVisible();
  await expect(app.entry(first, cell(1, 'SET x = 5', 1, 'stored'))).toBeVisible();
  await expect(app.sentence).toContainText(answer(1, '5'));
  await expect(app.panel.getByRole('definition')).toHaveText('5');
  await expect(app.panel.getByRole('term')).toHaveText(/^x/);
  await expect(app.field('commitIndex')).toHaveText('commitIndex1');

  // The followers learn of the commit with the next heartbeat.
  for (let learned = 0; learned < 2; learned++) {
    const [id = ''] = await app.stepUntil('headline', caption('learns-commit'));
    await expect(app.entry(id, cell(1, 'SET x = 5', 1, 'committed'))).toBeVisible();
    await app.select(id);
    await expect(app.panel.getByRole('definition')).toHaveText('5');
  }
  await expect(app.log).toContainText(words.page.safety.hold(5));
});

test('A follower forwards a request to the leader, and the client still gets its reply', async ({
  app,
}) => {
  await app.openQuietRun();
  const { leader, followers } = await app.stepUntilLeader();
  await app.stepUntilQuiet();
  const [follower = ''] = followers;

  await app.node(follower).click();
  await app.sendCommand('SET x 5');
  await expect(app.headline).toHaveText(
    caption('passes-on', { node: follower, command: 'x=5', leader }),
  );
  await expect(app.clients).toHaveText(
    like(words.clients.inWords('A', follower, 'SET x = 5', words.clients.waits(ANY, 1))),
  );
  for (const id of [leader, ...followers]) await expect(app.entries(id)).toHaveCount(0);
  await expect(app.inFlight().filter({ hasText: words.verbs.client.request })).toHaveCount(1);
  await expect(app.messages().filter({ hasText: 'x=5' })).toHaveAccessibleName(
    `${follower} → ${leader}: POST /request, client: x=5`,
  );

  await app.stepUntil(
    'headline',
    caption('stores-command', { node: leader, command: 'x=5', index: 1 }),
  );
  await app.stepUntil('clients', like(`SET x = 5: ${words.clients.done}`));
});

test('GET and DEL go through the log, and return the committed value', async ({ app }) => {
  await app.openQuietRun();
  const { leader } = await app.stepUntilLeader();
  await app.stepUntilQuiet();
  await app.select(leader);

  const story = [
    ['set x=5', answer(1, '5')],
    ['GET x', answer(2, '5')],
    ['DEL x', answer(3, '5')],
    ['GET x', answer(4, null)],
  ] as const;
  for (const [command, answer] of story) {
    await app.sendCommand(command);
    await app.command.blur();
    await app.stepUntil('sentence', /: 200, /);
    await expect(app.sentence).toContainText(answer);
  }
  await expect(app.entries(leader)).toHaveCount(4);
  await expect(app.panel.getByRole('definition')).toHaveCount(0);
});
