import type { Locator } from '@playwright/test';
import { ANY, like } from '../support/like.js';
import { caption, words } from '../support/words.js';
import { expect, test } from './support/test.js';

const REFUSED = [
  ['a key without a value', 'SET x', words.page.client.errors['no-value']],
  ['a verb without a key', 'GET', words.page.client.errors['no-key']],
  ['an unknown verb', 'INCR x', words.page.client.errors['unknown-verb']],
  ['two values', 'SET x = 5 6', words.page.client.errors.extra],
  ['10,000 characters', `SET x = ${'5'.repeat(9992)}`, words.page.client.errors['too-long']],
] as const;

test('An invalid command is not sent, and the error beside the field says what to write instead', async ({
  app,
  page,
}) => {
  await app.openQuietRun();
  await app.stepUntilLeader();
  await app.stepUntilQuiet();
  await app.openTab('events');
  const lines = app.feed.getByRole('listitem');
  await expect(lines.first()).toBeVisible();
  const told = await lines.count();
  const alert = page.getByRole('alert');

  for (const [what, command, instead] of REFUSED) {
    await test.step(what, async () => {
      await app.sendCommand(command);
      await expect(alert).toHaveText(instead);
      await expect(app.command).toHaveAttribute('aria-invalid', 'true');
      await expect(app.command).toHaveAccessibleDescription(instead);
      // The error replaces the headline temporarily.
      await expect(app.headline).toBeHidden();
    });
  }

  // Nothing was sent, stored or reported.
  await expect(app.clients).toHaveCount(0);
  await expect(app.log.locator('.cell')).toHaveCount(0);
  await expect(app.inFlight()).toHaveCount(0);
  await expect(lines).toHaveCount(told);

  // The error disappears with the text, and an empty field sends the example it shows.
  await app.command.fill('');
  await expect(alert).toHaveCount(0);
  await expect(app.command).toHaveAttribute('placeholder', 'SET x = 5');
  await app.send.click();
  await expect(app.headline).toBeVisible();
  await expect(app.clients).toHaveText(like(`SET x = 5: ${words.clients.waits(ANY, 1)}`));
});

test('Send is disabled while there is no leader, unless a node is selected', async ({
  app,
  page,
}) => {
  await app.openQuietRun();
  expect(await app.time()).toBe(0);
  await expect(app.send).toBeDisabled();
  await app.command.press('Enter');
  await expect(app.clients).toHaveCount(0);

  await app.command.blur();
  await page.keyboard.press('1');
  await expect(app.send).toHaveText(words.page.client.send);
  await app.sendCommand('SET x = 5');
  await expect(app.headline).toHaveText(caption('answers-no-leader', { node: 'S1' }));

  await app.command.blur();
  await page.keyboard.press('Escape');
  await page.keyboard.press('r');
  await expect(page.getByRole('alert')).toHaveText(caption('wait-or-choose'));
  await app.stepUntilLeader();
  await expect(app.send).toBeEnabled();
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('The timing fields clamp values to their limits, keep ranges in order, and warn of a slow heartbeat', async ({
  app,
}) => {
  await app.openQuietRun();
  const sheet = await app.openRun();
  const fields = sheet.getByRole('group').filter({ hasText: words.page.settings.timeout });
  const timeout = fields.locator('summary');
  await timeout.click();
  const from = fields.getByRole('spinbutton', { name: words.settings.electionMin });
  const to = fields.getByRole('spinbutton', { name: 'to', exact: true });
  const heartbeat = fields.getByRole('spinbutton', { name: words.settings.heartbeat });

  await enter(from, '3', '10');
  await expect(timeout).toHaveText(`${words.page.settings.timeout} 10–300 ms`);
  await enter(to, '99999', '60000');
  await expect(timeout).toHaveText(`${words.page.settings.timeout} 10–60000 ms`);
  await enter(from, '60001', '60000');
  await expect(timeout).toHaveText(`${words.page.settings.timeout} 60 s`);
  await enter(to, '250', '250');
  await expect(timeout).toHaveText(`${words.page.settings.timeout} 250 ms`);
  await enter(heartbeat, '-5', '10');
  await enter(heartbeat, '1000000', '10000');
  await enter(heartbeat, '', '10000');
  await fields.getByRole('button', { name: words.settings.reset }).click();
  await expect(timeout).toHaveText(`${words.page.settings.timeout} 150–300 ms`);
  await expect(heartbeat).toHaveValue('100');

  // A heartbeat interval that is not below the election timeout is allowed, with a warning.
  const warning = fields.getByText(words.settings.heartbeatTooSlow);
  await enter(heartbeat, '149', '149');
  await expect(warning).toHaveCount(0);
  await enter(heartbeat, '150', '150');
  await expect(warning).toHaveText(words.settings.heartbeatTooSlow);

  const wires = sheet.getByRole('group').filter({ hasText: words.page.settings.network });
  const network = wires.locator('summary');
  await network.click();
  await enter(wires.getByRole('spinbutton', { name: words.settings.latencyMin }), '0', '1');
  await enter(wires.getByRole('spinbutton', { name: 'to', exact: true }), '700', '500');
  await enter(wires.getByRole('spinbutton', { name: words.settings.loss }), '100', '90');
  await expect(network).toHaveText(
    `${words.page.settings.network} 1–500 ms${words.page.settings.someLoss(90)}`,
  );
});

/** Enters a value, leaves the field, and checks the result. */
async function enter(field: Locator, value: string, stays: string): Promise<void> {
  await field.fill(value);
  await field.press('Tab');
  await expect(field).toHaveValue(stays);
}
