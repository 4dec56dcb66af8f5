import type { Page } from '@playwright/test';
import { parseClassFile } from '../../src/formats/class-file.js';
import { encodeClassLink } from '../../src/formats/class-link.js';
import { enCapabilities } from '../../src/i18n/en/capabilities.js';
import { enClusterSetup } from '../../src/i18n/en/cluster-setup.js';
import { enPictureExport } from '../../src/i18n/en/picture-export.js';
import { enSetupComparison } from '../../src/i18n/en/setup-comparison.js';
import { words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';
import type { RaftariumPage } from './support/raftarium-page.js';

const VERDICT = 'With pre-vote, the time without a working leader is usually shorter';

/** Starts a cluster, cuts one link of its leader, and plays on for a time in ms. */
async function cutOneLink(app: RaftariumPage, nodes = 5, ms = 1500): Promise<void> {
  await app.openEmptyRun();
  await app.page.evaluate(`(async () => {
    raftarium.dispatch({ do: 'cluster', nodes: ${nodes}, preset: 'figure-2' });
    await raftarium.advance(700);
    const { servers } = raftarium.world();
    const [from, to] = [true, false].map((leads) => servers.find(({ node }) => (node.leadership !== null) === leads).id);
    raftarium.dispatch({ do: 'cut', from, to, both: true });
    await raftarium.advance(${ms});
    raftarium.pause();
  })()`);
}

const compareButton = (page: Page) =>
  page.getByRole('button', { name: enCapabilities.compareWithMyRun });

async function switchOnPreVote(app: RaftariumPage): Promise<void> {
  const sheet = await app.openSetup();
  await sheet.getByRole('switch', { name: enCapabilities.names['pre-vote'] }).click();
}

async function compareWithPreVote(app: RaftariumPage): Promise<void> {
  await switchOnPreVote(app);
  await expect(app.sheet().locator('.primary')).toHaveText(enCapabilities.compareWithMyRun);
  await compareButton(app.page).click();
  await expect(app.headline).toHaveText(VERDICT);
}

const stateOf = (page: Page) =>
  page.evaluate('[raftarium.world().events, raftarium.world().capabilities]');

test('Exit leaves the user’s run unchanged, and Undo returns after continuing in the other', async ({
  app,
  page,
}) => {
  await cutOneLink(app);
  const before = await stateOf(page);
  await compareWithPreVote(app);
  await expectNoAxeViolations(page, 'a comparison of the user’s run', '.comparison');
  await app.exitButton.click();
  expect(await stateOf(page)).toEqual(before);

  await compareWithPreVote(app);
  await page.keyboard.press('End');
  await page.getByRole('button', { name: enSetupComparison.continueIn('With pre-vote') }).click();
  expect(await page.evaluate('raftarium.world()')).toMatchObject({
    capabilities: ['pre-vote'],
    cuts: [expect.any(String), expect.any(String)],
  });
  await page.keyboard.press('Control+z');
  expect(await stateOf(page)).toEqual(before);
});

test('The headline’s cure compares the user’s own run', async ({ app, page }) => {
  await cutOneLink(app);
  await page.evaluate('raftarium.play()');
  await page.getByRole('button', { name: words.page.headline.cures['pre-vote'] }).click();
  await expect(app.headline).toHaveText(VERDICT);
  await expect(page.locator('.half').last().locator('.lane-name')).toHaveCount(5);
});

test('Setup offers a comparison only after an action, and says why one is not possible', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await switchOnPreVote(app);
  await expect(compareButton(page)).toHaveCount(0);
  await page.evaluate(`raftarium.dispatch({ do: 'time-out', node: 'S1' });
    raftarium.dispatch({ do: 'drop', exchange: raftarium.world().exchanges[0].id })`);
  await app.exitButton.click();
  const sheet = await app.openSetup();
  await expect(compareButton(page)).toBeDisabled();
  await expect(sheet).toContainText(enCapabilities.obstacles['chosen-messages']);
  await sheet
    .getByRole('group', { name: enClusterSetup.servers })
    .getByRole('button', { name: '5' })
    .click();
  await expect(compareButton(page)).toHaveAccessibleDescription(
    enCapabilities.obstacles['other-servers'],
  );
});

test('The comparison survives a reload, and is shared, printed and presented', async ({
  app,
  page,
}) => {
  await page.addInitScript('window.print = () => {}');
  await cutOneLink(app);
  await compareWithPreVote(app);
  const titles = await page.locator('.half h2').allTextContents();
  await page.reload();
  await expect(page.locator('.half h2')).toHaveText(titles);

  const link = await (await app.openShare()).getByRole('textbox').inputValue();
  const menu = await app.openShare('pdf');
  await menu.getByRole('button', { name: enPictureExport.handOut.print }).click();
  await expect(page.locator('.hand-out > section')).toHaveCount(1);
  await expect(page.locator('.hand-out')).toContainText('led throughout');
  await expect(page.locator('.hand-out')).toContainText('In 50 trials');

  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.locator('.half h2')).toHaveText(titles);
  await (await app.openShare()).locator('.share-to-class button').click();
  await page.getByRole('button', { name: 'Present from the start' }).click();
  await expect(page.locator('.half h2')).toHaveText(titles);
  await page.keyboard.press('PageDown');
  await expect(app.headline).toContainText(enSetupComparison.yourRun);
});

