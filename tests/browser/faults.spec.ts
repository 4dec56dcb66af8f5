import type { Locator } from '@playwright/test';
import { ANY_VALUE, textPattern } from '../support/text-pattern.js';
import { factPattern, votePattern, words } from '../support/words.js';
import { clientReplyText, logCellName, nodeName } from './support/accessible-names.js';
import type { RaftariumPage } from './support/raftarium-page.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';
import { storyPattern } from './support/story-pattern.js';

// Wide enough for all buttons.
test.use({ viewport: { width: 1440, height: 900 } });

const { names, reasons } = words.page.actions;
const { more, partition } = words.faults;

function link(app: RaftariumPage, a: string, b: string): Locator {
  return app.cluster.getByRole('button', { name: new RegExp(`^Link ${a} – ${b}: `) });
}

/** Uses the keyboard, because a link is a thin line that messages can cover. */
async function selectLink(app: RaftariumPage, a: string, b: string): Promise<void> {
  await link(app, a, b).focus();
  await app.page.keyboard.press('Enter');
}

test('A leader in the minority of a partition commits nothing, and steps down after healing', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await test.step('Exit cancels a planned partition without changing anything', async () => {
    await app.action('partition').click();
    await expect(app.headline).toHaveText(partition.title);
    await app.node('S2').click();
    await app.exitButton.click();
    await expect(page.locator('.server-band, .group-badge')).toHaveCount(0);
    expect(await page.evaluate('raftarium.world().events')).toBe(0);
  });

  const { leader, followers } = await app.stepUntilLeader();
  await app.advanceUntilQuiet();
  await app.action('partition').click();
  const split = app.headlineRegion.getByRole('button', { name: partition.start });
  await expect(split).toBeDisabled();
  await expect(app.headlineRegion).toContainText(partition.oneGroup);
  await app.node(leader).click();
  await expect(app.headlineRegion).toContainText(partition.groups([followers, [leader]]));
  await split.click();
  await expect(app.headline).toHaveText(factPattern('you-split-network'));
  const { side } = words.page.stage;
  await expect(page.locator('.server-band')).toHaveCount(2);
  await expect(page.locator('.group-note.warm')).toContainText(side.noMajority);
  await expect(app.cluster).toContainText(
    side.inWords(followers, side.connected(side.servers(2, 3)), side.majority),
  );
  await expect(page.locator('.slashes:visible')).toHaveCount(0);
  for (const [a, b] of [
    ['S1', 'S2'],
    ['S1', 'S3'],
    ['S2', 'S3'],
  ] as const) {
    const cut = leader === a || leader === b;
    await expect(link(app, a, b)).toHaveAccessibleName(
      words.faults.link.label(a, b, words.faults.link.states[cut ? 'cut' : 'open']),
    );
  }

  await app.sendCommand('SET x = 5');
  await app.commandField.blur();
  await app.stepUntil('headline', factPattern('wins', { votes: 2, clusterSize: 3 }));
  await expect(app.entry(leader, logCellName(1, 'SET x = 5', 1, 'stored'))).toBeVisible();
  await app.action('heal').click();
  await expect(app.headline).toHaveText(factPattern('you-healed-network'));
  await expect(page.locator('.server-band, .group-note')).toHaveCount(0);
  await app.stepUntil(
    'headline',
    new RegExp(
      `${factPattern('learns-term', { node: leader }).source.slice(0, -2)}|${factPattern('follows', { node: leader }).source}`,
    ),
  );
});

