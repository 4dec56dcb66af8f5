import type { Page } from '@playwright/test';
import { BUG_EDITS, type BugName } from '../../src/core/edits/bugs.js';
import { capitalizeName } from '../../src/app/ui/formatting.js';
import { languages } from '../support/languages.js';
import { firstUnlessSoak } from '../support/sample-size.js';
import { ANY_VALUE, textPattern } from '../support/text-pattern.js';
import { factPattern, words } from '../support/words.js';
import { logCellName, nodeName } from './support/accessible-names.js';
import type { RaftariumPage } from './support/raftarium-page.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';
import { storyPattern } from './support/story-pattern.js';
import { playToHarm } from './support/play-to-harm.js';
import { showCauses } from './support/show-causes.js';

const lab = (page: Page) => page.locator('.break-it');
const proof = (page: Page) => page.getByRole('region', { name: words.violationProof.title });
/** The name of a bug in the list. */
const bugTitle = (bug: BugName) => capitalizeName(words.page.bugNames[bug]);
/** The name of the active bug, in red. */
const bugBadge = (page: Page) => page.locator('.bar-badge');

/** Opens the run of a bug and plays it until a property breaks. */
async function playUntilViolation(app: RaftariumPage, bug: BugName): Promise<void> {
  const { page } = app;
  const bugCard = await app.pickBug(bug);
  await bugCard.getByRole('button', { name: words.bugLab.showIt }).click();
  await expect(lab(page)).toHaveCount(0);
  await playToHarm(app);
}

test('Break it describes the known bugs', async ({ app, page }) => {
  await app.openPaused();

  await test.step('It opens with M or from the top bar, lists and finds the bugs, and closes with Escape', async () => {
    await page.keyboard.press('m');
    await expect(lab(page).locator('.bug-details')).toHaveCount(Object.keys(BUG_EDITS).length);
    await expect(lab(page).locator('textarea')).toHaveCount(0);
    const first = lab(page).getByRole('region', { name: words.bugLab.sections.first });
    await expect(first.locator('.card b')).toHaveText([
      bugTitle('one-timer'),
      bugTitle('log-from-zero'),
      bugTitle('reply-term-ignored'),
      bugTitle('reply-success-ignored'),
      bugTitle('no-bounds-check'),
    ]);
    await expect(first.locator('.card').last()).toContainText(words.bugLab.harms.panic);
    await page.keyboard.press('Escape');
    await expect(lab(page)).toHaveCount(0);
    await app.openDoor('break-it');
    await lab(page).getByRole('searchbox').fill('half majority');
    await expect(lab(page).locator('.card b').first()).toHaveText(bugTitle('half-is-majority'));
    await lab(page).getByRole('searchbox').fill('');
    while (await app.exitButton.isVisible()) await app.exitButton.click();
  });

  await test.step('A bug’s card plays it, and Exit leads back to the cards', async () => {
    await app.openDoor('break-it');
    await lab(page)
      .locator('.card', { hasText: bugTitle('no-bounds-check') })
      .click();
    await expect(bugBadge(page)).toHaveText(bugTitle('no-bounds-check'));
    await app.exitButton.click();
    await expect(lab(page).locator('.card').first()).toBeInViewport();
    await expect(lab(page).locator('.rule.edited')).toHaveCount(0);
    await app.exitButton.click();
  });

  await test.step('The verdict on a liveness bug shows measurements with and without the bug', async () => {
    const bugCard = await app.pickBug('heartbeats-do-not-count');
    await expect(bugCard).toContainText(words.bugLab.metrics.title);
    const row = bugCard.getByRole('row', { name: words.bugLab.metrics.names.elections });
    const [wrong, right] = await row.getByRole('cell').allInnerTexts();
    expect(Number(wrong)).toBeGreaterThan(40);
    expect(right).toBe('0');
    await page.keyboard.press('Escape');
    await expect(lab(page)).toHaveCount(0);
  });

  await test.step('The button for a bug says so if it starts a new cluster', async () => {
    const bugCard = await app.pickBug('reads-unconfirmed');
    await expect(bugCard.getByRole('button', { name: words.bugLab.startWithIt })).toBeVisible();
  });
});

