import type { Locator } from '@playwright/test';
import { languages } from '../support/languages.js';
import { ANY, like } from '../support/like.js';
import { caption, words } from '../support/words.js';
import { firstOrAll } from './support/looks.js';
import { cell } from './support/names.js';
import type { Raftarium } from './support/raftarium.js';
import { passesAxe } from './support/axe.js';
import { expect, test } from './support/test.js';

/** A run without faults, just after its leader has committed the first entry. */
async function openAtCommit(app: Raftarium): Promise<{ leader: string; followers: string[] }> {
  await app.openQuietRun();
  const { leader, followers } = await app.stepUntilLeader();
  await commitFirstEntry(app);
  return { leader, followers };
}

/** Steps from an election to the commit of a request. */
async function commitFirstEntry(app: Raftarium): Promise<void> {
  await app.stepUntilQuiet();
  await app.sendCommand('SET x = 5');
  await app.stepUntil('headline', caption('commits', { to: 1 }));
}

/** Presses Escape, leaves the tab, and checks that no highlight remains. */
async function closeCauses(app: Raftarium): Promise<void> {
  await app.page.keyboard.press('Escape');
  await app.openTab('node');
  await expect(
    app.page.locator('.lit-way, .lit-node, .lit-cells, .lit-time, .lit-number'),
  ).toHaveCount(0);
}

/** The steps of an explanation, newest first. */
function stepsIn(app: Raftarium): Locator {
  return app.panel.getByRole('list', { name: words.causes.list }).getByRole('listitem');
}

const backIn = (app: Raftarium) => app.panel.getByRole('button', { name: words.causes.walk });

/** The button that shows the cluster as one node knows it. */
const lens = (app: Raftarium, id: string) =>
  app.panel.getByRole('button', { name: words.inspector.asKnown(id) });