test('A link is cut and healed both ways with X, and one way in its menu', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await selectLink(app, 'S1', 'S2');
  await expect(app.selectionMenu()).toContainText(words.faults.link.title('S1', 'S2'));
  await expect(app.panel).not.toContainText(words.faults.link.open);
  await page.keyboard.press('i');
  await expect(app.panel).toContainText(words.faults.link.open);
  await page.keyboard.press('x');
  await expect(app.headline).toHaveText(factPattern('you-cut-link', { link: 'S1 ↔ S2' }));
  await expect(link(app, 'S1', 'S2')).toHaveAccessibleName(
    words.faults.link.label('S1', 'S2', words.faults.link.states.cut),
  );
  await page.keyboard.press('x');
  await expect(app.headline).toHaveText(factPattern('you-healed-link', { link: 'S1 ↔ S2' }));

  const oneWay = app.panel.getByRole('region', { name: 'S2 → S1' });
  await selectLink(app, 'S1', 'S2');
  await app
    .selectionMenu()
    .getByRole('button', { name: `${names.cut} S2 → S1` })
    .click();
  await expect(link(app, 'S1', 'S2')).toHaveAccessibleName(
    words.faults.link.label('S1', 'S2', words.faults.link.states.oneWay('S2', 'S1')),
  );
  // The action has ended the selection.
  await selectLink(app, 'S1', 'S2');
  await app.openTab('inspect');
  await oneWay.getByRole('spinbutton').fill('30');
  await page.keyboard.press('Enter');
  await expect(app.headline).toHaveText(factPattern('link-loses', { from: 'S2', to: 'S1' }));
  await oneWay.getByRole('button', { name: words.faults.link.useDefaults }).click();
  await expect(app.headline).toHaveText(factPattern('link-is-usual', { from: 'S2', to: 'S1' }));
  await app.action('heal').click();
  await expect(link(app, 'S1', 'S2')).toHaveAccessibleName(
    words.faults.link.label('S1', 'S2', words.faults.link.states.open),
  );

  // Arrow keys move from link to link, and the focus returns there from the menu.
  await link(app, 'S1', 'S2').focus();
  await page.keyboard.press('ArrowDown');
  await expect(link(app, 'S1', 'S3')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.locator('.selection-menu')).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(app.selectionAction('cut')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(link(app, 'S1', 'S3')).toHaveAccessibleName(
    words.faults.link.label('S1', 'S3', words.faults.link.states.cut),
  );
  await expect(link(app, 'S1', 'S3')).toBeFocused();
});

test('The action buttons keep their positions, and an unavailable action explains why', async ({
  app,
  page,
}) => {
  const buttons = app.actions.getByRole('button');
  const places = () =>
    buttons.evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())));
  await app.openEmptyRun();
  const atStart = await places();
  expect(atStart).toHaveLength(6);
  await app.action('restart').press('Enter');
  await expect(app.actions.getByRole('alert')).toHaveText(reasons.nobodyDown);
  const { leader, followers } = await app.stepUntilLeader();
  await app.action('crashLeader').click();
  await app.actOnServer(followers[0] ?? '', 'cutOff');
  await expect(app.action('heal')).toBeEnabled();
  await expect(app.action('crashLeader')).toBeDisabled();
  await expect(page.locator('main .primary')).toHaveText([words.page.actions.restart(leader)]);
  expect(await places()).toEqual(atStart);

  await app.commandField.fill('APPEND x 1');
  await app.commandField.press('Enter');
  const error = app.actions.getByText(words.page.client.errors['unknown-verb']);
  const [above, field] = [await error.boundingBox(), await app.commandField.boundingBox()];
  expect(field!.y - above!.y - above!.height).toBeGreaterThan(0);
  expect(field!.y - above!.y - above!.height).toBeLessThan(12);
});

test('Messages to a frozen node wait, and arrive when it is thawed', async ({ app, page }) => {
  await app.openEmptyRun();
  const { leader, followers } = await app.stepUntilLeader();
  const [frozen = ''] = followers;
  await app.advanceUntilQuiet();
  await app.selectNode(frozen);
  await page.keyboard.press('f');
  await expect(app.headline).toHaveText(factPattern('you-froze', { node: frozen }));
  await expect(app.node(frozen)).toHaveAccessibleName(
    nodeName(frozen, 'follower', 1, words.page.stage.frozen),
  );
  await page.keyboard.press('Escape');
  await app.sendCommand('SET x = 5');
  await app.commandField.blur();
  await app.stepUntil('clients', clientReplyText('5'));
  await expect(app.entries(frozen)).toHaveCount(0);
  await app.filterStory();
  await expect(app.feed).toContainText(storyPattern('is-held', { receiver: frozen }));

  await app.actOnServer(frozen, 'thaw');
  await expect(app.headline).toHaveText(factPattern('you-thawed', { node: frozen }));
  await app.stepUntil('headline', factPattern('stores', { node: frozen }));
  // The same with a key; the others notice that the leader is frozen.
  await app.selectNode(leader);
  await page.keyboard.press('f');
  await expect(app.node(leader)).toHaveAccessibleName(
    nodeName(leader, 'leader', 1, words.page.stage.frozen),
  );
  await page.keyboard.press('t');
  await expect(app.headline).toHaveText(factPattern('node-paused', { node: leader }));
  await app.stepUntil('headline', factPattern('wins'));
});

