import { ANY_VALUE, textPattern } from '../support/text-pattern.js';
import { factPattern, words } from '../support/words.js';
import { clientReplyText, logCellName } from './support/accessible-names.js';
import { expect, test } from './support/fixtures.js';

test('The leader stores a request, replicates it and commits it, and the followers learn of the commit later', async ({
  app,
}) => {
  await app.openEmptyRun();
  const { leader, followers } = await app.stepUntilLeader();
  await app.stepUntilQuiet();
  await expect(app.log).toContainText(words.page.log.empty);

  await app.sendCommand('SET x = 5');
  await expect(app.clients).toHaveText(
    textPattern(words.clients.inWords('A', leader, 'SET x = 5', words.clients.waits(ANY_VALUE, 1))),
  );
  await expect(app.commandField).toHaveAttribute('placeholder', 'SET x = 6');

  // At first, only the leader has the entry.
  await expect(app.headline).toHaveText(
    factPattern('stores-command', { node: leader, command: 'x=5', index: 1 }),
  );
  await expect(app.entry(leader, logCellName(1, 'SET x = 5', 1, 'stored'))).toBeVisible();
  for (const id of followers) await expect(app.entries(id)).toHaveCount(0);
  await expect(
    app.inFlight().filter({ hasText: words.messageDescriptions.append.entries(1) }),
  ).toHaveCount(2);
  await app.selectNode(leader);
  await expect(app.panel).toContainText(words.inspector.machineEmpty);

  // A follower stores it, which the leader does not know yet.
  const [first = ''] = await app.stepUntil('headline', factPattern('stores'));
  await expect(app.entry(first, logCellName(1, 'SET x = 5', 1, 'stored'))).toBeVisible();
  await expect(app.entry(leader, logCellName(1, 'SET x = 5', 1, 'stored'))).toBeVisible();
  await expect(app.clients).toHaveText(textPattern(words.clients.waits(ANY_VALUE, 1)));

  // Its reply makes a majority: the leader commits, applies the entry and answers the client.
  await app.stepUntil(
    'headline',
    factPattern('commits', { node: leader, to: 1, copies: 2, clusterSize: 3 }),
  );
  await expect(app.entry(leader, logCellName(1, 'SET x = 5', 1, 'committed'))).toBeVisible();
  await expect(app.entry(first, logCellName(1, 'SET x = 5', 1, 'stored'))).toBeVisible();
  await expect(app.headlineRegion).toContainText(clientReplyText(1, '5'));
  await expect(app.panel.getByRole('definition')).toHaveText('5');
  await expect(app.panel.getByRole('term')).toHaveText(/^x/);
  await expect(app.nodeField('commitIndex')).toHaveText('commitIndex1');

  // The followers learn of the commit with the next heartbeat.
  for (let learned = 0; learned < 2; learned++) {
    const [id = ''] = await app.stepUntil('headline', factPattern('learns-commit'));
    await expect(app.entry(id, logCellName(1, 'SET x = 5', 1, 'committed'))).toBeVisible();
    await app.selectNode(id);
    await expect(app.panel.getByRole('definition')).toHaveText('5');
  }
  await expect(app.log).toContainText(words.page.safety.hold);
});

test('A follower forwards a request to the leader, and the client still gets its reply', async ({
  app,
}) => {
  await app.openEmptyRun();
  const { leader, followers } = await app.stepUntilLeader();
  await app.stepUntilQuiet();
  const [follower = ''] = followers;

  await app.node(follower).click();
  await app.sendCommand('SET x 5');
  await expect(app.headline).toHaveText(
    factPattern('passes-on', { node: follower, command: 'x=5', leader }),
  );
  await expect(app.clients).toHaveText(
    textPattern(
      words.clients.inWords('A', follower, 'SET x = 5', words.clients.waits(ANY_VALUE, 1)),
    ),
  );
  for (const id of [leader, ...followers]) await expect(app.entries(id)).toHaveCount(0);
  await expect(
    app.inFlight().filter({ hasText: words.messageDescriptions.client.request }),
  ).toHaveCount(1);
  await expect(app.messages().filter({ hasText: 'x=5' })).toHaveAccessibleName(
    `${follower} → ${leader}: POST /request, client: x=5`,
  );

  await app.stepUntil(
    'headline',
    factPattern('stores-command', { node: leader, command: 'x=5', index: 1 }),
  );
  await app.stepUntil('clients', textPattern(`SET x = 5: ${words.clients.done}`));
});

test('GET and DEL go through the log, and return the committed value', async ({ app }) => {
  await app.openEmptyRun();
  const { leader } = await app.stepUntilLeader();
  await app.stepUntilQuiet();
  await app.selectNode(leader);

  const story = [
    ['set x=5', clientReplyText(1, '5')],
    ['GET x', clientReplyText(2, '5')],
    ['DEL x', clientReplyText(3, '5')],
    ['GET x', clientReplyText(4, null)],
  ] as const;
  for (const [command, answer] of story) {
    await app.sendCommand(command);
    await app.commandField.blur();
    await app.stepUntil('sentence', /: 200, /);
    await expect(app.headlineRegion).toContainText(answer);
  }
  await expect(app.entries(leader)).toHaveCount(4);
  await expect(app.panel.getByRole('definition')).toHaveCount(0);
});
