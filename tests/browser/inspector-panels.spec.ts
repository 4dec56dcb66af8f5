import { EDITABLE_LINES } from '../../src/core/edits/editable-lines.js';
import { zhPseudocode } from '../../src/i18n/zh/pseudocode.js';
import { ANY_VALUE, textPattern } from '../support/text-pattern.js';
import { factPattern, votePattern, words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';
import type { RaftariumPage } from './support/raftarium-page.js';

/** Selects the first message in flight with this label, and shows its details. */
async function selectMessage(app: RaftariumPage, label: RegExp): Promise<void> {
  await app.page.getByRole('button', { name: label }).first().dispatchEvent('click');
  await app.showInspectDetails();
  await expect(app.panel).toContainText('POST /');
}

const EDITED_LINE = 'stale';

/** The end of an empty log. */
const EMPTY_LOG_END = { index: 0, term: 0 };

test.describe('The message inspector', () => {
  test.use({ stepsByEvent: true });

  test('explains a request for a vote', async ({ app, page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await app.openEmptyRun();
    await app.stepUntil('headline', factPattern('starts-election', { term: 1 }));
    await selectMessage(app, /POST \/request_vote/);

    await test.step('It copies the request as a curl command', async () => {
      await page.getByRole('button', { name: words.messageDetails.curl }).click();
      await expect(app.panel.getByRole('status')).toHaveText(words.messageDetails.copied);
      const copied = await page.evaluate(() => navigator.clipboard.readText());
      expect(copied).toMatch(
        /^curl -X POST http:\/\/S\d\/request_vote -H 'content-type: application\/json' -d '\{"term":1,.*\}'$/,
      );
    });

    await test.step('It follows the vote from the request to the count, and reveals nothing early', async () => {
      const [, from = '', to = ''] = /(S\d) → (S\d)/.exec(await app.panel.innerText()) ?? [];
      await expect(app.panel).toContainText(words.messageDetails.underWay(to));
      await expect(app.panel).not.toContainText(words.messageDetails.receiver('RequestVote'));

      await app.stepUntil('headline', votePattern({ node: to, candidate: from, term: 1 }));
      await expect(app.panel).toContainText(
        factPattern('votes-for', { node: to, candidate: from, term: 1 }),
      );
      const checks = app.panel.getByRole('list').getByRole('listitem');
      await expect(checks).toHaveText([
        '1term ≥ currentTerm: 1 ≥ 0',
        `2${words.messageDetails.check({ rule: 'request-vote-2', asks: 'vote', candidate: from, votedFor: null, holds: true })}`,
        textPattern(
          words.messageDetails.check({
            rule: 'request-vote-2',
            asks: 'log',
            last: EMPTY_LOG_END,
            own: null,
            holds: true,
          }),
        ),
      ]);
      await expect(checks.getByRole('img', { name: words.messageDetails.holds })).toHaveCount(3);
      await expect(app.panel).toContainText(
        `${words.messageDetails.next} ${words.messageDetails.expected({ says: 'vote', term: 1 }, from, to)}`,
      );
      await expectNoAxeViolations(page, 'panel', '.panel');

      await app.advance(40);
      await expect(app.panel).toContainText(words.messageDetails.after);
      await app.seek(1);
      await expect(app.panel).toContainText(words.messageDetails.notSent);
      await expect(app.panel).not.toContainText('200 OK');
    });
  });

  test('distinguishes a request that arrived from its lost reply', async ({ app }) => {
    await app.openEmptyRun();
    await app.stepUntil('headline', factPattern('starts-election', { term: 1 }));
    await selectMessage(app, /POST \/request_vote/);
    await app.stepUntil('headline', votePattern());
    await app.advance(6);
    await app.page.keyboard.press('d');
    await expect(app.panel).toContainText(
      textPattern(words.messageDetails.expected({ says: 'nothing' }, ANY_VALUE, ANY_VALUE)),
    );
    await app.advance(40);
    await expect(app.panel).toContainText(
      textPattern(words.messageDetails.sent(ANY_VALUE, ANY_VALUE, true)),
    );
    await expect(app.panel).toContainText(textPattern(words.messageDetails.sentLost(ANY_VALUE)));
    await expect(app.panel).toContainText(factPattern('message-lost'));
  });

  test('shows what changed since the previous message, and why a vote is rejected', async ({
    app,
    page,
  }) => {
    await app.openEmptyRun();
    const { leader, followers } = await app.stepUntilLeader();
    await app.advance(100);
    const [follower] = followers;
    await page.evaluate(`raftarium.dispatch({ do: 'kill', node: '${follower}' })`);
    await app.sendCommand('SET x = 5');
    await selectMessage(app, new RegExp(`${leader} → ${follower}: POST /append_entries, x=5`));
    await expect(app.panel).toContainText(words.messageDetails.differs(['entries [] → [x=5]']));

    await app.advance(60);
    await page.evaluate(`raftarium.dispatch({ do: 'restart', node: '${follower}' })`);
    await page.evaluate(`raftarium.dispatch({ do: 'time-out', node: '${follower}' })`);
    await selectMessage(app, new RegExp(`${follower} → ${leader}: POST /request_vote`));
    await app.advance(40);
    await expect(app.panel).toContainText(
      factPattern('log-behind', { node: leader, candidate: follower }),
    );
    const last = app.panel.getByRole('list').getByRole('listitem').last();
    await expect(last).toHaveText(
      `2${words.messageDetails.check({ rule: 'request-vote-2', asks: 'log', last: EMPTY_LOG_END, own: { index: 1, term: 1 }, holds: false })}`,
    );
    await expect(last.getByRole('img', { name: words.messageDetails.fails })).toBeVisible();
    await expectNoAxeViolations(page, 'panel', '.panel');
  });
});

test.describe('Rules', () => {
  test('is reached with the arrow keys in the tab list, which do not step the run', async ({
    app,
    page,
  }) => {
    await app.openEmptyRun();
    const story = page.getByRole('tab', { name: words.page.tabs.story });
    const code = page.getByRole('tab', { name: words.page.tabs.rules });
    await app.openTab('story');
    // After a click, the arrow keys of a clicker would step the run.
    await page.keyboard.press('Tab');
    await story.focus();
    await page.keyboard.press('ArrowLeft');
    await expect(code).toBeFocused();
    await expect(code).toHaveAttribute('aria-selected', 'true');
    await expect(story).toHaveAttribute('tabindex', '-1');
    await expect(page.getByRole('tabpanel', { name: words.page.tabs.rules })).toContainText(
      'on election timeout:',
    );
    expect(await app.time()).toBe(0);
    await page.keyboard.press('ArrowRight');
    await expect(story).toBeFocused();
    await page.keyboard.press('ArrowRight');
    await expect(page.getByRole('tab', { name: words.page.tabs.inspect })).toBeFocused();
  });

  test('shows the code that the servers run', async ({ app, page }) => {
    await app.openEmptyRun();
    await app.openTab('rules');

    await test.step('It marks the lines that ran in the current event, with their values', async () => {
      await expect(app.panel.locator('.code-now p')).toHaveText(words.pseudocode.nothing);
      await app.stepUntil('headline', factPattern('starts-election', { term: 1 }));
      const ran = app.panel.locator('mark');
      await expect(ran.first()).toHaveText(
        new RegExp(`^${words.pseudocode.ran}: convert to candidate\\d+ ms$`),
      );
      await expect(app.panel.locator('.code-now p')).toHaveText(
        textPattern(words.pseudocode.at(ANY_VALUE, [words.pseudocode.procedures.election.name])),
      );

      const { leader } = await app.stepUntilLeader();
      await expect(app.panel.locator('.code-now p')).toHaveText(
        words.pseudocode.at(leader, [
          words.pseudocode.procedures['vote-reply'].name,
          words.pseudocode.procedures.leader.name,
        ]),
      );
      await expect(ran.filter({ hasText: 'if votes ≥ majority: become leader' })).toContainText(
        '2 ≥ 2',
      );
      await expect(ran.first()).toBeInViewport();
      await expectNoAxeViolations(page, 'panel', '.panel');
    });

    await test.step('It shows an edited line, and has no field to change it', async () => {
      const edit = { do: 'edit', edits: { [EDITED_LINE]: 'true' } };
      await page.evaluate(`raftarium.dispatch(${JSON.stringify(edit)})`);
      await expect(app.panel.getByRole('deletion').first()).toHaveText(
        EDITABLE_LINES[EDITED_LINE].text,
      );
      await expect(app.panel.getByRole('insertion').first()).toHaveText('true');
      await expect(app.panel.getByRole('textbox')).toHaveCount(0);
    });
  });

  test.describe('In Chinese', () => {
    test.use({ locale: 'zh-CN', contextOptions: { reducedMotion: 'reduce' } });

    test('has its own tab on a phone', async ({ page }) => {
      await page.setViewportSize({ width: 390, height: 844 });
      await page.emulateMedia({ colorScheme: 'dark' });
      await page.goto('/');
      await page.locator('.panel-button').click();
      await page.getByRole('tab', { name: '规则' }).click();
      await page.waitForFunction(() => 'raftarium' in window);
      await page.evaluate('raftarium.advance(400)');
      await expect(page.getByText(zhPseudocode.procedures.election.why)).toBeAttached();
      await expect(page.getByText('on election timeout:')).toBeAttached();
      await expectNoAxeViolations(page, 'panel', '.panel');
    });
  });
});

test('Votes and Inspect describe a finished election', async ({ app, page }) => {
  await app.openEmptyRun();
  const { leader, followers } = await app.stepUntilLeader();
  const [follower = ''] = followers;

  await test.step('Votes shows the count at the time of the win, and notes a later vote', async () => {
    await app.openTab('votes');
    await expect(app.headline).toContainText(factPattern('wins', { votes: 2 }));
    await app.advance(60);
    await expect(app.votes).toContainText(words.votes.wonWith(2, 3, 1));
  });

  await test.step('Inspect stays open while a server is selected, and then Votes returns', async () => {
    await app.node(follower).click();
    await expect(app.panel.getByRole('heading', { level: 2 })).toHaveText(
      words.inspector.titles.follows(follower, leader),
    );
    const { time, heardAt } = await page.evaluate<{ time: number; heardAt: number }>(
      `({ time: ${await app.time()}, heardAt: raftarium.world().servers.find(({ id }) => id === '${follower}').node.leaderHeardAt })`,
    );
    await expect(app.panel).toContainText(words.inspector.heardAgo(time - heardAt));
    await expectNoAxeViolations(page, 'panel', '.details-panel');
    await page.keyboard.press('Escape');
    await expect(app.votes).toBeVisible();
    await app.openTab('inspect');
    await expect(app.panel).toContainText('currentTerm');
  });

  await test.step('Votes keeps its headings in view while it scrolls', async () => {
    await page.evaluate(`for (let i = 0; i < 8; i++) {
      raftarium.dispatch({ do: 'time-out', node: i % 2 ? '${leader}' : '${follower}' });
      raftarium.seek(raftarium.world().time + 120);
    }`);
    await app.openTab('votes');
    await expect(app.votes.getByRole('rowheader').first()).not.toBeInViewport();
    await expect(app.votes.getByRole('columnheader', { name: leader })).toBeInViewport();
  });
});

test.describe('The Story', () => {
  test('goes to the moment of a row, and keeps the later rows', async ({ app, page }) => {
    await app.openPaused();
    await app.advance(1000);
    const rows = app.feed.getByRole('button');
    await expect(rows).toHaveCount(8);
    await rows.nth(1).click();
    await expect(app.headline).toHaveText(factPattern('wins'));
    await expect(rows.nth(1)).toHaveAttribute('aria-current', 'step');
    await expect(rows).toHaveCount(8);
    await expectNoAxeViolations(page, 'panel', '.details-panel');
  });

  test('shows earlier rows when its button is pressed, and follows the playhead', async ({
    app,
    page,
  }) => {
    await app.openEmptyRun();
    const lines = app.feed.getByRole('listitem');
    await app.stepUntilLeader();
    await page.evaluate(`(async () => {
        for (let i = 0; i < 30; i++) {
          raftarium.dispatch({ do: 'request', to: 'leader', command: 'SET x = ' + i });
          await raftarium.advance(60);
        }
      })()`);
    await app.filterStory();
    await expect(lines).toHaveCount(60);
    await expect(lines.last()).toBeInViewport();
    await app.feed.getByRole('button', { name: words.feed.older }).click();
    await expect(lines).toHaveCount(120);
    await expectNoAxeViolations(page, 'story', '.story');
  });

  test('filters by node and topic, and keeps the filter in the phone layout', async ({
    app,
    page,
  }) => {
    await app.openEmptyRun();
    const lines = app.feed.getByRole('listitem');
    const { leader } = await app.stepUntilLeader();
    await app.sendCommand('SET x = 5');
    await app.advance(200);
    await page.evaluate("raftarium.dispatch({ do: 'cut', from: 'S1', to: 'S2' })");
    const { topics } = words.feed;

    await app.filterStory(topics.elections);
    await expect(lines.last()).toContainText('follows');
    await expect(lines.filter({ hasText: 'x=5' })).toHaveCount(0);
    await app.filterStory(topics.faults);
    await expect(lines).toHaveCount(1);
    await expect(lines).toContainText('S1 → S2');
    await app.filterStory('S3');
    await expect(lines).toHaveCount(0);
    await expect(app.feed).toContainText(textPattern(words.feed.none(ANY_VALUE)));
    await expectNoAxeViolations(page, 'story', '.story');

    await app.filterStory();
    await app.filterStory(leader);
    await app.filterStory(topics.log);
    await page.setViewportSize({ width: 390, height: 844 });
    await app.openTab('story');
    await expect(
      page.getByRole('button', { name: words.feed.filterIs(`${leader} · ${topics.log}`) }),
    ).toBeVisible();
    await expect(lines).toHaveCount(2);
    await expectNoAxeViolations(page, 'panel', '.details-panel');
  });
});
