import { DEFAULT_RUN_ORIGIN } from '../../src/app/store/runs/default-run.js';
import type { Page } from '@playwright/test';
import { textPattern } from '../support/text-pattern.js';
import { factPattern, situationPattern, words } from '../support/words.js';
import { nodeName } from './support/accessible-names.js';
import { expect, test } from './support/fixtures.js';

test.describe('Keyboard', () => {
  test('Arrows move between tabs without checkVisibility, as in Safari 17.0', async ({
    app,
    page,
  }) => {
    await page.addInitScript('delete Element.prototype.checkVisibility');
    await app.openPaused();
    await page.getByRole('tab').first().press('ArrowRight');
    await expect(page.getByRole('tab').nth(1)).toBeFocused();
  });

  test('Enter and Escape stay in a field while an input method uses them', async ({
    app,
    page,
  }) => {
    await app.openEmptyRun();
    await app.advance(600);
    await app.seek(300);
    await app.selectNode('S1');
    await page.keyboard.press('k');
    await app.openBranches();
    await page
      .getByRole('button', {
        name: words.branches.rename(words.page.commandLabels.kill({ do: 'kill', node: 'S1' })),
      })
      .click();
    const field = page.getByRole('textbox', { name: words.branches.name });
    // As Chrome and as Safari report it.
    for (const composition of [{ isComposing: true }, { keyCode: 229 }]) {
      for (const key of ['Enter', 'Escape']) {
        await field.dispatchEvent('keydown', { key, ...composition });
        await expect(field).toBeFocused();
      }
    }
  });

  test('Keys act on the selected node and on the request field', async ({ app, page }) => {
    await app.openEmptyRun(7);

    await test.step('Without a leader, R shows an error', async () => {
      await page.keyboard.press('r');
      await expect(page.getByRole('alert')).toHaveText(words.page.actions.reasons.noLeader);
      await expect(app.clients).toHaveCount(0);
    });

    await test.step('R sends a request to the leader', async () => {
      await page.keyboard.press('2');
      await expect(app.node('S2')).toHaveAttribute('aria-pressed', 'true');
      await page.keyboard.press('t');
      await app.stepUntil('headline', factPattern('wins', { node: 'S2', term: 1 }));
      await page.keyboard.press('r');
      await expect(app.headline).toHaveText(
        factPattern('stores-command', { node: 'S2', command: 'x = 5', index: 1 }),
      );
    });

    await test.step('Letter keys work on a Russian layout', async () => {
      await page.dispatchEvent('body', 'keydown', { key: 'л', code: 'KeyK' });
      await expect(app.headline).toHaveText(factPattern('you-crashed', { node: 'S2' }));
    });

    await test.step('Escape deselects the node', async () => {
      await page.keyboard.press('Escape');
      await expect(page.locator('[data-node][aria-pressed="true"]')).toHaveCount(0);
    });
  });

  test('The first Tab stop skips to the controls, and without it Play is at most 32 stops away', async ({
    app,
    page,
  }) => {
    await app.openPaused();
    const stops: string[] = [];
    while (stops.at(-1) !== 'Play' && stops.length < 40) {
      await page.keyboard.press('Tab');
      stops.push(await page.locator(':focus').evaluate((at) => at.ariaLabel ?? at.textContent));
    }
    expect(stops[0]).toBe(words.page.top.skip);
    expect(stops.length, stops.join(' | ')).toBeLessThanOrEqual(32);
    await clearFocus(page);
    await page.getByRole('button', { name: words.page.top.skip }).press('Enter');
    await expect(
      page.getByRole('button', { name: words.page.playback.play, exact: true }),
    ).toBeFocused();
  });

  test('Controls, nodes and messages can be used without a pointer', async ({ app, page }) => {
    await app.openPaused();
    await page.keyboard.press('Tab');
    await app.stepUntil('headline', factPattern('starts-election'));

    await test.step('Tab goes through them, and the focus is always visible', async () => {
      // Start again from the first stop.
      await page.getByRole('button', { name: words.page.top.skip }).focus();
      const visited: string[] = [];
      for (let stop = 0; stop < 80; stop++) {
        const focus = await describeFocus(page);
        if (focus === null || visited.includes(focus.key)) break;
        visited.push(focus.key);
        expect(focus.seen, `the focus on ${focus.key}`).toBe(true);
        await page.keyboard.press('Tab');
      }
      const order = visited.map((key) => key.replace(/^\d+\s+/, ''));
      for (const name of [
        textPattern(words.page.top.nodes(3)),
        textPattern(words.page.share.title),
        textPattern(words.page.top.appearance),
        textPattern(words.page.client.command),
        /^S1, /,
        /^S\d → S\d: POST \/request_vote/,
        textPattern(words.page.actions.more),
        textPattern(words.page.playback.play),
        textPattern(words.page.playback.step),
      ]) {
        expect(
          order.some((visit) => name.test(visit)),
          `${name} by Tab: ${order.join(' | ')}`,
        ).toBe(true);
      }
    });

    await test.step('Enter and the space bar press a focused node or message', async () => {
      await app.node('S2').focus();
      await page.keyboard.press('Enter');
      await expect(app.node('S2')).toHaveAttribute('aria-pressed', 'true');
      await app.messages().first().focus();
      await page.keyboard.press('Enter');
      await expect(app.panel).toContainText('/request_vote');
      await page.keyboard.press('Escape');
      await expect(page.locator('.message.selected')).toHaveCount(0);
      await app.node('S3').focus();
      await page.keyboard.press(' ');
      await expect(app.node('S3')).toHaveAttribute('aria-pressed', 'true');
      await expect(app.playButton).toBeVisible();
    });
  });

  test('Single-character shortcuts can be switched off in the help, and the other keys still work', async ({
    app,
    page,
  }) => {
    await app.openEmptyRun(7);
    await page.keyboard.press('?');
    await app.help.getByRole('checkbox', { name: words.help.help.keysNote }).uncheck();
    await page.keyboard.press('Escape');
    await clearFocus(page);
    for (const letter of 'rkutdlbinecaqv') await page.keyboard.press(letter);
    expect(await app.seed()).toBe(7);
    expect(await app.time()).toBe(0);
    for (const character of '3.+[') await page.keyboard.press(character);
    await expect(app.node('S3')).toHaveAttribute('aria-pressed', 'false');
    await page.keyboard.press('ArrowRight');
    await expect(app.headline).toHaveText(factPattern('starts-election'));

    // The setting is remembered, and can be switched on again.
    await page.reload();
    await app.stepButton.waitFor();
    await app.openDoor('help');
    const letters = app.help.getByRole('checkbox', { name: words.help.help.keysNote });
    await expect(letters).not.toBeChecked();
    await letters.check();
    await page.keyboard.press('Escape');
    await page.keyboard.press('3');
    await page.keyboard.press('k');
    await expect(app.node('S3')).toHaveAccessibleName(textPattern(nodeName('S3', 'down')));
  });

  test('Typing a command never triggers a shortcut', async ({ app, page }) => {
    await app.openEmptyRun(7);
    await app.stepUntilLeader();
    const before = await app.headline.innerText();
    const time = await app.time();
    await app.commandField.fill('');
    await app.commandField.pressSequentially('knt rub 123 +-=? dli');
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.press('ArrowRight');
    await expect(app.commandField).toHaveValue('knt rub 123 +-=? dli');
    await expect(app.headline).toHaveText(before);
    await expect(app.speedButton).toContainText('50× slower');
    expect(await app.seed()).toBe(7);
    await expect(app.help).toHaveCount(0);
    await expect(app.playButton).toBeVisible();
    expect(await app.time()).toBe(time);
  });

  test('The focus stays near a control that disappears, and does not return to one that the user left', async ({
    app,
    page,
  }) => {
    await app.openEmptyRun(7);
    await app.stepUntilLeader();
    await page.keyboard.press('Tab');
    await page.keyboard.press('h');
    await app.exitButton.focus();
    await page.keyboard.press('Enter');
    await expect(app.exitButton).toHaveCount(0);
    await expect(page.locator('.page :focus')).toHaveCount(1);

    await app.playButton.focus();
    await app.playButton.blur();
    await page.evaluate('raftarium.advance(400)');
    await expect(page.locator(':focus')).toHaveCount(0);
  });

  test('The help opens and closes with keys', async ({ app, page }) => {
    await app.openPaused();

    await test.step('It captures the keyboard, and Escape closes it and gives the focus back', async () => {
      const help = page.getByRole('button', { name: words.page.sheets.help });
      await help.focus();
      await page.keyboard.press('Enter');
      await expect(app.help).toBeVisible();
      expect(await app.help.evaluate((sheet) => sheet.contains(document.activeElement))).toBe(true);
      for (const key of ['ArrowRight', 'k', 'n']) await page.keyboard.press(key);
      await page.keyboard.press('Escape');
      await expect(app.help).toHaveCount(0);
      expect(await app.seed()).toBe(DEFAULT_RUN_ORIGIN.seed);
      await expect(app.headline).toHaveText(situationPattern('three-nodes'));
      // If nothing had the focus before, nothing has it afterwards.
      await clearFocus(page);
      await page.keyboard.press('?');
      await expect(app.help).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(app.help).toHaveCount(0);
      await app.waitForFrame();
      await expect(page.getByRole('button', { name: words.page.top.skip })).not.toBeFocused();
    });

    await test.step('It lists every key', async () => {
      await page.keyboard.press('?');
      await expect(app.help).toBeVisible();
      const { keyList } = words.help.help;
      expect(keyList.length).toBeGreaterThan(25);
      const meanings = app.help.locator('.keys').getByRole('definition');
      await expect(meanings).toHaveText(keyList.map(([, meaning]) => meaning));
      await expect(meanings.locator('xpath=preceding-sibling::dt')).toHaveText(
        keyList.map(([keys]) => keys.replaceAll(' ', '')),
      );
      expect(new Set(keyList.map(([, meaning]) => meaning)).size).toBe(keyList.length);
      await page.keyboard.press('Escape');
      await expect(app.help).toHaveCount(0);
    });
  });

  test('Setup keeps track of the focus', async ({ app, page }) => {
    await app.openPaused();

    await test.step('Escape closes it wherever the focus is, and gives the focus back', async () => {
      const run = page.getByRole('button', { name: words.page.top.nodes(3) });
      await run.focus();
      await page.keyboard.press('Tab');
      await page.keyboard.press('Shift+Tab');
      await page.keyboard.press('Enter');
      const sheet = app.sheet();
      await sheet.getByRole('button', { name: words.settings.otherSeed }).focus();
      await page.keyboard.press('Escape');
      await expect(sheet).toBeHidden();
      await expect(run).toBeFocused();
    });

    await test.step('Entering a number keeps the focus in the fields', async () => {
      await app.openSetup();
      const { latency, lowest, highest } = words.settings;
      const to = page.getByRole('spinbutton', { name: highest(latency) });
      const from = page.getByRole('spinbutton', { name: lowest(latency) });
      await from.fill('12');
      await from.press('Enter');
      await expect(from).toBeFocused();
      // The other end of the range must move too.
      await from.fill('60');
      await from.press('Tab');
      await expect(to).toHaveValue('60');
      await expect(to).toBeFocused();
    });
  });
});

