import { ANY_VALUE, textPattern } from '../support/text-pattern.js';
import { factPattern, words } from '../support/words.js';
import { clientReplyText, logCellName } from './support/accessible-names.js';
import { expect, test } from './support/fixtures.js';

test.describe('With steps of single events', () => {
  test.use({ stepsByEvent: true });

  test('The leader stores a request, replicates it and commits it, and the followers learn of the commit later', async ({
    app,
  }) => {
    await app.openEmptyRun();
    const { leader, followers } = await app.stepUntilLeader();
    await app.advanceUntilQuiet();
    await expect(app.log).toContainText(words.page.log.empty);

    await app.sendCommand('SET x = 5');
    await expect(app.clients).toHaveText(
      textPattern(words.clients.inWords('A', leader, 'SET x = 5', words.clients.waits)),
    );
    await expect(app.commandField).toHaveAttribute('placeholder', 'SET x = 6');

    // At first, only the leader has the entry.
    await expect(app.headline).toHaveText(
      factPattern('stores-command', { node: leader, command: 'x = 5', index: 1 }),
    );
    await expect(app.entry(leader, logCellName(1, 'SET x = 5', 1, 'stored'))).toBeVisible();
    for (const id of followers) await expect(app.entries(id)).toHaveCount(0);
    await expect(
      app.inFlight().filter({ hasText: words.messageDescriptions.append.entries(1) }),
    ).toHaveCount(2);
    await app.selectNode(leader);
    await app.showInspectDetails();
    await expect(app.panel).toContainText(words.inspector.machineEmpty);

    // A follower stores it, which the leader does not know yet.
    const [first = ''] = await app.stepUntil('headline', factPattern('stores'));
    await expect(app.entry(first, logCellName(1, 'SET x = 5', 1, 'stored'))).toBeVisible();
    await expect(app.entry(leader, logCellName(1, 'SET x = 5', 1, 'stored'))).toBeVisible();
    await expect(app.clients).toHaveText(textPattern(words.clients.waits));

    // Its reply makes a majority: the leader commits, applies the entry and answers the client.
    await app.stepUntil('headline', factPattern('commits-entry', { node: leader, to: 1 }));
    await expect(app.entry(leader, logCellName(1, 'SET x = 5', 1, 'committed'))).toBeVisible();
    await expect(app.entry(first, logCellName(1, 'SET x = 5', 1, 'stored'))).toBeVisible();
    await expect(app.clients).toContainText(clientReplyText('5'));
    await expect(app.panel.getByRole('definition')).toHaveText('5');
    await expect(app.panel.getByRole('term')).toHaveText(/^x/);
    await expect(app.variable('commitIndex', leader)).toHaveText('0→1');

    // The followers learn of the commit with the next heartbeat.
    for (let learned = 0; learned < 2; learned++) {
      const [id = ''] = await app.stepUntil('headline', factPattern('learns-commit', { count: 1 }));
      await expect(app.entry(id, logCellName(1, 'SET x = 5', 1, 'committed'))).toBeVisible();
      await app.selectNode(id);
      await expect(app.panel.getByRole('definition')).toHaveText('5');
    }
    await expect(app.log).toContainText(words.page.safety.hold);
  });
});

test('A follower forwards a request to the leader, and the client still gets its reply', async ({
  app,
}) => {
  await app.openEmptyRun();
  const { leader, followers } = await app.stepUntilLeader();
  await app.advanceUntilQuiet();
  const [follower = ''] = followers;

  await app.sendCommandTo(follower, 'SET x 5');
  await expect(app.headline).toHaveText(
    factPattern('passes-on', { node: follower, command: 'x = 5', leader }),
  );
  await expect(app.clients).toHaveText(
    textPattern(words.clients.inWords('A', follower, 'SET x = 5', words.clients.waits)),
  );
  for (const id of [leader, ...followers]) await expect(app.entries(id)).toHaveCount(0);
  await expect(
    app.inFlight().filter({ hasText: words.messageDescriptions.client.request }),
  ).toHaveCount(1);
  await expect(app.messages().filter({ hasText: 'x=5' })).toHaveAccessibleName(
    `${follower} → ${leader}: POST /request, client: x=5`,
  );

  await app.stepUntil(
    'headline',
    factPattern('stores-command', { node: leader, command: 'x = 5', index: 1 }),
  );
  await app.stepUntil('clients', textPattern(`SET x = 5: ${words.clients.done}`));
});