test('A dot or a seed in Setup chooses the pair in the rows, which a reload keeps', async ({
  app,
  page,
}) => {
  await cutOneLink(app);
  await compareWithPreVote(app);
  const firstTitle = page.locator('.half h2').first();
  const plot = page.getByRole('slider', { name: enSetupComparison.plot.label });
  await expect(plot.locator('.dot')).toHaveCount(100);
  const pointedSeed = async () =>
    /seed (\d+)/.exec((await plot.getAttribute('aria-valuetext'))!)![1];

  await test.step('by pointer, which leaves the arrow keys to the runs', async () => {
    await plot.locator('.dot').nth(49).click({ force: true });
    await expect(firstTitle).toContainText(`seed ${await pointedSeed()}:`);
    await expect(plot).not.toBeFocused();
    await expect(app.headline).toHaveText(VERDICT);
  });
  await test.step('by keyboard', async () => {
    const clicked = await pointedSeed();
    await plot.press('Home');
    if ((await pointedSeed()) === clicked) await plot.press('ArrowRight');
    await plot.press('Enter');
    await expect(firstTitle).toContainText(`seed ${await pointedSeed()}:`);
    await expect(plot).toBeFocused();
  });
  await test.step('in Setup', async () => {
    const seed = await pointedSeed();
    const field = (await app.openSetup()).getByRole('spinbutton', { name: enClusterSetup.seed });
    await expect(field).toHaveValue(seed!);
    await field.fill('7');
    await compareButton(page).click();
    await expect(firstTitle).toContainText('seed 7:');
  });
  await page.reload();
  await expect(firstTitle).toContainText('seed 7:');
  await page.getByRole('button', { name: enSetupComparison.backToOwnPair }).click();
  await expect(firstTitle).toContainText(enSetupComparison.yourRun);
});

test('A scenario is compared from Setup, also after a reload and through its link', async ({
  app,
  page,
}) => {
  await page.goto('./?play=no#scenario=partial-mesh');
  await switchOnPreVote(app);
  await page.getByRole('button', { name: enClusterSetup.compareWithScenario }).click();
  await expect(app.headline).toHaveText(VERDICT);
  const shown = page.locator('.comparison :is(.headline, h2)');
  const texts = await shown.allTextContents();
  await page.reload();
  await expect(shown).toHaveText(texts);
  const link = await (await app.openShare()).getByRole('textbox').inputValue();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(shown).toHaveText(texts);
  await app.exitButton.click();
  await expect(app.cluster).toBeVisible();
});

test('Two items of a class with the same change each show their own run', async ({ app, page }) => {
  const items = [3, 5].map((nodes) => ({
    title: `${nodes} servers`,
    run: { seed: 1, cluster: { nodes }, compare: { preset: 'memory-only' } },
  }));
  const read = parseClassFile(JSON.stringify({ raftarium: 18, items }));
  const link = read.ok ? await encodeClassLink(read.value) : null;
  await page.goto(`./?play=no#class=${link}`);
  await expect(page.locator('.half .lane-name')).toHaveCount(6);
  await page.getByRole('button', { name: words.page.top.nextInClass, exact: true }).click();
  await expect(page.locator('.half .lane-name')).toHaveCount(10);
  await expect(app.headline).toContainText('Minimal Raft');
});

test('A typed timeout stays random, and Setup reopens with the compared change', async ({
  app,
  page,
}) => {
  await cutOneLink(app);
  const { lowest, highest, electionTimeout } = enClusterSetup;
  const sheet = await app.openSetup();
  await sheet.getByRole('spinbutton', { name: lowest(electionTimeout) }).selectText();
  await page.keyboard.type('1000');
  const longest = sheet.getByRole('spinbutton', { name: highest(electionTimeout) });
  await expect(longest).toHaveValue('2000');
  await expect(sheet).not.toContainText(enClusterSetup.heartbeatTooSlow);
  await page.keyboard.press('Backspace');
  await expect(longest).toHaveValue('300');
  await page.keyboard.type('0');
  await compareButton(page).click();
  await expect(app.headline).toContainText('With timeouts of 1,000–2,000 ms');
  await app.openSetup();
  await expect(longest).toHaveValue('2000');
  await app.confirmSetup();
  await expect(app.cluster).toBeVisible();
});

test('A long run shows its progress, and can be cancelled', async ({ app, page }) => {
  await cutOneLink(app, 9, 0);
  const sheet = await app.openSetup();
  // With these settings, the second run has millions of events.
  for (const [name, value] of [
    [enClusterSetup.highest(enClusterSetup.electionTimeout), '60000'],
    [enClusterSetup.heartbeat, '10'],
  ] as const)
    await sheet.getByRole('spinbutton', { name }).fill(value);
  await page.keyboard.press('Tab');
  await compareButton(page).click();
  await expect(page.getByRole('progressbar', { name: enSetupComparison.repeating })).toBeVisible();
  await page.getByRole('button', { name: enSetupComparison.cancel }).click();
  await expect(app.cluster).toBeVisible();
});

for (const [width, height, nodes] of [
  [1366, 625, 9],
  [390, 664, 5],
] as const)
  test(`Both runs of ${nodes} servers fit ${width}×${height}, with no lanes overlapping`, async ({
    app,
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await cutOneLink(app, nodes);
    await compareWithPreVote(app);
    const names = page.locator('.half .lane-name');
    await expect(names).toHaveCount(2 * nodes);
    await expect(page.locator('.trial-plot')).toBeInViewport({ ratio: 1 });
    // On a phone, the trials come first, and the second run needs scrolling.
    if (width < height)
      await page.locator('.comparison').evaluate((one) => one.scrollTo(0, one.scrollHeight));
    await expect(names.last()).toBeInViewport({ ratio: 0.9 });
    const tops = await names.evaluateAll((all) =>
      all.map((one) => one.getBoundingClientRect().top),
    );
    expect(Math.min(...tops.slice(1).map((top, i) => top - tops[i]!))).toBeGreaterThanOrEqual(13);
  });
