import { ANY_VALUE, textPattern } from '../support/text-pattern.js';
import { factPattern, votePattern, situationPattern, words } from '../support/words.js';
import { nodeName } from './support/accessible-names.js';
import { expect, test } from './support/fixtures.js';

test.describe('With steps of single events', () => {
  test.use({ stepsByEvent: true });

  test('An election shows the candidate’s requests, each vote, and the new leader, one event at a time', async ({
    app,
  }) => {
    await app.openPaused();
    await expect(app.headline).toHaveText(situationPattern('three-nodes'));
    for (const id of ['S1', 'S2', 'S3']) {
      await expect(app.node(id)).toHaveAccessibleName(nodeName(id, 'follower', 0));
    }
    await expect(app.inFlight()).toHaveCount(0);
    await app.openTab('votes');
    await expect(app.votes).toContainText(words.votes.none);

    // The first expired timer makes a candidate.
    await app.step();
    await expect(app.headline).toHaveText(factPattern('starts-election', { term: 1 }));
    const candidate = (await app.headline.innerText()).slice(0, 2);
    const voters = ['S1', 'S2', 'S3'].filter((id) => id !== candidate);
    await expect(app.node(candidate)).toHaveAccessibleName(nodeName(candidate, 'candidate', 1));

    // Its two requests are in flight, as text and as shapes.
    await expect(app.inFlight()).toHaveCount(2);
    await expect(app.messages()).toHaveCount(2);
    const { inWords, vote } = words.messageDescriptions;
    for (const voter of voters) {
      await expect(
        app.inFlight().filter({
          hasText: textPattern(
            inWords(candidate, voter, vote.request, words.page.term(1), ANY_VALUE),
          ),
        }),
      ).toHaveCount(1);
      await expect(
        app.messages().and(
          app.page.getByLabel(
            `${candidate} → ${voter}: POST /request_vote, ${words.page.messages.vote(1, 0, 0)}`,
            {
              exact: true,
            },
          ),
        ),
      ).toBeVisible();
    }

    await expect(app.cluster.locator('.rays')).toBeVisible();
    await expect(app.cluster.locator('.server-spot')).toHaveCount(1);

    // So far it has its own vote.
    const { tally } = words.page.stage;
    const tallyNote = app.cluster.locator('.stage-note.tally');
    const oneVoteLabel = tally.open([tally.votes(1, 3)], tally.needs([2]));
    await expect(tallyNote.locator('.ballot.counted')).toHaveCount(1);
    await expect(app.cluster.locator('.in-words')).toContainText(oneVoteLabel);
    const ballots = app.votes.getByRole('row', { name: /^.* 1 / });
    await expect(ballots).toContainText(words.votes.open);
    await expect(ballots).toContainText(words.votes.tally(new Map([[candidate, 1]])));
    await expect(
      ballots.getByRole('img', {
        name: words.votes.cell(candidate, candidate, words.votes.states.counted),
      }),
    ).toBeVisible();
    for (const voter of voters) {
      await expect(ballots.getByRole('img', { name: words.votes.notVoted(voter) })).toBeVisible();
    }

    // The first request arrives. The vote is given, but not counted yet.
    await app.stepButton.click();
    await expect(app.headline).toHaveText(votePattern({ candidate, term: 1 }));
    const first = (await app.headline.innerText()).slice(0, 2);
    await expect(
      ballots.getByRole('img', {
        name: words.votes.cell(first, candidate, words.votes.states.granted),
      }),
    ).toBeVisible();
    await expect(tallyNote.locator('.ballot.counted')).toHaveCount(1);
    await expect(
      app.inFlight().filter({ hasText: words.messageDescriptions.vote.yes }),
    ).toHaveCount(1);

    // The reply arrives, and two of three is a majority.
    await app.stepUntil(
      'headline',
      factPattern('wins', { node: candidate, term: 1, votes: 2, clusterSize: 3 }),
    );
    await expect(app.node(candidate)).toHaveAccessibleName(nodeName(candidate, 'leader', 1));
    await expect(ballots).toContainText(new RegExp(`${candidate} won\\s*with 2 of 3`));
    await expect(
      ballots.getByRole('img', {
        name: textPattern(words.votes.cell(ANY_VALUE, candidate, words.votes.states.counted)),
      }),
    ).toHaveCount(2);
    await expect(app.cluster.locator('.in-words')).toContainText(
      tally.decided([tally.votes(2, 3)], tally.elected),
    );
    await expect(tallyNote.locator('.ballot.counted')).toHaveCount(2);

    // It sends heartbeats to the others, which follow it.
    await expect(
      app.inFlight().filter({ hasText: words.messageDescriptions.append.heartbeat }),
    ).toHaveCount(2);
    for (const voter of voters) {
      await app.stepUntil('headline', factPattern('accepts-heartbeat', { leader: candidate }));
      await expect(app.node(voter)).toHaveAccessibleName(nodeName(voter, 'follower', 1));
    }
  });

  test('Each event happens at the time that its timer or message showed', async ({ app }) => {
    await app.openEmptyRun();
    expect(await app.time()).toBe(0);
    // The stage's text is fetched after the first paint.
    await expect(app.cluster).toContainText(words.page.stage.noMessages);
    const waiting = await app.cluster
      .getByRole('listitem')
      .filter({ hasText: textPattern(words.page.stage.electionLeft(ANY_VALUE)) })
      .allInnerTexts();
    const timers = waiting.map((text) => Number(/(\d+) ms/.exec(text)?.[1]));
    expect(timers).toHaveLength(3);

    // From time 0 to the first election, which is the shortest timer.
    await app.step();
    expect(await app.time()).toBe(Math.min(...timers));
    await app.filterStory();
    await expect(app.feed.getByRole('time').first()).toHaveText(`${Math.min(...timers)} ms`);

    // Then from message to message.
    for (let event = 0; event < 5; event++) {
      const before = await app.time();
      const flying = await app.inFlight().allInnerTexts();
      const arrivals = flying.map((text) => Number(/(\d+) ms$/.exec(text)?.[1]));
      await app.step();
      expect(await app.time()).toBe(before + Math.min(...arrivals));
    }
  });
});

