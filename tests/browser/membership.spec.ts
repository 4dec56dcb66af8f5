import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { enStateMachine } from '../../src/i18n/en/state-machine.js';
import { words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import type { RaftariumPage } from './support/raftarium-page.js';
import { expect, test } from './support/fixtures.js';
import { showCauses } from './support/show-causes.js';

const { bet, draft } = words.members;

const dispatch = ({ page }: RaftariumPage, command: SimulationCommand) =>
  page.evaluate(`void raftarium.dispatch(${JSON.stringify(command)})`);

/** By keyboard, because the page ignores a click right after its button has changed. */
const press = ({ page }: RaftariumPage, name: string) =>
  page.getByRole('button', { name, exact: true }).first().press('Enter');

const setCounts = ({ cluster }: RaftariumPage) =>
  cluster.getByRole('listitem').filter({ hasText: /^(Old|New) set/ });

test('A dead server is replaced by two single-server changes, and can then be shut down', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  const [members, capabilities] = [['S1', 'S2', 'S3'], ['single-server']] as const;
  await dispatch(app, { do: 'cluster', nodes: 4, preset: 'figure-2', members, capabilities });
  await dispatch(app, { do: 'time-out', node: 'S1' });
  await app.advance(120);
  await dispatch(app, { do: 'freeze', node: 'S3' });
  await app.actOnServer('S2', 'remove');
  await expect(app.headlineRegion).toContainText(draft.stuck('S1', ['S3']));
  for (const key of '234') await page.keyboard.press(key);
  await expect(app.headline).toHaveText('S4 will join; S3 will leave.');
  await expect(app.headlineRegion).toContainText(draft.vital(['S2']));
  await expectNoAxeViolations(page, 'a drafted change', '.stage, .panel');
  await press(app, draft.start);
  await expect(app.headline).not.toContainText('will');
  await app.advance(80);
  await expect(app.headline).toHaveText('S4 will join.');
  await press(app, draft.start);
  await expect(app.exitButton).toBeHidden();
  await app.advance(80);
  await app.actOnServer('S3', 'crash');
  await expect(app.node('S3')).toHaveAccessibleName(
    new RegExp(`${words.page.roles.down}.*${words.members.parts.removed}`),
  );
});

test('More leads to Setup for the number of servers, and offers no change that the cluster cannot make', async ({
  app,
}) => {
  await app.openEmptyRun();
  const { clusterSize, changeMembers } = words.page.actions.names;
  const menu = await app.openMore();
  await expect(menu.getByRole('button', { name: clusterSize })).toBeVisible();
  await expect(menu.getByRole('button', { name: changeMembers })).toHaveCount(0);
  await menu.getByRole('button', { name: clusterSize }).click();
  await expect(app.sheet()).toHaveAccessibleName(words.page.sheets.setup);
});

test('Change the members adds a server to the running cluster, and Exit cancels without changes', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 625 });
  await app.openEmptyRun();
  await app.addMembershipChanges();
  const before = await page.evaluate('JSON.stringify(raftarium.world())');
  async function draftNewServer(): Promise<void> {
    const name = words.page.actions.names.changeMembers;
    await (await app.openMore()).getByRole('button', { name }).click();
    await press(app, draft.addAnother);
  }
  await draftNewServer();
  await expect(app.nodes()).toHaveCount(4);
  const asVoter = app.panel.getByRole('button', { name: 'S4', exact: true });
  const asLearner = app.panel.getByRole('checkbox', { name: draft.asLearner('S4') });
  await asLearner.check();
  await expect(asVoter).toHaveAttribute('aria-pressed', 'false');
  await asLearner.uncheck();
  await expect(asVoter).toHaveAttribute('aria-pressed', 'true');
  await app.exitButton.click();
  await expect(app.nodes()).toHaveCount(3);
  expect(await page.evaluate('JSON.stringify(raftarium.world())')).toBe(before);

  await draftNewServer();
  await press(app, draft.start);
  await expect(setCounts(app)).toContainText([/S1 S2 S3 · \d of 3/, /S1 S2 S3 S4 · \d of 4/]);
  await app.advance(600);
  await expect(setCounts(app)).toHaveCount(0);
  await expect(app.node('S4')).toHaveAccessibleName(/Follower.*S1, S2, S3 and S4/);
});

