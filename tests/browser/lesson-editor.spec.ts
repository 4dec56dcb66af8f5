import { readFile } from 'node:fs/promises';
import { words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

const { make } = words.lesson;

test('A question takes at most six clicks, and a phone shows its outcome and feedback together', async ({
  app,
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await app.openEmptyRun();
  await page.evaluate('raftarium.advance(450)');
  await page.evaluate(`
    raftarium.dispatch({ do: 'kill', node: 'S3' });
    window.clicks = 0;
    addEventListener('pointerdown', () => window.clicks++, true);
  `);
  await app.openDoor('lessons');
  const sheet = app.sheet();
  await sheet.getByRole('button', { name: words.page.sheets.make }).click();
  await expect(sheet.getByLabel(make.ask)).toBeFocused();
  await page.keyboard.type('What now?');
  for (const [i, answer] of ['Nothing', 'An election'].entries()) {
    await sheet.getByLabel(make.answer(i + 1), { exact: true }).click();
    await page.keyboard.type(answer);
  }
  await sheet.getByRole('radio', { name: make.right }).nth(1).click();
  await sheet.getByRole('button', { name: words.share.copy }).click();
  await expect(sheet.getByText(make.copied)).toBeVisible();
  await expect(sheet.locator('.log-row').last()).toBeInViewport();
  expect(await page.evaluate('window.clicks')).toBeLessThanOrEqual(6);

  const link = await page.evaluate(() => navigator.clipboard.readText());
  const student = await context.newPage();
  await student.setViewportSize({ width: 390, height: 664 });
  await student.goto(link);
  await expect(student.locator('.question')).toHaveText('What now?');
  const leader = student.locator('.stage').getByText(words.page.roles.leader, { exact: true });
  await expect(leader).toHaveCount(0);
  await student.getByRole('button', { name: 'Nothing' }).click();
  await expect(student.locator('.answer-feedback .wrong')).toBeVisible();
  await expect(student.getByRole('heading', { level: 1 })).toContainText(/S\d/);
  await expect(student.locator('.lesson-card .headline')).toBeInViewport();
  // While a step plays, this key skips to its end.
  await student.keyboard.press('PageDown');
  for (const answer of ['.right', '.wrong'])
    await expect(student.locator(`.answer-feedback ${answer}`)).toBeInViewport({ ratio: 0.95 });
  await expect(student.locator('.question')).toHaveText('What now?');
  await expect(leader).toBeInViewport();
  await expect(student.locator('.log-row').last()).toBeInViewport();
});

test('The editor keeps an unfinished question through a reload, Undo and an edit in another tab, and saves it in a file', async ({
  app,
  page,
  context,
}) => {
  await app.openPaused();
  await app.openDoor('lessons');
  await page.getByRole('button', { name: words.page.sheets.make }).click();
  const question = page.getByLabel(make.ask, { exact: true });
  await question.fill('Begun');
  await expect(app.sheet().getByText(make.saveFile)).toBeVisible();
  await page.reload();
  await page.getByRole('button', { name: make.remove }).click();
  await expect(question).toHaveValue('');
  await page.keyboard.press('Control+z');
  await expect(question).toHaveValue('Begun');

  const other = await context.newPage();
  await other.goto('/#scenario=split-vote');
  await other.getByRole('button', { name: words.page.sheets.lessons, exact: true }).click();
  await other.getByRole('button', { name: words.page.sheets.make }).click();
  await other.getByRole('button', { name: make.continueDraft }).click();
  await other.getByLabel(make.ask, { exact: true }).fill('Continued');
  await other.close();
  await page.getByRole('button', { name: make.continueDraft }).click();
  await expect(question).toHaveValue('Continued');

  await page.keyboard.press('Escape');
  await app.openShare('file');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: words.share.save }).click();
  expect(await readFile(await (await download).path(), 'utf8')).toContain('Continued');
});

