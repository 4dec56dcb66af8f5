import type { Locator } from '@playwright/test';
import { firstUnlessSoak } from '../support/sample-size.js';
import { ANY_VALUE, textPattern } from '../support/text-pattern.js';
import { factPattern, words } from '../support/words.js';
import { logCellName } from './support/accessible-names.js';
import type { RaftariumPage } from './support/raftarium-page.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';
import { showCauses } from './support/show-causes.js';

/** A run without faults, just after its leader has committed the first entry. */
async function openAtCommit(app: RaftariumPage): Promise<{ leader: string; followers: string[] }> {
  await app.openEmptyRun();
  const { leader, followers } = await app.stepUntilLeader();
  await commitFirstEntry(app);
  return { leader, followers };
}

/** Steps from an election to the commit of a request. */
async function commitFirstEntry(app: RaftariumPage): Promise<void> {
  await app.advanceUntilQuiet();
  await app.sendCommand('SET x = 5');
  await app.stepUntil('headline', factPattern('commits-entry', { to: 1 }));
}

/** Presses Escape, and checks that no highlight remains. */
async function closeCauses(app: RaftariumPage): Promise<void> {
  await app.page.keyboard.press('Escape');
  await expect(
    app.page.locator('.lit-way, .lit-node, .lit-cells, .lit-time, .lit-number'),
  ).toHaveCount(0);
}

/** The steps of an explanation, oldest first. */
function causeSteps(app: RaftariumPage): Locator {
  return app.panel.getByRole('list', { name: words.causes.list }).getByRole('listitem');
}

/** The labels of the cluster diagram that touch a cause's number, or anything but a background in its highlight. */
function labelsUnderCauses({ page }: RaftariumPage): Promise<readonly string[]> {
  return page.locator('.stage-box').evaluate((stage) => {
    const marks = [
      ...stage.querySelectorAll('.lit-number, .lit-stage > :not(.lit-node, .lit-way)'),
    ];
    const labels = [...stage.querySelectorAll<SVGTextElement>('text')].filter(
      (text) => text.closest('.lit-number, .lit-stage') === null && text.closest('marker') === null,
    );
    const boxes = labels.map((text) => {
      const { left, right, top, height } = text.getBoundingClientRect();
      // The box of a text includes the space above and below its letters.
      return {
        name: text.textContent,
        left,
        right,
        top: top + 0.28 * height,
        bottom: top + 0.75 * height,
      };
    });
    // A message's label is the marker of an anchor, so it has no box of its own.
    for (const label of stage.querySelectorAll('.message-label')) {
      const [text, anchor] = [label.querySelector('text')!, label.querySelector('polyline')!];
      if (anchor.points.length === 0 || !label.checkVisibility()) continue;
      const { x, y } = new DOMPoint(
        anchor.points.getItem(0).x,
        anchor.points.getItem(0).y,
      ).matrixTransform(anchor.getScreenCTM()!);
      const reach = text.getComputedTextLength() / 2;
      boxes.push({
        name: text.textContent,
        left: x - reach,
        right: x + reach,
        top: y - 5,
        bottom: y + 5,
      });
    }
    return marks.flatMap((mark) => {
      const { left, right, top, bottom } = mark.getBoundingClientRect();
      const radius = (bottom - top) / 2;
      const y = top + radius;
      return boxes
        .filter((box) => {
          const dx = Math.max(0, box.left - (right - radius), left + radius - box.right);
          return Math.hypot(dx, Math.max(0, box.top - y, y - box.bottom)) < radius - 1;
        })
        .map(({ name }) => `${mark.textContent} on “${name}”`);
    });
  });
}

/** Visits each cause of the current event on a laptop and on a phone, and then returns to the event. */
async function expectCausesCoverNoLabel(app: RaftariumPage): Promise<void> {
  const { page } = app;
  const originalSize = page.viewportSize()!;
  for (const size of [
    { width: 1366, height: 625 },
    { width: 390, height: 664 },
  ]) {
    await page.setViewportSize(size);
    await page.keyboard.press('w');
    await causeSteps(app).last().waitFor();
    const count = await causeSteps(app).count();
    for (let i = count; i > 0; i--) {
      await expect(
        causeSteps(app)
          .nth(i - 1)
          .getByRole('button'),
      ).toHaveAttribute('aria-current', 'step');
      await app.waitForFrame();
      expect.soft(await labelsUnderCauses(app), `cause ${i}, ${size.width} wide`).toEqual([]);
      await page.keyboard.press('w');
    }
    await causeSteps(app).last().getByRole('button').click();
    await closeCauses(app);
  }
  await page.setViewportSize(originalSize);
}

