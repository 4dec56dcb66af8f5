import type { Locator, Page } from '@playwright/test';
import { ANY_VALUE, textPattern } from '../support/text-pattern.js';
import { factPattern, words } from '../support/words.js';
import { clientReplyText, logCellName, nodeName } from './support/accessible-names.js';
import type { RaftariumPage } from './support/raftarium-page.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';

// Wide enough for all buttons.
test.use({ viewport: { width: 1440, height: 900 } });

async function openActionsSheet(page: Page): Promise<Locator> {
  await page.locator('.to-act:visible').first().click();
  return page.locator('.sheet');
}

function link(app: RaftariumPage, a: string, b: string): Locator {
  return app.cluster.getByRole('button', { name: new RegExp(`^Link ${a} – ${b}: `) });
}

/** Closes the sheet and clears the selection. */
async function closeAll(page: Page): Promise<void> {
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await expect(page.locator('.sheet')).toBeHidden();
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
  const { leader, followers } = await app.stepUntilLeader();
  await app.stepUntilQuiet();
  await (
    await openActionsSheet(page)
  )
    .getByRole('button', { name: words.faults.breakIt.partition })
    .click();
  const split = app.headlineRegion.getByRole('button', { name: words.faults.tool.split });
  await expect(split).toBeDisabled();
  await expect(app.headlineRegion).toContainText(words.faults.tool.oneGroup);
  await app.node(leader).click();
  await expect(app.headlineRegion).toContainText(`${followers.join(', ')} | ${leader}`);
  await split.click();
  await expect(app.headline).toHaveText(factPattern('you-split-network'));
  await expect(page.locator('.wall')).toHaveCount(1);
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

  await page.keyboard.press(leader.slice(1));
  await app.sendCommand('SET x = 5');
  await app.commandField.blur();
  await app.stepUntil('headline', factPattern('wins', { votes: 2, clusterSize: 3 }));
  await expect(app.entry(leader, logCellName(1, 'SET x = 5', 1, 'stored'))).toBeVisible();
  await (
    await openActionsSheet(page)
  )
    .getByRole('button', { name: words.faults.breakIt.healAll })
    .click();
  await expect(app.headline).toHaveText(factPattern('you-healed-network'));
  await expect(page.locator('.wall')).toHaveCount(0);
  await app.stepUntil(
    'headline',
    new RegExp(
      `${factPattern('learns-term', { node: leader }).source.slice(0, -2)}|${factPattern('follows', { node: leader }).source}`,
    ),
  );
  await closeAll(page);
});

test('A link is cut and healed both ways with X, one way in its panel, and with the tool', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await selectLink(app, 'S1', 'S2');
  await expect(app.panel).toContainText(words.faults.link.open);
  await page.keyboard.press('x');
  await expect(app.headline).toHaveText(factPattern('you-cut-link', { link: 'S1 ↔ S2' }));
  await expect(link(app, 'S1', 'S2')).toHaveAccessibleName(
    words.faults.link.label('S1', 'S2', words.faults.link.states.cut),
  );
  await page.keyboard.press('x');
  await expect(app.headline).toHaveText(factPattern('you-healed-link', { link: 'S1 ↔ S2' }));

  const oneWay = app.panel.getByRole('region', { name: 'S2 → S1' });
  await oneWay.getByRole('button', { name: words.faults.link.cutOne }).click();
  await expect(link(app, 'S1', 'S2')).toHaveAccessibleName(
    words.faults.link.label('S1', 'S2', words.faults.link.states.oneWay('S2', 'S1')),
  );
  await oneWay.getByRole('button', { name: words.faults.link.own }).click();
  await oneWay.getByRole('spinbutton', { name: words.settings.latencyMin }).fill('90');
  await page.keyboard.press('Enter');
  await expect(app.headline).toHaveText(
    factPattern('link-takes-and-loses', { from: 'S2', to: 'S1' }),
  );
  await oneWay.getByRole('button', { name: words.faults.link.useDefaults }).click();
  await expect(app.headline).toHaveText(factPattern('link-is-usual', { from: 'S2', to: 'S1' }));
  await app.actions.getByRole('button', { name: words.page.actions.names.healLink }).click();
  await expect(link(app, 'S1', 'S2')).toHaveAccessibleName(
    words.faults.link.label('S1', 'S2', words.faults.link.states.open),
  );

  // Arrow keys move from link to link while a tool is active.
  await (
    await openActionsSheet(page)
  )
    .getByRole('button', { name: words.faults.breakIt.cut })
    .click();
  await expect(app.headline).toHaveText(words.faults.tool.cut);
  await link(app, 'S1', 'S2').focus();
  await page.keyboard.press('ArrowDown');
  await expect(link(app, 'S1', 'S3')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(link(app, 'S1', 'S3')).toHaveAccessibleName(
    words.faults.link.label('S1', 'S3', words.faults.link.states.cut),
  );
  await page.keyboard.press('Escape');
  await expect(app.headline).not.toHaveText(words.faults.tool.cut);
});

