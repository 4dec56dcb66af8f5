import type { Page } from '@playwright/test';
import { words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';
import type { RaftariumPage } from './support/raftarium-page.js';
import { playToHarm } from './support/play-to-harm.js';
import { showCauses } from './support/show-causes.js';

const button = (page: Page, name: string) =>
  page.getByRole('button', { name, exact: true }).first();

async function openLecturersWindow(app: RaftariumPage): Promise<Page> {
  await app.page.keyboard.press('p');
  const popup = await app.openPresenterWindow();
  await expect(popup.getByRole('heading', { level: 1 })).toBeVisible();
  return popup;
}

test.beforeEach(({ app }) => app.openEmptyRun());

test('The lecturer’s window has the tools that change the cluster', async ({ app, page }) => {
  const laptop = await openLecturersWindow(app);

  await test.step('The lecturer elects a leader by hand, and the class sees no list', async () => {
    const { title, runOutThis, kinds, deliverAll } = words.faults.hand;
    await laptop.keyboard.press('h');
    await button(laptop, runOutThis('S1', kinds.election)).click();
    await button(laptop, deliverAll).dblclick();
    await expect(app.node('S1')).toHaveAccessibleName(new RegExp(words.page.roles.leader, 'i'));
    await expect(page.getByRole('region', { name: title })).toHaveCount(0);
  });

  await test.step('The lecturer’s window adds a server', async () => {
    await laptop.keyboard.press('h');
    await app.addMembershipChanges();
    await laptop.locator('.acts > .more').click();
    await button(laptop, words.page.actions.names.changeMembers).click();
    await button(laptop, words.members.draft.addAnother).click();
    await expect(laptop.getByRole('checkbox').first()).toBeVisible();
    await button(laptop, words.members.draft.start).click();
    await expect(button(page, words.members.draft.start)).toHaveCount(0);
    await expect(app.nodes()).toHaveCount(4);
  });
});

test('The lecturer’s window explains a violation, and fixes its bug', async ({ app, page }) => {
  const bug = await app.pickBug('half-is-majority');
  await bug.getByRole('button', { name: words.bugLab.showIt }).click();
  await expect(bug).toHaveCount(0);
  await playToHarm(app);
  await expect(button(page, words.violationProof.rerunFixed)).toBeVisible();
  const laptop = await openLecturersWindow(app);
  await showCauses(laptop);
  await expect(laptop.getByRole('region', { name: words.violationProof.title })).toBeVisible();
  // Why? has moved to the wrong decision, which is one step before the violation.
  await laptop.keyboard.press('PageDown');
  await button(laptop, words.violationProof.rerunFixed).click();
  await expect(app.headlineRegion).not.toContainText(words.page.safety.violatedAt(''));
});

test('The lecturer’s window returns to a scenario after a crash', async ({ app }) => {
  const { descriptions, buttons } = words.scenarios;
  await app.openScenario(descriptions['split-vote'].title);
  const laptop = await openLecturersWindow(app);
  for (const key of '1k') await laptop.keyboard.press(key);
  await button(laptop, buttons.back).click();
  await expect(app.modeName).toContainText(descriptions['split-vote'].title, {
    useInnerText: true,
  });
});
