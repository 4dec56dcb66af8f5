import { enAnnouncements } from '../../src/i18n/en/screen-reader-announcements.js';
import { zhAnnouncements } from '../../src/i18n/zh/screen-reader-announcements.js';
import { zh } from '../../src/i18n/zh/words.js';
import {
  factPattern,
  lessonTitle,
  situationPattern,
  votePattern,
  words,
} from '../support/words.js';
import { expect, test } from './support/fixtures.js';

test('A screen reader hears each lesson step, its answers and the feedback, each of them once', async ({
  app,
  page,
}) => {
  await page.goto('/lesson/write/');
  const card = page.locator('.lesson-card');
  const next = page.locator('.lesson-controls .primary');
  const liveRegion = app.announcements.last();
  const step = await card.locator('.step p').innerText();
  await expect(liveRegion).toHaveText(step);
  await next.press('Enter');
  await expect(liveRegion).toContainText(await card.locator('.seen').innerText());
  await expect(liveRegion).not.toContainText(step);
  await next.press('Enter');
  const question = await card.locator('.question').innerText();
  await expect(liveRegion).toContainText(question);
  for (const answer of await card.locator('.answers button span').allInnerTexts()) {
    await expect(liveRegion).toContainText(answer);
    await expect(liveRegion).not.toContainText(`: ${answer}`);
  }
  await expect(liveRegion).toContainText(words.page.stage.inPicture('S1, Leader, term 1'));
  await expect(liveRegion).toContainText(words.lesson.pressTab);
  await page.keyboard.press('Tab');
  await expect(card.locator('.answers button').first()).toBeFocused();
  await page.keyboard.press('1');
  const feedback = await card.locator('.answer-feedback p').first().innerText();
  await expect(app.announcements.filter({ hasText: feedback })).toHaveCount(1);
  await expect(app.announcements.filter({ hasText: feedback })).not.toContainText(question);
  await expect(page.getByRole('button', { name: words.lesson.next })).toBeFocused();
});

test('A screen reader that lags behind the page still finds the feedback to an answer', async ({
  app,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await app.open('/lesson/five-logs/?speed=1');
  const liveRegion = page.getByRole('status').first();
  // An atomic region would be read in full for each announcement.
  await expect(liveRegion).toHaveAttribute('aria-atomic', 'false');
  const { right, wrong } = words.lesson.verdicts;
  const { correction } = words.lesson;
  for (const [key, openings] of [
    ['1', [wrong, correction]],
    ['3', [right]],
    ['PageDown', [correction]],
  ] as const) {
    await expect(app.announcements.last()).toContainText(words.lesson.pressTab);
    await page.keyboard.press(key);
    const next = page.locator('.lesson-controls .primary');
    await expect(next).toBeVisible();
    await expect(app.announcements.last()).toContainText(
      await page.locator('.answer-feedback p, .step .seen').last().innerText(),
    );
    const feedback = page.locator('.answer-feedback p');
    await expect(feedback).toContainText([...openings]);
    for (const text of await feedback.allInnerTexts())
      await expect(app.announcements.filter({ hasText: text })).toHaveCount(1);
    await next.press('Enter');
  }
});

test('A repeated announcement differs from the previous one by a space', async ({ app, page }) => {
  await app.open('/lesson/five-logs/');
  await expect(app.announcements.last()).toContainText(words.lesson.pressTab);
  for (const ending of ['', '\u00A0']) {
    await page.locator('.answers').press('Space');
    await expect(app.announcements.last()).toHaveJSProperty(
      'textContent',
      enAnnouncements.asks + ending,
    );
  }
});

test('Old announcements are removed from the live region', async ({ app, page }) => {
  await page.clock.install();
  await app.open('/lesson/five-logs/');
  await expect(app.announcements.last()).toContainText(words.lesson.pressTab);
  await page.clock.fastForward('01:00');
  await page.keyboard.press('3');
  await expect(app.announcements.first()).toContainText(words.lesson.verdicts.right);
});

test('A log’s row is read with its terms, but not before a lesson has introduced terms', async ({
  app,
  page,
}) => {
  const rows = page.getByRole('listitem', { name: words.page.log.termOfEntries(1, 4, 1) });
  await app.open('/lesson/five-logs/');
  await expect(rows).toHaveCount(1);
  await app.open('/lesson/majority/');
  await expect(app.cluster).toBeVisible();
  await expect(app.logRow('S1')).toHaveCount(0);
});

test('A step is announced even when the headline is hidden', async ({ app, page }) => {
  for (const address of ['/lesson/one-two/', '/scenario/replication/?parts=stage,log&play=no']) {
    await app.open(address);
    await page.keyboard.press('ArrowRight');
    await expect(page.getByRole('status').first()).toHaveText(/\p{L}/u);
  }
});

test('The focus moves from a delivered message to its server, into the server’s menu, and back', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await app.stepUntil('headline', factPattern('starts-election'));
  await page.keyboard.press('Tab');
  await app.messages().first().focus();
  // A delivered message stays at its receiver until the next step.
  await app.stepUntil('headline', factPattern('wins'));
  await expect(page.locator('[data-node]:focus')).toHaveCount(1);
  await app.node('S2').press('Enter');
  await expect(page.locator('.selection-menu')).toBeFocused();
  await expect(app.announcements.last()).toHaveText(/S2, [^.]*$/);
  await page.keyboard.press('Tab');
  await expect(app.selectionAction('crash')).toBeFocused();
  await app.selectionAction('freeze').press('Enter');
  await expect(app.node('S2')).toBeFocused();
  await expect(app.node('S2')).toHaveAccessibleName(new RegExp(words.page.stage.frozen, 'i'));
});