test('A bug can be put into one node of the user’s run, is shown in red at the top, and can be removed', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  const { leader } = await app.stepUntilLeader();
  const bugCard = await app.pickBug('log-from-zero');
  await bugCard.getByRole('combobox', { name: words.bugLab.where }).selectOption(leader);
  await bugCard.getByRole('button', { name: words.bugLab.addToRun }).click();
  await expect(bugBadge(page)).toHaveText(textPattern(bugTitle('log-from-zero')));
  await expect(bugBadge(page)).toHaveCSS('color', 'rgb(200, 16, 46)');
  await app.filterStory();
  await expect(app.feed).toContainText(storyPattern('bug-in', { node: leader }));

  // Confirmations are one too low, so the entry is stored everywhere but never committed.
  await app.sendCommand('SET x = 5');
  await app.advance(400);
  await expect(app.entries('S1')).toHaveAccessibleName(
    textPattern(logCellName(ANY_VALUE, ANY_VALUE, ANY_VALUE, 'stored')),
  );
  await expect(app.entries('S2')).toHaveAccessibleName(
    textPattern(logCellName(ANY_VALUE, ANY_VALUE, ANY_VALUE, 'stored')),
  );

  await page.keyboard.press('m');
  await expect(lab(page)).toContainText(words.bugLab.on(leader, bugTitle('log-from-zero')));
  await lab(page).getByRole('button', { name: words.bugLab.removeFromRun }).click();
  await expect(bugBadge(page)).toHaveCount(0);
  await app.advance(400);
  await expect(app.entries(leader)).toHaveAccessibleName(
    textPattern(logCellName(ANY_VALUE, ANY_VALUE, ANY_VALUE, 'committed')),
  );
});

test('A node whose code throws goes down with its error, and the others keep running', async ({
  app,
  page,
}) => {
  await app.openPaused();
  const bugCard = await app.pickBug('no-bounds-check');
  await bugCard.getByRole('button', { name: words.bugLab.showIt }).click();
  await app.pauseButton.click();
  await page.evaluate('raftarium.seek(0)');
  await app.advance(400);
  await expect(app.node('S3')).toHaveAccessibleName(textPattern(nodeName('S3', 'down')));
  await app.filterStory();
  await expect(app.feed).toContainText(storyPattern('panics-on-empty-log', { node: 'S3' }));
  await app.selectNode('S3');
  await expect(app.panel).toContainText(factPattern('raft-checks-length', { prevLogIndex: 1 }));
  await expect(app.node('S1')).toHaveAccessibleName(textPattern(nodeName('S1', 'leader')));

  await expect(app.modeName).toContainText(words.page.modes.counterexample);
  await page.getByRole('button', { name: words.page.top.exit }).click();
  await expect(bugCard).toContainText(bugTitle('no-bounds-check'));
  await expect(bugBadge(page)).toHaveCount(0);
});

