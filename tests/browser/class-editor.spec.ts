import type { Locator, Page } from '@playwright/test';
import { words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import { addCrashOfLeader } from './support/class-editor-steps.js';
import { expect, test } from './support/fixtures.js';

const { editor, classes } = words.presenter;
const QUESTION = 'Who leads next?';

const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true });
const headlineField = (page: Page): Locator => page.getByRole('textbox', { name: editor.headline });

test('Keys that follow Undo at once go into the restored text', async ({ app, page }) => {
  const stops = await addCrashOfLeader(app);
  await expect(page.getByLabel(words.presenter.ownItem.title, { exact: true })).toBeFocused();
  await page.keyboard.type('Mine');
  await expect(page.getByLabel(words.presenter.ownItem.title, { exact: true })).toHaveValue('Mine');
  const headline = page.getByRole('textbox', { name: words.presenter.editor.headline });
  await stops.nth(1).click();
  const generated = await headline.inputValue();
  await headline.fill('Oops');
  // Undo returns to the edited stop, and the field keeps the focus.
  await stops.nth(2).click();
  await headline.evaluate((field: HTMLElement) => {
    field.focus();
    field.dispatchEvent(new KeyboardEvent('keydown', { key: 'z', ctrlKey: true, bubbles: true }));
    document.execCommand('insertText', false, '!');
  });
  await page.keyboard.type(' Why?');
  await expect(headline).toHaveValue(`${generated}! Why?`);
  await expect(page.locator('.class-editor-items li')).toHaveCount(1);
});

test('A double click adds the current run once', async ({ app, page }) => {
  await addCrashOfLeader(app);
  const items = page.locator('.class-editor-items li');
  await button(page, editor.addRun).dblclick();
  await expect(items).toHaveCount(2);
  await page.keyboard.press('ControlOrMeta+z');
  await expect(items).toHaveCount(1);
});

test('A typed headline shows at once, and survives a reload, presenting and a second tab', async ({
  app,
  page,
}) => {
  const stops = await addCrashOfLeader(app);
  await stops.nth(2).click();
  await headlineField(page).fill('');
  await headlineField(page).pressSequentially(QUESTION);
  await expect(page.frameLocator('.class-editor-picture iframe').locator('h1')).toHaveText(
    QUESTION,
  );
  await page.reload();
  await expect(headlineField(page)).toHaveValue(QUESTION);
  await expect(stops.nth(2)).toContainText('leads');
  await expect(stops.nth(2)).toHaveAccessibleName(/Who leads next/);
  await expect(page.locator('.class-editor-item')).toContainText(
    editor.stopCount((await stops.count()) - 2),
  );

  await button(page, editor.start).click();
  await expect(app.headlineRegion).toContainText(QUESTION);
  await page.reload();
  await expect(app.headlineRegion).toContainText(QUESTION);
  await page.keyboard.press('PageDown');
  await expect(app.headlineRegion).toContainText('leads term 1');
  await button(page, words.page.top.exit).click();
  await expect(stops.nth(3)).toHaveAttribute('aria-current', 'true');
  await stops.nth(2).click();
  await expect(headlineField(page)).toHaveValue(QUESTION);

  const second = await page.context().newPage();
  await second.goto('/?play=no');
  await button(second, words.page.top.myClass).click();
  await second.locator('.class-editor-strip button').nth(2).click();
  await expect(headlineField(second)).toHaveValue(QUESTION);
  await headlineField(second).fill('Why?');
  await expect(headlineField(page)).toHaveValue('Why?');
});

