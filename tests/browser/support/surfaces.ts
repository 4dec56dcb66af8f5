import { expect, type Locator } from '@playwright/test';
import { en } from '../../../src/i18n/en/words.js';
import { zh } from '../../../src/i18n/zh/words.js';
import type { RaftariumPage } from './raftarium-page.js';

/** Checks what the page shows now, within the part that the selector names. */
type SurfaceCheck = (name: string, selector: string) => Promise<void>;

/** Opens one surface after another, in either language and on any window, and checks each. */
type Tour = (app: RaftariumPage, check: SurfaceCheck) => Promise<void>;

/** The innermost open menu. */
const OPEN_MENU = '.menu:popover-open:not(:has(:popover-open))';

/** By then, in ms, the first run has a leader and committed entries. */
const REPLICATED_MS = 652;

const wordsOf = async ({ page }: RaftariumPage) =>
  (await page.locator('html').getAttribute('lang')) === 'en' ? en : zh;

async function openReplicatedRun(app: RaftariumPage): Promise<void> {
  await app.open();
  await app.advance(REPLICATED_MS);
  await app.page.locator('.stage .in-words').first().waitFor({ state: 'attached' });
}

async function expandPanel({ page }: RaftariumPage): Promise<void> {
  const line = page.locator('.panel-button[aria-expanded="false"]');
  if (await line.isVisible()) await line.click();
}

async function pickKnownBug(app: RaftariumPage): Promise<void> {
  const name = (await wordsOf(app)).bugNames['vote-forgotten'];
  await app.openDoor('break-it');
  await app
    .sheet()
    .locator('.bug-details')
    .and(app.sheet().getByRole('button', { name }))
    .first()
    .click();
}

const tourTabs: Tour = async (app, check) => {
  const { page } = app;
  await app.open();
  const { tabs, logView } = await wordsOf(app);
  await check('the start', 'body');
  await app.step();
  await page.locator('.node.candidate').waitFor();
  await check('an election', 'body');
  await app.seek(REPLICATED_MS);
  await page.keyboard.press('1');
  await page.keyboard.press('k');
  await page.locator('.node.down').waitFor();
  await expandPanel(app);
  for (const name of ['inspect', 'votes', 'roles', 'rules', 'story'] as const) {
    await page.getByRole('tab', { name: tabs[name], exact: true }).click();
    await page.locator('.panel > *').first().waitFor();
    await check(`the tab ${name}`, '.details-panel');
  }
  await page.keyboard.press('Escape');
  await check('a crashed server', 'body');
  await page.getByRole('tab', { name: logView.names.values }).click();
  await page.locator('.values-view').waitFor();
  await check('Values', '.log-view');
  await page.keyboard.press('v');
  await page.locator('.space-time').waitFor();
  await check('Space-time', '.main-view');
};

const tourMenus: Tour = async (app, check) => {
  const { page } = app;
  await openReplicatedRun(app);
  const { branches, logView } = await wordsOf(app);
  const menu = page.locator(OPEN_MENU);
  async function checkMenu(name: string, selector = OPEN_MENU): Promise<void> {
    await page
      .locator(`${selector} :is(button, input, li)`)
      .locator('visible=true')
      .first()
      .waitFor();
    await expect.soft(page.locator(selector), name).toBeInViewport({ ratio: 0.99 });
    await check(name, selector);
  }
  async function visit(name: string, opener: Locator): Promise<void> {
    await opener.click();
    await checkMenu(name);
    await page.keyboard.press('Escape');
  }

  await visit('language and appearance', page.locator('.to-appearance:visible, .to-menu:visible'));
  await visit('More', page.locator('.acts > .more'));
  await visit('the speed', page.locator('.speed-button'));
  await visit('the safety properties', page.locator('.safety-menu'));
  await expandPanel(app);
  await visit('the Story’s filter', page.locator('.story-filter'));
  await page.keyboard.press('Escape');

  await page.keyboard.press('Tab');
  await app.step();
  for (const [name, target] of [
    ['a server', '[data-node=S1]'],
    ['a link', '.pressable-link'],
    ['a message', '.stage .message[role="button"]'],
  ] as const) {
    await page.locator(target).first().press('Enter');
    await checkMenu(name, '.selection-menu');
    await page.keyboard.press('Escape');
  }

  await app.seek(REPLICATED_MS / 2);
  await page.evaluate(`raftarium.dispatch({ do: 'kill', node: 'S1' })`);
  await visit('the branches', page.getByRole('button', { name: branches.count(2) }));

  await app.openDoor('share');
  await menu.getByRole('tab').first().waitFor();
  for (const tab of await menu.getByRole('tab').all()) {
    await tab.click();
    await menu.getByRole('tabpanel').getByRole('button').first().waitFor();
    await checkMenu(`Share, ${await tab.innerText()}`);
  }
  // On a phone, ☰ is open behind Share.
  while ((await menu.count()) > 0) await page.keyboard.press('Escape');

  await page.getByRole('tab', { name: logView.names.values }).click();
  await visit('Take a snapshot', page.locator('.values-view > footer [popovertarget]'));
  await pickKnownBug(app);
  await visit('Ask your class', page.locator('.rule-verdict [popovertarget]'));
  await app.open('/lesson/write/');
  await visit('the steps of a lesson', page.locator('.step-number'));
  await app.open('/#class=scenario/replication,lesson/write');
  await visit('the items of a class', page.locator('.class-name'));
};

