import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';

test('Editing a line of Figure 2 finds a run that breaks Raft, and the edit can be shared without that run', async ({
  app,
  page,
}) => {
  await app.open();
  await app.openRuleEditor();
  const line = page.getByRole('textbox', { name: 'grant the vote if' });
  await line.fill('votedfor = null');
  await expect(page.getByText('Did you mean “votedFor”?')).toBeVisible();
  // No search starts while the line has an error.
  await page.getByRole('button', { name: 'Find out' }).click();
  await expect(line).toBeFocused();
  await line.fill('true or true');
  await line.press('Enter');
  await expect(page.getByText('after 2 steps')).toBeInViewport();
  await expect(page.getByRole('rowheader', { name: 'Entries committed' })).toHaveCount(0);
  await expectNoAxeViolations(page, 'the answer', '.sheet');
  // The run stays as it is until the user asks for a change.
  expect(await page.evaluate('raftarium.world().edits')).toEqual({});

  // A step leads to its moment in the run that was found, and the verdict is still there afterwards.
  await page.locator('.search-steps button').last().click();
  await expect(page.locator('.by-broken')).toBeVisible();
  await page.locator('.bar-badge').click();
  await expect(page.getByText('after 2 steps')).toBeVisible();

  // Another edit clears the answer.
  const long = `true${' and votedFor = votedFor'.repeat(3)}`;
  await line.fill(long);
  expect(await line.evaluate((field) => field.scrollHeight - field.clientHeight)).toBeLessThan(2);
  await expect(page.getByText('after 2 steps')).toHaveCount(0);

  // A student gets the line without the answer.
  await page.getByRole('button', { name: 'Ask your class' }).click();
  const link = page.getByRole('textbox', { name: 'Link with this question' });
  await expect(link).toHaveValue(/#/);
  const address = await link.inputValue();
  await app.open('/scenario/figure-8/?play=no');
  await page.goto(address);
  await expect(line).toHaveValue(long);
  await expect(page.getByRole('button', { name: 'Find out' })).toBeInViewport();
});

test('A slow click on "Find out" starts the search, and "Show it" plays a run that gets stuck', async ({
  app,
  page,
}) => {
  await app.open();
  await app.openRuleEditor();
  const line = page.getByRole('textbox', { name: 'votes or copies needed' });
  const findOut = page.getByRole('button', { name: 'Find out' });
  const costs = page.getByRole('rowheader', { name: 'Entries committed' });
  await page.evaluate('raftarium.play()');
  await line.fill('⌊n / 2 + 1⌋');
  // The button must stay under the pointer between press and release.
  await findOut.click({ delay: 400 });
  await expect(costs).toBeVisible();

  await line.fill('n');
  await findOut.click({ delay: 400 });
  await expect(page.getByRole('heading', { name: 'It gets stuck.' })).toBeVisible();
  await expect(costs).toHaveCount(0);
  await expect(page.locator('.search-steps li').last()).toContainText('it has 2 and needs 3');
  await page.getByRole('button', { name: 'Show it' }).click();
  expect(await page.evaluate('raftarium.world().edits')).toEqual({ majority: 'n' });
  await page.locator('.bar-badge').click();
  await page.getByRole('button', { name: 'S3 crashes and stays down.' }).click();
  expect(await page.evaluate('raftarium.world().servers[2].status')).toBe('down');
});

test('"Find out" says that an edited line needs a capability that the run lacks', async ({
  app,
  page,
}) => {
  await app.open();
  await page.evaluate(`raftarium.dispatch({ do: 'edit', edits: { duplicate: 'false' } })`);
  await app.openDoor('break-it');
  await page.getByRole('button', { name: 'Find out' }).click();
  await expect(page.getByText('matters only with client sessions')).toContainText('in your run');
});

test('Exit keeps a typed rule, and only "Add it to my run" changes the run', async ({
  app,
  page,
}) => {
  const line = page.getByRole('textbox', { name: 'votes or copies needed' });
  const edits = () => page.evaluate('raftarium.world().edits');
  await app.open();
  await app.openRuleEditor();
  await line.fill('n');
  await app.exitButton.click();
  expect(await edits()).toEqual({});
  await app.openDoor('break-it');
  await expect(line).toHaveValue('n');
  await page.getByRole('button', { name: 'Add it to my run' }).click();
  expect(await edits()).toEqual({ majority: 'n' });
  await page.locator('.bar-badge').click();
  await page.getByRole('button', { name: 'Remove it' }).click();
  expect(await edits()).toEqual({});
});
