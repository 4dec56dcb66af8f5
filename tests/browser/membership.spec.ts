import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import type { RaftariumPage } from './support/raftarium-page.js';
import { expect, test } from './support/fixtures.js';

const { actions, bet, plan, tally } = words.members;

const dispatch = ({ page }: RaftariumPage, command: SimulationCommand) =>
  page.evaluate(`void raftarium.dispatch(${JSON.stringify(command)})`);

/** By keyboard, because the page ignores a click right after its button has changed. */
const press = ({ page }: RaftariumPage, name: string) =>
  page.getByRole('button', { name, exact: true }).first().press('Enter');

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
  await press(app, actions.change);
  await expect(app.headline).toHaveText(plan.headline([], []));
  await app.node('S2').press('Enter');
  await expect(app.panel).toContainText(plan.silent('S1', ['S3']));
  for (const key of '234') await page.keyboard.press(key);
  await expect(app.headline).toHaveText(plan.headline(['S3'], ['S4']));
  await expect(app.panel).toContainText(plan.vital(['S2']));
  await expectNoAxeViolations(page, 'a planned change', '.stage, .panel');
  for (const name of [plan.first, plan.next]) {
    await press(app, name);
    await app.advance(80);
  }
  await expect(app.panel).toContainText(plan.done);
  await press(app, actions.shutDown('S3'));
  await expect(app.node('S3')).toHaveAccessibleName(
    new RegExp(`${words.page.roles.down}.*${words.members.parts.removed}`),
  );
  await page.keyboard.press('i');
  await expect(page.getByRole('tab')).toHaveCount(0);
});

test('A cluster without a spare node can add one to replace a dead server, and offers a quiz on the change', async ({
  app,
}) => {
  await app.openEmptyRun();
  const capabilities = ['learners', 'joint-consensus'] as const;
  await dispatch(app, { do: 'cluster', nodes: 3, preset: 'figure-2', capabilities });
  await dispatch(app, { do: 'time-out', node: 'S1' });
  await app.advance(120);
  await dispatch(app, { do: 'kill', node: 'S3' });
  await press(app, actions.change);
  await app.node('S3').press('Enter');
  await press(app, plan.spare);
  await expect(app.headline).toHaveText(plan.headline(['S3'], ['S4']));
  await expect(app.panel).toContainText(plan.vital(['S2']));
  await press(app, plan.bet);
  await expect(app.headline).toHaveText(bet.ask(3));
});

test('The quorum quiz fills the tallies, and a clicker leads to its answer and back to the run', async ({
  app,
  page,
}) => {
  await app.open('/?play=no#scenario=two-majorities');
  await app.seek(105);
  await expect(app.cluster).toContainText(tally.copies(2));
  await press(app, actions.bet);
  await expect(app.headline).toHaveText(bet.ask(2));
  for (const id of ['S2', 'S3']) await app.node(id).press('Enter');
  const old = ['S1', 'S2', 'S3'];
  await expect(app.cluster.getByRole('img', { name: tally.inWords(old, old, 2) })).toBeVisible();
  await expect(app.cluster).not.toContainText(tally.enough);
  await page.keyboard.press('PageDown');
  await expect(app.panel).toContainText(bet.wrong.new + bet.lacks(1, ['S4', 'S5']));
  await page.keyboard.press('PageDown');
  await app.seek(105);
  await expect(app.panel).toContainText(bet.outcomes.stuck('S1', 2));
});

test('A challenge that violates several properties explains the one in the headline', async ({
  app,
  page,
}) => {
  await app.openPaused();
  const { properties, violatedAt } = words.page.safety;
  const { challenges, challengeDescriptions } = words.scenarios;
  const { title, goal } = challengeDescriptions['change-the-members'];
  const list = await app.openScenarioList();
  await list.getByRole('button', { name: challenges.title }).click();
  await page.getByRole('button', { name: title }).click();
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
  await expect(app.page.locator('.sentence')).toContainText(violated);
  await press(app, words.page.headline.ask);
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
  await press(app, capabilityLabels.retry('C1', 1));
  await app.advance(120);
  await app.commandField.fill('GET x');
  await page.getByRole('combobox', { name: capabilityLabels.read }).selectOption('local');
  await app.commandField.press('Enter');
  await expect(app.clients.last()).toContainText(
    `GET x: ${clients.doneWith(clients.value('x', '1'))}`,
  );
  await app.node('S1').press('Enter');
  await press(app, capabilityLabels.snapshot('S1'));
  await expect(app.nodeField('lastIncludedIndex')).toHaveText('lastIncludedIndex3');
  await press(app, capabilityLabels.handOver('S2'));
  await app.advance(100);
  await expect(app.node('S2')).toHaveAccessibleName(new RegExp(words.page.roles.leader));
});
