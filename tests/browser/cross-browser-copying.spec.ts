import { expect } from '@playwright/test';
import { enCounterexampleSearch } from '../../src/i18n/en/counterexample-search.js';
import { factPattern, words } from '../support/words.js';
import { test, type Visitor } from './support/cross-browser-fixtures.js';

/** In order, because the browser starts only once. */
test.describe.configure({ mode: 'default' });

const LAPTOP = { width: 1366, height: 768 };

const { share, lesson } = words;
const { sheets } = words.page;

/** Clicks a Copy button, checks that it writes during the click, and returns what Ctrl+V then pastes. */
async function copyAndPaste(visitor: Visitor, name: string): Promise<string> {
  const { page } = visitor;
  await page.evaluate(() => {
    const { dataset } = document.body;
    dataset['copy'] = '';
    for (const method of ['write', 'writeText'] as const)
      navigator.clipboard[method] = async (data: never) => {
        const during = window.event?.type;
        await Clipboard.prototype[method].call(navigator.clipboard, data);
        dataset['copy'] = `written during ${during}`;
      };
  });
  await visitor.clickControl(name);
  await expect.poll(() => recorded(visitor, 'copy')).toBe('written during click');
  await page.evaluate(() => {
    const { dataset } = document.body;
    dataset['paste'] = '';
    const field = document.body.appendChild(document.createElement('div'));
    field.contentEditable = 'true';
    field.focus({ preventScroll: true });
    field.addEventListener('paste', (event) => {
      event.preventDefault();
      event.stopPropagation();
      dataset['paste'] = event.clipboardData!.getData('text/plain') || 'no text';
      field.remove();
    });
  });
  await visitor.press('Control+v');
  await expect.poll(() => recorded(visitor, 'paste')).not.toBe('');
  return recorded(visitor, 'paste');
}

const recorded = ({ page }: Visitor, key: string): Promise<string> =>
  page.evaluate((name) => document.body.dataset[name] ?? '', key);

test('Share sends or copies the link, the embed code and the picture during the click', async ({
  visit,
}) => {
  const visitor = await visit(LAPTOP);
  // These browsers have no share sheet on Linux.
  await visitor.page.evaluate(() => {
    navigator.share = async (data) => {
      document.body.dataset['share'] = `${window.event?.type} ${data?.url}`;
    };
  });
  await visitor.clickControl('', '.to-share');
  const link = await copyAndPaste(visitor, share.copy);
  expect(link).toContain('#run=');
  await visitor.expectText('.share [role=status]', share.copied);
  await visitor.clickControl(share.send, '.share button');
  await expect.poll(() => recorded(visitor, 'share')).toBe(`click ${link}`);
  await visitor.clickControl(share.tabs.embed, '.share [role=tab]');
  expect(await copyAndPaste(visitor, share.copyFrame)).toMatch(/^<iframe /);
  await visitor.clickControl(share.tabs.picture, '.share [role=tab]');
  expect(await copyAndPaste(visitor, words.export.copy)).toBe('no text');
});

test('A lesson’s link and a student’s result are copied during the click', async ({ visit }) => {
  const visitor = await visit(LAPTOP);
  await visitor.clickControl(sheets.lessons);
  await visitor.clickControl(sheets.make);
  await visitor.clickControl('', '.lesson-fields fieldset :is(input, textarea)');
  await visitor.press('Q');
  for (const number of [1, 2]) {
    await visitor.clickControl(
      '',
      `:nth-child(${number} of .answer) :is(input:not([type=radio]), textarea)`,
    );
    await visitor.press(`${number}`);
  }
  await visitor.clickControl('', '.answer [type=radio]');
  const link = await copyAndPaste(visitor, share.copy);

  const student = await visit(LAPTOP);
  await student.page.goto(link);
  await student.clickControl('', '.answers button');
  await student.expectText('.answer-feedback', /./);
  // This key skips the playback that follows the answer.
  await student.press('PageDown');
  await student.clickControl(lesson.submit.title, 'summary');
  await student.clickControl('', '.copy-result input');
  for (const key of ['A', 'n', 'n']) await student.press(key);
  expect(await copyAndPaste(student, lesson.submit.copy)).toMatch(/^R1\.\S+$/);
});

test('The panel and the sheets copy during the click', async ({ visit }) => {
  const visitor = await visit(LAPTOP);

  await test.step('A curl command', async () => {
    await visitor.stepUntilHeadline(factPattern('starts-election'));
    const message = '.stage [role=button][aria-label*=request_vote]';
    await visitor.expectText(message, /POST/);
    await visitor.page.evaluate((query) => {
      document.querySelector(query)!.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    }, message);
    await visitor.clickControl('', '.details-toggle');
    expect(await copyAndPaste(visitor, words.messageDetails.curl)).toMatch(/^curl /);
  });

  await test.step('The link to an exercise', async () => {
    await visitor.clickControl(sheets.lessons);
    await visitor.clickControl(sheets.assign);
    expect(await copyAndPaste(visitor, words.exercise.assign.copy)).toContain('#exercise=');
  });

  await test.step('The link to a planned class', async () => {
    await visitor.clickControl(sheets.lessons);
    await visitor.clickControl(sheets.class);
    await visitor.clickControl(words.presenter.editor.addRun, '.sheet button');
    await visitor.expectText('.class-editor-item', /./);
    await visitor.clickControl('', '.to-share');
    expect(await copyAndPaste(visitor, share.copy)).toContain('#class=');
  });

  await test.step('The link to a question in Break it', async () => {
    await visitor.clickControl('', '.to-break-it');
    await visitor.clickControl('', '[data-section="own"] .card');
    await visitor.clickControl('', '.rule textarea');
    for (const key of ['Control+a', 't', 'r', 'u', 'e']) await visitor.press(key);
    await visitor.clickControl(enCounterexampleSearch.ask);
    expect(await copyAndPaste(visitor, enCounterexampleSearch.copy)).toContain('#run=');
  });
});