test.describe('Causes', () => {
  test('of a commit are the stored copies and the client’s request, and Back visits each', async ({
    app,
    page,
  }) => {
    const { leader } = await openAtCommit(app);
    const at = await app.time();
    await page.getByRole('button', { name: words.page.headline.ask }).click();
    await expect(stepsIn(app)).toHaveText([
      caption('commits', { node: leader, to: 1, copies: 2, clusterSize: 3 }),
      caption('stores'),
      caption('stores-command', { node: leader, command: 'x=5', index: 1 }),
    ]);
    await expect(app.panel.getByText(like(words.causes.led(2, ANY)))).toBeVisible();
    await expect(stepsIn(app).first().getByRole('button')).toHaveAttribute('aria-current', 'step');

    await backIn(app).click();
    await expect(app.headline).toHaveText(caption('stores'));
    await backIn(app).click();
    await expect(app.headline).toHaveText(
      caption('stores-command', { node: leader, command: 'x=5', index: 1 }),
    );
    await expect(backIn(app)).toBeDisabled();
    await stepsIn(app).first().getByRole('button').click();
    await expect(app.headline).toContainText(caption('commits', { to: 1 }));
    expect(await app.time()).toBe(at);
    await passesAxe(page, 'panel', '.panel');
    await closeCauses(app);
  });

  test('are highlighted on the stage, in the log, on the timeline and in the space-time diagram, until Escape', async ({
    app,
    page,
  }) => {
    const { leader, followers } = await openAtCommit(app);
    await page.keyboard.press('w');
    await expect(page.locator('.lit-way')).toHaveCount(2);
    await expect(page.locator('.lit-node')).toHaveCount(2);
    await expect(page.locator('.lit-stage .message')).toHaveCount(2);
    await expect(app.row(leader).locator('.lit-cells')).toHaveCount(1);
    const copies = followers.map((id) => app.row(id).locator('.lit-cells').count());
    expect((await Promise.all(copies)).toSorted((a, b) => a - b)).toEqual([0, 1]);
    await expect(page.locator('.lit-time')).toBeVisible();
    await expect(page.locator('.lit-dots circle')).toHaveCount(3);
    await passesAxe(page, 'stage and log', 'main');

    await page.keyboard.press('v');
    const diagram = page.getByRole('region', { name: words.spaceTime.label });
    await expect(diagram.locator('.way.lit')).toHaveCount(2);
    await expect(diagram.locator('.lit-number')).toHaveText(['1', '2', '3']);
    await passesAxe(page, 'stage and log', 'main');

    await page.keyboard.press('Escape');
    await expect(diagram.locator('.lit, .lit-number')).toHaveCount(0);
    await expect(page.locator('.lit-time, .lit-cells')).toHaveCount(0);
    await expect(app.panel).toContainText(words.causes.hint);
    await page.keyboard.press('v');
    await expect(app.cluster).toBeVisible();
  });

  test('are shown by a click on a timeline mark, which also seeks to its exact time', async ({
    app,
    page,
  }) => {
    await openAtCommit(app);
    const at = await app.time();
    await app.drawn();
    // Marks are below the lanes, at the earlier position of the playhead.
    const mark = (await page.locator('.playhead polygon').last().boundingBox())!;
    await app.advance(300);
    await page.mouse.click(mark.x + mark.width / 2, mark.y + mark.height - 7);
    await expect(app.headline).toHaveText(caption('commits', { to: 1 }));
    expect(await app.time()).toBe(at);
    await expect(page.locator('.lit-way')).toHaveCount(2);
    await closeCauses(app);
  });

  test('are no longer highlighted after the next step', async ({ app, page }) => {
    await openAtCommit(app);
    await page.keyboard.press('w');
    await expect(page.locator('.lit-way')).toHaveCount(2);
    await app.step();
    await expect(page.locator('.lit-way')).toHaveCount(0);
  });

  test('are visited backwards with W and forwards with Shift+W', async ({ app, page }) => {
    await app.openQuietRun();
    await app.stepUntilLeader();
    await page.keyboard.press('w');
    await expect(app.panel).toContainText(words.causes.place(4, 4));
    await page.keyboard.press('w');
    await expect(app.headline).toHaveText(caption('votes-for'));
    await page.keyboard.press('w');
    await expect(app.headline).toHaveText(caption('starts-election', { term: 1 }));
    await page.keyboard.press('w');
    await expect.poll(() => app.time()).toBe(0);
    await expect(stepsIn(app).last()).toContainText(words.causes.start);
    await page.keyboard.press('Shift+W');
    await expect(app.headline).toHaveText(caption('starts-election', { term: 1 }));
    await closeCauses(app);
  });

  test('open from a line of the feed, a log cell or a space-time mark, and keep the selection', async ({
    app,
    page,
  }) => {
    await app.openQuietRun();
    const { leader } = await app.stepUntilLeader();
    await commitFirstEntry(app);
    await app.stepUntilQuiet();
    await app.select('S2');
    await app.openTab('events');
    await app.feed
      .getByRole('button', { name: caption('votes-for') })
      .last()
      .click();
    await expect(page.locator('.lit-number').first()).toBeVisible();
    await expect(app.headline).toHaveText(caption('votes-for'));
    await expect(app.node('S2')).toHaveAttribute('aria-pressed', 'true');

    await page.keyboard.press('End');
    await app.entry(leader, cell(1, 'SET x = 5', 1, 'committed')).click();
    await expect(stepsIn(app).first()).toContainText(caption('commits', { node: leader, to: 1 }));

    await page.keyboard.press('Escape');
    await page.keyboard.press('v');
    await page
      .getByRole('button', { name: new RegExp(`S\\d ${words.spaceTime.events.commit(1)}`) })
      .locator('.target')
      .click();
    await expect(app.headline).toHaveText(caption('commits', { to: 1 }));
    await expect(page.locator('.way.lit')).toHaveCount(2);
    await page.keyboard.press('v');
    await closeCauses(app);
  });

  test('open with Enter on a log cell that was reached with Tab and the arrow keys', async ({
    app,
    page,
  }) => {
    const { leader } = await openAtCommit(app);
    await app.stepUntilQuiet();
    await app.sendCommand('SET y = 6');
    const before = await app.time();
    // The log takes the arrow keys only after the user has pressed Tab.
    await page.keyboard.press('Tab');
    await app.entries(leader).last().focus();
    await page.keyboard.press('ArrowLeft');
    await expect(app.entries(leader).first()).toBeFocused();
    expect(await app.time()).toBe(before);
    await page.keyboard.press('Enter');
    await expect(stepsIn(app).first()).toContainText(caption('commits', { to: 1 }));
  });

  for (const { locale, viewport } of firstOrAll([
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
        await passesAxe(page, 'stage and log', 'main');
        await passesAxe(page, 'panel', '.panel');
        const { tabs } = locale === 'en-US' ? languages.en : languages.zh;
        await page.getByRole('tab', { name: tabs.node, exact: true }).click();
        await page.locator('.panel .look').click();
        await expect(page.locator('.known-others')).toBeVisible();
        await passesAxe(page, 'stage and log', 'main');
        await passesAxe(page, 'panel', '.panel');
      });
    });
  }
});