test('A server’s menu acts on its server', async ({ app }) => {
  await app.openEmptyRun();
  expect(await app.time()).toBe(0);

  await test.step('Make leader works without leadership transfer', async () => {
    const [next = ''] = (await app.stepUntilLeader()).followers;
    await app.advanceUntilQuiet();
    await app.actOnServer(next, 'makeLeader');
    await app.advance(300);
    await expect(app.node(next)).toHaveAccessibleName(nodeName(next, 'leader', 2));
  });

  await test.step('The menu slows the clock, cuts the server off, and wipes its disk', async () => {
    await app.node('S1').click();
    await app.selectionMenu().getByLabel(words.faults.node.clock).selectOption('0.5');
    await expect(app.headline).toHaveText(factPattern('clock-runs-at', { node: 'S1', rate: 0.5 }));
    await expect(app.cluster).toContainText(words.page.stage.clockAt('½×'));
    await app.selectionAction('cutOff').click();
    await expect(app.headline).toHaveText(factPattern('you-isolated', { node: 'S1' }));
    await app.actOnServer('S1', 'wipe');
    await expect(app.headline).toHaveText(factPattern('you-wiped', { node: 'S1' }));
    await expect(app.node('S1')).toHaveAccessibleName(nodeName('S1', 'down', 0));
  });
});

test('By hand opens at its list, and explains the messages that cannot arrive', async ({
  app,
  page,
}) => {
  const { title, runOutThis, kinds, deliverThis, lostOnCutLinks } = words.faults.hand;
  await app.openEmptyRun();
  // Browser tests have no scroll bars. This margin resizes the panel as a new scroll bar does.
  await page.evaluate(
    `document.styleSheets[0].insertRule('.panel:has(.manual-mode-panel) { margin-right: 10px }')`,
  );
  await page.setViewportSize({ width: 1366, height: 625 });
  await page.keyboard.press('1');
  await page.keyboard.press('k');
  await selectLink(app, 'S2', 'S3');
  await page.keyboard.press('x');
  await page.keyboard.press('Escape');
  await page.getByRole('tab', { name: words.page.tabs.story }).click();
  await (await app.openMore()).getByRole('button', { name: names.byHand }).click();
  const hand = page.getByRole('region', { name: title });
  await expect(hand.getByRole('group')).toBeInViewport();
  await expect(hand).toContainText(lostOnCutLinks);

  await hand.getByRole('button', { name: runOutThis('S2', kinds.election) }).click();
  await hand.getByRole('button', { name: deliverThis('S2 → S1') }).click();
  await expect(hand).toContainText(words.faults.hand.noMessages);
});

test('Delivering messages by hand elects a leader and commits an entry while time stands still', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await page.keyboard.press('h');
  const hand = page.getByRole('region', { name: words.faults.hand.title });
  const { deliverThis, dropThis, sends, confirms, heartbeat, entries } = words.faults.hand;
  const { append } = words.messageDescriptions;
  const pressFirst = (name: string) => hand.getByRole('button', { name }).first().click();
  await expect(hand).toContainText(words.faults.hand.noMessages);
  await pressFirst(words.faults.hand.runOutThis('S2', words.faults.hand.kinds.election));
  await expect(app.headline).toHaveText(factPattern('starts-election', { node: 'S2', term: 1 }));
  await pressFirst(dropThis('S2 → S1, '));
  await pressFirst(deliverThis('S2 → S3, '));
  await expect(app.headline).toHaveText(votePattern({ node: 'S3', candidate: 'S2', term: 1 }));
  // The same on the stage.
  await page.locator('.message.reply .halo').click();
  await expect(app.headline).toHaveText(
    factPattern('wins', { node: 'S2', term: 1, votes: 2, clusterSize: 3 }),
  );

  await app.sendCommand('SET x = 5');
  await pressFirst(deliverThis(`S2 → S3, ${append.heartbeat}`));
  await pressFirst(deliverThis(`S3 → S2, ${confirms(heartbeat)}`));
  await pressFirst(deliverThis(`S2 → S3, ${sends(entries(1, 1))}`));
  await pressFirst(deliverThis(`S3 → S2, ${confirms(entries(1, 1))}`));
  await expect(app.clients).toContainText(clientReplyText('5'));
  await expect(app.entry('S2', logCellName(1, 'SET x = 5', 1, 'committed'))).toBeVisible();
  await pressFirst(words.faults.hand.runOutThis('S2', words.faults.hand.kinds.heartbeat));
  await expect(app.headline).toContainText(factPattern('heartbeats-with-range', { node: 'S2' }));
  expect(await app.time()).toBe(0);

  await app.playButton.click();
  await expect(hand).toHaveCount(0);
  // A step pauses the run.
  await app.step();
  await expect(app.playButton).toBeVisible();
});