/** The button that shows the cluster as one node knows it. */
const nodeViewButton = (app: RaftariumPage, id: string) =>
  app.panel.getByRole('button', { name: words.inspector.asKnown(id) });

test.describe('Causes', () => {
  test('of a commit are listed and highlighted', async ({ app, page }) => {
    const { leader, followers } = await openAtCommit(app);
    const commitTime = await app.time();

    await test.step('They are the stored copies and the client’s request, and W visits each', async () => {
      await showCauses(page);
      await expect(causeSteps(app)).toHaveText([
        factPattern('stores-command', { node: leader, command: 'x = 5', index: 1 }),
        factPattern('stores'),
        factPattern('commits', { node: leader, to: 1, copies: 2, clusterSize: 3 }),
      ]);
      await expect(causeSteps(app).last()).toContainText(factPattern('majority-of-own-term'));
      await expect(causeSteps(app).last()).toContainText(
        factPattern('answers-value', { index: 1 }),
      );
      await expect(causeSteps(app).last().getByRole('button')).toHaveAttribute(
        'aria-current',
        'step',
      );

      await page.keyboard.press('w');
      await expect(app.headline).toHaveText(factPattern('stores'));
      await page.keyboard.press('w');
      await expect(app.headline).toHaveText(
        factPattern('stores-command', { node: leader, command: 'x = 5', index: 1 }),
      );
      await causeSteps(app).last().getByRole('button').click();
      await expect(app.headline).toContainText(factPattern('commits-entry', { to: 1 }));
      expect(await app.time()).toBe(commitTime);
      await expectNoAxeViolations(page, 'panel', '.panel');
      await closeCauses(app);
    });

    await test.step('They are highlighted on the stage, in the log, on the timeline and in the space-time diagram, until Escape', async () => {
      await page.keyboard.press('w');
      await expect(page.locator('.lit-way')).toHaveCount(2);
      await expect(page.locator('.lit-node')).toHaveCount(2);
      await expect(app.logRow(leader).locator('.lit-cells')).toHaveCount(1);
      const copies = followers.map((id) => app.logRow(id).locator('.lit-cells').count());
      expect((await Promise.all(copies)).toSorted((a, b) => a - b)).toEqual([0, 1]);
      await expect(page.locator('.lit-time')).toBeVisible();
      await expectNoAxeViolations(page, 'stage and log', 'main');

      await page.keyboard.press('v');
      const diagram = page.getByRole('region', { name: words.spaceTime.label });
      await expect(diagram.locator('.way.lit')).toHaveCount(2);
      await expect(diagram.locator('.lit-number')).toHaveText(['1', '2', '3']);
      await expectNoAxeViolations(page, 'stage and log', 'main');

      await page.keyboard.press('Escape');
      await expect(diagram.locator('.lit, .lit-number')).toHaveCount(0);
      await expect(page.locator('.lit-time, .lit-cells')).toHaveCount(0);
      await expect(app.feed).toBeVisible();
      await page.keyboard.press('v');
      await expect(app.cluster).toBeVisible();
    });

    await test.step('They are no longer highlighted after the next step', async () => {
      await page.keyboard.press('w');
      await expect(page.locator('.lit-way')).toHaveCount(2);
      await app.step();
      await expect(page.locator('.lit-way')).toHaveCount(0);
    });
  });

  test('of an election say first why that server won, and can be closed after scrolling', async ({
    app,
    page,
  }) => {
    await page.setViewportSize({ width: 1366, height: 625 });
    await app.openEmptyRun();
    const { leader, followers } = await app.stepUntilLeader();
    await showCauses(page);
    const reason = app.panel.getByText(words.causes.win.timedOutFirst(leader, followers));
    await expect(reason).toBeInViewport({ ratio: 1 });
    await expect(causeSteps(app)).toHaveCount(4);
    await expect(causeSteps(app).first()).toContainText(words.causes.start);
    await causeSteps(app).last().getByRole('button').click();
    await expect(reason).not.toBeInViewport({ ratio: 1 });
    await expect(app.panel.getByRole('button', { name: words.causes.close })).toBeInViewport({
      ratio: 1,
    });
  });

  for (const servers of [3, 5]) {
    test(`cover no label of ${servers} servers, on a laptop or a phone`, async ({ app }) => {
      await app.openEmptyRun();
      if (servers !== 3) await app.changeSetting(words.settings.servers, String(servers));
      await app.stepUntilLeader();
      await test.step('of an election', () => expectCausesCoverNoLabel(app));
      await commitFirstEntry(app);
      await test.step('of a commit', () => expectCausesCoverNoLabel(app));
    });
  }

  test('open from a click on a log cell or a marker', async ({ app, page }) => {
    const { leader } = await openAtCommit(app);
    const commitTime = await app.time();

    await test.step('A log cell, and a marker in the space-time diagram', async () => {
      await app.advanceUntilQuiet();
      await app.entry(leader, logCellName(1, 'SET x = 5', 1, 'committed')).click();
      await app.headlineRegion.getByRole('button', { name: words.causes.stored }).click();
      await expect(causeSteps(app).last()).toContainText(
        factPattern('commits', { node: leader, to: 1 }),
      );

      await page.keyboard.press('Escape');
      await page.keyboard.press('v');
      await page
        .getByRole('button', { name: new RegExp(`S\\d ${words.spaceTime.events.commit(1)}`) })
        .locator('.target')
        .click();
      await expect(app.headline).toHaveText(factPattern('commits-entry', { to: 1 }));
      await expect(page.locator('.way.lit')).toHaveCount(2);
      await page.keyboard.press('v');
      await closeCauses(app);
    });

    await test.step('A timeline marker seeks to its exact time, and Why? then shows them', async () => {
      await app.advance(300);
      await app.waitForFrame();
      const mark = (await page.locator('.timeline-marks circle').last().boundingBox())!;
      await page.mouse.click(mark.x + mark.width / 2, mark.y + mark.height / 2);
      await expect(app.headline).toHaveText(factPattern('commits-entry', { to: 1 }));
      expect(await app.time()).toBe(commitTime);
      await showCauses(page);
      await expect(causeSteps(app)).toHaveCount(3);
      await closeCauses(app);
    });
  });

  test('open with Enter on a log cell that was reached with Tab and the arrow keys', async ({
    app,
    page,
  }) => {
    const { leader } = await openAtCommit(app);
    await app.advanceUntilQuiet();
    await app.sendCommand('SET y = 6');
    const before = await app.time();
    // The log takes the arrow keys only after the user has pressed Tab.
    await page.keyboard.press('Tab');
    await app.entries(leader).last().focus();
    await page.keyboard.press('ArrowLeft');
    await expect(app.entries(leader).first()).toBeFocused();
    expect(await app.time()).toBe(before);
    await page.keyboard.press('Enter');
    await app.headlineRegion.getByRole('button', { name: words.causes.stored }).press('Enter');
    await expect(causeSteps(app).last()).toContainText(factPattern('commits', { to: 1 }));
  });

  for (const { locale, viewport } of firstUnlessSoak([
    { locale: 'en-US', viewport: { width: 390, height: 844 } },
    { locale: 'zh-CN', viewport: { width: 1280, height: 720 } },
  ] as const)) {
    test.describe(`In ${locale}, ${viewport.width} wide`, () => {
      test.use({ locale });

      test('the causes and a node’s view of the cluster pass axe', async ({ app, page }) => {
        await page.setViewportSize(viewport);
        await page.emulateMedia({ reducedMotion: 'reduce' });
        await app.open();
        await app.advance(470);
        await page.keyboard.press('w');
        await expect(page.locator('.lit-node').first()).toBeAttached();
        await expectNoAxeViolations(page, 'stage and log', 'main');
        await expectNoAxeViolations(page, 'panel', '.panel');
        await page.keyboard.press('Escape');
        await page.locator('[data-node="S1"]').first().click();
        if (await page.locator('.panel-button').isVisible())
          await page.locator('.panel-button').click();
        await page.locator('.as-known').click();
        // On a phone, the panel closes to uncover the cluster.
        if (await page.locator('.panel-button').isVisible())
          await page.locator('.panel-button').click();
        await expect(page.locator('.known-others')).toBeVisible();
        await expectNoAxeViolations(page, 'stage and log', 'main');
        await expectNoAxeViolations(page, 'panel', '.panel');
      });
    });
  }
});

