import type { Page } from '@playwright/test';
import { words } from '../support/words.js';
import { logCellName } from './support/accessible-names.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';

/** The description of the run. */
const card = (page: Page, title: string) => page.getByRole('region', { name: title, exact: true });

test.describe('In a large window', () => {
  test.use({ viewport: { width: 1440, height: 900 } });

  test('A scenario from the list opens at its start, and its expectations are ticked off', async ({
    app,
    page,
  }) => {
    await app.openPaused();
    await app.openScenario(words.scenarios.descriptions.replication.title);
    await expect(page.getByRole('banner')).toContainText(
      words.scenarios.descriptions.replication.title,
    );
    const scenarioCard = card(page, words.scenarios.descriptions.replication.title);
    expect(await app.time()).toBe(285);
    await expect(
      scenarioCard.getByRole('listitem').filter({ hasText: words.scenarios.card.is.open }),
    ).toHaveCount(5);
    await app.advance(55);
    await expect(app.entry('S1', logCellName(1, 'SET x = 5', 1, 'stored'))).toBeVisible();
    await expect(
      scenarioCard.getByRole('listitem').filter({ hasText: words.scenarios.card.is.met }),
    ).toHaveCount(4);
    await app.advance(100);
    await expect(
      scenarioCard.getByRole('listitem').filter({ hasText: words.scenarios.card.is.met }),
    ).toHaveCount(5);

    // On another branch, the card says that the scenario no longer applies.
    await page.keyboard.press('Home');
    await app.advance(10);
    await page.evaluate(`raftarium.dispatch({ do: 'kill', node: 'S3' })`);
    await app.advance(350);
    await expect(
      scenarioCard.getByRole('listitem').filter({ hasText: words.scenarios.card.is.missed }),
    ).not.toHaveCount(0);
    await expect(scenarioCard).toContainText(words.scenarios.card.ended('10'));

    await scenarioCard.getByRole('button', { name: words.scenarios.card.again }).click();
    await expect(scenarioCard).not.toContainText(words.scenarios.card.ended('10'));
    await expect(
      scenarioCard.getByRole('listitem').filter({ hasText: words.scenarios.card.is.open }),
    ).toHaveCount(5);
  });

  test('A scenario opens from a file, and each error in a bad file is reported with its location', async ({
    app,
    page,
  }) => {
    await app.openPaused();
    const mine = {
      raftarium: 1,
      seed: 1,
      title: 'Mine',
      watch: 'Look at S3.',
      from: 200,
      expect: [{ by: 250, leader: 'S3', term: 1 }],
    };
    const openFile = async (scenario: unknown) => {
      await page.getByRole('button', { name: words.page.share.title }).click();
      await page.locator('input[type="file"]').setInputFiles({
        name: 'mine.json',
        mimeType: 'application/json',
        buffer: Buffer.from(JSON.stringify(scenario)),
      });
    };
    await openFile(mine);
    const scenarioCard = card(page, 'Mine');
    await expect(scenarioCard).toContainText('Look at S3.');
    expect(await app.time()).toBe(200);

    await openFile({
      ...mine,
      title: 'Wrong',
      expect: [
        { by: 250, leader: 'S12' },
        { at: -3, splitVotes: 1 },
      ],
    });
    const problem = page.getByRole('alert');
    await expect(problem).toContainText('expect[0]');
    await expect(problem).toContainText('expect[1]');
    // Existing text stays.
    await expect(scenarioCard).toContainText('Look at S3.');
    expect(await app.time()).toBe(200);
  });

  test('A solved challenge shows its number of steps, and the best result is remembered', async ({
    app,
    page,
  }) => {
    await app.openPaused();
    const list = await app.openScenarioList();
    await list.getByRole('button', { name: words.scenarios.challenges.title }).click();
    const challenges = page.getByRole('dialog', { name: words.scenarios.challenges.title });
    const { title, hint } = words.scenarios.challengeDescriptions['two-leaders'];
    const { best, done, fewest, known, soFar, steps } = words.scenarios.card;
    const startButton = challenges.getByRole('button', {
      name: words.scenarios.challenges.take(title),
    });
    await startButton.click();
    await expect(challenges).toHaveCount(0);
    const scenarioCard = card(page, title);
    await expect(scenarioCard).toContainText(soFar(steps(0)));
    await scenarioCard.getByText(words.scenarios.card.hint).click();
    await expect(scenarioCard).toContainText(hint);

    // A useless step counts too.
    await app.sendCommand('SET x = 5');
    await expect(scenarioCard).toContainText(soFar(steps(1)));
    await app.selectNode('S3');
    await app.actions.getByRole('button', { name: words.page.actions.names.cutOff }).click();
    await app.openTab('story');
    await expect(scenarioCard).toContainText(soFar(steps(2)));
    await app.advance(600);
    await expect(scenarioCard.locator('.done')).toHaveText(`${done(steps(2))} ${known(steps(1))}`);

    await scenarioCard.getByRole('button', { name: words.scenarios.card.again }).click();
    await expect(scenarioCard).toContainText(`${soFar(steps(0))} ${best(steps(2))}`);
    await page.evaluate(`raftarium.dispatch({ do: 'partition', groups: [['S3']] })`);
    await app.advance(600);
    await expect(scenarioCard.locator('.done')).toHaveText(`${done(steps(1))} ${fewest}`);
    // At an earlier moment, it is not solved yet.
    await page.keyboard.press('Home');
    await expect(scenarioCard).toContainText(best(steps(1)));

    await scenarioCard.getByRole('button', { name: words.scenarios.card.others }).click();
    await expect(startButton).toContainText(best(steps(1)).slice(0, -1));
  });

  test('The moves that elect two leaders can be replayed with joint consensus, which names the missing majority', async ({
    app,
    page,
  }) => {
    const { joint } = words.scenarios;
    await app.open('/scenario/change-the-members/');
    await expect(
      page.getByText(words.scenarios.challengeDescriptions['change-the-members'].goal),
    ).toBeVisible();
    await page.evaluate(`
    raftarium.dispatch({ do: 'partition', groups: [['S2', 'S3']] });
    raftarium.dispatch({ do: 'reconfigure', voters: ['S1', 'S4', 'S5'], learners: [] });
    raftarium.seek(80);
    raftarium.dispatch({ do: 'kill', node: 'S1' });
  `);
    await app.advance(400);
    await app.openTab('story');
    await page.getByRole('button', { name: joint.replay }).click();
    await expect(page.getByText(joint.missing.old)).toBeInViewport();
    await expect(page.getByText(joint.missing.new)).toHaveCount(0);
    await page.getByRole('button', { name: joint.back }).click();
    await expect(page.getByRole('button', { name: joint.replay })).toBeVisible();
  });

  test('The scenarios without and with a capability link to each other', async ({ app, page }) => {
    await app.openPaused();
    const { descriptions, card: said } = words.scenarios;
    const [withoutCapability, withCapability] = [
      descriptions['without-learners'],
      descriptions['with-learners'],
    ];
    await app.openScenario(withoutCapability.title);
    await page.evaluate('raftarium.pause()');
    await page.getByRole('button', { name: said.compare(withCapability.title) }).click();
    await expect(card(page, withCapability.title)).toContainText(withCapability.products!);
    await page.getByRole('button', { name: said.compare(withoutCapability.title) }).click();
    await expect(card(page, withoutCapability.title)).toContainText(withoutCapability.watch);
  });

  test.describe('In Chinese', () => {
    test.use({ locale: 'zh-CN', contextOptions: { reducedMotion: 'reduce' } });

    test('the scenario list, the challenges and their cards pass axe', async ({ app, page }) => {
      await app.open();
      const list = page.locator('.scenario-list');
      const picker = page.locator('.to-scenarios');
      await picker.click();
      const scenarios = list.getByRole('listitem').getByRole('button');
      await scenarios.first().waitFor();
      await expectNoAxeViolations(page, 'list', '.sheet');
      await scenarios.first().click();
      await page.locator('.subject').waitFor();
      await expectNoAxeViolations(page, 'card', '.subject');
      await picker.click();
      await list.getByRole('button').first().click();
      const challenges = page.getByRole('dialog');
      await challenges.getByRole('button').nth(1).waitFor();
      await expectNoAxeViolations(page, 'challenges', 'dialog');
      await challenges.getByRole('button').nth(1).click();
      await page.locator('.subject .subject-actions').last().waitFor();
      await expectNoAxeViolations(page, 'challenge', '.subject');
    });
  });
});