test('A selected message can be dropped, or delivered at once', async ({ app, page }) => {
  await app.openEmptyRun();
  expect(await app.time()).toBe(0);
  await app.stepUntil('headline', factPattern('starts-election'));
  await expect(app.inFlight()).toHaveCount(2);
  const time = await app.time();
  await app.messages().first().focus();
  await page.keyboard.press('Enter');
  await app.selectionAction('drop').click();
  await expect(app.headline).toHaveText(factPattern('you-dropped'));
  await expect(
    app.inFlight().filter({
      hasText: textPattern(words.messageDescriptions.inWordsLost(ANY_VALUE, ANY_VALUE, ANY_VALUE)),
    }),
  ).toHaveCount(1);
  // Immediately, not only when its arrival was due.
  await expect(page.locator('.message.gone')).toHaveCount(1);
  // A lost message can only be restored.
  await app.messages().and(page.locator('.lost')).press('Enter');
  await expect(app.selectionAction('deliver')).toBeVisible();
  await expect(app.selectionAction('drop')).toBeDisabled();

  await app.messages().and(page.locator(':not(.lost)')).focus();
  await page.keyboard.press('Enter');
  await expect(app.selectionAction('deliver')).toBeVisible();
  await page.keyboard.press('n');
  await expect(app.headline).toHaveText(votePattern({ term: 1 }));
  await app.filterStory();
  await expect(app.feed).toContainText(storyPattern('you-delivered'));
  expect(await app.time()).toBe(time);
});

test('More changes the timers, and switches requests and faults on and off', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  expect(await app.time()).toBe(0);

  await test.step('Aligning the election timers causes a split vote', async () => {
    await (await app.openMore()).getByRole('button', { name: names.meet }).click();
    await expect(app.headline).toHaveText(factPattern('timers-meet'));
    await app.step();
    await app.step();
    await app.step();
    await expect(app.nodes().and(page.getByLabel(words.page.roles.candidate))).toHaveCount(3);
  });

  await test.step('A stream of requests fills the log until it is switched off', async () => {
    await app.startNewRun(1);
    await app.stepUntilLeader();
    const interval = (await app.openMore()).getByRole('combobox', {
      name: more.stream,
    });
    await interval.selectOption(more.every(100));
    await expect(app.headline).toHaveText(factPattern('stream-to-leader', { every: 100 }));
    await app.advance(1000);
    await interval.selectOption('off');
    await expect(app.headline).toHaveText(factPattern('no-stream'));
    await expect(app.entries('S1').last()).toHaveAccessibleName(/ ([6-9]|\d\d):/);
    await page.keyboard.press('Escape');
  });

  await test.step('Random faults occur while they are switched on, and switching them off repairs all nodes and links', async () => {
    await app.startNewRun(1);
    const chooseStrength = async (strength: keyof typeof more.strengths) => {
      await (await app.openMore()).getByLabel(more.randomFaults).selectOption(strength);
      await page.keyboard.press('Escape');
    };
    await chooseStrength('storm');
    await expect(app.headline).toHaveText(factPattern('random-faults-storm'));
    await app.advance(3000);
    await app.filterStory();
    await expect(app.feed).toContainText(
      new RegExp(
        (['is-frozen', 'crashes', 'link-is-cut', 'clock-runs-at'] as const)
          .map((key) => storyPattern(key).source)
          .join('|'),
      ),
    );
    await chooseStrength('off');
    await expect(app.headline).toHaveText(factPattern('random-faults-off'));
    for (const node of await app.nodes().all()) {
      await expect(node).not.toHaveAccessibleName(
        new RegExp(`${words.page.roles.down}|${words.page.stage.frozen}`),
      );
    }
    await expect(
      app.cluster.getByRole('button', {
        name: textPattern(
          words.faults.link.label(ANY_VALUE, ANY_VALUE, words.faults.link.states.cut),
        ),
      }),
    ).toHaveCount(0);
  });
});

