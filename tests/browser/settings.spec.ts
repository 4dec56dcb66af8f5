import { enCapabilities } from '../../src/i18n/en/capabilities.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { DEFAULT_RUN_ORIGIN } from '../../src/app/store/runs/default-run.js';
import { ANY_VALUE, textPattern } from '../support/text-pattern.js';
import { factPattern, words } from '../support/words.js';
import { clientReplyText, logCellName } from './support/accessible-names.js';
import { expectNoAxeViolations } from './support/axe.js';
import { chooseMemoryOnly } from './support/memory-only.js';
import { expect, test } from './support/fixtures.js';
import { enVotes } from '../../src/i18n/en/votes.js';

test('Memory only is labelled unsafe, and a new run keeps it and the node count but has another seed', async ({
  app,
  page,
}) => {
  await app.openPaused();
  const unsafe = page.getByRole('banner').getByText(words.page.preset.unsafe);
  expect(await app.seed()).toBe(DEFAULT_RUN_ORIGIN.seed);
  await app.changeSetting(words.settings.servers, '5');
  await expect(unsafe).toHaveCount(0);
  await chooseMemoryOnly(app);
  await expect(unsafe).toBeVisible();
  expect(await app.seed()).toBe(DEFAULT_RUN_ORIGIN.seed);
  await app.step();
  await (await app.openSetup()).getByRole('button', { name: words.settings.otherSeed }).click();
  await app.confirmSetup();
  expect(await app.seed()).not.toBe(DEFAULT_RUN_ORIGIN.seed);
  await expect(app.nodes()).toHaveCount(5);
  expect(await page.evaluate('raftarium.world().preset')).toBe('memory-only');
  expect(await app.time()).toBe(0);
  await app.selectNode('S1');
  await expect(app.panel).toContainText(words.inspector.table.noDisk);
});

test('Exit from Setup leaves the run unchanged, and Undo reverts a new cluster', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await app.stepUntilLeader();
  const world = () => page.evaluate('JSON.stringify(raftarium.world())');
  const before = await world();
  const sheet = await app.openSetup();
  await sheet.getByRole('button', { name: '5', exact: true }).click();
  await sheet.getByRole('switch', { name: 'Lease reads' }).click();
  await expect(sheet.getByRole('switch', { checked: true })).toHaveCount(4);
  await expect(app.headline).toHaveText(
    'Five servers, with lease reads. Any two of them may fail.',
  );
  await expectNoAxeViolations(page, 'Setup', '.sheet');
  await page.getByRole('button', { name: words.page.top.exit }).click();
  expect(await world()).toBe(before);

  await app.changeSetting(words.settings.servers, '4');
  await expect(app.nodes()).toHaveCount(4);
  expect(await page.evaluate('raftarium.world().capabilities')).toContain('lease-reads');
  await page.getByRole('button', { name: words.page.playback.undo }).click();
  await expect(app.nodes()).toHaveCount(3);
  expect(await world()).toBe(before);
});

test('The preset for etcd sets its timing, and the plot uses the links of the run', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await page.evaluate(`raftarium.dispatch({ do: 'set-latency', from: 'S1', to: 'S2', ms: 80 })`);
  const sheet = await app.openSetup();
  await expect(sheet).toContainText(words.settings.newLeader.links(1));
  const shortest = sheet.getByLabel(words.settings.lowest(words.settings.electionTimeout));
  const choose = (name: string) => sheet.getByRole('button', { name, exact: true }).click();
  await choose(enCapabilities.kinds.etcd);
  await expect(shortest).toHaveValue('1000');
  await expect(sheet.getByRole('button', { name: words.settings.reset })).toHaveCount(0);
  await shortest.fill('500');
  await expect(sheet).toContainText(enCapabilities.notes.etcdWithOtherTiming(9, 1000, 2000));
  await choose(words.settings.reset);
  await expect(shortest).toHaveValue('1000');
  await choose(enCapabilities.kinds['figure-2']);
  await expect(shortest).toHaveValue('150');
});

