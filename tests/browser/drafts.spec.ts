import type { Locator } from '@playwright/test';
import { words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';
import type { RaftariumPage } from './support/raftarium-page.js';

const { sheets, draft } = words.page;
const { make } = words.lesson;

/** The `nth` match of a selector, and its input: a text, an option's position, or a tick. */
type Field = readonly [selector: string, nth: number, input: string | number | boolean];

/** Returns the element with the fields. */
type Opener = (app: RaftariumPage) => Promise<Locator>;

const click = (app: RaftariumPage, name: string): Promise<void> =>
  app.page.getByRole('button', { name }).first().click();

const sheet =
  (door: Parameters<RaftariumPage['openDoor']>[0] | null, ...buttons: readonly string[]): Opener =>
  async (app) => {
    if (door !== null) await app.openDoor(door);
    for (const name of buttons) await click(app, name);
    return app.sheet();
  };

const openLessonEditor: Opener = async (app) => {
  await sheet('lessons', sheets.make)(app);
  return app.page.locator('.lesson-fields');
};

const openRules: Opener = async (app) => {
  await app.openDoor('break-it');
  const card = app.sheet().getByRole('button', { name: words.bugLab.editFreely });
  await app.sheet().locator('.break-it').waitFor();
  if (await card.isVisible()) await card.click();
  return app.sheet();
};

const address =
  (hash: string): Opener =>
  async (app) => {
    await app.page.evaluate((next) => (window.location.hash = next), hash);
    return app.sheet();
  };

type Form = readonly [name: string, open: Opener, ...fields: Field[]];

/** The forms of a group are filled in one after another on the same page. */
const FORMS_BY_GROUP: Readonly<Record<string, readonly Form[]>> = {
  'the sheets of the top bar': [
    ['Setup', sheet('setup'), ['[type=number]', 0, '170'], ['[type=number]', 1, '420']],
    ['Break it', openRules, ['textarea', 0, 'half typed (']],
    ['Connect', sheet('scenarios', sheets.connect), ['input', 0, '127.0.']],
    // After Connect, because a search can hide the button that opens it.
    ['Scenarios', sheet('scenarios'), ['[type=search]', 0, 'split']],
  ],
  'the tools for teachers': [
    [
      'The lecture',
      sheet('lessons', sheets.class, words.presenter.editor.addOther),
      ['select', 0, 3],
    ],
    ['The assignment', sheet('lessons', sheets.assign), ['[type=checkbox]', 0, false]],
    ['The exercise', address('#exercise=occur.elect.safe-5-1-k3f9-v2'), ['input', 0, 'Ann']],
    ['The results', sheet('lessons', sheets.results), ['textarea', 0, 'From Ann']],
    [
      'The lesson editor',
      openLessonEditor,
      ['li label input', 0, 'What now?'],
      ['li label input', 1, 'Nothing'],
      ['[type=radio]', 0, true],
    ],
  ],
  'the questions about logs': [
    [
      'The logs',
      sheet(null, sheets.logs),
      ['[data-server]', 0, '1 1 3'],
      ['[data-server]', 1, '1 oops'],
    ],
    [
      'The options of the logs',
      sheet(null, sheets.logs, words.logSheet.options),
      ['.log-options select', 0, 1],
      ['.log-options [type=checkbox]', 1, true],
      ['.log-options input', 0, '9 x'],
    ],
  ],
  Share: [
    ['The link', (app) => app.openShare('link'), ['input', 0, 'Look here']],
    ['The embed', (app) => app.openShare('embed'), ['[type=checkbox]', 0, true]],
    [
      'The clip',
      (app) => app.openShare('clip'),
      ['select', 0, 1],
      ['select', 1, 1],
      ['select', 2, 1],
      ['select', 3, 0],
      ['select', 4, 1],
    ],
  ],
};

async function reload({ page }: RaftariumPage): Promise<void> {
  await page.reload();
  await page.waitForFunction(() => 'raftarium' in window);
}

const WAYS_OUT: Readonly<Record<string, (app: RaftariumPage) => Promise<unknown>>> = {
  'a reload': reload,
  Escape: ({ page }) => page.keyboard.press('Escape'),
  Back: ({ page }) => page.goBack(),
  'another sheet': (app) => app.openDoor('help'),
  Exit: exitAll,
};

async function exitAll(app: RaftariumPage): Promise<void> {
  while (await app.exitButton.isVisible()) await app.exitButton.click();
}

function enter(form: Locator, [selector, nth, input]: Field): Promise<unknown> {
  const field = form.locator(selector).nth(nth);
  if (typeof input === 'string') return field.fill(input);
  return typeof input === 'number' ? field.selectOption({ index: input }) : field.setChecked(input);
}

const read = (form: Locator, [selector, nth]: Field): Promise<string> =>
  form
    .locator(selector)
    .nth(nth)
    .evaluate(({ value, checked }: HTMLInputElement) => `${value} ${checked}`);

async function expectInputIsKept(app: RaftariumPage, [, open, ...fields]: Form): Promise<void> {
  const form = await open(app);
  for (const field of fields) {
    const before = await read(form, field);
    await enter(form, field);
    expect(await read(form, field)).not.toBe(before);
  }
  const readAll = (): Promise<string[]> => Promise.all(fields.map((field) => read(form, field)));
  const entered = await readAll();
  for (const [way, leave] of Object.entries(WAYS_OUT)) {
    await leave(app);
    await exitAll(app);
    await open(app);
    await expect.poll(readAll, { message: `after ${way}` }).toEqual(entered);
  }
}

for (const [group, forms] of Object.entries(FORMS_BY_GROUP)) {
  test(`In ${group}, the input is kept however a form is closed`, async ({ app, page }) => {
    await app.openPaused();
    for (const form of forms) {
      await test.step(form[0], () => expectInputIsKept(app, form));
      // Escape closes a menu, which has no Exit button.
      await page.keyboard.press('Escape');
      await exitAll(app);
    }
  });
}

test('A typed number is kept if Setup closes while its field has the focus', async ({ app }) => {
  await app.openPaused();
  const field = (await app.openSetup()).locator('[type=number]').first();
  for (const [i, leave] of Object.values(WAYS_OUT).entries()) {
    // A minimum above the maximum does not take effect while it is typed.
    await field.fill(`${500 + i}`);
    await leave(app);
    await exitAll(app);
    await app.openSetup();
    await expect(field).toHaveValue(`${500 + i}`);
  }
});

test('One click discards a draft, and the next one restores it', async ({ app }) => {
  await app.openPaused();
  const names = new Set(['Setup', 'Break it', 'The logs', 'The lesson editor']);
  const forms = Object.values(FORMS_BY_GROUP).flat();
  for (const [, open, field] of forms.filter(([name]) => names.has(name))) {
    const form = await open(app);
    const before = await read(form, field!);
    await enter(form, field!);
    const entered = await read(form, field!);
    await click(app, draft.discard);
    await expect.poll(() => read(form, field!)).toBe(before);
    await click(app, draft.restore);
    await expect.poll(() => read(form, field!)).toBe(entered);
    await exitAll(app);
  }
});

test('An unfinished lesson draft survives Try it, a reload and a scenario', async ({ app }) => {
  await app.openPaused();
  const question = (await openLessonEditor(app)).getByLabel(make.ask);
  await question.fill('What now?');
  await click(app, make.take);
  await app.exitButton.click();
  await expect(question).toHaveValue('What now?');
  await click(app, make.take);
  await reload(app);
  await address('#scenario=figure-8')(app);
  await expect(app.modeName).toContainText(words.page.modes.scenario);
  await openLessonEditor(app);
  await click(app, make.continueDraft);
  await expect(question).toHaveValue('What now?');
});

test('A student’s text answer, selections and name survive a reload', async ({
  app,
  page,
  baseURL,
}) => {
  const steps = [{ ask: 'Why?', points: ['Votes'], until: { at: 0 } }];
  await page.route(
    ({ pathname }) => pathname === '/own.json',
    (route) =>
      route.fulfill({ json: { raftarium: 4, seed: 1, title: 'Own', version: '1', steps } }),
  );
  await app.open(`/?lesson=${baseURL}/own.json`);
  const card = page.locator('.lesson-card');
  const compare = card.getByRole('button', { name: words.lesson.compare });
  const fields: readonly Field[] = [
    ['textarea', 0, 'Because'],
    ['[type=checkbox]', 0, true],
    ['.submit-form input', 0, 'Ann'],
  ];
  await compare.press('Enter');
  await card.getByText(words.lesson.submit.title).click();
  for (const field of fields) await enter(card, field);
  const entered = await Promise.all(fields.map((field) => read(card, field)));
  await reload(app);
  expect(await Promise.all(fields.map((field) => read(card, field)))).toEqual(entered);
  expect(await page.evaluate('JSON.stringify(localStorage)')).not.toContain('Ann');
});
