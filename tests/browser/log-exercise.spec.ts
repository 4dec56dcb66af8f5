import { readFile } from 'node:fs/promises';
import { formatTaskOption } from '../../src/i18n/catalogs/log-exercise.js';
import { parseAssignment } from '../../src/teaching/log-questions/exercises/exercise-assignment.js';
import { generateExercise } from '../../src/teaching/log-questions/exercises/exercise-generator.js';
import { correctOptions } from '../../src/teaching/log-questions/exercises/exercise-task.js';
import { words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

const STUDENT = '=<b>Ann</b>';

test('A teacher shares an exercise, a student answers it once, and the teacher’s page grades it', async ({
  app,
  page,
}) => {
  const { exercise, lesson } = words;
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await app.open();
  await app.openDoor('lessons');
  await button(words.page.sheets.assign).click();
  await page.getByRole('group', { name: exercise.assign.tasksPerKind }).getByText('1').click();
  const link = await page.getByLabel(exercise.assign.link).inputValue();

  await page.goto(link);
  await page.getByLabel(exercise.name).fill(STUDENT);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: exercise.titleFor(STUDENT) })).toBeFocused();
  await expect(button(exercise.finish)).toBeDisabled();
  const tasks = generateExercise(parseAssignment(link.split('=').at(-1)!)!, STUDENT);
  const taskViews = page.locator('.exercise-task');
  for (const [i, task] of tasks.entries()) {
    const correct = correctOptions(task)!;
    // The first answer is wrong.
    const ticks = i > 0 ? correct : [correct[0] === 'yes' ? 'no' : 'yes'];
    for (const option of ticks) {
      const label = formatTaskOption(exercise, option);
      await taskViews.nth(i).getByLabel(label, { exact: true }).press('Space');
    }
  }
  const viewport = page.viewportSize()!;
  await page.setViewportSize({ width: 390, height: 330 });
  await button(exercise.finish).press('Enter');
  for (const part of [page.getByText(lesson.submit.note), button(lesson.submit.copy)])
    await expect(part).toBeInViewport({ ratio: 0.95 });
  await page.setViewportSize(viewport);
  await expect(page.getByText(exercise.score(2, 3))).toBeVisible();

  await taskViews.last().getByRole('button').first().click();
  await expect(app.cluster).toBeVisible();
  await app.exitButton.click();
  await expect(page.getByText(exercise.score(2, 3))).toBeVisible();
  await page.reload();
  await expect(taskViews.first().getByRole('radio').first()).toBeDisabled();
  const line = await page.getByLabel(lesson.submit.line).inputValue();
  await test.step('a new tab asks for the name before it shows the same result', async () => {
    const tab = await page.context().newPage();
    await tab.goto(link);
    await expect(tab.getByLabel(exercise.name)).toHaveValue('');
    await expect(tab.locator('.exercise-task')).toHaveCount(0);
    await tab.getByLabel(exercise.name).fill(STUDENT);
    await tab.keyboard.press('Enter');
    await expect(tab.getByLabel(lesson.submit.line)).toHaveValue(line);
    await tab.close();
  });
  // Bob submits Ann's logs and answers.
  await page.evaluate((name) => {
    const stored = localStorage.getItem('raftarium.exercises') ?? '';
    localStorage.setItem('raftarium.exercises', stored.replace(name, 'Bob'));
  }, STUDENT);
  await page.reload();
  await page.getByLabel(exercise.name).fill('Bob');
  await page.keyboard.press('Enter');
  const copied = await page.getByLabel(lesson.submit.line).inputValue();

  await app.openDoor('lessons');
  await button(words.page.sheets.results).click();
  await page.getByLabel(lesson.check.lines).fill(`${line}\n${copied}`);
  const rowOf = (who: string) => page.getByRole('row').filter({ hasText: who }).first();
  await expect(rowOf(STUDENT).getByRole('cell', { name: '2/3', exact: true })).toBeVisible();
  await expect(rowOf('Bob')).toContainText(`2/3, ${exercise.check.foreign}`);
  const download = page.waitForEvent('download');
  await button(lesson.check.save).click();
  const csv = await readFile(await (await download).path(), 'utf8');
  const cells = tasks.map((task, i) => {
    const key = exercise.list(correctOptions(task)!.map((one) => formatTaskOption(exercise, one)));
    return `"${key}",${i === 0 ? 0 : 1}`;
  });
  expect(csv).toContain(`"'${STUDENT}"`);
  expect(csv).toContain(`,${cells.join(',')},\r\n`);
});