async function clearFocus(page: Page): Promise<void> {
  await page.evaluate(() => {
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
  });
}

/** The focused element's name, and whether its focus is visible as an outline or in the drawing. */
function describeFocus(page: Page): Promise<{ key: string; seen: boolean } | null> {
  return page.evaluate(() => {
    const element = document.activeElement;
    if (!(element instanceof HTMLElement || element instanceof SVGElement)) return null;
    if (element === document.body) return null;
    const field = element instanceof HTMLInputElement || element instanceof HTMLSelectElement;
    const words = field ? element.labels?.[0]?.textContent : element.textContent;
    const name = element.getAttribute('aria-label') ?? words ?? '';
    const index = [...document.querySelectorAll('*')].indexOf(element);
    const parts = [
      element,
      element.closest('label'),
      ...element.querySelectorAll('circle, path, polygon, rect'),
    ];
    const outlines = () =>
      parts.map((part) => {
        if (part === null) return '';
        const { outlineStyle, outlineWidth, stroke, strokeWidth } = getComputedStyle(part);
        const outline = outlineStyle === 'none' ? '' : outlineWidth;
        return `${outline} ${stroke === 'none' ? '' : stroke + strokeWidth}`;
      });
    const withFocus = outlines();
    element.blur();
    const withoutFocus = outlines();
    element.focus();
    return { key: `${index} ${name}`, seen: withFocus.some((line, i) => line !== withoutFocus[i]) };
  });
}
