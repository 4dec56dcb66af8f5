import type { Page } from '@playwright/test';
import { enQuestions } from '../../src/i18n/en/questions.js';
import { zhQuestions } from '../../src/i18n/zh/questions.js';
import { readFileSync } from 'node:fs';
import { words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';

/** The description of the run. */
const card = (page: Page, title: string) => page.getByRole('region', { name: title, exact: true });

type WrittenStop = Readonly<Record<'name' | 'title', { readonly en: string }>>;

const stopsOf = (name: string) =>
  JSON.parse(readFileSync(`src/teaching/scenarios/library/${name}.json`, 'utf8')) as {
    stops: WrittenStop[];
    end: WrittenStop;
  };

test.describe('In a large window', () => {
  test.use({ viewport: { width: 1440, height: 900 } });

  test('A scenario opens paused with its description, and ends with the next one', async ({
    app,
    page,
  }) => {
    const { descriptions, buttons, card: said } = words.scenarios;
    const { title, about } = descriptions.replication;
    await app.open('/');
    await app.openScenario(title);
    await expect(page.getByRole('banner')).toContainText(title);
    await expect(app.headline).toHaveText(about);
    await expect(app.playButton).toBeVisible();
    await app.step();
    await expect(app.headline).not.toHaveText(about);

    // On another branch, the card says that the scenario no longer applies.
    await page.keyboard.press('Home');
    await app.advance(10);
    await page.evaluate(`raftarium.dispatch({ do: 'kill', node: 'S3' })`);
    await app.advance(1000);
    await app.showControls();
    await expect(card(page, title)).toContainText(said.ended('10'));
    const next = page.getByRole('button', {
      name: buttons.next(descriptions['leader-crash'].title),
    });
    await expect(next).toHaveCount(0);
    await page.getByRole('button', { name: buttons.back }).click();

    await app.advance(1000);
    await next.click();
    await expect(app.headline).toHaveText(descriptions['leader-crash'].about);
  });

  test('Next stop leads through Figure 8, and then to its other ending', async ({ app, page }) => {
    const { buttons } = words.scenarios;
    const { stops, end } = stopsOf('figure-8');
    await app.open('/scenario/figure-8/');
    const next = page.getByRole('button', { name: buttons.nextStop });
    for (const [i, { name, title }] of stops.entries()) {
      // The second press skips the rest of the way.
      await next.click({ clickCount: 2 });
      await expect(app.headline).toHaveText(title.en);
      await expect(app.headlineRegion).toContainText(buttons.stop(i + 1, stops.length));
      await app.showControls();
      await expect(page.locator('.story [aria-current]')).toContainText(name.en);
    }
    await page.keyboard.press('PageUp');
    await expect(app.headline).toHaveText(stops.at(-2)!.title.en);
    for (const key of Array<string>(4).fill('PageDown')) await page.keyboard.press(key);
    await expect(app.headline).toHaveText(end.title.en);
    await expect(page.getByRole('button', { name: buttons.replay })).toBeVisible();
    await page.getByRole('button', { name: buttons['other-ending'] }).click();
    await expect(page.getByRole('banner')).toContainText(
      words.scenarios.descriptions['figure-8-saved'].title,
    );
  });

  test('The fast-forward indicator is shown on a phone', async ({ app, page }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    await page.clock.install();
    await app.open('/scenario/figure-8/');
    const next = page.getByRole('button', { name: words.scenarios.buttons.nextStop });
    await expect(next).toBeVisible();
    await page.clock.pauseAt(Date.now() + 60_000);
    await next.click();
    await page.clock.runFor(500);
    await expect(app.headlineRegion.getByText('Fast-forward')).toBeInViewport({ ratio: 0.9 });
  });

  test('The gallery has a search, an index, and the downloads for recording a run', async ({
    app,
  }) => {
    const { gallery, topics, recorded } = words.scenarios;
    await app.openPaused();
    const sheet = await app.openScenarioList();
    await sheet.getByRole('navigation').getByRole('button', { name: topics.members }).click();
    await expect(sheet.getByRole('heading', { name: topics.members })).toBeInViewport();
    await sheet.getByRole('button', { name: gallery.real.own.title }).click();
    await expect(sheet.locator('a[download]')).toHaveCount(7);
    await sheet.getByRole('searchbox').fill('zzzqqq');
    await expect(sheet.getByText(enQuestions.noMatch)).toBeVisible();
    await expect(sheet.getByRole('heading', { name: gallery.sections.questions })).toBeInViewport();
    await sheet.getByRole('searchbox').fill('etcd');
    await sheet.getByRole('button', { name: recorded.descriptions['real-etcd'].title }).click();
    await expect(app.headline).toHaveText(recorded.descriptions['real-etcd'].about);
    await expect(app.playButton).toBeVisible();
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
      await app.openScenarioList();
      await page.locator('input[type="file"]').setInputFiles({
        name: 'mine.json',
        mimeType: 'application/json',
        buffer: Buffer.from(JSON.stringify(scenario)),
      });
    };
    await openFile(mine);
    await expect(app.headline).toHaveText('Mine');
    await app.showControls();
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
    await app.openDoor('break-it');
    const challenges = app.sheet();
    const { title, hint } = words.scenarios.challengeDescriptions['two-leaders'];
    const { best, done, fewest, known, soFar, steps } = words.scenarios.card;
    const startButton = challenges.getByRole('button', {
      name: title,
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
    await page.evaluate(`raftarium.dispatch({ do: 'partition', groups: [['S3']] })`);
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
      app.panel.getByText(words.scenarios.challengeDescriptions['change-the-members'].goal),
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

  test('A capability scenario opens from its URL, and Compare shows its comparison until Exit', async ({
    app,
    page,
  }) => {
    const { title, products } = words.scenarios.descriptions['with-learners'];
    await app.open('/scenario/with-learners/?play=no');
    await app.showControls();
    await expect(card(page, title)).toContainText(products!);
    await card(page, title)
      .getByRole('button', { name: words.scenarios.buttons.comparison })
      .click();
    await expect(page.locator('.half')).toHaveCount(2);
    await page.getByRole('button', { name: words.page.top.exit }).click();
    await expect(card(page, title)).toBeVisible();
  });

  test.describe('In Chinese', () => {
    test.use({ locale: 'zh-CN', contextOptions: { reducedMotion: 'reduce' } });

    test('the scenario list, the challenges and their cards pass axe', async ({ app, page }) => {
      await app.open();
      const cards = (await app.openScenarioList()).locator('.card');
      await cards.first().waitFor();
      await expectNoAxeViolations(page, 'gallery', '.sheet');
      await cards.first().click();
      await page.locator('.scenario-buttons').waitFor();
      await app.showControls();
      await page.locator('.story-stop').first().waitFor();
      await expectNoAxeViolations(page, 'stops', '.story');
      await app.openDoor('break-it');
      await page.locator('.break-it').waitFor();
      await expectNoAxeViolations(page, 'challenges', '.sheet');
      await cards.nth(1).click();
      await page.locator('.subject .subject-actions').last().waitFor();
      await expectNoAxeViolations(page, 'challenge', '.subject');
    });
  });
});

test('On a phone, a challenge opens with its goal in view', async ({ app, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await app.open('/scenario/two-leaders/');
  await expect(app.headlineRegion).toContainText(
    words.scenarios.challengeDescriptions['two-leaders'].goal,
  );
  const own = { raftarium: 2, title: 'Own', challenge: { goal: 'Get two leaders.' } };
  const expected = [{ next: true, role: 'leader', on: 2 }];
  const sheet = await app.openScenarioList();
  await sheet.getByLabel(words.scenarios.gallery.openFile).setInputFiles({
    name: 'own.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify({ ...own, seed: 1, expect: expected })),
  });
  await expect(app.headlineRegion.getByText(own.challenge.goal)).toBeInViewport({ ratio: 1 });
});

test('A scenario keeps nothing of the previous scenario or of a detour', async ({ app, page }) => {
  await app.open('/scenario/replication/?play=no');

  await test.step('A client of the previous scenario does not stay in the next one', async () => {
    const stops = page.getByRole('group', { name: words.page.playback.stops });
    await stops.getByRole('button').last().click();
    const bubble = app.cluster.locator('.client .command').last();
    await expect(bubble).toContainText('x=5');
    await page.evaluate("location.hash = 'scenario=leader-crash'");
    await expect(bubble).toContainText('x=1');
  });

  await test.step('After acting in a scenario, the button in the place of Next stop returns to the same stop', async () => {
    const nextStop = page.getByRole('button', { name: words.scenarios.buttons.nextStop });
    await nextStop.dblclick();
    await expect(app.headlineRegion).toContainText(words.scenarios.buttons.stop(1, 5));
    await page.evaluate("raftarium.dispatch({ do: 'kill', node: 'S1' })");
    await expect(nextStop).toBeHidden();
    await page.getByRole('button', { name: words.scenarios.buttons.back }).click();
    await expect(app.headlineRegion).toContainText(words.scenarios.buttons.stop(1, 5));
    await expect(nextStop).toBeVisible();
  });
});

test('At a stop of a recording, the Story shows that stop rather than the opening text', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 625 });
  await app.open('/scenario/real-etcd/?play=no');
  await app.seek(10_600);
  await page.keyboard.press('i');
  await page.getByRole('tab', { name: words.page.tabs.story }).click();
  await expect(app.feed.locator('[aria-current]')).toBeInViewport({ ratio: 0.9 });
});

test('A question leads to the moment that answers it', async ({ app, page }) => {
  await app.open('/#question=log-grows');

  await test.step('A question has a URL, and links to the scenario stop that shows its answer', async () => {
    const { questions, showMe } = enQuestions;
    const answerOf = (name: keyof typeof questions) => page.getByText(questions[name].answer);
    await expect(answerOf('log-grows')).toBeInViewport({ ratio: 1 });
    await page.getByRole('button', { name: questions['two-leaders'].question }).click();
    await expect(answerOf('log-grows')).toBeHidden();
    await expect(page).toHaveURL(/#question=two-leaders$/);
    await expectNoAxeViolations(page, 'the questions', '.sheet');
    await expect((await app.openShare()).getByRole('textbox')).toHaveValue(
      /#question=two-leaders$/,
    );
    await page.reload();
    await page.getByRole('button', { name: showMe }).click();
    await expect(app.headlineRegion).toContainText(words.scenarios.buttons.stop(3, 5));
    await expect(page).toHaveURL(/scenario\/minority-leader\/$/);
  });

  await test.step('The safety line under the logs reports a stale read', async () => {
    await page.evaluate("location.hash = 'question=leader-read'");
    await page.getByRole('button', { name: enQuestions.showMe }).click();
    await expect(page.locator('.safety-menu')).toHaveText(words.page.safety.staleRead);
  });
});

test('A typed question is answered, stays visible above its run, and is shown again after Exit', async ({
  app,
  page,
}) => {
  await app.openPaused();
  const sheet = await app.openScenarioList();
  await sheet.getByRole('searchbox').pressSequentially('How do I add a node?');
  const best = sheet.getByRole('list', { name: enQuestions.results }).getByRole('button').first();
  await expect(best).toContainText(enQuestions.questions['add-server'].answer);
  await expectNoAxeViolations(page, 'the results of a search', '.sheet');
  await best.click();
  const { question, answer } = enQuestions.questions['add-server'];
  await expect(page.getByRole('banner')).toContainText(question);
  await page.getByRole('button', { name: words.page.top.exit }).click();
  await expect(page.getByText(answer)).toBeInViewport();
});

for (const [language, texts, answerable, topic, offTopic, claim] of [
  [
    'en',
    enQuestions,
    'purpose of heartbeats',
    'What are heartbeats for?',
    'How do I bake sourdough bread?',
    /^No exact match/,
  ],
  [
    'zh',
    zhQuestions,
    '任期是做什么用的？',
    '任期有什么用？',
    '今天的网络电影好看吗',
    /^没有完全匹配/,
  ],
] as const) {
  test(`With only weak matches, the search says that there is no exact match, in ${language}`, async ({
    app,
  }) => {
    await app.open(`/?play=no&lang=${language}`);
    const sheet = await app.openScenarioList();
    const results = sheet.getByRole('list', { name: texts.results });
    for (const query of [offTopic, answerable]) {
      await sheet.getByRole('searchbox').fill('qqqzzz');
      await expect(sheet.getByRole('status')).toHaveText(texts.noMatch);
      await expect(results).toBeHidden();
      await sheet.getByRole('searchbox').fill(query);
      await expect(sheet.getByRole('status')).toHaveText(claim);
      await expect(results).not.toContainText(query);
    }
    // The definition of the query's main word may come first.
    await expect(results.locator('li:nth-child(-n + 2)').filter({ hasText: topic })).toBeVisible();
  });
}
