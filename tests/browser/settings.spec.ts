import { enLog } from '../../src/i18n/en/log.js';
import { ANY_VALUE, textPattern } from '../support/text-pattern.js';
import { factPattern, words } from '../support/words.js';
import { clientReplyText, logCellName, nodeName } from './support/accessible-names.js';
import { chooseMemoryOnly } from './support/memory-only.js';
import { expect, test } from './support/fixtures.js';

test('Memory only is labelled unsafe, and a new run keeps it and the node count but has another seed', async ({
  app,
  page,
}) => {
  await app.openPaused();
  const unsafe = app.headlineRegion.getByText(words.page.preset.unsafe);
  expect(await app.seed()).toBe(1);
  await app.changeSetting(words.page.settings.nodes, '5');
  await expect(unsafe).toHaveCount(0);
  await chooseMemoryOnly(app);
  await expect(unsafe).toBeVisible();
  expect(await app.seed()).toBe(1);
  await app.step();
  await (await app.openSetup()).getByRole('button', { name: words.page.top.newRun }).click();
  expect(await app.seed()).not.toBe(1);
  await expect(app.nodes()).toHaveCount(5);
  expect(await page.evaluate('raftarium.world().preset')).toBe('memory-only');
  expect(await app.time()).toBe(0);
  await page.keyboard.press('Escape');
  await expect(app.sheet()).toBeHidden();
});

test('A memory-only node loses its log when it is killed', async ({ app, page }) => {
  await app.openPaused();
  await chooseMemoryOnly(app);
  await app.startNewRun(1);
  await app.openTab('inspect');
  await expect(app.panel).toContainText(words.inspector.persistentMemory);

  const { followers } = await app.stepUntilLeader();
  await app.sendCommand('SET x = 5');
  await app.commandField.blur();
  await app.stepUntil('sentence', /200/);
  await app.stepUntilQuiet();
  const [follower = ''] = followers;
  await expect(app.entries(follower)).toHaveCount(1);
  await app.selectNode(follower);
  await page.keyboard.press('k');
  await expect(app.entries(follower)).toHaveCount(0);
  await expect(app.node(follower)).toHaveAccessibleName(nodeName(follower, 'down', 0));
  await page.keyboard.press('u');
  await expect(app.node(follower)).toHaveAccessibleName(nodeName(follower, 'follower', 0));
  await expect(app.logRow(follower)).toHaveAccessibleName(
    words.page.log.row(follower, words.page.roles.follower, 0, 0),
  );
});

test('Changing the number of nodes starts another cluster, and the old one stays in the run’s past', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await app.stepUntilLeader();
  const time = await app.time();
  await app.changeSetting(words.page.settings.nodes, '5');
  await expect(app.nodes()).toHaveCount(5);
  expect(await app.time()).toBe(time);
  await page.getByRole('button', { name: words.page.playback.back }).click();
  await expect(app.nodes()).toHaveCount(3);
  await expect(app.headline).toContainText(factPattern('wins', { term: 1 }));
  await page.getByRole('button', { name: words.page.playback.step }).click();
  await expect(app.nodes()).toHaveCount(5);
});

test('A single node elects itself at once and commits alone', async ({ app }) => {
  await app.openEmptyRun(7);
  await app.changeSetting(words.page.settings.nodes, '1');
  await expect(app.nodes()).toHaveCount(1);
  await expect(app.headline).toHaveText(factPattern('another-cluster', { nodes: 1 }));
  await app.stepUntil('headline', factPattern('wins', { node: 'S1', votes: 1, clusterSize: 1 }));
  await app.sendCommand('SET x = 5');
  await expect(app.headlineRegion).toContainText(clientReplyText(1, '5'));
  await expect(app.entry('S1', logCellName(1, 'SET x = 5', 1, 'committed'))).toBeVisible();
  await expect(app.inFlight()).toHaveCount(0);
});

test('A cluster of 9 elects a leader with 5 votes and commits with 5 copies', async ({ app }) => {
  await app.openEmptyRun(7);
  const [nodes, needed] = [9, 5];
  expect(await app.time()).toBe(0);
  await app.changeSetting(words.page.settings.nodes, `${nodes}`);
  await expect(app.nodes()).toHaveCount(nodes);
  await expect(app.headline).toHaveText(factPattern('another-cluster', { nodes }));
  await expect(app.log.getByRole('listitem', { name: /^S\d, / })).toHaveCount(nodes);

  const { leader, term } = await app.stepUntilLeader();
  await expect(app.headline).toContainText(
    factPattern('wins', { votes: needed, clusterSize: nodes }),
  );
  await app.openTab('votes');
  const ballots = app.votes.getByRole('row', { name: new RegExp(`^term ${term} `) });
  await expect(ballots).toContainText(enLog.votes.won(leader));
  await expect(
    ballots.getByRole('img', {
      name: textPattern(enLog.votes.cell(ANY_VALUE, leader, enLog.votes.states.counted)),
    }),
  ).toHaveCount(needed);

  // The first heartbeats have their replies by then.
  await app.advance(60);
  await expect(app.cluster).toContainText(words.page.stage.noMessages);
  await app.sendCommand('SET x = 5');
  await app.stepUntil(
    'headline',
    factPattern('commits', { to: 1, copies: needed, clusterSize: nodes }),
  );
  await expect(app.headlineRegion).toContainText(clientReplyText(1, '5'));
});

test('Changed latency and loss appear in the setting’s summary, and apply to the next messages', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  const fields = (await app.openSetup())
    .getByRole('group')
    .filter({ hasText: words.page.settings.network });
  const network = fields.locator('summary');
  await expect(network).toHaveText(
    `${words.page.settings.network} 10–25 ms${words.page.settings.noLoss}`,
  );
  await network.click();
  await fields.getByRole('spinbutton', { name: 'to', exact: true }).fill('90');
  await fields.getByRole('spinbutton', { name: words.settings.latencyMin }).fill('90');
  await fields.getByRole('spinbutton', { name: words.settings.loss }).fill('20');
  await page.keyboard.press('Enter');
  await expect(network).toHaveText(
    `${words.page.settings.network} 90 ms${words.page.settings.someLoss(20)}`,
  );

  await app.stepUntil('headline', factPattern('starts-election'));
  await expect(app.inFlight()).toHaveCount(2);
  const { inWords, inWordsLost } = words.messageDescriptions;
  for (const sentence of await app.inFlight().allInnerTexts()) {
    expect(sentence).toMatch(
      new RegExp(
        `${textPattern(inWords(ANY_VALUE, ANY_VALUE, ANY_VALUE, ANY_VALUE, 90)).source}|${textPattern(inWordsLost(ANY_VALUE, ANY_VALUE, ANY_VALUE)).source}`,
      ),
    );
  }
});