test('Messages to a frozen node wait, and arrive when it is thawed', async ({ app, page }) => {
  await app.openEmptyRun();
  const { leader, followers } = await app.stepUntilLeader();
  const [frozen = ''] = followers;
  await app.stepUntilQuiet();
  await app.selectNode(frozen);
  await page.keyboard.press('f');
  await expect(app.headline).toHaveText(factPattern('you-froze', { node: frozen }));
  await expect(app.node(frozen)).toHaveAccessibleName(
    nodeName(frozen, 'follower', 1, words.page.stage.frozen),
  );
  await page.keyboard.press('Escape');
  await app.sendCommand('SET x = 5');
  await app.commandField.blur();
  await app.stepUntil('sentence', clientReplyText(1, '5'));
  await expect(app.entries(frozen)).toHaveCount(0);
  await app.filterStory();
  await expect(app.feed).toContainText(factPattern('is-held', { receiver: frozen }));

  await app.selectNode(frozen);
  await app.actions.getByRole('button', { name: words.page.actions.names.thaw }).click();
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

test('The actions sheet slows a node’s clock, cuts the node off, and wipes its disk', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  expect(await app.time()).toBe(0);
  await app.stepUntilLeader();
  await app.selectNode('S1');
  const sheet = await openActionsSheet(page);
  await sheet.getByRole('combobox', { name: words.faults.node.clock }).selectOption('½×');
  await expect(app.headline).toHaveText(factPattern('clock-runs-at', { node: 'S1', rate: 0.5 }));
  await expect(app.cluster).toContainText(words.faults.node.clockAt(0.5));
  await sheet.getByRole('button', { name: words.page.actions.names.cutOff, exact: true }).click();
  await expect(app.headline).toHaveText(
    factPattern('you-split-network', { groups: 'S1 | S2, S3' }),
  );
  await sheet.getByRole('button', { name: words.faults.node.wipe }).click();
  await expect(app.headline).toHaveText(factPattern('you-wiped', { node: 'S1' }));
  await expect(app.node('S1')).toHaveAccessibleName(nodeName('S1', 'down', 0));
});

test('Delivering messages by hand elects a leader and commits an entry while time stands still', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await page.keyboard.press('h');
  const hand = page.getByRole('region', { name: words.faults.hand.title });
  const { deliverThis, dropThis } = words.faults.hand;
  const { append } = words.messageDescriptions;
  const pressFirst = (name: string) => hand.getByRole('button', { name }).first().click();
  await expect(hand).toContainText(words.page.stage.noMessages);
  await pressFirst(words.faults.hand.runOutThis('S2', words.faults.hand.kinds.election));
  await expect(app.headline).toHaveText(factPattern('starts-election', { node: 'S2', term: 1 }));
  await pressFirst(dropThis('S2 → S1, '));
  await pressFirst(deliverThis('S2 → S3, '));
  await expect(app.headline).toHaveText(
    factPattern('votes-for', { node: 'S3', candidate: 'S2', term: 1 }),
  );
  // The same on the stage.
  await page.locator('.message.reply .halo').click();
  await expect(app.headline).toHaveText(
    factPattern('wins', { node: 'S2', term: 1, votes: 2, clusterSize: 3 }),
  );

  await app.sendCommand('SET x = 5');
  await pressFirst(deliverThis(`S2 → S3, ${append.heartbeat}`));
  await pressFirst(deliverThis(`S3 → S2, ${append.yes}`));
  await pressFirst(deliverThis(`S2 → S3, ${append.entries(1)}`));
  await pressFirst(deliverThis(`S3 → S2, ${append.yes}`));
  await expect(app.headlineRegion).toContainText(clientReplyText(1, '5'));
  await expect(app.entry('S2', logCellName(1, 'SET x = 5', 1, 'committed'))).toBeVisible();
  // A click on a node makes its timer expire.
  await app.node('S2').click();
  await expect(app.headline).toHaveText(factPattern('you-made-beat', { node: 'S2' }));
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
  await app.actions.getByRole('button', { name: words.page.actions.names.drop }).click();
  await expect(app.headline).toHaveText(factPattern('you-dropped'));
  await expect(
    app.inFlight().filter({
      hasText: textPattern(words.messageDescriptions.inWordsLost(ANY_VALUE, ANY_VALUE, ANY_VALUE)),
    }),
  ).toHaveCount(1);
  // Immediately, not only when its arrival was due.
  await expect(page.locator('.message.gone')).toHaveCount(1);
  // A lost message can only be restored.
  await expect(
    app.actions.getByRole('button', { name: words.page.actions.names.deliver }),
  ).toBeVisible();
  await expect(
    app.actions.getByRole('button', { name: words.page.actions.names.drop }),
  ).toHaveCount(0);

  await app.messages().and(page.locator(':not(.doomed)')).focus();
  await page.keyboard.press('Enter');
  await expect(
    app.actions.getByRole('button', { name: words.page.actions.names.deliver }),
  ).toBeVisible();
  await page.keyboard.press('n');
  await expect(app.headline).toHaveText(factPattern('votes-for', { term: 1 }));
  await app.filterStory();
  await expect(app.feed).toContainText(factPattern('you-delivered'));
  expect(await app.time()).toBe(time);
});