test('A button that becomes disabled keeps the focus, and Tab skips it afterwards', async ({
  app,
  page,
}) => {
  await app.openPaused();
  await app.step();
  const toStart = page.getByRole('button', { name: words.page.playback.start });
  await toStart.press('Enter');
  await expect(toStart).toBeDisabled();
  await expect(page.getByRole('status').first()).toContainText(situationPattern('three-nodes'));
  await expect(toStart).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(app.playButton).toBeFocused();
});

test('A screen reader finds the structure of the page', async ({ app, page }) => {
  await app.openPaused();

  await test.step('It reads the headline in one piece, and a log with its role and commit index', async () => {
    await app.stepUntil('headline', factPattern('commits-entry', { node: 'S3', to: 1 }));
    await expect(app.headline.locator('> :not([aria-hidden="true"]), [tabindex="0"]')).toHaveCount(
      0,
    );
    const row = await page.locator('.log-row.leader').ariaSnapshot();
    const content = row.slice(row.indexOf('\n'));
    expect(content).toContain(words.page.roles.leader);
    expect(content).toContain(words.page.log.committedUpTo(1));
  });

  await test.step('The first heading in the list of lessons is the introduction', async () => {
    await app.openDoor('lessons');
    await expect(app.sheet().getByRole('heading').first()).toHaveText(lessonTitle('30-minutes'));
  });
});

test('Opening a scenario or lesson from a list announces it and focuses its next control', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  const liveRegion = page.getByRole('status').first();
  await app.commandField.press('Escape');
  await expect(page.locator('.acts:focus-within')).toBeVisible();
  const { title } = words.scenarios.descriptions['split-vote'];
  await page.locator('.to-scenarios').press('Enter');
  const entry = page
    .locator('.search-results')
    .getByRole('button', { name: new RegExp(`^${title}`) });
  const field = app.sheet().getByRole('searchbox');
  await expect(field).toBeFocused();
  // Typing also reaches the field from a button. These letters are shortcuts elsewhere.
  await page.keyboard.press('Tab');
  await page.keyboard.type(title);
  await expect(field).toHaveValue(title);
  await entry.first().press('Enter');
  await expect(liveRegion).toContainText(title);
  await expect(liveRegion).toContainText(enAnnouncements.paused);
  await expect(app.playButton).toBeFocused();
  await page.keyboard.press('1');
  await page.keyboard.press('k');
  // The first clears the selection.
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await expect(liveRegion).toContainText(enAnnouncements.back);
  await page.locator('.to-lessons').press('Enter');
  // A second Enter without a key in between would be an extra press.
  await page.keyboard.press('Tab');
  await app.sheet().locator('.introduction-card .primary').press('Enter');
  await expect(page.locator('.lesson-controls .primary')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(liveRegion).toContainText(words.lesson.did(''));
});