test('A joint change keeps the ring layout, with a band and a count for each voter set', async ({
  app,
  page,
}) => {
  await app.open('/?play=no#scenario=two-majorities');
  await expect(app.nodes()).toHaveCount(5);
  const places = () =>
    app
      .nodes()
      .evaluateAll((nodes) =>
        nodes.map((node) => node.firstElementChild?.getAttribute('transform')),
      );
  await app.seek(60);
  const before = await places();
  await app.seek(150);
  await expect(setCounts(app)).toHaveText([
    'Old set: S1 S2 S3 · 1 of 3 confirmed needs 2',
    'New set: S1 S4 S5 · 3 of 3 confirmed enough',
  ]);
  // The two sides of the partition have outlines too, and each has a part of the old set.
  await expect(page.locator('.server-band:not(:has(.band-edge))')).toHaveCount(3);
  await expect(page.locator('.group-note')).toHaveCount(2);
  expect(await places()).toEqual(before);
});

test('Predict asks which servers are enough, and a clicker leads to the answer and back to the run', async ({
  app,
  page,
}) => {
  await app.open('/?play=no#scenario=two-majorities');
  await app.seek(105);
  await page.keyboard.press('g');
  await expect(app.headline).toHaveText(bet.ask(2));
  await expect(app.panel.getByRole('button', { name: bet.check })).toBeVisible();
  for (const id of ['S2', 'S3']) await app.node(id).press('Enter');
  await expect(setCounts(app)).toHaveText([
    'Old set: S1 S2 S3 · 3 of 3 copies',
    'New set: S1 S4 S5 · 1 of 3 copies',
  ]);
  await page.keyboard.press('PageDown');
  await expect(app.panel).toContainText(bet.wrong.new + bet.lacks(1, ['S4', 'S5']));
  await page.keyboard.press('PageDown');
  await app.seek(105);
  await expect(app.panel).toContainText(bet.outcomes.stuck('S1', 2));
});

test('A challenge that violates several properties explains the one in the headline', async ({
  app,
}) => {
  const { properties, violatedAt } = words.page.safety;
  const { challengeDescriptions } = words.scenarios;
  const { goal } = challengeDescriptions['change-the-members'];
  await app.open('/scenario/change-the-members/');
  await expect(app.panel).toContainText(goal);
  await dispatch(app, { do: 'partition', groups: [['S2', 'S3']] });
  await dispatch(app, { do: 'reconfigure', voters: ['S1', 'S4', 'S5'] });
  await app.advance(60);
  await dispatch(app, { do: 'kill', node: 'S1' });
  for (const node of ['S3', 'S5']) {
    await dispatch(app, { do: 'time-out', node });
    await app.advance(35);
  }
  const violated = violatedAt(properties['election-safety']);
  await expect(app.page.locator('.headline-bar')).toContainText(violated);
  await showCauses(app.page);
  await expect(app.page.locator('.violated')).toContainText(violated);
  await expect(app.page.locator('.evidence .wrong')).toHaveText([/S1/]);
});

test('Buttons retry a request, choose a local read, take a snapshot, and transfer leadership', async ({
  app,
  page,
}) => {
  const { capabilityLabels, clients } = words;
  await app.openEmptyRun();
  const capabilities = ['sessions', 'read-index', 'snapshots', 'transfer'] as const;
  await dispatch(app, { do: 'cluster', nodes: 3, preset: 'figure-2', capabilities });
  await dispatch(app, { do: 'time-out', node: 'S1' });
  await app.advance(120);
  await app.commandField.press('Enter');
  await app.node('S1').press('Enter');
  await press(app, capabilityLabels.retry('C1', 1));
  await app.advance(120);
  await app.commandField.fill('GET x');
  await page.getByRole('combobox', { name: capabilityLabels.read }).selectOption('local');
  await app.commandField.press('Enter');
  await expect(app.clients.last()).toContainText(
    `GET x: ${clients.doneWith(clients.value('x', '1'))}`,
  );
  await page.getByRole('tab', { name: enStateMachine.name }).click();
  await press(app, enStateMachine.take);
  await press(app, enStateMachine.takeUpTo(3));
  await app.selectNode('S1');
  await expect(app.variable('snapshot', 'S1')).toHaveText(/3$/);
  await app.node('S2').press('Enter');
  await app.selectionAction('makeLeader').click();
  await app.advance(100);
  await expect(app.node('S2')).toHaveAccessibleName(new RegExp(words.page.roles.leader));
});
