import { enRoles } from '../../src/i18n/en/roles.js';
import { words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';

test('The search opens the diagram of roles, which follows an election', async ({ app, page }) => {
  await app.openPaused();
  const sheet = await app.openScenarioList();
  const result = sheet.getByRole('button').filter({ hasText: enRoles.about });
  for (const query of ['Figure 4', 'states', 'roles']) {
    await sheet.getByRole('searchbox').fill(query);
    await expect(result).toBeInViewport();
  }
  await result.click();
  const diagram = page.getByRole('region', { name: enRoles.title });
  const serversOn = (name: string) => diagram.getByRole('list', { name }).getByRole('listitem');
  await expect(serversOn(words.page.roles.follower)).toHaveCount(3);
  await app.step();
  await expect(serversOn(words.page.roles.candidate)).toHaveCount(1);
  await expect(diagram.locator('mark')).toHaveText([enRoles.causes.timeout]);
  const { leader } = await app.stepUntilLeader();
  await expect(serversOn(words.page.roles.leader)).toContainText([leader]);
  await expect(diagram.locator('mark')).toHaveText([enRoles.causes.majority]);
  await expectNoAxeViolations(page, 'roles', '.details-panel');
  await app.openTab('votes');
  await expect(app.votes).toBeVisible();
});
