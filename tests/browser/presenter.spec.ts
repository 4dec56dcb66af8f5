import { enClickedEntry } from '../../src/i18n/en/clicked-entry.js';
import { formatPhrase, phrase } from '../../src/i18n/phrases.js';
import { factPattern, lessonTitle, words } from '../support/words.js';
import { countTextSizeReads } from './support/text-size-reads.js';
import { logCellName } from './support/accessible-names.js';
import { expectNoAxeViolations } from './support/axe.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { expect, test } from './support/fixtures.js';

test('A clicker’s keys step forward, step back and blank the screen, whichever control was clicked last', async ({
  app,
  page,
}) => {
  await app.openEmptyRun();
  await app.stepUntilLeader();
  const directionOfKey = async (key: string) => {
    const before = await app.time();
    await page.keyboard.press(key);
    await app.finishStep();
    return Math.sign((await app.time()) - before);
  };
  const places = {
    timeline: () => page.locator('.scrubber').click({ position: { x: 200, y: 10 } }),
    'text field': () => app.commandField.click(),
  };
  for (const [place, click] of Object.entries(places)) {
    await click();
    expect(await directionOfKey('PageUp'), `back from the ${place}`).toBe(-1);
    await page.keyboard.press('Escape');
    await click();
    expect(await directionOfKey('PageDown'), `forward from the ${place}`).toBe(1);
    await page.keyboard.press('Escape');
  }
  await app.commandField.click();
  await page.keyboard.press('Escape');
  for (const key of ['b', '.']) {
    await page.keyboard.press(key);
    const black = page.getByRole('dialog', { name: words.presenter.black });
    await expect(black).toBeVisible();
    expect(await directionOfKey('PageDown')).toBe(0);
    await expect(black).toHaveCount(0);
  }
});

test('The presenter’s window has the controls, and the projector shows only the run', async ({
  app,
  page,
}) => {
  await app.open('/scenario/replication/?present=yes&play=no');
  const presenterWindow = await app.openPresenterWindow();
  const forward = { name: words.page.playback.step };
  await presenterWindow.getByRole('button', forward).click();
  await app.finishStep();
  await expect(presenterWindow.getByRole('heading', { level: 1 })).toHaveText(
    await app.headline.innerText(),
  );
  await expect(page.getByRole('button', forward)).toHaveCount(0);
  const before = await app.headline.innerText();
  // The second press skips the rest of the way to the next stop.
  await presenterWindow.keyboard.press('PageDown');
  await presenterWindow.keyboard.press('PageDown');
  await expect(presenterWindow.getByRole('heading', { level: 1 })).toHaveText(
    await app.headline.innerText(),
  );
  await expect(app.headline).not.toHaveText(before);
  await expectNoAxeViolations(presenterWindow, 'the lecturer’s window');

  // The text size in this window follows the window's own size.
  const countReads = await countTextSizeReads(page);
  await presenterWindow.setViewportSize({ width: 1700, height: 900 });
  await expect.poll(countReads).toBeGreaterThan(0);

  // A command starts a detour, and the field gives up the focus so that the clicker works.
  const headlineBeforeDetour = await app.headline.innerText();
  await presenterWindow.getByRole('textbox', { name: words.page.client.command }).fill('SET z = 1');
  await presenterWindow.keyboard.press('Enter');
  await presenterWindow.keyboard.press('b');
  await presenterWindow.getByText(words.presenter.black).click();
  // The presenter's window and its button to end the detour survive a reload.
  await page.reload();
  await presenterWindow.getByRole('button', { name: words.page.top.exit }).click();
  await expect(app.headline).toHaveText(headlineBeforeDetour);
  await presenterWindow.getByRole('button', { name: words.page.sheets.setup }).click();
  await presenterWindow
    .getByRole('group', { name: words.settings.servers })
    .getByRole('button', { name: '4' })
    .click();
  await presenterWindow.getByRole('button', { name: words.settings.start }).click();
  await expect(app.nodes()).toHaveCount(4);
  await expect(app.sheet()).toHaveCount(0);
  await presenterWindow.close();
  await expect(page.getByRole('button', forward)).toBeVisible();
});

test('In a class, a detour from a lesson stays paused, shows its headline, and survives a reload', async ({
  app,
  page,
}) => {
  await app.open('/#class=lesson/five-logs');
  const card = page.locator('.lesson-card');
  await expect(card.locator('.answers')).toBeVisible();
  const question = await card.locator('.question').innerText();
  await page.evaluate("raftarium.dispatch({ do: 'kill', node: 'S2' })");
  await expect(app.headlineRegion).toContainText(factPattern('you-crashed'));
  await page.reload();
  await expect(app.headlineRegion).toContainText(factPattern('you-crashed'));
  await expect(app.playButton).toBeVisible();
  await app.exitButton.click();
  await expect(card.locator('.question')).toHaveText(question);
  await page.keyboard.press('PageDown');
  await expect(card.locator('.answer-feedback')).toBeVisible();
  expect(await card.textContent()).not.toContain(words.lesson.skipped);
});