test('The keyboard presents from the start, and Escape returns to the stop that was shown', async ({
  app,
  page,
}) => {
  const stops = await addCrashOfLeader(app);
  await stops.nth(1).click();
  const firstHeadline = await headlineField(page).inputValue();
  await stops.nth(3).click();
  await headlineField(page).focus();
  for (let i = 0; i < 6; i++) await page.keyboard.press('Shift+Tab');
  await expect(button(page, editor.start)).toBeFocused();
  await button(page, editor.startAtBeginning).press('Enter');
  await expect(page).toHaveURL(/#class=/);
  await page.keyboard.press('PageDown');
  await expect(app.headline).toHaveText(firstHeadline);
  await page.keyboard.press('Escape');
  await expect(stops.nth(1)).toHaveAttribute('aria-current', 'true');
});

test('The keyboard selects, deletes, restores and adds stops', async ({ app, page }) => {
  const stops = await addCrashOfLeader(app);
  const count = await stops.count();
  await stops.first().press('ArrowRight');
  await page.keyboard.press('Delete');
  await expect(stops).toHaveCount(count - 1);
  await expect(stops.nth(1)).toBeFocused();
  await page.keyboard.press('Control+z');
  await expect(stops).toHaveCount(count);
  await page.keyboard.press('End');
  await button(page, editor.stepForward).press('Enter');
  await button(page, editor.addStop).press('Enter');
  await expect(stops).toHaveCount(count + 1);
  await expect(headlineField(page)).toBeFocused();
  await expectNoAxeViolations(page, 'Plan a class', '.sheet');
});

for (const item of ['logs/Mine/1~2f1~2f1', 'comparison/pre-vote'])
  test(`The end of a class stays over its last item, ${item}`, async ({ app, page }) => {
    await app.open(`/#class=${item}`);
    const end = page.locator('.class-end');
    await expect(async () => {
      await page.keyboard.press('PageDown');
      await expect(end).toHaveText(words.presenter.end, { timeout: 100 });
    }).toPass({ intervals: [20] });
    await page.keyboard.press('PageDown');
    await expect(end).toBeVisible();
    await page.keyboard.press('PageUp');
    await expect(end).toBeHidden();
  });

test('Undo brings back a headline that was overwritten, and leaves the focus in its field', async ({
  app,
  page,
}) => {
  await (await addCrashOfLeader(app)).nth(2).click();
  for (const text of [QUESTION, 'Oops']) {
    await headlineField(page).press('Control+a');
    await page.keyboard.type(text);
  }
  await page.keyboard.press('Control+z');
  await expect(headlineField(page)).toHaveValue(QUESTION);
  await expect(headlineField(page)).toBeFocused();
  await expect(page.frameLocator('.class-editor-picture iframe').locator('h1')).toHaveText(
    QUESTION,
  );
  await page.reload();
  await button(page, words.page.playback.redo).click();
  await expect(headlineField(page)).toHaveValue('Oops');
});

test('Share saves the whole class, and its file opens in My classes', async ({ app, page }) => {
  await addCrashOfLeader(app);
  await page.getByLabel(classes.name).fill('Week 4');
  await button(page, words.page.share.title).click();
  await page.getByRole('tab', { name: words.share.tabs.file }).click();
  const saving = page.waitForEvent('download');
  await page.locator('.share').getByRole('button', { name: words.share.save }).click();
  const file = await saving;
  expect(file.suggestedFilename()).toBe('Week-4.json');
  await page.keyboard.press('Escape');
  for (const name of [classes.title, classes.delete, classes.title])
    await button(page, name).click();
  await expect(page.locator('.class-editor-item')).toHaveCount(0);
  await expectNoAxeViolations(page, 'My classes', '.sheet');
  await page.getByLabel(classes.openFile).setInputFiles(await file.path());
  await expect(page.getByLabel(classes.name)).toHaveValue('Week 4');
  await expect(page.locator('.class-editor-item')).toHaveCount(1);
});

test('A hosted class gets corrections, and can be edited and presented although no link could hold it', async ({
  app,
  page,
}) => {
  const filler = Array.from({ length: 100 }, () => ({ title: '长'.repeat(80), lesson: 'write' }));
  let title = 'Tpyo';
  await page.route('**/week.json', (route) => {
    const run = { seed: 1, title, end: { at: 300, title: QUESTION } };
    return route.fulfill({
      json: { raftarium: 12, name: 'Week 4', items: [{ title, run }, ...filler] },
    });
  });
  await app.open('/?lesson=week.json.');
  await expect(app.headlineRegion).toContainText('Tpyo');
  title = 'Typo';
  await page.reload();
  await expect(app.headlineRegion).toContainText('Typo');
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('Week 4');
  for (const name of [words.page.top.menu, classes.edit]) await button(page, name).click();
  await headlineField(page).fill('Mine');
  await button(page, editor.startAtBeginning).click();
  await expect(page).toHaveURL(/\/#class=$/);
  await page.reload();
  await expect(page.locator('.class-name')).toContainText('1/101 Mine');
});

test('A hosted class that no longer loads continues after a reload, and shows the error', async ({
  app,
  page,
}) => {
  const run = { seed: 1, title: 'Elections', end: { at: 300, title: QUESTION } };
  let body = JSON.stringify({ raftarium: 12, name: 'Week 5', items: [{ title: run.title, run }] });
  await page.route('**/week.json', (route) => route.fulfill({ body }));
  await app.open('/?lesson=week.json');
  await expect(app.headlineRegion).toContainText('Elections');
  body = body.replace('Week 5', 'Week "5"');
  await page.reload();
  await expect(page.getByText('this is not valid JSON')).toBeVisible();
  await expect(page.locator('.class-name')).toContainText('1/1 Elections');
});

test('Typed logs are added from Share, and get a typed headline', async ({ app, page }) => {
  await app.open('/#logs=1,1,2/1,1/1');
  for (const name of [words.page.share.title, words.share.addToClass(classes.defaultName(1))])
    await button(page, name).click();
  const pages = page.locator('.class-editor-strip button');
  await pages.last().click();
  await headlineField(page).fill(QUESTION);
  await expect(pages.first()).toHaveAttribute('aria-current', 'true');
  await button(page, editor.start).click();
  await expect(page.locator('.log-slide h1')).toHaveText(QUESTION);
  await page.keyboard.press('PageDown');
  await expect(page.locator('.log-tenures')).toBeVisible();
  await expectNoAxeViolations(page, 'The slide of typed logs', '.sheet');
});

test('On a phone, the main button leads through every item to the end of the class', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await app.open(
    '/#class=scenario/single-node,logs/Mine/1~2f1~2f1,comparison/pre-vote,scenario/single-node',
  );
  const main = page.locator(
    ':is(.scenario-buttons, .log-slide, .comparison-controls) .primary:visible',
  );
  await expect(async () => {
    if (await main.isVisible()) await main.click({ timeout: 2000 });
    await expect(app.headlineRegion).toContainText(words.presenter.end, { timeout: 100 });
  }).toPass({ intervals: [20] });
});

test('The editor shows both runs of a prepared comparison, and of a compared run', async ({
  app,
  page,
}) => {
  const run = { raftarium: 17, seed: 1, compare: { capabilities: ['check-quorum'] } };
  const items = [{ comparison: 'pre-vote' }, { title: 'What if', run }];
  await page.route('**/week.json', (route) =>
    route.fulfill({ json: { raftarium: 17, name: 'Week 4', items } }),
  );
  await app.open('/?lesson=week.json');
  for (const name of [words.page.top.menu, classes.edit]) await button(page, name).click();
  const picture = page.locator('.class-editor-picture iframe').contentFrame();
  for (const [i, setup] of [/pre-vote/i, /CheckQuorum/].entries()) {
    await page.locator('.class-editor-item').nth(i).click();
    await expect(picture.locator('.comparison')).toContainText(setup);
    await expect(picture.locator('.comparison')).toBeInViewport({ ratio: 0.99 });
  }
});

test('On a phone, adding a run closes ☰ and shows the run’s picture', async ({ app, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await app.openPaused();
  await app.advance(1000);
  await page.locator('.to-menu').click();
  await page.locator('.nav-menu .to-share').click();
  await button(page, words.share.addToClass(classes.defaultName(1))).click();
  await expect(page.locator('.class-editor-picture')).toBeInViewport({ ratio: 1 });
  await expect(page.locator(':popover-open')).toHaveCount(0);
});

test('In presenter mode, Share adds the improvised run to the class', async ({ app, page }) => {
  await app.open('/?present=yes&play=no');
  await app.advance(1000);
  await app.openShare();
  await button(page, words.share.addToClass(classes.defaultName(1))).click();
  await expect(page.locator('.class-editor-picture')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.class-editor-items li')).toHaveCount(1);
});

test('Shift+PageDown skips every kind of item, and then ends the class', async ({ app, page }) => {
  await app.open('/#class=comparison/pre-vote,logs/Mine/1~2f1~2f1,lesson/leader,comparison/no-op');
  await expect(page.locator('.comparison-controls')).toBeVisible();
  for (const at of [2, 3, 4]) {
    await page.keyboard.press('Shift+PageDown');
    await expect(page).toHaveURL(new RegExp(`&at=${at}$`));
  }
  await expect(page.locator('.comparison-controls')).toBeVisible();
  await page.keyboard.press('Shift+PageDown');
  await expect(page.locator('.class-end')).toHaveText(words.presenter.end);
});

test('A slide shows the whole of the longest explanation at 1280 × 720', async ({ app, page }) => {
  const why = `${'The leader waits for a majority. '.repeat(30)}Finally.`;
  const run = { seed: 1, watch: why, end: { at: 400, title: QUESTION, why } };
  const json = { raftarium: 17, items: [{ title: 'Long', run }] };
  await page.route('**/class.json', (route) => route.fulfill({ json }));
  await page.setViewportSize({ width: 1280, height: 720 });
  await app.open('/?lesson=class.json');
  const text = page.locator('.headline > p');
  for (const title of ['Long', QUESTION]) {
    await expect(async () => {
      if (title === QUESTION) await page.keyboard.press('ArrowRight');
      await expect(app.headline).toHaveText(title, { timeout: 2000 });
    }).toPass();
    await expect(text.getByText('Finally.')).toBeInViewport({ ratio: 0.9 });
    await expect(text.locator('.in-words')).toHaveCount(0);
    const fontSize = await text.evaluate((one) => getComputedStyle(one).fontSize);
    expect(Number.parseFloat(fontSize)).toBeGreaterThanOrEqual(19);
  }
});

test('Typing stays in its stop when another tab deletes an earlier one, and ends when it deletes that stop', async ({
  app,
  page,
}) => {
  const stops = await addCrashOfLeader(app);
  const count = await stops.count();
  const other = await page.context().newPage();
  await other.goto('/?play=no');
  await button(other, words.page.top.myClass).click();
  const otherStops = other.locator('.class-editor-strip button');
  await stops.nth(3).click();
  await headlineField(page).fill('Mine');
  await otherStops.nth(1).click();
  await button(other, editor.deleteStop).click();
  await expect(stops).toHaveCount(count - 1);
  await expect(headlineField(page)).toHaveValue('Mine');
  await expect(headlineField(page)).toBeFocused();
  await otherStops.nth(2).click();
  await button(other, editor.deleteStop).click();
  await expect(page.getByText(editor.notices.selectionDeleted)).toBeVisible();
  await expect(headlineField(page)).not.toBeFocused();
});
