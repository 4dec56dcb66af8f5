import { enStateMachine as values } from '../../src/i18n/en/state-machine.js';
import { words } from '../support/words.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { expect, test } from './support/fixtures.js';
import { LectureByHand } from './support/lecture-by-hand.js';
import { findUnreadableText } from './support/unreadable-text.js';

const { hand } = words.faults;
const visible = { useInnerText: true };

test('Writes to five servers can be followed on a projector', async ({ app, page }) => {
  const lecture = new LectureByHand(app);
  await lecture.start(5);

  await test.step('With five servers by hand, entries are large, four messages are in view, and nothing idle is shown', async () => {
    await lecture.send('room = 21B');
    await expect(lecture.rows).toContainText(Array(4).fill('sends entry 1'), visible);
    await expect(lecture.rows.last()).toBeInViewport({ ratio: 0.95 });
    expect((await boundingBoxOf(page.locator('.log .cell').first())).height).toBeGreaterThanOrEqual(
      32,
    );
    await expect(app.feed).toHaveCount(0);
    await expect(lecture.list).not.toContainText(hand.note);
    await expect(
      app.cluster.locator('text').filter({ hasText: /\d\sms/, visible: true }),
    ).toHaveCount(0);
    expect(await findUnreadableText(page)).toEqual([]);

    await lecture.deliverAll();
    await expect(lecture.rows).toContainText(Array(4).fill('confirms entry 1'), visible);
  });

  await test.step('Values shows all of five servers at once, beside their logs', async () => {
    await lecture.settle();
    await lecture.write('guest = maria', 'price = 80');
    await page.locator('.to-menu').click();
    await page.getByRole('button', { name: words.page.logView.names.values }).click();
    for (const id of ['S1', 'S5'])
      await expect(page.getByRole('listitem', { name: values.row(id) })).toBeInViewport({
        ratio: 0.99,
      });
    await expect(app.cluster).toBeVisible();
    await expect(app.entries('S5')).toHaveCount(3);
    await expect(app.entries('S5').last()).toBeInViewport({ ratio: 0.99 });
  });
});

test('A long list of messages leaves the logs their room', async ({ app, page }) => {
  const lecture = new LectureByHand(app);
  await lecture.start(5);
  const before = await boundingBoxOf(page.locator('.log-view'));
  for (const id of ['S2', 'S3']) await lecture.timeOut(id, 'election');
  await expect(lecture.rows).toHaveCount(8);
  // The headline above the logs differs by a few pixels.
  const after = await boundingBoxOf(page.locator('.log-view'));
  expect(after.height).toBeGreaterThan(before.height - 10);
});

test('Writes to three servers can be followed on a projector', async ({ app, page }) => {
  const lecture = new LectureByHand(app);
  await lecture.start(3);

  await test.step('With three servers, five entries are whole with their terms, and the key explains both kinds', async () => {
    const commands = ['room=21B', 'seat=12A', 'price=80', 'room=34C', 'seat=14C'];
    await lecture.write(...commands);
    await expect(app.entries('S2')).toHaveText(
      commands.map((command) => new RegExp(`${command.replace('=', '=\\s*')}\\s*t1`)),
      visible,
    );
    for (const state of ['stored', 'committed'])
      await expect(app.log.locator(`li:has(> .swatch.${state})`)).toBeInViewport({ ratio: 0.99 });
    expect(await findUnreadableText(page, '.log')).toEqual([]);
  });

  await test.step('A row of the list opens its message in Inspect, and does not deliver it', async () => {
    await lecture.send('room = 21B');
    const before = await page.evaluate('raftarium.world().events');
    await lecture.rows.last().getByTitle(hand.inspect).click();
    await expect(app.panel.getByRole('heading', { level: 2 })).toContainText('S3');
    await expect(app.panel).toContainText('prevLogIndex');
    expect(await page.evaluate('raftarium.world().events')).toBe(before);
  });
});

test('The lecturer chooses a server beside the field, and its newest client is drawn in front', async ({
  app,
  page,
}) => {
  const lecture = new LectureByHand(app);
  await lecture.start(5);
  await page.evaluate("raftarium.dispatch({ do: 'partition', groups: [['S1', 'S2']] })");
  await lecture.write('owner = alice');
  await expect(page.locator('.speech')).toHaveText(/owner=\s*alice/);
  await lecture.timeOut('S3', 'election');
  await lecture.settle();
  await lecture.send('GET owner', 'S1');
  await expect(app.entries('S1')).toHaveCount(2);
  await expect(page.locator('.speech')).toContainText('owner');
  await expect(page.locator('.speech')).not.toContainText('alice');
  await expect(page.locator('.client .person').first()).toBeVisible();
});

test('Space-time takes the room of the logs, and holds a read together with the write that it missed', async ({
  app,
  page,
}) => {
  const lecture = new LectureByHand(app);
  await lecture.start(5);
  await lecture.write('guest = maria');
  await page.evaluate("raftarium.dispatch({ do: 'partition', groups: [['S1', 'S2']] })");
  await lecture.timeOut('S3', 'election');
  await lecture.settle();
  await lecture.send('guest = tom', 'S3');
  await lecture.settle();
  await page.evaluate(
    "raftarium.dispatch({ do: 'request', to: 'S1', command: 'GET guest', read: 'local' })",
  );
  await page.keyboard.press('v');
  const picture = await boundingBoxOf(page.locator('.diagram'));
  expect(picture.width).toBeGreaterThan(800);
  const write = await boundingBoxOf(
    page.getByRole('img', { name: 'guest = tom: done' }).locator('.bar'),
  );
  const read = await boundingBoxOf(page.locator('.client-interval.stale circle'));
  expect(write.x).toBeGreaterThan(picture.x);
  expect(read.x).toBeGreaterThan(write.x + write.width);
  await expect(lecture.list.getByRole('button', { name: hand.deliverAll })).toBeInViewport();
});

test('Setup shows the election timeout together with its chart', async ({ app, page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await app.open('/?present=yes&play=no');
  const timing = (await app.openSetup()).locator('.setup-timing');
  await timing.locator('.new-leader svg circle').first().waitFor();
  await timing
    .locator('.new-leader svg')
    .first()
    .evaluate((chart) => chart.scrollIntoView(false));
  await expect(timing.locator('input').first()).toBeInViewport({ ratio: 1 });
  await expect(timing.locator('.new-leader svg').first()).toBeInViewport({ ratio: 0.95 });
});
