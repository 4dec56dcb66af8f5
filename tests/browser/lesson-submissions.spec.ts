import { ANY_VALUE, textPattern } from '../support/text-pattern.js';
import { words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

const LESSON = {
  raftarium: 1,
  title: 'Own lesson',
  version: 'first',
  seed: 1,
  steps: [
    {
      ask: 'How many leaders has a term?',
      answers: [
        { say: 'At most one', right: true, reply: 'Yes.' },
        { say: 'Two', reply: 'No.' },
      ],
    },
    { ask: 'Why?', points: ['Each server has one vote.'] },
  ],
};

test('Students submit the result of a teacher’s lesson, and the teacher reads all of them from e-mails', async ({
  app,
  page,
  baseURL,
}) => {
  await page.route(
    ({ pathname }) => pathname === '/own.json',
    (route) => route.fulfill({ json: LESSON }),
  );
  const { submit, check } = words.lesson;
  const lines: string[] = [];
  for (const [student, choice] of [
    ['Ann', 'At most one'],
    ['Bob', 'Two'],
  ] as const) {
    await app.open(`/?lesson=${baseURL}/own.json`);
    const lesson = page.locator('.lesson-card');
    await lesson.getByRole('button', { name: choice }).click();
    await page.locator('.lesson-controls .primary').press('Enter');
    await lesson.locator('textarea').fill(`${student} counts votes`);
    if (student === 'Ann') await page.reload();
    await lesson.getByRole('button', { name: words.lesson.compare }).press('Enter');
    // A teacher's lesson opens the form for submitting by itself.
    await lesson.getByLabel(submit.who).fill(student);
    lines.push(await lesson.getByLabel(submit.line).inputValue());
    await page.evaluate(() => localStorage.clear());
  }
  // Only the name matters in the line that will be damaged.
  await page.getByLabel(submit.who).fill('Cleo');
  lines.push(await page.getByLabel(submit.line).inputValue());
  const [ann = '', bob = '', cleo = ''] = lines;
  const softBreaks = ann.replaceAll(/.{70}/g, '$&=\n');

  await app.openDoor('lessons');
  const results = page.locator('.check-results');
  await page.getByRole('button', { name: words.page.sheets.results }).click();
  await results.getByRole('textbox').fill(`Hello!\n${softBreaks}\n\n> ${bob}\n${cleo.slice(10)}`);
  await expect(results.getByRole('row').filter({ hasText: 'Ann' }).first()).toContainText('1/1');
  await expect(results.getByRole('row').filter({ hasText: 'Bob' }).first()).toContainText('0/1');
  await expect(results.getByRole('columnheader', { name: check.columns[1]! })).toHaveCount(0);
  await expect(results).toContainText(textPattern(check.damaged(ANY_VALUE, 'Cleo', ANY_VALUE)));
  await expect(results).not.toContainText('Bob counts votes');
  await results.getByLabel(check.answers('Bob')).click();
  await expect(results).toContainText('Bob counts votes');
  await expect(results.getByRole('columnheader').last()).toBeInViewport({ ratio: 1 });
});

test('A corrected written answer replaces the copied one, and a new tab asks for the name', async ({
  app,
  page,
  baseURL,
}) => {
  await page.context().route(
    ({ pathname }) => pathname === '/own.json',
    (route) => route.fulfill({ json: { ...LESSON, steps: [LESSON.steps[1], LESSON.steps[1]] } }),
  );
  const { submit, check, compare, student } = words.lesson;
  const answer = page.locator('.lesson-card textarea');
  const line = page.getByLabel(submit.line);
  await app.open(`/?lesson=${baseURL}/own.json`);
  await answer.fill('Votes');
  await page.getByRole('button', { name: compare }).press('Enter');
  await page.locator('.lesson-controls .primary').press('Enter');
  await answer.fill('Majoritys');
  await page.getByRole('button', { name: compare }).press('Enter');
  await page.getByLabel(submit.who).fill('Ann');
  const first = await line.inputValue();
  await answer.fill('Majorities');
  await expect(line).not.toHaveValue(first);
  const second = await line.inputValue();

  await line.focus();
  await page.getByLabel(submit.who).fill('Bob');
  await expect(page.getByText(submit.foreign('Ann'))).toBeVisible();
  await expect(line).toHaveCount(0);

  const tab = await page.context().newPage();
  await tab.goto(`/?lesson=${baseURL}/own.json`);
  for (const [name, text] of [
    ['Bob', ''],
    ['ann', 'Majorities'],
  ] as const) {
    await expect(tab.getByLabel(submit.who)).toBeFocused();
    await expect(tab.locator('.lesson-card textarea')).toHaveCount(0);
    await tab.keyboard.type(`${name}\n`);
    await expect(tab.locator('.lesson-card textarea')).toHaveValue(text);
    await tab.getByRole('button', { name: student.change }).press('Enter');
  }
  await tab.close();

  await app.openDoor('lessons');
  await page.getByRole('button', { name: words.page.sheets.results }).click();
  await page.getByLabel(check.lines).fill(`${second}\n${first}`);
  await page.getByLabel(check.answers('Ann')).click();
  await expect(page.locator('.check-results tbody tr')).toHaveText([/Majorities/]);
  await page.reload();
  await expect(page.getByLabel(check.answers('Ann'))).toBeVisible();
});

test('Answers that an earlier release saved under the same title need the student’s confirmation', async ({
  app,
  page,
  baseURL,
}) => {
  await page.route(
    ({ pathname }) => pathname === '/own.json',
    (route) => route.fulfill({ json: { ...LESSON, steps: [LESSON.steps[0]] } }),
  );
  await page.addInitScript((title) => {
    const progress = { step: 0, began: 1, done: true, answers: { 0: 1 }, reached: 0 };
    localStorage.setItem('raftarium.lessons', JSON.stringify({ [title]: progress }));
  }, LESSON.title);
  const { inherited } = words.lesson;
  const verdict = page.locator('.answer-feedback, .submit-form');
  await app.open(`/?lesson=${baseURL}/own.json`);
  await expect(page.getByRole('button', { name: inherited.no })).toBeVisible();
  await expect(verdict).toHaveCount(0);
  await page.getByRole('button', { name: inherited.yes }).click();
  await expect(verdict).toHaveCount(2);
  await app.open(`/?lesson=${baseURL}/own.json`);
  await page.getByRole('button', { name: inherited.no }).click();
  await expect(page.getByRole('button', { name: 'At most one' })).toBeVisible();
});

test('The result of an earlier version of a lesson can be filled in on a phone', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.addInitScript(() => {
    const answers = { 0: 1, 1: 0, 2: 2, 3: 0, 4: 1, 5: 2, 6: 1 };
    const progress = { 'figure-2': { step: 7, began: 1, done: true, answers } };
    localStorage.setItem('raftarium.lessons', JSON.stringify(progress));
  });
  const { earlierVersion, submit } = words.lesson;
  await app.open('/lesson/figure-2/');
  await page.getByText(earlierVersion.result('1')).click();
  await page.getByLabel(submit.who).fill('Ada');
  await expect(page.getByLabel(submit.line)).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('button', { name: submit.copy })).toBeInViewport({ ratio: 1 });
});

