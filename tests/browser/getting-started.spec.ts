import { readFileSync } from 'node:fs';
import { expect, test } from './support/fixtures.js';
import {
  followStep,
  GUIDE_STEPS,
  TIMER_STEPS,
  watchGreeting,
} from './support/getting-started-steps.js';

test('a first-time visitor sees every headline that the getting-started guide quotes', async ({
  app,
}) => {
  const guide = readFileSync('docs/getting-started.md', 'utf8');
  const quotes = [...guide.matchAll(/“(.+?)”/g)].map(([, quote]) => quote);
  expect(quotes).toEqual([...GUIDE_STEPS, ...TIMER_STEPS].map(({ headline }) => headline));

  await watchGreeting(app);
  // A reader lets the page play for a while, so the later steps must also work in the past.
  await app.advance(2000);
  for (const step of GUIDE_STEPS) await test.step(step.headline, () => followStep(app, step));

  for (const id of ['S1', 'S2', 'S3']) await expect(app.entries(id)).toHaveCount(3);
  for (const step of TIMER_STEPS) await test.step(step.headline, () => followStep(app, step));
});

test('the three things that the README suggests work during playback', async ({ app, page }) => {
  const slowPlayback = { timeout: 90_000 };
  await watchGreeting(app);

  // The election and the replication would take a long time at the first speed.
  for (let faster = 0; faster < 2; faster++) await page.keyboard.press('+');
  await app.action('crashLeader').click();
  await expect(app.feed).toContainText('is elected leader of term 2', slowPlayback);
  await app.sendCommand('SET y = 2');
  for (const id of ['S1', 'S2']) await expect(app.entries(id)).toHaveCount(2, slowPlayback);
  await expect(app.entries('S3')).toHaveCount(1);
  await app.actions.getByRole('button', { name: 'Restart S3' }).click();
  await expect(app.entries('S3')).toHaveCount(2, slowPlayback);
});
