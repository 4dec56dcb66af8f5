import { formatLogSheetHash } from '../../src/app/urls/log-sheet-hash.js';
import { logAnswerWords } from '../../src/i18n/catalogs/log-answers.js';
import { formatPhrase, phrase } from '../../src/i18n/phrases.js';
import { EXAMPLE_LOGS } from '../../src/teaching/log-questions/example-logs.js';
import { words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

const { logSheet } = words;
const sentence = (key: string) => formatPhrase(logAnswerWords.en, phrase(key));

test('The answers update as logs are typed, clicked or pasted', async ({ app, page }) => {
  await app.open('/');
  await page.getByRole('button', { name: words.page.sheets.logs }).click();
  const sheet = app.sheet();
  const field = (server: string) => sheet.getByRole('textbox', { name: logSheet.logOf(server) });
  await expect(sheet).toContainText(logSheet.isExample);
  await field('S1').focus();
  await page.keyboard.type('1');
  await expect(sheet).not.toContainText(logSheet.isExample);
  await expect(sheet.locator('h1')).toHaveText(sentence('impossible'));
  await expect(sheet.locator('.at-fault')).toHaveText(['4', '1']);

  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('Backspace');
  await expect(field('S1')).toHaveValue('1 2 1 ');
  await sheet.locator('.log-field .term-cell').nth(2).click();
  await expect(field('S1')).toHaveValue('1 2 2 ');
  await field('S1').focus();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('1 100');
  await expect(sheet.getByRole('status')).toContainText('100');
  await expect(field('S1')).toHaveValue('1 100');

  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.press('Backspace');
  const inputMethod = await page.context().newCDPSession(page);
  await inputMethod.send('Input.imeSetComposition', {
    text: '１',
    selectionStart: 1,
    selectionEnd: 1,
  });
  await inputMethod.send('Input.insertText', { text: '１' });
  await expect(field('S1')).toHaveValue('1 ');

  await sheet.evaluate((element) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', 'S1\t1\t1\t2\nS2\t1\t1\nS3\t1\t3');
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  });
  await expect(sheet.locator('.log-votes .result > button > b')).toHaveText([
    logSheet.yes,
    logSheet.no,
    logSheet.yes,
  ]);
  await expect(page).toHaveURL(/#logs=1,1,2\/1,1\/1,3$/);
});

test('A URL entered while the page is still loading replaces the first URL', async ({
  app,
  page,
}) => {
  // The page follows its address only once it has been idle.
  await page.addInitScript(() => {
    const request = window.requestIdleCallback.bind(window);
    window.requestIdleCallback = (callback, options) => {
      if (window.location.hash.includes('2,1/1/1')) return request(callback, options);
      window.addEventListener('hashchange', () => request(callback, options), { once: true });
      return 0;
    };
  });
  await page.goto('/#logs=1,2/1,2/1');
  await expect(app.sheet().locator('h1')).toHaveText(sentence('possible'));
  await page.goto('/#logs=2,1/1/1');
  await expect(app.sheet().locator('h1')).toHaveText(sentence('impossible'));
  await expect(page).toHaveURL(/#logs=2,1\/1\/1$/);
});

test('Figure 7 can be presented on a projector', async ({ app, page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await app.open(
    `/?present=yes${formatLogSheetHash({ question: EXAMPLE_LOGS['figure-7'], hidden: [] })}`,
  );

  await test.step('Figure 7 shows every currentTerm and entry on a projector', async () => {
    await expect(page.locator(':root')).toHaveAttribute('data-presenting');
    const boxes = app.sheet().locator('.term-logs, .term-log-server');
    await expect(boxes).toHaveCount(8);
    const overflows = await boxes.evaluateAll((all) =>
      all.map((box) => box.scrollWidth - box.clientWidth),
    );
    expect(Math.max(...overflows)).toBe(0);
  });

  await test.step('A clicker shows each question before its answer, and every line of Figure 7’s answers', async () => {
    const sheet = app.sheet();
    await expect(sheet.locator('.log-votes .result > button > b')).toHaveCount(7);
    await sheet.getByText(logSheet.hideAnswers).click();
    const parts = sheet.locator('[data-answer="hidden"] h2, .log-answer :is(p, li, tr, button)');
    for (let press = 0; press < 16; press++) {
      await parts.evaluateAll((all) => {
        const top = document.querySelector('.sheet')!.getBoundingClientRect().top;
        const bottom = document.querySelector('.log-sheet > footer')!.getBoundingClientRect().top;
        for (const part of all) {
          const box = part.getBoundingClientRect();
          if (box.top >= top - 1 && box.bottom <= bottom + 1) part.setAttribute('data-seen', '');
        }
      });
      await page.keyboard.press('PageDown');
    }
    await expect(sheet.getByRole('button', { name: logSheet.showAnswer })).toHaveCount(0);
    await expect(sheet.locator('h2[data-seen]')).toHaveCount(3);
    await expect(parts.and(sheet.locator(':not([data-seen]):visible'))).toHaveText([]);

    for (let press = 0; press < 16; press++) await page.keyboard.press('PageUp');
    await expect(sheet.getByRole('button', { name: logSheet.showAnswer })).toHaveCount(3);
    await expect(sheet.locator('h1')).toBeInViewport();
  });
});

test('Hidden answers stay hidden through a reload and Show how, and in the shared link', async ({
  app,
  page,
}) => {
  await app.open('/');
  await page.getByRole('button', { name: words.page.sheets.logs }).click();
  const sheet = app.sheet();
  const hiddenAnswers = sheet.getByRole('button', { name: logSheet.showAnswer });
  await expect(sheet.locator('.log-field .committed')).toHaveCount(5);
  await sheet.getByText(logSheet.hideAnswers).click();
  await expect(sheet.locator('.committed, .may-be-lost')).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await expect(page).toHaveURL(/&hide=elect,safe$/);
  const address = page.url();

  await page.reload();
  await expect(hiddenAnswers).toHaveCount(2);
  await sheet.getByRole('button', { name: logSheet.showHow }).click();
  await expect(page.getByRole('banner')).toContainText(words.page.modes.demonstration);
  await page.getByRole('button', { name: words.page.top.exit }).click();
  await expect(hiddenAnswers).toHaveCount(2);
  await expect((await app.openShare()).getByRole('textbox')).toHaveValue(address);
});

test('Enter in the last log adds a server, and the error for a long log names the limit', async ({
  app,
  page,
}) => {
  await app.open('/#logs=1/1/1/1/1');
  await app.sheet().getByRole('button', { name: logSheet.clear }).click();
  await page.keyboard.type('1\n1\n1\n1\n11\n12\n13\n4');
  await expect(app.sheet().getByRole('status')).toBeEmpty();
  await expect(page).toHaveURL(/#logs=1\/1\/1\/1\/1,1\/1,2\/1,3$/);
  await app
    .sheet()
    .getByRole('textbox', { name: logSheet.logOf('S7') })
    .focus();
  await page.keyboard.type('3'.repeat(23));
  await expect(app.sheet().getByRole('status')).toContainText('the limit is 20');
});

test('A refused paste stays editable with its line marked, and a button answers its question', async ({
  app,
  page,
}) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await app.open('/#logs=1/1/1');
  const sheet = app.sheet();
  const text = 'S1: (1,2) (2,3)\nS2: (1,2)\nS3: (1,2) ?';
  await sheet.getByRole('textbox', { name: logSheet.logOf('S1') }).click();
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await page.keyboard.press('ControlOrMeta+v');
  const box = sheet.getByRole('textbox', { name: logSheet.pastedText });
  await expect(box).toBeFocused();
  await expect(sheet.locator('mark')).toHaveText('S3: (1,2) ?');

  await page.reload();
  await expect(box).toHaveValue(text);
  await box.press('ControlOrMeta+End');
  await box.press('Backspace');
  await sheet.getByRole('button', { name: logSheet.readAs('(index, term)') }).click();
  await expect(page).toHaveURL(/#logs=2,3\/2\/2$/);
  await expect(sheet.getByRole('button', { name: logSheet.closeText })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(box).toHaveCount(0);
});

test('The button that adds a server keeps the focus at the limit', async ({ app, page }) => {
  await app.open('/#logs=1/1/1/1/1/1');
  const add = app.sheet().getByRole('button', { name: logSheet.addServer });
  await add.press('Enter');
  await expect(add).toBeDisabled();
  await expect(add).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(app.sheet().getByRole('status')).toBeEmpty();
});

test('A server’s log that is pasted into the sheet opens as a recording', async ({ app, page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await app.open('/#logs=1/1/1');
  const text = ['follower at term 0', 'candidate at term 1', 'leader at term 1']
    .map((change, i) => `raft2026/03/02 10:00:0${i} INFO: 8e9e05c52164694d became ${change}`)
    .join('\n');
  await app
    .sheet()
    .getByRole('textbox', { name: logSheet.logOf('S1') })
    .click();
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await page.keyboard.press('ControlOrMeta+v');
  await expect(app.sheet()).toHaveCount(0);
  await expect.poll(() => page.evaluate('raftarium.world().servers.length')).toBe(1);
});

test('Unread text gets a question, and no answer or link until the user has answered it', async ({
  app,
  page,
}) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await app.open('/#logs=1/1/1');
  const sheet = app.sheet();
  const text = 'Server,Alive,Log\nS1,no,1 1 2 2\nS2,yes,1 1 2\nS3,yes,1 1';
  await sheet.getByRole('textbox', { name: logSheet.logOf('S1') }).click();
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await page.keyboard.press('ControlOrMeta+v');
  await expect(sheet.locator('h1')).toHaveText(logSheet.unread.title);
  await expect(page).not.toHaveURL(/#/);

  await sheet.getByRole('checkbox', { name: 'S1' }).check();
  await page.reload();
  await expect(sheet.locator('.term-log-row mark')).toHaveText([
    'Alive: no',
    'Alive: yes',
    'Alive: yes',
  ]);
  await expect(sheet.locator('.log-answer, .committed')).toHaveCount(0);
  await expect(sheet.getByRole('button', { name: logSheet.continueFromHere })).toBeDisabled();
  await page.locator('.to-share').click();
  await expect(page.locator('.menu:popover-open')).toHaveText(logSheet.unread.notShared);
  await page.keyboard.press('Escape');

  await sheet.getByRole('button', { name: logSheet.unread.ignore }).press('Enter');
  await expect(sheet).toBeFocused();
  await expect(sheet.locator('.log-votes .result > button > b')).toHaveText([
    logSheet.no,
    logSheet.yes,
    logSheet.no,
  ]);
  await expect(page).toHaveURL(/#logs=1,1,2,2\/1,1,2\/1,1&crashed=1$/);
});

test('On a phone, a question’s button stays in view, and two logs get no answer about elections', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await app.open('/#logs=1/1/1');
  const sheet = app.sheet();
  await sheet.getByRole('textbox', { name: logSheet.logOf('S1') }).evaluate((element) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', 'node,voting,log\na,yes,1 1 2 2\nb,yes,1 1');
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  });
  const answer = sheet.getByRole('button', { name: logSheet.unread.ignore });
  await expect(answer).toBeInViewport({ ratio: 1 });
  await sheet.getByText(logSheet.unread.others).scrollIntoViewIfNeeded();
  await expect(answer).toBeInViewport({ ratio: 1 });

  await answer.click();
  await expect(sheet.locator('h1')).toHaveText(sentence('possible'));
  await expect(sheet.getByText(logSheet.added.withheld)).toHaveCount(2);
  await expect(sheet.locator('.log-votes, .committed, .may-be-lost')).toHaveCount(0);
  await expect(sheet).not.toContainText('can win');
  await expect(page).not.toHaveURL(/#/);

  await sheet.getByRole('button', { name: logSheet.added.confirm(['S3']) }).click();
  await expect(sheet.locator('.log-votes .result > button > b')).toHaveCount(3);
  await expect(page).toHaveURL(/#logs=1,1,2,2\/1,1\/-/);
});
