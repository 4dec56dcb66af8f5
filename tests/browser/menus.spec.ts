import { words } from '../support/words.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { expect, test } from './support/fixtures.js';
import type { RaftariumPage } from './support/raftarium-page.js';

/** The first run after its writes, with S3 as leader. */
async function openWithLeader(app: RaftariumPage): Promise<void> {
  await app.openPaused();
  await app.advance(1000);
}

test('Playback pauses while a menu or the partition tool is open, and then resumes', async ({
  app,
  page,
}) => {
  await page.clock.install({ time: 0 });
  await openWithLeader(app);
  await app.playButton.click();
  const timeAfter = (ms: number) => page.clock.runFor(ms).then(() => app.clock.innerText());
  const start = page.getByRole('button', { name: words.faults.partition.start });
  for (const [opener, opened, key] of [
    [page.locator('.acts .more'), app.action('meet'), 'Escape'],
    [app.action('partition'), start, 'Escape'],
    [app.node('S1'), app.selectionMenu(), 'k'],
  ] as const) {
    await opener.click();
    await expect(opened).toBeVisible();
    const time = await timeAfter(300);
    expect(await timeAfter(600)).toBe(time);
    await page.keyboard.press(key);
    await expect.poll(() => timeAfter(600)).not.toBe(time);
  }
});

test('Clicking a vote’s recent position selects it, even after it has arrived', async ({
  app,
  page,
}) => {
  await page.clock.install({ time: 0 });
  await app.openPaused();
  const countVotes = () =>
    page.evaluate<number>(
      `raftarium.world().exchanges.filter((e) => e.path === '/request_vote' && e.phase === 'reply').length`,
    );
  while ((await countVotes()) < 2) await app.advance(2);
  await app.advance(4);
  await app.waitForFrame();
  await page.clock.pauseAt(3_600_000);
  // Playback by a program does not wait for the headline to be read.
  await page.evaluate('raftarium.play()');
  await page.clock.runFor(50);
  const first = await page.evaluate<string>(
    'raftarium.world().exchanges.toSorted((a, b) => a.reply.arrivesAt - b.reply.arrivesAt)[0].to',
  );
  const vote = app.cluster.getByRole('button', { name: `${first} → S3` });
  const { x, y, width, height } = await boundingBoxOf(vote.locator('.halo'));
  await page.clock.runFor(1200);
  expect(await countVotes()).toBeLessThan(2);
  await page.mouse.click(x + width / 2, y + height / 2);
  await page.clock.resume();
  await expect(vote).toHaveClass(/selected/);
  await expect(
    app.panel.getByRole('heading', {
      name: `${words.messageDetails.reply} ${first} → S3 /request_vote`,
      exact: true,
    }),
  ).toBeVisible();
  expect(await countVotes()).toBe(2);
  await app.selectionAction('drop').click();
  await expect(app.pauseButton).toBeVisible();
});

test('Space pauses after a click, a choice in a menu or a request', async ({ app, page }) => {
  await openWithLeader(app);
  for (const act of [
    () => app.commandField.fill('x=5').then(() => page.keyboard.press('Enter')),
    () => app.node('S1').click(),
    () => app.openMore(),
    () => app.openMore().then(() => app.action('meet').click()),
  ]) {
    await page.keyboard.press(' ');
    await expect(app.pauseButton).toBeVisible();
    await expect(page.locator('.selection-menu, :popover-open')).toHaveCount(0);
    await act();
    await page.keyboard.press(' ');
    await expect(app.playButton).toBeVisible();
  }
});

test('Requests can be sent from a server’s menu and with the keyboard', async ({ app, page }) => {
  await openWithLeader(app);

  await test.step('A server’s menu sends one request, and the next goes to the leader', async () => {
    await app.sendCommandTo('S1', 'z=7');
    await expect(app.entries('S3')).toHaveCount(2);
    await app.sendButton.click();
    await expect(app.entries('S3').last()).toHaveAccessibleName(/SET z = 8/);
  });

  await test.step('Space presses a button that Tab has reached', async () => {
    await app.commandField.click();
    await page.keyboard.press('Tab');
    await page.keyboard.press(' ');
    await expect(app.entries('S3')).toHaveCount(4);
    await expect(app.playButton).toBeVisible();
  });
});

test('A server responds to dragging and to its menu’s keys', async ({ app, page }) => {
  await openWithLeader(app);

  await test.step('Dragging in the drawing selects no text', async () => {
    await app.node('S1').locator('.id').dragTo(app.node('S3'), { force: true, steps: 5 });
    expect(await page.evaluate(() => String(getSelection()))).toBe('');
  });

  await test.step('A menu’s keyboard shortcuts work while it is open', async () => {
    await page.keyboard.press('Escape');
    for (const [name, command] of [
      ['timeOut', 'time-out'],
      ['freeze', 'freeze'],
      ['thaw', 'thaw'],
      ['crash', 'kill'],
      ['restart', 'restart'],
    ] as const) {
      await app.node('S1').click({ button: 'right' });
      await page.keyboard.press(await app.selectionAction(name).locator('.menu-key').innerText());
      expect(await page.evaluate('raftarium.world().event.command.do')).toBe(command);
    }
    await app.openMore();
    await page.keyboard.press(await app.action('byHand').locator('.menu-key').innerText());
    await expect(page.getByText(words.faults.hand.note)).toBeVisible();
  });
});

test('The run plays on under the speed menu, and says that it waits under any other menu', async ({
  app,
  page,
}) => {
  const time = () => page.evaluate('raftarium.world().time');
  const note = page.getByText(words.page.playback.paused);
  await app.openEmptyRun();
  await app.playButton.click();
  await app.speedButton.click();
  const before = await time();
  await expect.poll(time).not.toBe(before);
  await expect(note).toBeHidden();
  await page.keyboard.press('Escape');
  await app.openMore();
  await expect(note).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(note).toBeHidden();
});

test('The note that the run waits does not cover the button of the branches', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await app.advance(400);
  await app.sendCommand('SET x = 5');
  await app.seek(300);
  await app.sendCommand('SET x = 6');
  await page.evaluate('raftarium.play()');
  await app.openMore();
  const note = (await page.getByText(words.page.playback.paused).boundingBox())!;
  const button = (await page.locator('.timeline-buttons > button').first().boundingBox())!;
  expect(note.x + note.width).toBeLessThan(button.x);
});

test('A crashed server has a red cross, and no server that has stopped is highlighted in yellow', async ({
  app,
  page,
}) => {
  const spotColour = () =>
    page.locator('.server-spot').evaluate((spot) => getComputedStyle(spot).fill);
  await app.openEmptyRun();
  await app.actOnServer('S1', 'timeOut');
  const yellow = await spotColour();
  for (const [id, action, crosses] of [
    ['S1', 'freeze', 0],
    ['S2', 'crash', 1],
    ['S3', 'wipe', 2],
  ] as const) {
    await app.actOnServer(id, action);
    await expect(app.cluster.locator('.crash-mark')).toHaveCount(crosses);
    await expect.poll(spotColour).not.toBe(yellow);
  }
});