test.describe('In Chinese', () => {
  test.use({ locale: 'zh-CN', contextOptions: { reducedMotion: 'reduce' } });

  test('the partition tool, the link panel and delivery by hand pass axe', async ({
    app,
    page,
  }) => {
    await app.open();
    await page.getByRole('button', { name: '网络分区' }).click();
    await page.locator('.by-tool .primary').waitFor();
    await page.locator('[data-node="S1"]').click();
    await expectNoAxeViolations(page, 'a planned partition', 'main');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: /^链路 S1 – S2/ }).focus();
    await page.keyboard.press('Enter');
    await expectNoAxeViolations(page, 'a link', 'main');
    await page.keyboard.press('h');
    await page.locator('[data-node="S1"]').click();
    await expectNoAxeViolations(page, 'by hand', 'main');
  });
});

test.describe('On a phone', () => {
  test.use({
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    isMobile: true,
  });

  test('a partition and delivery by hand work by touch, from More', async ({ app, page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await app.open();
    await (await app.openMore()).getByRole('button', { name: names.partition }).tap();
    await expect(app.headline).toHaveText(partition.title);
    await app.node('S2').tap();
    await app.headlineRegion.getByRole('button', { name: partition.start }).tap();
    await expect(app.headline).toHaveText(
      factPattern('you-split-network', { groups: 'S1, S3 | S2' }),
    );

    await (await app.openMore()).getByRole('button', { name: names.byHand }).tap();
    const hand = page.getByRole('region', { name: words.faults.hand.title });
    await hand
      .getByRole('button', {
        name: words.faults.hand.runOutThis('S1', words.faults.hand.kinds.election),
      })
      .tap();
    await hand.getByRole('button', { name: words.faults.hand.deliverThis('S1 → S3') }).tap();
    await expect(app.headline).toHaveText(votePattern({ node: 'S3', candidate: 'S1', term: 1 }));
    await app.exitButton.tap();
    await expect(hand).toHaveCount(0);
  });
});

test('With two leaders, the request form names the newer one and offers the other', async ({
  app,
  page,
}) => {
  await app.openPaused();
  await app.advance(1000);
  const leaders = () =>
    page.evaluate<string[]>(
      'raftarium.world().servers.filter(({ node }) => node.leadership).map(({ id }) => id)',
    );
  const picker = app.actions.getByRole('combobox', { name: words.page.client.server });
  await expect(picker).toHaveCount(0);
  const [old = ''] = await leaders();
  const sendBox = await app.sendButton.boundingBox();
  await app.partition(old);
  await app.advance(1000);
  await expect(picker).toHaveValue((await leaders()).find((id) => id !== old)!);
  expect(await app.sendButton.boundingBox()).toEqual(sendBox);
  await picker.selectOption(old);
  await app.sendCommand('SET x = 5');
  await expect(app.entry(old, logCellName(3, 'SET x = 5', 1, 'stored'))).toBeVisible();
  await app.action('heal').click();
  await app.advance(1000);
  await expect(picker).toHaveCount(0);
});

test('Message loss is visible on its link and in the top bar', async ({ app, page }) => {
  await app.openPaused();

  await test.step('A lossy link is drawn with gaps, and looks different from a cut link', async () => {
    await page.evaluate(`
    raftarium.dispatch({ do: 'link', from: 'S1', to: 'S2', latency: null, loss: 0.3 });
    raftarium.dispatch({ do: 'cut', from: 'S2', to: 'S1' })`);
    const lines = link(app, 'S1', 'S2').locator('.link');
    await expect(lines).toHaveCount(3);
    const dashes = await lines.evaluateAll((all) =>
      all.map((line) => getComputedStyle(line).strokeDasharray),
    );
    expect(new Set(dashes).size).toBe(3);
  });

  await test.step('The top bar shows message loss and random faults, and Start over keeps only the loss', async () => {
    await page.evaluate(`raftarium.dispatch({ do: 'weather', strength: 0.5 })`);
    await page.evaluate(`raftarium.dispatch({ do: 'configure', settings: { loss: 0.3 } })`);
    const { loss, randomFaults } = words.page.top;
    const badge = page.getByRole('button', { name: `${loss(30)} · ${randomFaults}` });
    await expect(badge).toBeVisible();
    await (await app.openMore()).getByRole('button', { name: words.faults.more.startOver }).click();
    await expect(badge).toHaveCount(0);
    expect(await page.evaluate('raftarium.world().settings.loss')).toBe(0.3);
  });
});