test('Aligning the election timers causes a split vote', async ({ app, page }) => {
  await app.openEmptyRun();
  await (
    await openActionsSheet(page)
  )
    .getByRole('button', { name: words.faults.breakIt.meet })
    .click();
  await expect(app.headline).toHaveText(factPattern('timers-meet'));
  await app.step();
  await app.step();
  await app.step();
  await expect(app.nodes().and(page.getByLabel(words.page.roles.candidate))).toHaveCount(3);
  await closeAll(page);
});

test('A stream of requests fills the log until it is switched off', async ({ app, page }) => {
  await app.openEmptyRun();
  expect(await app.time()).toBe(0);
  await app.stepUntilLeader();
  const interval = (await openActionsSheet(page)).getByRole('combobox', {
    name: words.faults.stream.rhythm,
  });
  await interval.selectOption(words.faults.stream.every(100));
  await expect(app.headline).toHaveText(factPattern('stream-to-leader', { every: 100 }));
  await app.advance(1000);
  await interval.selectOption('off');
  await expect(app.headline).toHaveText(factPattern('no-stream'));
  await closeAll(page);
  await expect(app.entries('S1').last()).toHaveAccessibleName(/ ([6-9]|\d\d):/);
});

test('Random faults occur while they are switched on, and switching them off repairs all nodes and links', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  expect(await app.time()).toBe(0);
  const fields = await openActionsSheet(page);
  await fields.getByRole('button', { name: words.faults.breakIt.strengths.storm }).click();
  await expect(app.headline).toHaveText(factPattern('rough'));
  await app.advance(3000);
  await app.filterStory();
  await expect(app.feed).toContainText(
    new RegExp(
      (['is-frozen', 'crashes', 'link-is-cut', 'clock-runs-at'] as const)
        .map((key) => factPattern(key).source)
        .join('|'),
    ),
  );
  await (
    await openActionsSheet(page)
  )
    .getByRole('button', { name: words.faults.breakIt.strengths.off, exact: true })
    .click();
  await expect(app.headline).toHaveText(factPattern('fair'));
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

test.describe('In Chinese', () => {
  test.use({ locale: 'zh-CN', contextOptions: { reducedMotion: 'reduce' } });

  test('the partition tool, the link panel and delivery by hand pass axe', async ({
    app,
    page,
  }) => {
    await app.open();
    await (await openActionsSheet(page)).getByRole('button', { name: '网络分区' }).click();
    await page.locator('[data-node="S1"]').click();
    await expectNoAxeViolations(page, 'a planned partition', 'main');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: /^链路 S1 – S2/ }).focus();
    await page.keyboard.press('Enter');
    await expectNoAxeViolations(page, 'a link', '.panel');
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

  test('a partition and delivery by hand work by touch, from the actions sheet', async ({
    app,
    page,
  }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await app.open();
    await (
      await openActionsSheet(page)
    )
      .getByRole('button', { name: words.faults.breakIt.partition })
      .tap();
    await app.node('S2').tap();
    await app.headlineRegion.getByRole('button', { name: words.faults.tool.split }).tap();
    await expect(app.headline).toHaveText(
      factPattern('you-split-network', { groups: 'S1, S3 | S2' }),
    );

    await (
      await openActionsSheet(page)
    )
      .getByRole('button', { name: words.faults.breakIt.choose })
      .tap();
    const hand = page.getByRole('region', { name: words.faults.hand.title });
    await hand
      .getByRole('button', {
        name: words.faults.hand.runOutThis('S1', words.faults.hand.kinds.election),
      })
      .tap();
    await hand.getByRole('button', { name: words.faults.hand.deliverThis('S1 → S3') }).tap();
    await expect(app.headline).toHaveText(
      factPattern('votes-for', { node: 'S3', candidate: 'S1', term: 1 }),
    );
    await hand.getByRole('button', { name: words.faults.hand.leave }).tap();
    await expect(hand).toHaveCount(0);
  });
});