test('A violation shows its proof, and does not recur when the run is repeated without the bug', async ({
  app,
  page,
}) => {
  await app.openPaused();

  await test.step('A violation stops the run and shows its proof: evidence, the two majorities, and the lines', async () => {
    const bugCard = await app.pickBug('vote-forgotten');
    await expect(bugCard).toContainText(
      words.bugLab.breaks(words.page.safety.properties['election-safety']),
    );
    const rule = lab(page).locator('.rule.edited');
    await expect(rule.getByRole('textbox')).toHaveValue('null');
    await expect(rule.locator('.rule-note')).toContainText('votedFor');
    await bugCard.getByRole('button', { name: words.bugLab.showIt }).click();

    // It starts and stops by itself, at a higher speed than for viewers.
    await playToHarm(app);
    await expect(app.headline).toHaveText(
      factPattern('two-leaders', { a: 'S1', b: 'S2', term: 1 }),
    );
    await expect(app.headlineRegion).toContainText(
      words.page.safety.violatedAt(words.page.safety.properties['election-safety']),
    );
    await expect(app.headlineRegion).toContainText('§5.2, Figure 3');
    await expect(app.playButton).toBeVisible();
    expect(await app.time()).toBe(90);
    await expect(bugBadge(page)).toHaveText(bugTitle('vote-forgotten'));
    await showCauses(app.page);

    const lines = proof(page)
      .getByRole('listitem')
      .filter({ has: page.getByRole('button') });
    const wrong = words.violationProof.wrongStep;
    await expect(lines).toHaveText([
      /^0\D/,
      /^30\D*S3.*S1/,
      /^40\D*S1.*2.*3/,
      new RegExp(`^45\\s*${wrong}.*S3`),
      new RegExp(`^60\\s*${wrong}.*S3.*null`),
      new RegExp(`^80\\s*${wrong}.*S3.*S2`),
      new RegExp(
        `^90\\s*S2.*2.*3.*${words.page.safety.violatedAt(words.page.safety.properties['election-safety'])}`,
      ),
    ]);
    await expect(proof(page)).toContainText(
      words.violationProof.why('election-safety', { kind: 'voted-twice', nodes: ['S3'] }, 3).text,
    );
    expect(await app.time()).toBe(45);
    await expect(lines.filter({ hasText: /^45\D/ })).toBeInViewport();
    await lines.last().getByRole('button').click();
    const majorities = page
      .locator('.group-note')
      .filter({ hasNotText: words.page.stage.side.connected('').trim() });
    await expect(majorities).toHaveText([
      `${words.page.stage.majorityOf('S1')}S1 S3`,
      `${words.page.stage.majorityOf('S2')}S2 S3`,
      `${words.page.stage.countedTwice}S3`,
    ]);
    await app.openTab('votes');
    await expect(app.votes).toContainText(words.votes.rivals);
    await app.openTab('inspect');

    // Each line is a link to its moment, and the proof stays until the user returns.
    await lines.filter({ hasText: /^45\D/ }).getByRole('button').click();
    expect(await app.time()).toBe(45);
    await expect(app.node('S3')).toHaveAccessibleName(textPattern(nodeName('S3', 'down')));
    await expect(majorities).toHaveCount(0);
    await expect(app.log).toContainText(words.page.safety.hold);
    await proof(page)
      .getByRole('button', { name: words.violationProof.goTo('90') })
      .click();
    await expect(majorities).toHaveCount(3);
  });

  await test.step('The bug is fixed: the same commands run beside the broken run, and nothing breaks', async () => {
    await expect(app.headlineRegion).toContainText(words.page.safety.violatedAt(''));
    await app.headlineRegion.getByRole('button', { name: words.violationProof.rerunFixed }).click();

    await expect(app.headlineRegion).not.toContainText(words.page.safety.violatedAt(''));
    await app.openTab('inspect');
    const verdict = page.getByRole('status').filter({ hasText: words.violationProof.rerun.title });
    await expect(verdict).toContainText(words.violationProof.rerun.holds('90'));
    await expect(verdict).toContainText(words.violationProof.rerun.instead('80'));
    expect(await app.time()).toBe(90);
    await expect(app.log).toContainText(words.page.safety.hold);
    await expect(bugBadge(page)).toHaveCount(0);
    await expect(app.node('S2')).toHaveAccessibleName(nodeName('S2', 'candidate', 1));

    await verdict.getByRole('button', { name: words.violationProof.rerun.compare }).click();
    const compared = page.getByRole('group', { name: words.violationProof.rerun.compare });
    await expect(compared.getByRole('columnheader')).toHaveText([
      words.branches.compare.at('90'),
      words.violationProof.rerun.branch(words.page.bugNames['vote-forgotten']),
      words.page.branches.first,
    ]);
    await expect(
      compared.getByRole('row', { name: `S2 ${words.branches.compare.role}` }),
    ).toContainText(words.branches.compare.roleIn(words.page.roles.leader, 1));
    await page.keyboard.press('Escape');

    await app.exitButton.click();
    await expect(app.headlineRegion).toContainText(
      words.page.safety.violatedAt(words.page.safety.properties['election-safety']),
    );
  });
});

test('The bug of Figure 8 violates Leader Completeness, and the log marks the conflicting entries', async ({
  app,
  page,
}) => {
  await app.openPaused();
  await playUntilViolation(app, 'commits-old-terms');
  await expect(app.headlineRegion).toContainText(
    words.page.safety.violatedAt(words.page.safety.properties['leader-completeness']),
  );
  await expect(app.log.getByRole('note', { name: 'S1' })).toHaveText('marked x = 1 (t1) committed');
  await expect(app.log.getByRole('note', { name: 'S2' })).toHaveText('elected without x = 1 (t1)');
  await app.openTab('inspect');
  await expect(proof(page)).toContainText(/S1.*x=1 t1.*2.*3/);
  await expect(proof(page)).toContainText(
    words.violationProof.why('leader-completeness', { kind: 'old-term', node: 'S1' }, 3).text,
  );
});

