import type { Locator } from '@playwright/test';
import { textPattern } from '../support/text-pattern.js';
import { factPattern, words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

const INVALID_COMMANDS = [
  ['a key without a value', 'SET x', words.page.client.errors['no-value']],
  ['a verb without a key', 'GET', words.page.client.errors['no-key']],
  ['an unknown verb', 'APPEND x 1', words.page.client.errors['unknown-verb']],
  ['two values', 'SET x = 5 6', words.page.client.errors.extra],
  ['10,000 characters', `SET x = ${'5'.repeat(9992)}`, words.page.client.errors['too-long']],
] as const;

test('An invalid command is not sent, and the error beside the field says what to write instead', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await app.stepUntilLeader();
  await app.advanceUntilQuiet();
  await app.filterStory();
  const lines = app.feed.getByRole('listitem');
  await expect(lines.first()).toBeVisible();
  const lineCount = await lines.count();
  const alert = page.getByRole('alert');

  for (const [what, command, error] of INVALID_COMMANDS) {
    await test.step(what, async () => {
      await app.sendCommand(command);
      await expect(alert).toHaveText(error);
      await expect(app.commandField).toHaveAttribute('aria-invalid', 'true');
      await expect(app.commandField).toHaveAccessibleDescription(error);
    });
  }

  // Nothing was sent, stored or reported.
  await expect(app.clients).toHaveCount(0);
  await expect(app.log.locator('.cell')).toHaveCount(0);
  await expect(app.inFlight()).toHaveCount(0);
  await expect(lines).toHaveCount(lineCount);

  // The error disappears with the text, and an empty field sends the example it shows.
  await app.commandField.fill('');
  await expect(alert).toHaveCount(0);
  await expect(app.commandField).toHaveAttribute('placeholder', 'SET x = 5');
  await app.sendButton.click();
  await expect(app.headline).toBeVisible();
  await expect(app.clients).toHaveText(textPattern(`SET x = 5: ${words.clients.waits}`));
});

test('Send is disabled while there is no leader, unless a server is chosen', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  expect(await app.time()).toBe(0);
  await expect(app.sendButton).toBeDisabled();
  await app.commandField.press('Enter');
  await expect(app.clients).toHaveCount(0);

  await expect(page.getByRole('alert')).toHaveText(words.page.actions.reasons.noLeader);

  await app.sendCommandTo('S1', 'SET x = 5');
  await expect(app.headline).toHaveText(factPattern('rejects-request', { node: 'S1' }));

  await app.stepUntilLeader();
  await expect(app.sendButton).toBeEnabled();
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('The timing fields clamp values to their limits, keep ranges in order, and warn of a slow heartbeat', async ({
  app,
}) => {
  await app.openEmptyRun();
  const sheet = await app.openSetup();
  const { electionTimeout, latency, lowest, highest } = words.settings;
  const field = (name: string) => sheet.getByRole('spinbutton', { name });
  const [from, to] = [field(lowest(electionTimeout)), field(highest(electionTimeout))];
  const heartbeat = field(words.settings.heartbeat);

  await expectEntryBecomes(from, '3', '10');
  await expectEntryBecomes(to, '99999', '60000');
  await expectEntryBecomes(from, '60001', '60000');
  await expectEntryBecomes(to, '250', '250');
  await expect(from).toHaveValue('125');
  await expectEntryBecomes(heartbeat, '-5', '10');
  await expectEntryBecomes(heartbeat, '1000000', '10000');
  await expectEntryBecomes(heartbeat, '', '10000');
  await sheet.getByRole('button', { name: words.settings.reset }).click();
  await expect(from).toHaveValue('150');
  await expect(to).toHaveValue('300');
  await expect(heartbeat).toHaveValue('100');

  // A heartbeat interval that is not below the election timeout is allowed, with a warning.
  const warning = sheet.getByText(words.settings.heartbeatTooSlow);
  await expectEntryBecomes(heartbeat, '149', '149');
  await expect(warning).toHaveCount(0);
  await expectEntryBecomes(heartbeat, '150', '150');
  await expect(warning).toBeVisible();

  await expectEntryBecomes(field(lowest(latency)), '0', '1');
  await expectEntryBecomes(field(highest(latency)), '700', '500');
  await expectEntryBecomes(field(words.settings.loss), '100', '90');
});

/** Enters a value, leaves the field, and checks the result. */
async function expectEntryBecomes(field: Locator, value: string, expected: string): Promise<void> {
  await field.fill(value);
  await field.press('Tab');
  await expect(field).toHaveValue(expected);
}
