import { enRoles } from '../../src/i18n/en/roles.js';
import { enStateMachine } from '../../src/i18n/en/state-machine.js';
import { words } from '../support/words.js';
import { downloadWith } from './support/download.js';
import { expect, test } from './support/fixtures.js';

test('Figure 1 becomes slides with Values and Roles, which fit a projector and a phone', async ({
  app,
  page,
}) => {
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const stops = page.locator('.class-editor-strip button');
  const preview = page.frameLocator('.class-editor-picture iframe');
  await page.setViewportSize({ width: 1280, height: 720 });
  await app.open('/scenario/figure-1/?play=no');
  await page.locator('.values-view').waitFor();
  await expect(page.locator('.log-rows')).not.toBeFocused();
  await click(words.page.share.title);
  await click(words.share.addToClass(words.presenter.classes.defaultName(1)));

  await test.step('the editor draws both pictures', async () => {
    await stops.nth(4).click();
    await page.getByLabel(words.presenter.editor.view, { exact: true }).selectOption('roles');
    await expect(preview.locator('[data-arrow=win] .role-arrow')).toHaveCSS(
      'border-top-style',
      'solid',
    );
    await stops.nth(3).click();
    await expect(preview.getByText(enStateMachine.stateMachine, { exact: true })).toBeVisible();
    await expect(preview.locator('.log')).toContainText('x=3');
  });

  await test.step('Values is presented with the client, and without its tabs', async () => {
    await click(words.presenter.editor.start);
    await expect(page.locator('main .values-view .log')).toContainText('x=3');
    await expect(page.locator('main .stage')).toContainText('y=9');
    await expect(page.getByRole('tab', { name: words.page.logView.names.values })).toBeHidden();
  });

  await test.step('the next stop shows all of Roles', async () => {
    await page.keyboard.press('PageDown');
    await expect(page.getByRole('region', { name: enRoles.title })).toBeInViewport({ ratio: 1 });
    await page.setViewportSize({ width: 390, height: 664 });
    await expect(page.getByRole('region', { name: enRoles.title })).toBeInViewport({ ratio: 1 });
  });
});

test('The cluster and Values can be exported from a page that has only shown the logs', async ({
  app,
  page,
}) => {
  await app.open('/scenario/replication/?play=no');
  await app.seek(332);
  await app.openShare('picture');
  await page.getByLabel(words.export.subject).selectOption('values');
  const svg = (await downloadWith(page, words.export.svg)).toString();
  expect(svg).toContain(enStateMachine.stateMachine);
  expect(svg).toContain(words.page.roles.leader);
});