test('The logs show the safety properties and a follower’s progress', async ({ app, page }) => {
  await app.openPaused();

  await test.step('A crashed follower shows a dot for each entry that it lacks, and the leader’s marks appear when the leader is selected', async () => {
    // The default run has two entries by now.
    await app.advance(1200);
    await page.evaluate(`raftarium.dispatch({ do: 'kill', node: 'S1' })`);
    for (let i = 1; i <= 5; i++) {
      await app.sendCommand(`SET z = ${i}`);
      await app.advance(100);
    }
    await expect(app.entries('S3')).toHaveCount(7);
    await expect(app.entries('S1')).toHaveCount(2);
    for (const entry of await app.log.getByRole('button', { name: /^S\d, / }).all()) {
      await expect(entry).toBeInViewport({ ratio: 1 });
    }
    await expect(app.logRow('S1').locator('.missing-dot')).toHaveCount(5);
    await expect(app.logRow('S1')).toContainText(`${words.page.log.term} 1`);
    await expect(app.logRow('S1')).toContainText(`${words.page.log.voted} S3`);

    const marks = app.log.getByTitle(/^nextIndex/);
    await expect(marks).toHaveCount(0);
    await page.evaluate(`raftarium.dispatch({ do: 'restart', node: 'S1' })`);
    await app.advance(200);
    await expect(marks).toHaveCount(0);
    await app.node('S3').click();
    await expect(marks).toHaveCount(2);
  });

  await test.step('The safety line opens the list of the five properties', async () => {
    await page.keyboard.press('Escape');
    const { safety } = words.page;
    await app.log.getByRole('button', { name: safety.hold }).click();
    await expect(
      app.log.getByRole('group', { name: safety.title }).getByRole('listitem'),
    ).toContainText(Object.values(safety.properties).slice(0, 5));
  });
});

for (const [device, viewport] of Object.entries({
  laptop: { width: 1366, height: 625 },
  phone: { width: 390, height: 664 },
})) {
  test(`On a ${device}, nine logs of 200 entries collapse instead of scrolling, and can be expanded`, async ({
    app,
    page,
  }) => {
    await page.setViewportSize(viewport);
    await app.openEmptyRun();
    await page.evaluate(`(async () => {
      const { dispatch, advance } = raftarium;
      dispatch({ do: 'cluster', nodes: 9, preset: 'figure-2' });
      dispatch({ do: 'time-out', node: 'S1' });
      await advance(150);
      for (let i = 1; i <= 200; i++) {
        dispatch({ do: 'request', to: 'S1', command: 'SET x = ' + i });
        if (i % 20 === 0) await advance(100);
      }
      await advance(300);
    })()`);
    const entry = (index: number) =>
      app.entry('S9', logCellName(index, `SET x = ${index}`, 1, 'committed'));
    for (const index of [199, 200]) await expect(entry(index)).toBeInViewport({ ratio: 1 });
    await expect(entry(2)).toHaveCount(0);
    const overflow = await app.log
      .getByRole('group', { name: words.page.log.title })
      .evaluate((rows) => [
        rows.scrollWidth - rows.clientWidth,
        rows.scrollHeight - rows.clientHeight,
      ]);
    expect(overflow).toEqual([0, 0]);

    await app
      .logRow('S9')
      .getByRole('button', { name: textPattern(words.page.log.fold(1, ANY_VALUE)) })
      .click();
    for (const index of [1, 2, 3, 200]) await expect(entry(index)).toBeInViewport({ ratio: 1 });
  });
}