test('A sheet takes the focus, and Escape returns it to the button that opened the sheet or menu', async ({
  app,
  page,
}) => {
  await app.openPaused();

  await test.step('On a laptop', async () => {
    for (const name of ['lessons', 'scenarios', 'break-it', 'setup', 'help']) {
      const door = page.locator(`.bar .to-${name}`);
      await door.press('Enter');
      await expect(page.locator('.sheet:focus-within')).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(door).toBeFocused();
    }
    const menu = page.locator('.menu:popover-open');
    for (const opener of [
      '.to-share',
      '.to-appearance',
      '.more',
      '.speed-button',
      '.story-filter',
    ]) {
      await page.locator(opener).press('Enter');
      await menu.locator(':is(button, input):visible').first().waitFor();
      await page.keyboard.press('Tab');
      await expect(menu.locator(':focus')).toHaveCount(1);
      await page.keyboard.press('Escape');
      await expect(page.locator(opener)).toBeFocused();
    }
  });

  await test.step('On a phone, that button is ☰', async () => {
    await page.setViewportSize({ width: 390, height: 664 });
    await page.locator('.to-menu').press('Enter');
    await page.locator('.nav-menu .to-setup').press('Enter');
    await expect(page.locator('.sheet:focus-within')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.locator('.to-menu')).toBeFocused();
  });
});

test('A server keeps the keyboard focus when the cluster is drawn again', async ({ app, page }) => {
  const server = page.locator('.node > [data-node=S1]');
  await app.open();
  await page.locator('.acts > .partition').press('Enter');
  await expect(server).toBeFocused();
  const before = await server.elementHandle();
  // A cluster with capabilities has another drawing, whose code loads when it is first needed.
  await app.addMembershipChanges();
  await expect.poll(() => before?.evaluate(({ isConnected }) => isConnected)).toBe(false);
  await expect(server).toBeFocused();
});

for (const [locale, { modes, top, actions }, aloud] of [
  ['en', words.page, enAnnouncements],
  ['zh-CN', zh, zhAnnouncements],
] as const) {
  test.describe(`In ${locale}`, () => {
    test.use({ locale, viewport: { width: 1366, height: 625 } });

    test('entering and leaving a mode is announced, and Exit does not drop the focus', async ({
      app,
      page,
    }) => {
      await app.open();
      await app.advance(652);
      const liveRegion = page.getByRole('status').first();
      for (const [name, selector, key] of [
        [modes.partition, '.acts > .partition', 'Enter'],
        [modes.members, `.more-actions button:has-text("${actions.names.changeMembers}")`, 'Enter'],
        [modes['by-hand'], '.transport .play', 'h'],
        [modes.predict, '.transport .play', 'g'],
        [top.present, '.to-present', 'Enter'],
      ] as const) {
        if (name === modes.members) {
          await app.addMembershipChanges();
          await page.locator('.acts > .more').press('Enter');
        }
        await page.locator(selector).press(key);
        await expect(liveRegion).toContainText(aloud.state(name, true));
        // The tool takes the focus once its code has loaded.
        if (name === modes.partition)
          await expect(page.locator('.node > [data-node=S1]')).toBeFocused();
        await page.getByRole('button', { name: top.exit, exact: true }).press('Enter');
        await expect(liveRegion).toContainText(aloud.state(name, false));
        await expect(page.locator('.page :focus')).toHaveCount(1);
      }
    });
  });
}

test('A screen reader hears the decisions of a step that its headline leaves to the picture', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await page.evaluate(`raftarium.dispatch({ do: 'configure', settings: { latency: [10, 10] } });
    raftarium.dispatch({ do: 'time-out', node: 'S1' })`);
  await app.advance(50);
  // Only S1 gets the write, so it denies S3 its vote in the step in which S2 grants it.
  await page.evaluate(`raftarium.dispatch({ do: 'kill', node: 'S2' });
    raftarium.dispatch({ do: 'kill', node: 'S3' });
    raftarium.dispatch({ do: 'request', to: 'S1', command: 'SET x = 1' })`);
  await app.advance(25);
  await page.evaluate(`raftarium.dispatch({ do: 'kill', node: 'S1' });
    for (const node of ['S1', 'S2', 'S3']) raftarium.dispatch({ do: 'restart', node });
    raftarium.dispatch({ do: 'time-out', node: 'S3' })`);
  await app.step();
  const vote = votePattern({ node: 'S2', candidate: 'S3', term: 2 });
  await expect(app.headline).toHaveText(/^S1 .* S3/);
  await expect(app.headlineRegion).not.toContainText(vote);
  await expect(app.announcements.last()).toContainText(vote);
});