test('A user who leaves their run for a scenario can return to it as they left it', async ({
  app,
  page,
}) => {
  await app.openPaused();
  const back = page.getByRole('button', { name: words.share.back });
  await expect(back).toHaveCount(0);
  await page.evaluate(`raftarium.dispatch({ do: 'kill', node: 'S2' })`);
  const seed = await page.evaluate('raftarium.world().seed');
  await app.advance(200);
  const list = await app.openScenarioList();
  await list
    .getByRole('button', {
      name: new RegExp(`^${words.scenarios.descriptions['slow-network'].title}`),
    })
    .click();
  await app.openSetup();
  await expect(back).toBeVisible();
  await back.click();
  expect(await app.time()).toBe(200);
  expect(await page.evaluate('raftarium.world().seed')).toBe(seed);
  await expect(page.locator('.node.down')).toHaveCount(1);
  await expect(back).toHaveCount(0);
});

test('A scenario’s expectations show their times in ms, and are fully visible', async ({
  app,
  page,
}) => {
  await app.openPaused();
  const list = await app.openScenarioList();
  // The longest description.
  await list
    .getByRole('button', { name: new RegExp(`^${words.scenarios.descriptions['figure-7'].title}`) })
    .click();
  const expected = card(page, words.scenarios.descriptions['figure-7'].title).getByRole('list', {
    name: `${words.scenarios.card.expected} ${words.scenarios.card.since}`,
  });
  const lines = expected.getByRole('listitem');
  await expect(lines).toHaveCount(8);
  await expect(lines.first()).toHaveText(
    new RegExp(`^${words.scenarios.card.when.by('85')} .*${words.scenarios.card.is.open}$`),
  );
  await expect(lines.nth(1)).toHaveText(new RegExp(`^${words.scenarios.card.when.at('410')} S2`));
  await expect(lines.first()).toBeInViewport({ ratio: 1 });
  await expect(lines.last()).toBeInViewport({ ratio: 1 });
});

test('A challenge shows its goal, even where that hides the log', async ({ app, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await app.open('/scenario/two-leaders/');
  const goal = page.getByText(words.scenarios.challengeDescriptions['two-leaders'].goal);
  await expect(goal).toBeInViewport({ ratio: 1 });
  const own = { raftarium: 2, title: 'Own', challenge: { goal: 'Get two leaders.' } };
  const expected = [{ next: true, role: 'leader', on: 2 }];
  await page.locator('.to-menu:visible').click();
  await page.locator('.to-share:visible, .sheet button:has(.lucide-share-2)').first().click();
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    page.getByRole('button', { name: words.share.open }).click(),
  ]);
  await chooser.setFiles({
    name: 'own.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify({ ...own, seed: 1, expect: expected })),
  });
  await expect(page.getByText(own.challenge.goal)).toBeInViewport({ ratio: 1 });
});