const tourSheets: Tour = async (app, check) => {
  await openReplicatedRun(app);
  const { sheets } = await wordsOf(app);
  const sheet = app.sheet();
  for (const [door, inner] of [
    ['setup'],
    ['scenarios'],
    ['scenarios', 'connect'],
    ['help'],
    ['break-it'],
    ['lessons'],
    ['lessons', 'class'],
    ['lessons', 'make'],
    ['lessons', 'assign'],
    ['lessons', 'results'],
  ] as const) {
    const name = inner ?? door;
    if (!(await app.page.getByRole('region', { name: sheets[door], exact: true }).isVisible()))
      await app.openDoor(door);
    if (inner !== undefined)
      await sheet.getByRole('button', { name: sheets[inner], exact: inner !== 'connect' }).click();
    await expect(sheet).toHaveAccessibleName(sheets[name]);
    await sheet.locator('button, input, textarea').first().waitFor({ state: 'attached' });
    if (name === 'setup') await sheet.locator('.trial-plot').waitFor();
    await sheet.locator('details').evaluateAll((all) => {
      for (const details of all) details.setAttribute('open', '');
    });
    await check(`the sheet ${name}`, '.sheet');
    if (name !== 'break-it') continue;
    await sheet.locator('.bug-details').first().click();
    await check('a bug in Break it', '.sheet');
  }
  for (const [name, hash, ready] of [
    ['with answers', '1,2,4/1,2/1,2/1/1,3&terms=4&leader=1&crashed=4', '.log-safety'],
    ['with entries at fault', '1,2/2/-&hide=elect,safe', '.at-fault'],
  ] as const) {
    await app.page.evaluate((logs) => window.location.assign(`#logs=${logs}`), hash);
    await sheet.locator(ready).first().waitFor();
    await check(`the sheet logs, ${name}`, '.sheet');
  }
};

const tourModes: Tour = async (app, check) => {
  const { page } = app;
  await openReplicatedRun(app);
  const { modes } = await wordsOf(app);
  async function pressAction(selector: string): Promise<void> {
    const button = page.locator(`.acts button${selector}:visible`);
    if ((await button.count()) === 0) await page.locator('.acts > .more').click();
    await button.click();
  }
  async function showKnowledge(): Promise<void> {
    await page.keyboard.press('1');
    await page.keyboard.press('i');
    await expandPanel(app);
    await app.panel.getByRole('button', { name: modes.viewpoint('S1') }).click();
  }
  async function predict(): Promise<void> {
    await page.keyboard.press('g');
    await page.locator('.predict-panel').waitFor();
    // The run has played on for an unknown time.
    await app.seek(REPLICATED_MS);
  }
  async function changeMembers(): Promise<void> {
    const { actions } = await wordsOf(app);
    await app.addMembershipChanges();
    await page.locator('.acts > .more').click();
    await page.getByRole('button', { name: actions.names.changeMembers }).click();
  }
  const goTo = (hash: string) => page.evaluate(`location.hash = '${hash}'`);
  async function compare(): Promise<void> {
    await app.openDoor('scenarios');
    await page.locator('[data-section="comparisons"] .card').first().click();
  }
  async function openRecording(): Promise<void> {
    await app.openDoor('scenarios');
    await page.locator('.real-systems .card').first().click();
    await page.locator('.node').first().waitFor();
  }

  const openers: readonly (readonly [name: string, open: () => Promise<unknown>, sign: string])[] =
    [
      ['Partition', () => pressAction('.partition'), '.headline-actions'],
      ['Change the members', changeMembers, '.members-panel'],
      ['What S1 knows', showKnowledge, '.exit'],
      ['By hand', () => page.keyboard.press('h'), '.exit'],
      ['Predict', predict, '.predict-panel'],
      ['a comparison', compare, '.half'],
      ['a scenario', () => goTo('scenario=figure-8'), '.scenario-buttons'],
      ['a challenge', () => goTo('scenario=change-the-members'), '.subject'],
      ['a recording', openRecording, '.exit'],
      ['a lesson', () => goTo('lesson=leader'), '.answers'],
      ['presenter mode', () => app.openDoor('present'), '.for-presenter'],
    ];
  for (const [name, open, sign] of openers) {
    await open();
    await page.locator(sign).first().waitFor();
    await page.evaluate('raftarium.pause()');
    await check(name, 'body');
    await app.page.locator('.bar .exit').click();
    await expect(page.locator('.bar .exit')).toHaveCount(0);
    // Closes the phone's panel.
    await page.keyboard.press('Escape');
  }
};

const tourViolation: Tour = async (app, check) => {
  const { page } = app;
  await app.open();
  await pickKnownBug(app);
  await page.locator('.rule-verdict .primary').click();
  await app.advance(REPLICATED_MS);
  await page.locator('.by-broken').waitFor();
  await check('a violation', 'body');
  await page.locator('.headline-bar .primary').click();
  await expect(page.locator('.by-broken')).toHaveCount(0);
  await page.evaluate('raftarium.pause()');
  await check('the repaired run, on a branch', 'body');
};

/** Together, these show the tabs, small menus, sheets and modes of a simulated run. */
export const TOURS: Readonly<Record<string, Tour>> = {
  tab: tourTabs,
  'small menu': tourMenus,
  sheet: tourSheets,
  mode: tourModes,
  'view of a violation': tourViolation,
};