for (const [address, forms] of [
  ['/lesson/write/?present=yes', 1],
  ['/#class=lesson/write', 0],
] as const) {
  test(`A presented lesson can be handed in, except in a class: ${address}`, async ({
    app,
    page,
  }) => {
    await app.open(address);
    await expect(async () => {
      await page.keyboard.press('PageDown');
      await app.waitForFrame();
      expect(await page.locator('.lesson-summary').count()).toBe(1);
    }).toPass({ intervals: [100] });
    await expect(page.locator('.submit-form')).toHaveCount(forms);
  });
}

test('A clicker advances to a class’s next item, and the class menu jumps to any item', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await app.open('/#class=scenario/replication,lesson/write,scenario/figure-8');
  const className = page.locator('.class-name');
  await expect(className).toContainText('1/3');
  await expect(page.getByRole('banner').getByRole('button').filter({ visible: true })).toHaveText([
    words.page.top.skip,
    /1\/3/,
    words.page.top.exit,
    '',
  ]);
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(className).toContainText('3/3', { timeout: 1 });
  }).toPass({ intervals: [30] });
  await className.click();
  await page.getByRole('button', { name: lessonTitle('write') }).click();
  await expect(page.locator('.step-number')).toHaveText(words.lesson.step(1, 8));
});

test('A class shows pasted logs, and returns from detours, also after a reload', async ({
  app,
  page,
}) => {
  test.slow();
  const { editor, ownItem } = words.presenter;
  const click = (name: string) => page.getByRole('button', { name, exact: true }).first().click();
  const className = page.locator('.class-name');
  const slideTitle = page.locator('.log-slide h1');
  await page.setViewportSize({ width: 1280, height: 720 });
  await app.open('/?play=no');
  await click(words.page.sheets.lessons);
  await click(words.page.sheets.class);
  await click(editor.addOther);
  for (const [link, refusal] of [
    ['1 1 2', ownItem.notALink],
    ['?lesson=mine.json', ownItem.remote],
  ] as const) {
    await page.getByLabel(ownItem.link).fill(link);
    await click(ownItem.add);
    await expect(page.locator('.class-editor [role="alert"]')).toHaveText(refusal);
  }
  await page.getByRole('textbox', { name: ownItem.title }).fill('Who leads?');
  await page.getByLabel(ownItem.link).fill('https://raftarium.example/#logs=1,1,2/1,1/1,1,2');
  await page.getByLabel(ownItem.hideAnswers).check();
  await click(ownItem.add);
  await expect(page.locator('.class-editor-item')).toHaveCount(1);
  await click(editor.addOther);
  await page.getByLabel(editor.what).selectOption('scenario/figure-8');
  await click(editor.add);
  await page.locator('.class-editor-item').first().click();
  await click(editor.start);
  await expect(className).toContainText('1/2 Who leads?');
  await expect(slideTitle).toHaveText('Who leads?');
  await page.keyboard.press('PageDown');
  for (const detour of ['Show how', 'Continue from here']) {
    await page.getByRole('button', { name: detour }).first().click();
    await expect(slideTitle).toHaveCount(0);
    await page.keyboard.press('PageDown');
    await click(words.page.top.exit);
    await expect(slideTitle).toHaveText('Can these logs occur?');
  }
  await click('Change the logs');
  await expect(page.locator('.log-editor')).toBeVisible();
  await click(words.page.top.exit);
  await expect(slideTitle).toHaveText('Who leads?');
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(className).toContainText('2/2', { timeout: 200 });
  }).toPass({ intervals: [30] });

  await page.keyboard.press('End');
  const time = await app.time();
  await page.evaluate(() => {
    window.location.hash = '#scenario=split-vote';
  });
  await expect(className).toBeHidden();
  await expect(page).toHaveURL(/&at=2$/);
  await page.reload();
  await click(words.page.top.exit);
  await expect(className).toContainText('2/2');
  expect(await app.time()).toBe(time);
});

/** The headline about S2's entry of x = 1. */
const unawareHeadline = formatPhrase(
  enClickedEntry,
  phrase('unaware', { node: 'S2', command: 'x = 1' }),
);