test('Stepping pauses a playing run', async ({ app, page }) => {
  await app.open('/');
  await expect(app.pauseButton).toBeVisible();
  const before = await app.headline.innerText();
  await page.keyboard.press('ArrowRight');
  await expect(app.playButton).toBeVisible();
  await expect(app.headline).not.toHaveText(before);

  await app.playButton.click();
  await expect(app.pauseButton).toBeVisible();
  await app.stepButton.click();
  await expect(app.playButton).toBeVisible();
});

test('Among five servers, only the leader and its client have words, and no server moves', async ({
  app,
  page,
}) => {
  const { roles } = words.page;
  await app.open();
  for (const { name, width, height, isPresenting } of [
    { name: 'a laptop', width: 1366, height: 625, isPresenting: false },
    { name: 'a phone', width: 390, height: 664, isPresenting: false },
    { name: 'a projector', width: 1280, height: 720, isPresenting: true },
  ]) {
    await test.step(`On ${name}`, async () => {
      await page.setViewportSize({ width, height });
      if (isPresenting) await page.keyboard.press('p');
      await page.evaluate(
        `raftarium.dispatch({ do: 'cluster', nodes: 5, preset: 'figure-2', capabilities: ['lease-reads'] })`,
      );
      await expect(app.nodes()).toHaveCount(5);
      await expect(page.locator('.stage .client .command')).toBeHidden();
      // The stage adapts to the new size in the next frame.
      await app.waitForFrame();
      const place = () => app.node('S2').locator('> g').getAttribute('transform');
      const before = await place();
      await app.advance(700);
      await page.evaluate(
        `raftarium.dispatch({ do: 'request', to: 'leader', command: 'SET x = 5' })`,
      );
      const shown = (text: string | RegExp) =>
        page.locator('.stage-box text').filter({ hasText: text, visible: true });
      await expect(page.locator('.stage .client .command')).toBeVisible();
      await expect(shown(roles.follower)).toHaveCount(0);
      await expect(shown(roles.leader)).toHaveCount(1);
      // The lease takes the place of the time until the next heartbeat.
      await expect(page.locator('.stage .lease')).toHaveText(/\d+ ms$/);
      await expect(page.locator('.countdown .ms')).toHaveCount(0);
      expect(await place()).toBe(before);
    });
  }
});

test('With seven servers, all show their time left, and only the clicked one has its role', async ({
  app,
  page,
}) => {
  const { roles, stage } = words.page;
  await app.openPaused();
  await page.evaluate(`raftarium.dispatch({ do: 'cluster', nodes: 7, preset: 'figure-2' })`);
  const labels = page
    .locator('.stage-box text')
    .filter({ hasText: new RegExp(`${roles.follower}|${stage.electionIn}`) });
  await expect(page.locator('.countdown .ms')).toHaveCount(7);
  await expect(labels).toHaveCount(0);
  await app.node('S4').click();
  await expect(labels).toHaveText([roles.follower]);
});