test('A lesson flags a violation only when the student gets there', async ({
  app,
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await app.openEmptyRun();
  await page.evaluate(`raftarium.dispatch({ do: 'edit', edits: { vote: 'true' } })`);
  for (const node of ['S1', 'S2']) {
    await app.advance(1);
    await page.evaluate(`raftarium.dispatch({ do: 'time-out', node: '${node}' })`);
  }
  await app.advance(80);
  await app.seek(5);
  await expect(page.locator('.violation-flag')).toBeVisible();
  await app.openDoor('lessons');
  const sheet = app.sheet();
  await sheet.getByRole('button', { name: words.page.sheets.make }).click();
  await sheet.getByLabel(make.ask).fill('Is this safe?');
  for (const [i, answer] of ['Safe', 'Two leaders'].entries())
    await sheet.getByLabel(make.answer(i + 1), { exact: true }).fill(answer);
  await sheet.getByRole('radio', { name: make.right }).nth(1).click();
  await sheet.getByRole('button', { name: words.share.copy }).click();
  await expect(sheet.getByText(make.copied)).toBeVisible();

  const link = await page.evaluate(() => navigator.clipboard.readText());
  const student = await context.newPage();
  await student.goto(link);
  await expect(student.locator('.question')).toHaveText('Is this safe?');
  await student.getByRole('button', { name: words.lesson.experiment }).click();
  await expect(student.locator('.term-labels')).toBeAttached();
  await expect(student.locator('.violation-flag')).toHaveCount(0);
  await student.getByRole('button', { name: 'Two leaders' }).click();
  await expect(student.locator('.violation-flag')).toBeVisible({ timeout: 60_000 });
  await expect(student.locator('.lesson-card .by-broken')).toBeInViewport();
});

test('The editor says at once that a recording cannot become a lesson', async ({ app, page }) => {
  await page.goto('/#scenario=real-etcd');
  await expect(
    page.getByText(words.scenarios.recorded.descriptions['real-etcd'].title).first(),
  ).toBeVisible();
  await app.openDoor('lessons');
  await page.getByRole('button', { name: words.page.sheets.make }).click();
  await expect(app.sheet().getByText(make.notFromRecording)).toBeVisible();
  await expect(app.sheet().getByRole('textbox')).toHaveCount(0);
});

test('An emptied answer keeps its row, and a student keeps their answer after that correction', async ({
  app,
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await app.openPaused();
  await app.openDoor('lessons');
  const sheet = app.sheet();
  await sheet.getByRole('button', { name: words.page.sheets.make }).click();
  const answer = (number: number) => sheet.getByLabel(make.answer(number), { exact: true });
  const copy = sheet.getByRole('button', { name: words.share.copy });
  async function copyLink(): Promise<string> {
    await copy.click();
    await expect(sheet.getByText(make.copied)).toBeVisible();
    return page.evaluate(() => navigator.clipboard.readText());
  }
  await sheet.getByLabel(make.ask).fill('Who wil lead?');
  for (const [i, text] of ['S1', 'S2', 'Nobody'].entries()) await answer(i + 1).fill(text);
  await sheet.getByRole('radio', { name: make.right }).nth(1).click();
  const student = await context.newPage();
  await page.bringToFront();
  await student.goto(await copyLink());
  await student.getByRole('button', { name: 'Nobody' }).click();
  await expect(student.locator('.chosen-answer')).toContainText('Nobody');
  await student.goto('about:blank');

  await page.bringToFront();
  await answer(2).press('End');
  for (const key of ['Backspace', 'Backspace', 'S', '2', '.']) await page.keyboard.press(key);
  for (const [i, text] of ['S1', 'S2.', 'Nobody'].entries())
    await expect(answer(i + 1)).toHaveValue(text);
  await expect(sheet.getByRole('radio', { name: make.right }).nth(1)).toBeChecked();
  await sheet.getByLabel(make.ask).fill('Who will lead?');
  await page.reload();
  const correction = sheet.getByRole('button', { name: make.kindOfEdit.correction.label });
  await expect(correction).toBeInViewport({ ratio: 1 });
  await expect(copy).toHaveCount(0);
  await test.step('neither Try it, nor a reload, nor Share answers the question', async () => {
    const readProgress = () => page.evaluate(() => localStorage.getItem('raftarium.lessons'));
    const progress = await readProgress();
    await sheet.getByRole('button', { name: make.take }).click();
    await page.reload();
    await page.locator('.lesson-card').getByRole('button', { name: 'S2' }).click();
    expect(await readProgress()).toBe(progress);
    await app.openShare('file');
    await expect(page.getByRole('button', { name: words.share.save })).toHaveCount(0);
    await page.getByRole('button', { name: make.kindOfEdit.toEditor }).click();
  });
  await correction.click();
  await expect(sheet.getByText(make.effects.kept)).toBeVisible();
  await student.goto(await copyLink());
  await expect(student.locator('.question')).toHaveText('Who will lead?');
  await expect(student.locator('.chosen-answer')).toContainText('Nobody');
});
