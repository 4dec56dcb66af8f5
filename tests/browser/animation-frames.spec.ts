import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { DEFAULT_RUN_ORIGIN } from '../../src/app/store/runs/default-run.js';
import {
  DEFAULT_PLAYBACK_SPEED,
  PLAYBACK_SPEEDS,
} from '../../src/app/store/state/playback-speeds.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { recordFrames, findFrameMismatches } from './support/frame-consistency.js';
import { expect, test } from './support/fixtures.js';

/** The most servers that all show their countdowns, with as many faults as possible, and a request every 200 ms. */
const STORM: readonly SimulationCommand[] = [
  { do: 'cluster', nodes: 5, preset: 'figure-2' },
  { do: 'weather', strength: 1 },
  { do: 'stream', to: 'leader', every: 200 },
];

/** Real ms at each speed. */
const MS_PER_SPEED = 400;

/** Extra minutes at the highest speed. To soak, run this file with `SOAK=10` and `--timeout 0`. */
const SOAK_MINUTES = Number(process.env['SOAK'] ?? 0);

test('All parts of an animation frame show the same moment, at every speed', async ({
  app,
  page,
}) => {
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(1000);
  await page.goto('/?play=no');
  await expect(app.playButton).toBeVisible();
  /** Advances the fake clock until a lazily loaded part has arrived. */
  const runClockUntil = (hasArrived: () => Promise<boolean>) =>
    expect.poll(() => page.clock.runFor(100).then(hasArrived), { intervals: [100] }).toBe(true);
  await runClockUntil(() => page.evaluate(() => 'raftarium' in window));
  const raftarium = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  for (const command of STORM) {
    await page.evaluate(`raftarium.dispatch(${JSON.stringify(command)})`);
    raftarium.dispatch(command);
  }
  await app.filterStory();
  await runClockUntil(() => app.feed.isVisible());
  // Space would open the focused filter again.
  await page.locator('.story-filter').blur();
  await page.evaluate(recordFrames);
  for (let i = PLAYBACK_SPEEDS.indexOf(DEFAULT_PLAYBACK_SPEED); i > 0; i--)
    await page.keyboard.press('-');
  await page.keyboard.press(' ');
  const soak = Array.from({ length: (SOAK_MINUTES * 60_000) / MS_PER_SPEED }, () =>
    Math.max(...PLAYBACK_SPEEDS),
  );
  for (const speed of [...PLAYBACK_SPEEDS, ...soak]) {
    await page.clock.runFor(MS_PER_SPEED);
    const frames = await page.evaluate(() => window.drawnFrames.splice(0));
    expect(frames.length).toBeGreaterThan(20);
    const different = new Map(frames.map((frame) => [JSON.stringify(frame), frame]));
    const mismatches = [...different.values()].flatMap((frame) =>
      findFrameMismatches(raftarium.run(), raftarium.branch().id, frame, speed),
    );
    expect(mismatches).toEqual([]);
    if (SOAK_MINUTES > 0) process.stdout.write(`agree up to ${frames.at(-1)?.clock} ms\n`);
    await page.keyboard.press('+');
  }
  await expect(app.pauseButton).toBeVisible();
});