test.describe('The cluster as one node knows it', () => {
  test('shows the knowledge of the selected node', async ({ app, page }) => {
    const { leader, followers } = await openAtCommit(app);
    const [one = '', other = ''] = followers;

    await test.step('It follows the selection, and closes with Exit', async () => {
      await app.selectNode(leader);
      await nodeViewButton(app, leader).click();
      await expect(app.headline).toHaveText(words.nodeKnowledge.title(leader));
      await page.keyboard.press(one.slice(1));
      await expect(app.headline).toHaveText(words.nodeKnowledge.title(one));
      await expect(nodeViewButton(app, one)).toHaveAttribute('aria-pressed', 'true');
      await app.exitButton.click();
      await expect(app.headline).toContainText(factPattern('commits-entry', { to: 1 }));
    });

    await test.step('It has only what the node has learned from messages', async () => {
      await app.selectNode(one);
      await nodeViewButton(app, one).click();
      await expect(app.headline).toHaveText(words.nodeKnowledge.title(one));
      await expect(app.headlineRegion).toContainText(words.nodeKnowledge.why);
      await expect(app.node(other)).toHaveAccessibleName(new RegExp(`^${other}, `));
      const known = app.panel.getByRole('listitem');
      await expect(known.filter({ hasText: leader })).toContainText(
        [
          leader + words.nodeKnowledge.asWhat(words.page.roles.leader, 1),
          words.nodeKnowledge.votedFor(leader),
          words.nodeKnowledge.holds(1),
          words.nodeKnowledge.committed(0),
        ].reduce((before, part) => words.nodeKnowledge.list([before, part])),
      );
      await expect(known.filter({ hasText: other })).toHaveText(
        `${other}${words.nodeKnowledge.never}`,
      );
      // The other follower has the entry, which this one cannot know, nor what its leader has committed.
      await expect(app.entries(other)).toHaveCount(0);
      await expect(app.logRow(other).locator('.pale')).toHaveCount(1);
      await expect(app.entry(leader, logCellName(1, 'SET x = 5', 1, 'stored'))).toBeVisible();
      await expect(page.locator('.countdown')).toHaveCount(1);
      await expectNoAxeViolations(page, 'stage and log', 'main');
      await expectNoAxeViolations(page, 'panel', '.panel');

      await app.advance(100);
      await expect(app.entry(leader, logCellName(1, 'SET x = 5', 1, 'committed'))).toBeVisible();
      await nodeViewButton(app, one).click();
      await expect(app.headline).not.toHaveText(textPattern(words.nodeKnowledge.title(ANY_VALUE)));
      await expect(page.locator('.countdown')).toHaveCount(3);
    });

    await test.step('It is empty while the node is down, and fills again after a restart', async () => {
      await page.keyboard.press('k');
      await nodeViewButton(app, one).click();
      await expect(app.headline).toHaveText(words.nodeKnowledge.down(one));
      await expect(app.panel.getByText(words.nodeKnowledge.never)).toHaveCount(2);
      await page.keyboard.press('u');
      await app.advance(160);
      await expect(app.panel.getByRole('listitem').filter({ hasText: leader })).toContainText(
        words.branches.compare.roleIn(words.page.roles.leader, 1),
      );
    });
  });

  test('works for nine nodes, and in the space-time diagram', async ({ app, page }) => {
    await app.openEmptyRun();
    await app.changeSetting(words.settings.servers, '9');
    const { leader } = await app.stepUntilLeader();
    await app.advance(40);
    await app.selectNode(leader);
    await nodeViewButton(app, leader).click();
    await expect(
      app.cluster.getByText(textPattern(words.nodeKnowledge.ago(ANY_VALUE))),
    ).not.toHaveCount(0);
    await expect(app.nodes()).toHaveCount(9);
    await expectNoAxeViolations(page, 'stage and log', 'main');
    await page.keyboard.press('v');
    const diagram = page.getByRole('region', { name: words.spaceTime.label });
    await expect(diagram.locator('.lane.pale').first()).toBeAttached();
    await expect(app.headline).toHaveText(words.nodeKnowledge.title(leader));
    await expectNoAxeViolations(page, 'stage and log', 'main');
  });
});

test.describe('On a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('the causes of a tapped entry open below the logs', async ({ app }) => {
    await app.openPaused();
    await app.advance(900);
    await app.entries('S1').first().tap();
    await app.headlineRegion.getByRole('button', { name: words.causes.stored }).tap();
    await expect(causeSteps(app).first()).toBeInViewport();
    await expect(app.log).toBeVisible();
    await app.panel.getByRole('button', { name: words.causes.close }).tap();
    await expect(app.panel).toBeHidden();
  });
});