test.describe('The cluster as one node knows it', () => {
  test('follows the selected node, and closes with Escape or the button', async ({ app, page }) => {
    const { leader, followers } = await openAtCommit(app);
    const [one = ''] = followers;
    await app.select(leader);
    await lens(app, leader).click();
    await expect(app.headline).toHaveText(words.sight.title(leader));
    await page.keyboard.press(one.slice(1));
    await expect(app.headline).toHaveText(words.sight.title(one));
    await expect(lens(app, one)).toHaveAttribute('aria-pressed', 'true');
    await page.getByRole('button', { name: words.sight.showAll }).click();
    await expect(app.headline).toContainText(caption('commits', { to: 1 }));
    await lens(app, one).click();
    await expect(app.headline).toHaveText(words.sight.title(one));
    await page.keyboard.press('Escape');
    await expect(app.headline).toContainText(caption('commits', { to: 1 }));
  });

  test('shows only what the node has learned from messages', async ({ app, page }) => {
    const { leader, followers } = await openAtCommit(app);
    const [one = '', other = ''] = followers;
    await app.select(one);
    await lens(app, one).click();
    await expect(app.headline).toHaveText(words.sight.title(one));
    await expect(app.sentence).toContainText(words.sight.why);
    await expect(app.node(other)).toHaveAccessibleName(new RegExp(`^${other}, `));
    const known = app.panel.getByRole('listitem');
    await expect(known.filter({ hasText: leader })).toContainText(
      [
        leader + words.sight.asWhat(words.page.roles.leader, 1),
        words.sight.votedFor(leader),
        words.sight.holds(1),
        words.sight.committed(0),
      ].reduce((before, part) => words.sight.list([before, part])),
    );
    await expect(known.filter({ hasText: other })).toHaveText(`${other}${words.sight.never}`);
    // The other follower has the entry, which this one cannot know, nor what its leader has committed.
    await expect(app.entries(other)).toHaveCount(0);
    await expect(app.row(other).locator('.pale')).toHaveCount(1);
    await expect(app.entry(leader, cell(1, 'SET x = 5', 1, 'stored'))).toBeVisible();
    await expect(page.locator('.countdown')).toHaveCount(1);
    await passesAxe(page, 'stage and log', 'main');
    await passesAxe(page, 'panel', '.panel');

    await app.advance(100);
    await expect(app.entry(leader, cell(1, 'SET x = 5', 1, 'committed'))).toBeVisible();
    await lens(app, one).click();
    await expect(app.headline).not.toHaveText(like(words.sight.title(ANY)));
    await expect(page.locator('.countdown')).toHaveCount(3);
  });

  test('is empty for a node that is down, and fills again after a restart', async ({
    app,
    page,
  }) => {
    const { leader, followers } = await openAtCommit(app);
    const [one = ''] = followers;
    await app.advance(100);
    await app.select(one);
    await page.keyboard.press('k');
    await lens(app, one).click();
    await expect(app.headline).toHaveText(words.sight.down(one));
    await expect(app.panel.getByText(words.sight.never)).toHaveCount(2);
    await page.keyboard.press('u');
    await app.advance(160);
    await expect(app.panel.getByRole('listitem').filter({ hasText: leader })).toContainText(
      words.branches.compare.roleIn(words.page.roles.leader, 1),
    );
  });

  test('works for nine nodes, and in the space-time diagram', async ({ app, page }) => {
    await app.openQuietRun();
    await app.choose(words.page.settings.nodes, '9');
    const { leader } = await app.stepUntilLeader();
    await app.advance(40);
    await app.select(leader);
    await lens(app, leader).click();
    await expect(app.cluster.getByText(like(words.sight.ago(ANY)))).not.toHaveCount(0);
    await expect(app.nodes()).toHaveCount(9);
    await passesAxe(page, 'stage and log', 'main');
    await page.keyboard.press('v');
    const diagram = page.getByRole('region', { name: words.spaceTime.label });
    await expect(diagram.locator('.lane.pale').first()).toBeAttached();
    await expect(app.headline).toHaveText(words.sight.title(leader));
    await passesAxe(page, 'stage and log', 'main');
  });
});

test.describe('On a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('tapping an entry shows its causes in place of the log', async ({ app, page }) => {
    await app.openPaused();
    await app.advance(900);
    await app.entries('S1').first().tap();
    await expect(page.getByRole('tab', { name: words.page.tabs.causes })).toHaveAttribute(
      'aria-selected',
      'true',
    );
    await expect(stepsIn(app)).not.toHaveCount(0);
    // A tab chosen by the user stays open.
    await page.getByRole('tab', { name: words.page.tabs.log }).tap();
    await expect(app.log).toBeVisible();
  });
});
