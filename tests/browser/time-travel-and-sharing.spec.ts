import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { ANY_VALUE, textPattern } from '../support/text-pattern.js';
import { factPattern, words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

test.describe('Time travel', () => {
  test('Keys, buttons, the Story and the timeline lead back to an election', async ({
    app,
    page,
  }) => {
    await app.openEmptyRun();
    const { leader } = await app.stepUntilLeader();

    await test.step('Stepping back and forward returns to the same headline and time', async () => {
      const sentence = await app.headline.innerText();
      const time = await app.time();
      await page.keyboard.press('ArrowLeft');
      await page.keyboard.press('ArrowLeft');
      await expect(app.headline).not.toHaveText(sentence);
      await page.getByRole('button', { name: words.page.playback.back }).click();
      for (let i = 0; i < 3; i++) await page.keyboard.press('ArrowRight');
      await expect(app.headline).toHaveText(sentence);
      expect(await app.time()).toBe(time);
      await page.keyboard.press('Shift+ArrowLeft');
      expect(await app.time()).toBe(time - 10);
      await page.keyboard.press('Home');
      expect(await app.time()).toBe(0);
      await expect(page.getByRole('button', { name: words.page.playback.back })).toBeDisabled();
      await page.keyboard.press('End');
      await expect(app.headline).toHaveText(sentence);
      await page.getByRole('button', { name: words.page.playback.start }).click();
      expect(await app.time()).toBe(0);
    });

    await test.step('Clicking a line of the Story or a timeline marker seeks to its event', async () => {
      await page.keyboard.press('End');
      const wonAt = await app.time();
      await app.advance(500);
      await app.panel.getByRole('button', { name: /leader of term 1|leads term 1/ }).click();
      await expect(app.headline).toHaveText(factPattern('wins', { term: 1 }));
      await app.seek(0);
      const marker = page.locator('.timeline-marks g', {
        hasText: words.page.playback.markers.elected(leader),
      });
      await marker.locator('circle').click();
      expect(await app.time()).toBe(wonAt);
    });
  });

  test('A scenario’s stops are numbered buttons, which can also seek to unplayed stops', async ({
    app,
    page,
  }) => {
    await app.open('/scenario/figure-8/?play=no');
    await app.showControls();
    await app.stop('c').click();
    await expect(app.stop('c')).toHaveText('4');
    await expect(app.stop('c')).toHaveAttribute('aria-current', 'true');
    await expect(page.locator('.story [aria-current]')).toContainText('(c)');
    await app.stop('a').click();
    await expect(page.locator('.story [aria-current]')).toContainText('(a)');
    await expect(page.locator('.timeline-stops [aria-current="true"]')).toHaveText('1');
  });

  test('The timeline works as a slider that can be dragged, zoomed, and read by a screen reader', async ({
    app,
    page,
  }) => {
    await app.openEmptyRun();
    await app.advance(900);
    const slider = page.getByRole('slider', { name: words.page.playback.timeline });
    const box = await slider.boundingBox();
    if (box === null) throw new Error('no timeline');
    const xOfTime = (ms: number) => box.x + 14 + ((box.width - 28) * ms) / 1000;
    await page.mouse.move(xOfTime(700), box.y + 10);
    await page.mouse.down();
    await page.mouse.move(xOfTime(300), box.y + 10, { steps: 8 });
    await page.mouse.up();
    expect(Math.abs((await app.time()) - 300)).toBeLessThan(30);
    await expect(slider).toHaveAttribute(
      'aria-valuetext',
      textPattern(words.page.playback.timelineLabel(ANY_VALUE, 1, ANY_VALUE)),
    );
    for (let turn = 0; turn < 6; turn++) await page.mouse.wheel(0, -100);
    // A zoomed timeline follows the playhead, not the mouse.
    const playhead = page.locator('.timeline .playhead');
    await page.mouse.move(box.x + 60, box.y + 10);
    for (const ms of [40, 640, 300]) {
      await app.seek(ms);
      await app.waitForFrame();
      await expect(playhead).toHaveAttribute('points', /\d/);
    }
    // It also follows if its layout changes before the next frame.
    for (const [ms, factor] of [
      [800, 1.1],
      [300, 1],
    ]) {
      await page.evaluate(
        `raftarium.seek(${ms}); document.documentElement.style.setProperty('--text-scale', ${factor})`,
      );
      await app.waitForFrame();
      await expect(playhead).toHaveAttribute('points', /\d/);
    }
    const showAllButton = page.getByRole('button', { name: words.page.playback.wholeRun });
    await showAllButton.click();
    await expect(showAllButton).toHaveCount(0);
    await slider.focus();
    await page.keyboard.press('Shift+ArrowRight');
    expect(Math.abs((await app.time()) - 310)).toBeLessThan(15);
  });

  test('Undo and Redo work by key and by button, and a text field keeps its own undo', async ({
    app,
    page,
  }) => {
    await app.openEmptyRun();
    await app.advance(600);
    const statusOfS1 = () => page.evaluate('raftarium.world().servers[0].status');
    const running = await statusOfS1();
    await app.selectNode('S1');
    await page.keyboard.press('k');
    await app.advance(100);
    const field = app.actions.getByRole('textbox').or(app.actions.getByRole('combobox'));
    await field.fill('SET');
    await field.press('ControlOrMeta+z');
    expect(await app.time()).toBe(700);
    await field.blur();

    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const { undo, redo } = words.page.playback;
    const place = await button(undo).boundingBox();
    await page.keyboard.press('ControlOrMeta+z');
    expect([await app.time(), await statusOfS1()]).toEqual([600, running]);
    await button(redo).click();
    expect(await statusOfS1()).not.toBe(running);
    await button(undo).click();
    expect(await statusOfS1()).toBe(running);
    await page.keyboard.press('ControlOrMeta+Shift+z');
    expect(await app.time()).toBe(700);
    expect(await button(undo).boundingBox()).toEqual(place);
  });

  test('Acting in the past starts a branch, which can be named, compared, deleted and restored', async ({
    app,
    page,
  }) => {
    await app.openEmptyRun();
    const { leader } = await app.stepUntilLeader();
    await app.advance(600);
    await app.seek(300);
    await app.selectNode(leader);
    await page.keyboard.press('k');
    await app.advance(500);
    await app.openBranches();
    const names = page.locator('.branch-name');
    await expect(names).toHaveCount(2);
    const rename = page.getByRole('button', {
      name: words.branches.rename(words.page.commandLabels.kill({ do: 'kill', node: leader })),
    });
    await rename.click();
    await page.keyboard.type('The leader dies');
    await page.keyboard.press('Enter');
    await expect(
      page.getByRole('button', { name: words.branches.rename('The leader dies') }),
    ).toBeFocused();

    await page
      .getByRole('button', { name: words.branches.compareWith(words.page.branches.first) })
      .click();
    const comparison = page.getByRole('region', { name: words.branches.compare.title });
    await expect(comparison).toContainText(
      textPattern(words.branches.compare.parting('300', ANY_VALUE)),
    );
    await expect(
      comparison.getByRole('row', { name: new RegExp(`^${leader} role Down`) }),
    ).toHaveClass('different');

    await page.getByRole('button', { name: words.page.branches.first, exact: true }).click();
    await expect(app.node(leader)).toHaveAccessibleName(textPattern(words.page.roles.leader));
    await page.getByRole('button', { name: words.branches.remove('The leader dies') }).click();
    await expect(names).toHaveCount(0);
    const { playback, runEditLabels, branches } = words.page;
    await page
      .getByTitle(playback.withAction(playback.undo, runEditLabels['delete-branch']))
      .click();
    await page.getByText(branches.count(2)).click();
    await expect(names.nth(1)).toHaveText('The leader dies');
  });
});

const timeOn = (page: Page) => page.evaluate<number>('raftarium.world().time');

test.describe('Sharing and saving', () => {
  test('A link opens at the same moment in another tab, with the sender’s note as plain text', async ({
    app,
    page,
    context,
  }) => {
    await app.openEmptyRun();
    await app.stepUntilLeader();
    await app.advanceUntilQuiet();
    await app.sendCommand('SET x = 5');
    await app.stepUntil('headline', factPattern('commits-entry'));
    const sentence = await app.headline.innerText();
    const time = await app.time();
    await app.openShare();
    const field = page.getByRole('textbox', { name: words.share.link });
    const link = await field.inputValue();
    expect(link.length).toBeLessThan(300);

    const otherTab = await context.newPage();
    await otherTab.goto(link);
    await expect(otherTab.getByRole('heading', { level: 1 })).toHaveText(sentence);
    await expect(otherTab.getByRole('timer')).toContainText(`${time}`);
    await expect(
      otherTab.getByRole('button', { name: words.page.playback.play, exact: true }),
    ).toBeVisible();
    await expect(otherTab).not.toHaveURL(/#/);

    // The sender's note is shown as plain text until the run continues.
    const note = page.getByRole('textbox', { name: words.share.yourNote });
    await note.fill('Here it is <b>committed</b>.');
    await expect(field).not.toHaveValue(link);
    await otherTab.goto(await field.inputValue());
    const sentenceThere = otherTab.getByRole('region', { name: words.page.headline.label });
    await expect(sentenceThere).toContainText(
      `${words.share.sendersNote} Here it is <b>committed</b>.`,
    );
    await otherTab.keyboard.press('ArrowRight');
    await expect(otherTab.getByRole('heading', { level: 1 })).toBeVisible();
    await otherTab.keyboard.press('ArrowLeft');
    await expect(sentenceThere).toContainText('committed</b>');
  });

  test('A link captures the playhead when it is copied, not when the menu opened', async ({
    app,
    page,
    context,
  }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await app.openEmptyRun(2);
    await app.openShare();
    const link = page.getByRole('textbox', { name: words.share.link });
    const early = await link.inputValue();
    await page.evaluate('raftarium.advance(400)');
    await expect(link).not.toHaveValue(early);

    // The clock waits while the menu is open, but a script can still move it.
    await page.evaluate('raftarium.advance(400)');
    await expect.poll(() => timeOn(page)).toBeGreaterThan(410);
    const before = await timeOn(page);
    await page.getByRole('button', { name: words.share.copy }).click();
    await expect(page.getByRole('status').filter({ hasText: words.share.copied })).toBeVisible();
    const copied = await page.evaluate(() => navigator.clipboard.readText());
    const otherTab = await context.newPage();
    await otherTab.goto(copied);
    await otherTab.waitForFunction(() => 'raftarium' in window);
    await expect.poll(() => otherTab.evaluate('raftarium.world().seed')).toBe(2);
    expect(await timeOn(otherTab)).toBeGreaterThanOrEqual(before);
    await otherTab.close();
  });

  test('A broken link says what is wrong, and the page keeps running', async ({ app, page }) => {
    await page.goto('/#run=nonsense');
    await expect(page.getByRole('alert')).toContainText(words.fileProblems.title);
    await expect(app.pauseButton).toBeVisible();
    await page.getByRole('button', { name: words.fileProblems.dismiss }).click();
    await expect(page.getByRole('alert')).toHaveCount(0);
  });

  test('A run is restored from the tab’s storage and from a file', async ({ app, page }) => {
    await app.openEmptyRun(7);
    await app.stepUntilLeader();
    const sentence = await app.headline.innerText();

    await test.step('The last run survives a reload of the tab', async () => {
      const time = await app.time();
      await page.reload();
      await expect(app.headline).toHaveText(sentence);
      expect(await app.time()).toBe(time);
      expect(await app.seed()).toBe(7);
    });

    await test.step('A run is saved to a file and opened again, and an invalid file leaves the run unchanged', async () => {
      await app.openShare('file');
      const download = page.waitForEvent('download');
      await page.getByRole('button', { name: words.share.save }).click();
      const file = await download;
      expect(file.suggestedFilename()).toBe('raftarium-7.json');
      const buffer = await readFile(await file.path());
      await page.keyboard.press('Escape');

      await app.startNewRun(8);
      await app.openScenarioList();
      const open = page.getByLabel(words.scenarios.gallery.openFile);
      await open.setInputFiles({ name: 'run.json', mimeType: 'application/json', buffer });
      await expect(app.headline).toHaveText(sentence);
      expect(await app.seed()).toBe(7);
      await expect(open).toBeHidden();

      await app.openScenarioList();
      const broken = Buffer.from(buffer.toString().replace('"seed": 7', '"seed": "seven"'));
      await open.setInputFiles({ name: 'run.json', mimeType: 'application/json', buffer: broken });
      await expect(page.getByRole('alert')).toContainText('seed');
      await expect(open).toBeHidden();
      await page.getByRole('button', { name: words.fileProblems.dismiss }).click();
      await expect(app.headline).toHaveText(sentence);
    });
  });
});

test('Ctrl+Z straight after Send undoes the request, and Undo then looks disabled', async ({
  app,
  page,
}) => {
  await app.openPaused();
  await app.advance(1000);
  const undo = page.getByRole('button', { name: words.page.playback.undo, exact: true });
  const colorOfUndo = () => undo.evaluate((button) => getComputedStyle(button).color);
  await app.commandField.fill('SET x = 9');
  await app.commandField.press('Enter');
  await expect(undo).toBeEnabled();
  const enabledColor = await colorOfUndo();
  await app.commandField.press('ControlOrMeta+z');
  await expect(undo).toBeDisabled();
  await expect.poll(colorOfUndo).not.toBe(enabledColor);
});
