import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';

test('Editing a line of Figure 2 finds a run that breaks Raft, and the edit can be shared without that run', async ({
  page,
}) => {
  await page.goto('/?play=no');
  await page.getByRole('button', { name: 'Details' }).click();
  await page.getByRole('tab', { name: 'Code' }).click();
  await page.getByRole('button', { name: 'Change: if votedFor ∉ {null, candidateId}:' }).click();
  const line = page.getByRole('textbox', { name: 'grant the vote if' });
  await expect(line).toBeFocused();
  await line.fill('votedfor = null');
  await expect(page.getByText('Did you mean “votedFor”?')).toBeVisible();
  // No search starts while the line has an error.
  await page.getByRole('button', { name: 'Find out' }).click();
  await expect(line).toBeFocused();
  await line.fill('true');
  await line.press('Enter');
  await page.getByRole('button', { name: 'Find out' }).click();
  await expect(page.getByText('after 2 steps')).toBeInViewport();
  await expect(page.getByRole('button', { name: 'Ask again' })).toBeVisible();
  await expect(page.locator('.edited.decides')).toBeInViewport();
  // The run that was found is on the stage, and its steps lead back into it.
  await expect(page.locator('.mistake-mark')).toBeVisible();
  const steps = page.locator('.survival .steps button');
  await steps.first().click();
  await expect(steps.first()).toHaveAttribute('aria-current', 'step');
  await expect(page.getByText('Entries committed')).toBeVisible();
  await expect(page.locator('.edited.decides')).toHaveCount(0);
  await expectNoAxeViolations(page, 'the answer', '.listing:has(.survival)');

  // Another edit clears the answer and its run, and the first click after it counts.
  await steps.last().click();
  const long = `true${' and votedFor = votedFor'.repeat(3)}`;
  await line.fill(long);
  expect(await line.evaluate((field) => field.scrollHeight - field.clientHeight)).toBeLessThan(2);
  await expect(
    page.getByText(/after 2 steps|is violated/).and(page.locator('.survival *, .sentence *')),
  ).toHaveCount(0);

  // A student gets the line without the answer.
  await page.getByText('Ask your class').click();
  const link = page.getByRole('textbox', { name: 'Link with this question' });
  await expect(link).toHaveValue(/#/);
  const address = await link.inputValue();
  await page.goto('about:blank');
  await page.goto(address);
  await expect(line).toHaveValue(long);
  await expect(page.getByRole('button', { name: 'Find out' })).toBeInViewport();
});
