import type { Command } from '../../src/core/simulation/command.js';
import { opening } from '../../src/app/store/default-run.js';
import { DEFAULT_SPEED, SPEEDS } from '../../src/app/store/speeds.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { preferences } from '../support/preferences.js';
import { noteFrames, strayParts } from './support/frames.js';
import { expect, test } from './support/test.js';

/** Nine nodes with as many faults as possible, and a request every 200 ms. */
const STORM: readonly Command[] = [
  { do: 'cluster', nodes: 9, preset: 'figure-2' },
  { do: 'weather', strength: 1 },
  { do: 'stream', to: 'leader', every: 200 },
];

/** Real ms at each speed. */
const LASTS = 400;

/** Extra minutes at the highest speed. To soak, run this file with `SOAK=10` and `--timeout 0`. */
const SOAK = Number(process.env['SOAK'] ?? 0);

test('All parts of an animation frame show the same moment, at every speed', async ({
  app,
  page,
}) => {
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(1000);
  await page.goto('/?play=no');
  await expect(app.playButton).toBeVisible();
  /** Advances the fake clock until a lazily loaded part has arrived. */
  const until = (isThere: () => Promise<boolean>) =>
    expect.poll(() => page.clock.runFor(100).then(isThere)).toBe(true);
  await until(() => page.evaluate(() => 'raftarium' in window));
  const raftarium = createRaftarium(opening, preferences);
  for (const command of STORM) {
    await page.evaluate(`raftarium.dispatch(${JSON.stringify(command)})`);
    raftarium.dispatch(command);
  }
  await app.openTab('events');
  await until(() => app.feed.isVisible());
  await page.evaluate(noteFrames);
  for (let i = SPEEDS.indexOf(DEFAULT_SPEED); i > 0; i--) await page.keyboard.press('-');
  await page.keyboard.press(' ');
  const soak = Array.from({ length: (SOAK * 60_000) / LASTS }, () => Math.max(...SPEEDS));
  for (const speed of [...SPEEDS, ...soak]) {
    await page.clock.runFor(LASTS);
    const frames = await page.evaluate(() => window.drawnFrames.splice(0));
    expect(frames.length).toBeGreaterThan(20);
    const different = new Map(frames.map((frame) => [JSON.stringify(frame), frame]));
    const strays = [...different.values()].flatMap((frame) =>
      strayParts(raftarium.run(), raftarium.branch().id, frame, speed),
    );
    expect(strays).toEqual([]);
    if (SOAK > 0) process.stdout.write(`agree up to ${frames.at(-1)?.clock} ms\n`);
    await page.keyboard.press('+');
  }
  await expect(app.pauseButton).toBeVisible();
});