test('Setup plots the elections of its draft', async ({ app, page }) => {
  await app.openEmptyRun();
  const sheet = await app.openSetup();

  await test.step('Setup’s plot is disabled until it has been recomputed for the draft', async () => {
    const current = sheet.locator('.crash-trials:not([inert])');
    await expect(current.locator('.dot')).toHaveCount(100);
    // React draws a click's result in a microtask, which is before any worker can answer.
    const justAfter = await sheet
      .getByRole('button', { name: '5', exact: true })
      .evaluate(async (five: HTMLElement) => {
        five.click();
        await Promise.resolve();
        return document.querySelector('.new-leader:has(.crash-trials[inert]) > p')?.textContent;
      });
    expect(justAfter).toBe(words.settings.newLeader.pending);
    await expect(current.locator('.dot')).toHaveCount(100);
    await sheet.getByRole('button', { name: '2', exact: true }).click();
    await expect(sheet).toContainText(words.settings.newLeader.noMajority);
    await expect(sheet.locator('.dot')).toHaveCount(0);
  });

  await test.step('A dot in Setup plays its run, and Exit, Escape and Back return to the draft', async () => {
    const five = sheet.getByRole('button', { name: '5', exact: true });
    await five.click();
    const plot = sheet.locator('.crash-trials:not([inert])').getByRole('slider');
    const exit = page.getByRole('button', { name: words.page.top.exit });
    async function expectRunAndReturn(
      watch: () => Promise<unknown>,
      leave: () => Promise<unknown>,
    ) {
      const chosen = (await plot.getAttribute('aria-valuetext')) ?? '';
      await watch();
      await expect(page.locator('.mode-name')).toContainText(chosen.replace(/ \(.*/, ''));
      await expect(app.nodes()).toHaveCount(5);
      await leave();
      await expect(five).toHaveAttribute('aria-pressed', 'true');
      await expect(plot).toHaveAttribute('aria-valuetext', chosen);
      await expect(plot).toBeFocused();
    }

    const { x, y, width, height } = await boundingBoxOf(plot.locator('.dot').nth(49));
    await page.mouse.move(x + width / 2, y + height / 2);
    await expect(plot).toHaveAttribute('aria-valuenow', '50');
    await expectRunAndReturn(
      () => page.mouse.click(x + width / 2, y + height / 2),
      () => exit.click(),
    );
    await plot.press('End');
    await expect(plot).toHaveAttribute('aria-valuenow', '100');
    await expectRunAndReturn(
      () => plot.press('Enter'),
      () => page.keyboard.press('Escape'),
    );
    await plot.press('ArrowLeft');
    await expect(plot).toHaveAttribute('aria-valuenow', '99');
    await expectRunAndReturn(
      () => plot.press('Enter'),
      () => page.goBack(),
    );
    await expectNoAxeViolations(page, 'Setup with its plot', '.sheet');

    await exit.click();
    await expect(app.nodes()).toHaveCount(3);
    await app.openSetup();
    await expect(five).toHaveAttribute('aria-pressed', 'true');
  });
});

test('The smallest and the largest cluster elect a leader and commit', async ({ app }) => {
  await app.openEmptyRun(7);

  await test.step('A single node elects itself at once and commits alone', async () => {
    await app.changeSetting(words.settings.servers, '1');
    await expect(app.nodes()).toHaveCount(1);
    await app.stepUntil('headline', factPattern('wins', { term: 1, votes: 1, clusterSize: 1 }));
    await app.sendCommand('SET x = 5');
    await expect(app.clients).toContainText(clientReplyText('5'));
    await expect(app.entry('S1', logCellName(1, 'SET x = 5', 1, 'committed'))).toBeVisible();
    await expect(app.inFlight()).toHaveCount(0);
  });

  await test.step('A cluster of 9 elects a leader with 5 votes and commits with 5 copies', async () => {
    const [nodes, needed] = [9, 5];
    await app.changeSetting(words.settings.servers, `${nodes}`);
    await expect(app.nodes()).toHaveCount(nodes);
    await expect(app.log.getByRole('listitem', { name: /^S\d, / })).toHaveCount(nodes);

    const { leader, term } = await app.stepUntilLeader();
    await expect(app.headline).toContainText(
      factPattern('wins', { votes: needed, clusterSize: nodes }),
    );
    await app.openTab('votes');
    const ballots = app.votes.getByRole('row', { name: new RegExp(`^term ${term} `) });
    await expect(ballots).toContainText(enVotes.won(leader));
    await expect(
      ballots.getByRole('img', {
        name: textPattern(enVotes.cell(ANY_VALUE, leader, enVotes.states.counted)),
      }),
    ).toHaveCount(needed);

    // The first heartbeats have their replies by then.
    await app.advance(60);
    await expect(app.cluster).toContainText(words.page.stage.noMessages);
    await app.sendCommand('SET x = 5');
    await app.stepUntil('headline', factPattern('commits-entry', { to: 1 }));
    await expect(app.clients).toContainText(clientReplyText('5'));
  });
});

test('Changed latency and loss apply to the next messages of the same run', async ({ app }) => {
  await app.openEmptyRun();
  await app.advance(20);
  const sheet = await app.openSetup();
  const { latency, lowest, highest, loss, apply } = words.settings;
  await sheet.getByRole('spinbutton', { name: highest(latency) }).fill('90');
  await sheet.getByRole('spinbutton', { name: lowest(latency) }).fill('90');
  await sheet.getByRole('spinbutton', { name: loss }).fill('20');
  await sheet.getByRole('button', { name: apply }).click();
  expect(await app.time()).toBe(20);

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