test('A challenge can be submitted while its run plays on, even without a clipboard', async ({
  app,
  page,
  baseURL,
}) => {
  const json = {
    raftarium: 2,
    title: 'Own challenge',
    version: '1',
    seed: 1,
    from: 260,
    challenge: { goal: 'Make S1 the leader.' },
    expect: [{ next: true, leader: 'S1' }],
  };
  await page.route(
    ({ pathname }) => pathname === '/own.json',
    (route) => route.fulfill({ json }),
  );
  await app.open(`/?speed=1&lesson=${baseURL}/own.json`);
  await expect(app.exitButton).toBeVisible();
  await page.evaluate("raftarium.dispatch({ do: 'time-out', node: 'S1' }); raftarium.play()");
  const { submit } = words.lesson;
  await page.getByLabel(submit.who).fill('Ann');
  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error('not allowed'));
  });
  await page.getByRole('button', { name: submit.copy }).press('Enter');
  await expect(page.getByRole('alert')).toHaveText(words.share.byHand);
  await expect(page.getByLabel(submit.line)).toBeFocused();
  const line = await page.getByLabel(submit.line).inputValue();
  await page.evaluate('raftarium.pause()');
  await page.locator('.to-lessons').press('Enter');
  await page.getByRole('button', { name: words.page.sheets.results }).press('Enter');
  await page.getByLabel(words.lesson.check.lines).fill(line);
  await expect(
    app.sheet().getByRole('cell', { name: words.lesson.check.steps(1), exact: true }),
  ).toBeVisible();
  // S3 already leads when the challenge opens.
  json.expect = [{ next: true, leader: 'S3' }];
  await app.open(`/?lesson=${baseURL}/own.json`);
  await expect(page.getByText(words.lesson.tooEasy)).toBeVisible();
});

test.describe('On a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('the Copy button and its instruction stay in view after a reload and with the keyboard open', async ({
    app,
    page,
    baseURL,
  }) => {
    const json = { ...LESSON, steps: [LESSON.steps[0], LESSON.steps[0]] };
    await page.route(
      ({ pathname }) => pathname === '/own.json',
      (route) => route.fulfill({ json }),
    );
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    const { submit } = words.lesson;
    async function expectInView(instruction: string): Promise<void> {
      await expect(page.getByText(instruction)).toBeInViewport({ ratio: 0.95 });
      await expect(page.getByRole('button', { name: submit.copy })).toBeInViewport({ ratio: 0.95 });
    }
    await app.open(`/?lesson=${baseURL}/own.json`);
    await page.getByRole('button', { name: 'At most one' }).press('Enter');
    await page.locator('.lesson-controls .primary').press('Enter');
    await page.getByRole('button', { name: 'Two' }).press('Enter');
    await expectInView(submit.note);
    await page.reload();
    await expectInView(submit.note);
    await page.getByLabel(submit.who).tap();
    await page.setViewportSize({ width: 390, height: 330 });
    await page.keyboard.type('Ann');
    await expectInView(submit.note);
    await page.keyboard.press('Enter');
    await expectInView(submit.copied);
    await page.setViewportSize({ width: 390, height: 664 });
    await expectInView(submit.copied);
  });
});