test('Clicking a dashed entry says whether it is committed', async ({ app }) => {
  await app.open('/scenario/unanswered/?present=yes&play=no');
  const entry = app.entry('S2', logCellName(1, 'SET x = 1', 1, 'stored'));
  for (const time of [450, 900]) {
    await app.seek(time);
    await entry.click();
    await expect(app.headline).toHaveText(unawareHeadline);
    // The logs stay in view.
    await expect(entry).toBeInViewport();
  }
  await app.page.keyboard.press('PageDown');
  await expect(app.headline).not.toHaveText(unawareHeadline);
  // Its causes open the panel until Escape.
  const panel = app.page.getByRole('tabpanel');
  await app.page.keyboard.press('Escape');
  await app.page.keyboard.press('w');
  await expect(panel).toBeVisible();
  await expect(entry).toBeInViewport();
  await app.page.keyboard.press('Escape');
  await expect(panel).toBeHidden();
});

test('The panel opens only on request, and keeps its column through actions and steps', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await app.open('/?present=yes&play=no');
  for (const servers of [3, 7, 9]) {
    await test.step(`With ${servers} servers`, async () => {
      await page.evaluate(
        `raftarium.dispatch({ do: 'cluster', nodes: ${servers}, preset: 'figure-2' })`,
      );
      await app.advance(600);
      const stepButton = await boundingBoxOf(app.stepButton);
      const name = words.page.tabs.inspect;
      await app.node('S1').click();
      await expect(app.selectionMenu()).toBeVisible();
      await expect(app.panel).toBeHidden();
      await app.selectionMenu().getByRole('button', { name }).click();
      await expect(app.panel).toContainText('S1');
      await app.actOnServer('S2', 'crash');
      await page.keyboard.press('Escape');
      await app.stepButton.click();
      await expect(page.getByRole('tab', { name, selected: true })).toBeVisible();
      expect((await boundingBoxOf(app.panel)).height).toBeGreaterThanOrEqual(480);
      await expect(app.logRow(`S${servers}`)).toBeInViewport({ ratio: 0.99 });
      expect(await boundingBoxOf(app.stepButton)).toEqual(stepButton);
      await page.keyboard.press('i');
      await expect(app.panel).toBeHidden();
    });
  }
});

test('A client’s retry is applied twice without sessions, and once with them', async ({
  app,
  page,
}) => {
  const client = page.locator('.clients');
  const retry = app.selectionMenu().getByRole('button', { name: words.clients.retry });
  async function loseReply(): Promise<void> {
    await app.advance(1000);
    await app.commandField.fill('ADD n 1');
    await page.keyboard.press('Enter');
    await app.action('crashLeader').click();
    await app.advance(4000);
  }
  await app.open('/?present=yes&play=no');
  await loseReply();
  await client.click();
  await retry.click();
  await app.advance(100);
  await expect(app.clients).toContainText(words.clients.value('n', '2'));

  await (await app.openSetup()).getByText('Client sessions', { exact: true }).click();
  await app.confirmSetup();
  await loseReply();
  await page.keyboard.press('Tab');
  await client.press('Enter');
  await expect(app.selectionMenu()).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(retry).toBeFocused();
  await page.keyboard.press('Enter');
  await app.advance(100);
  await expect(app.clients).toContainText(words.clients.value('n', '1'));
});

test('An open panel stays when the clicker goes to the next stop', async ({ app, page }) => {
  await app.open('/scenario/replication/?present=yes&play=no');
  await app.openTab('rules');
  await page.keyboard.press('PageDown');
  await expect(app.pauseButton).toBeVisible();
  await expect(app.panel).toBeVisible();
});

test('The lecturer’s window opens a server’s menu beside the server, and not on the projector', async ({
  app,
  page,
}) => {
  await app.open('/?present=yes&play=no');
  await app.advance(600);
  const popup = await app.openPresenterWindow();
  await expect(popup.getByRole('region', { name: words.page.log.title })).toBeInViewport();
  const server = popup.locator('.node > [data-node="S2"]');
  await server.click();
  const menu = popup.locator('.selection-menu');
  await expect(menu).toBeInViewport({ ratio: 1 });
  await expect(menu).toBeVisible();
  await expect(page.locator('.selection-menu')).toHaveCount(0);
  const [a, b] = [await boundingBoxOf(server), await boundingBoxOf(menu)];
  expect(
    Math.max(a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height),
  ).toBeLessThan(70);
  await menu.getByRole('button', { name: words.page.actions.names.crash }).first().click();
  await expect(app.headlineRegion).toContainText(factPattern('you-crashed'));

  await popup.getByRole('button', { name: words.page.actions.more }).click();
  await expect
    .poll(async () => (await boundingBoxOf(popup.locator('.menu:popover-open'))).x)
    .toBeGreaterThan(100);
});