test('A violation by memory-only nodes does not recur when the run is repeated with disks', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await page.evaluate(`
    raftarium.dispatch({ do: 'cluster', nodes: 3, preset: 'memory-only' });
    raftarium.dispatch({ do: 'configure', settings: { latency: [10, 10] } });
    const acts = [
      [20, { do: 'cut', from: 'S1', to: 'S2', both: true }],
      [0, { do: 'time-out', node: 'S1' }],
      [25, { do: 'kill', node: 'S3' }],
      [15, { do: 'restart', node: 'S3' }],
      [10, { do: 'time-out', node: 'S2' }],
    ];
    for (const [ms, command] of acts) {
      if (ms > 0) raftarium.advance(ms);
      raftarium.dispatch(command);
    }
    raftarium.advance(40);
  `);
  await expect(app.headlineRegion).toContainText(
    words.page.safety.violatedAt(words.page.safety.properties['election-safety']),
  );
  await app.headlineRegion.getByRole('button', { name: words.violationProof.rerunFixed }).click();
  await expect(app.headlineRegion).not.toContainText(words.page.safety.violatedAt(''));
  await app.openTab('inspect');
  const verdict = page.getByRole('status').filter({ hasText: words.violationProof.rerun.title });
  await expect(verdict).toContainText(
    factPattern('voted-for-another', { node: 'S3', candidate: 'S2', votedFor: 'S1', term: 1 }),
  );
  expect(await page.evaluate('raftarium.world().preset')).toBe('figure-2');
  await app.openBranches();
  await page.getByRole('button', { name: words.page.branches.first, exact: true }).click();
  await expect(app.headlineRegion).toContainText(
    words.page.safety.violatedAt(words.page.safety.properties['election-safety']),
  );
});

const VARIANTS = [
  { viewport: { width: 1280, height: 720 }, locale: 'zh-CN' },
  { viewport: { width: 390, height: 844 }, locale: 'en' },
] as const;

for (const { viewport, locale } of firstUnlessSoak(VARIANTS)) {
  test.describe(`On ${viewport.width} × ${viewport.height}, ${locale}`, () => {
    test.use({ viewport, locale, contextOptions: { reducedMotion: 'reduce' } });

    test('Break it, the proof and the rerun pass axe, and fit the window', async ({
      app,
      page,
    }) => {
      await app.open();
      await page.evaluate('raftarium.pause()');
      await page.keyboard.press('m');
      const name = (locale === 'en' ? languages.en : languages.zh).bugNames['vote-forgotten'];
      await lab(page).getByRole('searchbox').fill(name);
      await lab(page).locator('.bug-details').first().click();
      await expectNoAxeViolations(page, 'Break it', '.sheet');
      await lab(page).locator('.primary').click();
      await app.advance(200);
      await page.locator('.by-broken').waitFor();
      await page.keyboard.press('w');
      await page.locator('.violation-panel').waitFor();
      await expectNoAxeViolations(page, 'the proof');
      const box = await page.evaluate(() => [
        document.documentElement.scrollWidth - innerWidth,
        document.documentElement.scrollHeight - innerHeight,
      ]);
      expect(box).toEqual([0, 0]);
      await page.locator('.evidence button').last().click();
      await page.locator('.headline-bar .primary').first().click();
      await expect(page.locator('.by-broken')).toHaveCount(0);
      await expectNoAxeViolations(page, 'the rerun');
    });
  });
}

test('The first lesson shows no badge for the bug with which it imitates two simple servers', async ({
  app,
  page,
}) => {
  await app.open('/lesson/one-two/');
  await expect(async () => {
    if (await page.getByText('What must happen').first().isVisible())
      await page.keyboard.press('1');
    await page.keyboard.press('PageDown');
    expect(await app.nodes().count()).toBe(2);
  }).toPass({ intervals: [300] });
  await expect(bugBadge(page)).toHaveCount(0);
});
