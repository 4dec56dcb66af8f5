import { enSpaceTime } from '../../src/i18n/en/space-time.js';
import { words } from '../support/words.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { expect, test } from './support/fixtures.js';
import { LectureByHand } from './support/lecture-by-hand.js';
import { RaftariumPage } from './support/raftarium-page.js';

test('By hand, Space-time holds a whole write with its interval, and its broadcast is a fan', async ({
  app,
  page,
}) => {
  const lecture = new LectureByHand(app);
  await lecture.start(5);
  await lecture.write('room = 21B');
  await page.keyboard.press('v');
  const interval = page.getByRole('img', {
    name: enSpaceTime.intervalSentence('S1', 'room = 21B: done'),
  });
  const picture = await boundingBoxOf(page.locator('.diagram .window'));
  expect((await boundingBoxOf(interval)).x).toBeGreaterThan(picture.x);

  // Measured at the height of S2's lane, the four messages are apart.
  const gaps = await page.locator('.way.request .trail').evaluateAll((all: SVGPathElement[]) => {
    const [toS2, ...others] = all.slice(-4);
    const end = toS2!.getPointAtLength(toS2!.getTotalLength());
    return others.map((path) => {
      let length = 0;
      while (path.getPointAtLength(length).y < end.y) length++;
      return end.x - path.getPointAtLength(length).x;
    });
  });
  expect(Math.min(...gaps)).toBeGreaterThan(8);
});

test('A link opens no menu, and on a phone it plays its run from the start to its end', async ({
  app,
  page,
  context,
}) => {
  await app.openEmptyRun();
  await app.advance(400);
  await app.sendCommand('room = 21B');
  await app.advance(60);
  await page.keyboard.press('2');
  await expect(app.selectionMenu()).toBeVisible();
  const link = await (await app.openShare()).locator('input[readonly]').inputValue();
  const events = await page.evaluate('raftarium.world().events');

  const phone = await context.newPage();
  await phone.setViewportSize({ width: 390, height: 664 });
  await new RaftariumPage(phone).open(link);
  const watch = phone.getByRole('button', { name: words.page.headline.watchFromStart });
  await expect(watch).toBeInViewport({ ratio: 1 });
  await expect(phone.locator('.node.selected')).toHaveCount(1);
  await expect(phone.locator('.selection-menu')).toHaveCount(0);
  await watch.click();
  await expect(watch).toHaveCount(0);
  for (let faster = 0; faster < 6; faster++) await phone.keyboard.press('+');
  await expect(watch).toBeVisible();
  expect(await phone.evaluate('raftarium.world().events')).toBe(events);
  await phone.close();
});
