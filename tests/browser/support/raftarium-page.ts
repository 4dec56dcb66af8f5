import { expect, type Locator, type Page } from '@playwright/test';
import { enClientStatus } from '../../../src/i18n/en/client-status.js';
import { enFaultControls } from '../../../src/i18n/en/fault-controls.js';
import { enShare } from '../../../src/i18n/en/share.js';
import { ANY_VALUE, textPattern } from '../../support/text-pattern.js';
import { factPattern, words } from '../../support/words.js';
import { enVotes } from '../../../src/i18n/en/votes.js';

/** An address that keeps the run paused at its start. */
const PAUSED_AT_START = '/?play=no';

/** More events than any test needs. */
const MAX_STEPS = 400;

/** Regions whose text a test can wait for. Only the first match is read. */
const TEXT_SELECTORS = {
  headline: 'h1',
  clients: '.stage .in-words',
  cluster: '.stage',
} as const;

type ActionName = keyof typeof words.page.actions.names;

type Door =
  | 'lessons'
  | 'scenarios'
  | 'break-it'
  | 'setup'
  | 'share'
  | 'present'
  | 'presenter-window'
  | 'help';

type TextRegion = keyof typeof TEXT_SELECTORS;

/** The page as a visitor uses it. Elements are found by role, name or text. */
export class RaftariumPage {
  readonly page: Page;
  readonly headline: Locator;
  /** The headline with its explanation, or anything that replaces it. */
  readonly headlineRegion: Locator;
  /** The recent announcements for screen readers, oldest first. */
  readonly announcements: Locator;
  readonly clock: Locator;
  /** Opens the speed menu. */
  readonly speedButton: Locator;
  readonly playButton: Locator;
  readonly pauseButton: Locator;
  readonly stepButton: Locator;
  readonly cluster: Locator;
  /** The details, one tab at a time. */
  readonly panel: Locator;
  readonly log: Locator;
  readonly votes: Locator;
  readonly feed: Locator;
  readonly actions: Locator;
  readonly commandField: Locator;
  readonly sendButton: Locator;
  /** The clients on the stage, as text. */
  readonly clients: Locator;
  readonly help: Locator;
  readonly exitButton: Locator;
  /** The name of the sheet or mode, beside Exit. */
  readonly modeName: Locator;

  constructor(page: Page) {
    const { actions, client, headline, log, sheets, stage, playback, top } = words.page;
    this.page = page;
    this.headline = page.getByRole('heading', { level: 1 });
    this.headlineRegion = page.getByRole('region', { name: headline.label });
    this.announcements = page.getByRole('status').first().locator('p');
    this.clock = page.getByRole('timer', { name: playback.time });
    this.speedButton = page.getByRole('button', { name: new RegExp(`^${playback.speed} `) });
    this.playButton = page.getByRole('button', { name: playback.play, exact: true });
    this.pauseButton = page.getByRole('button', { name: playback.pause, exact: true });
    this.stepButton = page.getByRole('button', { name: playback.step });
    this.cluster = page.getByRole('region', { name: stage.label });
    this.panel = page.getByRole('tabpanel');
    this.log = page.getByRole('region', { name: log.title });
    this.votes = page.getByRole('region', { name: enVotes.title });
    this.feed = page.getByRole('log', { name: words.feed.title });
    this.actions = page.getByRole('region', { name: actions.title });
    this.commandField = this.actions.getByRole('textbox', { name: client.command });
    this.sendButton = this.actions.getByRole('button', { name: new RegExp(`^${client.send}`) });
    this.clients = this.cluster.getByRole('listitem').filter({
      hasText: textPattern(enClientStatus.inWords(ANY_VALUE, ANY_VALUE, ANY_VALUE, ANY_VALUE)),
    });
    this.help = page.getByRole('region', { name: sheets.help, exact: true });
    this.exitButton = page.getByRole('button', { name: top.exit, exact: true });
    this.modeName = page.locator('.mode-name');
  }

  /** Opens the page with its run paused at the start; `/` opens it as for newcomers. */
  async open(address = PAUSED_AT_START): Promise<void> {
    await this.page.goto(address);
    await this.page.waitForFunction(
      () => 'raftarium' in window && document.querySelector('h1') !== null,
    );
  }

  /** Opens the page at time 0, paused. */
  async openPaused(): Promise<void> {
    await this.open();
    await expect(this.playButton).toBeVisible();
    // The stage's text is fetched after the first paint.
    await this.page.waitForFunction(
      (place) => document.querySelector(place),
      TEXT_SELECTORS.clients,
    );
  }

  /** Opens the page, paused, and starts another run without scripted requests. */
  async openEmptyRun(seed = 1): Promise<void> {
    await this.openPaused();
    await this.startNewRun(seed);
  }

  /** Starts a run with a known seed, which normally comes from `Math.random`. */
  async startNewRun(seed: number): Promise<void> {
    await this.setNextSeed(seed);
    await this.page.keyboard.press('Shift+N');
    expect(await this.seed()).toBe(seed);
  }

  /** The seed of the run, from the console, which loads a little later than the page. */
  async seed(): Promise<number> {
    await this.page.waitForFunction(() => 'raftarium' in window);
    return this.page.evaluate('raftarium.world().seed');
  }

  /** Sets the seed of all future runs. */
  async setNextSeed(seed: number): Promise<void> {
    await this.page.evaluate(
      (random) => {
        Math.random = () => random;
      },
      (seed + 0.5) / 1_000_000,
    );
  }

  node(id: string): Locator {
    return this.cluster.getByRole('button', { name: new RegExp(`^${id}, `) });
  }

  nodes(): Locator {
    return this.cluster.getByRole('button', { name: /^S\d, / });
  }

  /** The shapes of the messages in flight. */
  messages(): Locator {
    return this.cluster.getByRole('button', { name: / → / });
  }

  /** The messages in flight as text. */
  inFlight(): Locator {
    return this.cluster.getByRole('listitem').filter({ hasText: /^S\d \S+ S\d: / });
  }

  logRow(id: string): Locator {
    return this.log.getByRole('listitem', { name: new RegExp(`^${id}, `) });
  }

  /** The entries of a node's log as text: `index 1: SET x = 5, term 1, stored`. */
  entries(id: string): Locator {
    return this.logRow(id).getByRole('button', {
      name: textPattern(
        words.page.log.cellOf(
          ANY_VALUE,
          words.page.log.cell(ANY_VALUE, ANY_VALUE, ANY_VALUE, ANY_VALUE),
        ),
      ),
    });
  }

  entry(id: string, sentence: string): Locator {
    return this.logRow(id).getByRole('button', {
      name: words.page.log.cellOf(id, sentence),
      exact: true,
    });
  }

  /** The cell of a server's variable in Inspect. */
  variable(name: string, id: string): Locator {
    return this.panel
      .getByRole('row', { name })
      .getByRole('cell')
      .nth(Number(id.slice(1)) - 1);
  }

  async time(): Promise<number> {
    await this.waitForTap();
    await this.waitForFrame();
    const text = await this.clock.locator('b').first().innerText();
    return Number(text.replace(/[^\d]/g, ''));
  }

  /** Resolves when the next frame has been drawn. */
  async waitForFrame(): Promise<void> {
    await this.page.evaluate(
      () =>
        new Promise<void>((done) => {
          requestAnimationFrame(() => requestAnimationFrame(() => done()));
        }),
    );
  }

  /** Resolves when a clicked button has acted, which it does a frame later. A paused clock must first allow that frame. */
  async waitForTap(): Promise<void> {
    await expect(this.page.locator('[data-tapped]')).toHaveCount(0);
  }

  /** Advances by a time in ms through the console, without drawing what happens in between. */
  async advance(ms: number): Promise<void> {
    await this.page.evaluate(`raftarium.advance(${ms})`);
  }

  /** Goes to a time through the console. */
  async seek(ms: number): Promise<void> {
    await this.page.evaluate(`raftarium.seek(${ms})`);
  }

  async step(): Promise<void> {
    await this.page.keyboard.press('ArrowRight');
    await this.finishStep();
  }

  /** Skips the rest of a step's animation, as any input does. */
  async finishStep(): Promise<void> {
    await this.page.keyboard.press('Shift');
  }

  /** A scenario's stop on the timeline, by its letter. */
  stop(letter: string): Locator {
    return this.page.getByRole('button', {
      name: textPattern(
        words.page.playback.stop(ANY_VALUE, `(${letter}) `.concat(ANY_VALUE), ANY_VALUE),
      ),
    });
  }

  /** Clicks a view's tab, and waits until the view has loaded. */
  async showView(view: 'cluster' | 'replication'): Promise<void> {
    await this.page.locator(`.tab-${view}`).click();
    await this.page.locator(view === 'cluster' ? '.stage' : '.replication').waitFor();
  }

  /** Opens the menu at the timeline's right end, and returns it. */
  async openBranches(): Promise<Locator> {
    await this.page.getByRole('button', { name: /^\d+ branch(es)?$/ }).click();
    return this.page.getByRole('group', { name: words.page.branches.title });
  }

  /** The open sheet. */
  sheet(): Locator {
    return this.page.locator('.sheet');
  }

  /** Clicks a door of the top bar. On a narrow page, it is in ☰. */
  async openDoor(door: Door): Promise<void> {
    const button = this.page.locator(`.bar .to-${door}:visible`);
    if ((await button.count()) === 0) await this.page.locator('.to-menu').click();
    await button.click();
  }

  /** Opens the lecturer's window from presenter mode, and returns it. */
  async openPresenterWindow(): Promise<Page> {
    const [popup] = await Promise.all([
      this.page.waitForEvent('popup'),
      this.openDoor('presenter-window'),
    ]);
    return popup;
  }

  /** Opens a tab of the Share menu, and returns the menu. */
  async openShare(tab: keyof typeof enShare.tabs = 'link'): Promise<Locator> {
    const menu = this.page.getByRole('group', { name: words.page.share.title, exact: true });
    if (!(await menu.isVisible())) await this.openDoor('share');
    await menu.getByRole('tab', { name: enShare.tabs[tab] }).click();
    return menu;
  }

  async openSetup(): Promise<Locator> {
    await this.openDoor('setup');
    return this.sheet();
  }

  async openScenarioList(): Promise<Locator> {
    await this.openDoor('scenarios');
    return this.sheet();
  }

  /** Opens the first card with this title: a scenario or a recording, which waits paused, or a comparison. */
  async openScenario(title: string): Promise<void> {
    const sheet = await this.openScenarioList();
    await sheet
      .locator('.card')
      .filter({ has: this.page.getByText(title, { exact: true }) })
      .first()
      .click();
    await expect(sheet).toBeHidden();
  }

  /** Starts a new cluster with one choice in Setup, such as `Servers` and `5`. */
  async changeSetting(setting: string, value: string): Promise<void> {
    const sheet = await this.openSetup();
    await sheet
      .getByRole('group', { name: setting })
      .getByRole('button', { name: value, exact: true })
      .click();
    await this.confirmSetup();
  }

  /** Applies the settings to this run if Setup offers that, and otherwise starts a new cluster. */
  async confirmSetup(): Promise<void> {
    await this.sheet()
      .locator('.setup > header :is([data-acts], button:last-child)')
      .first()
      .click();
    await expect(this.sheet()).toBeHidden();
  }

  /** Changes the language in the menu. */
  async switchLanguage(language: 'English' | '中文'): Promise<void> {
    await this.page.locator('.to-appearance:visible, .to-menu:visible').click();
    await this.page.getByRole('button', { name: language, exact: true }).click();
    // The language changes when its text has been fetched.
    await expect(this.page.locator('html')).toHaveAttribute(
      'lang',
      language === 'English' ? 'en' : 'zh-CN',
    );
    await this.page.keyboard.press('Escape');
  }

  /** Opens the panel from More, if a story has put it away. */
  async showControls(): Promise<void> {
    if (!(await this.page.locator('[data-layout="story"] .acts').isVisible())) return;
    await this.page.locator('.acts > .more').click();
    await this.page.locator('.show-controls').click();
  }

  /** Opens a tab of the panel. On a narrow page, the panel is expanded first. */
  async openTab(name: 'story' | 'inspect' | 'votes' | 'roles' | 'rules'): Promise<void> {
    await this.showControls();
    const tab = this.page.getByRole('tab', { name: words.page.tabs[name], exact: true });
    if (!(await tab.isVisible())) await this.page.locator('.panel-button').click();
    await tab.click();
  }

  /** Opens the Story, and chooses an item of its filter: all events by default, a server or a topic. */
  async filterStory(name: string = words.feed.scopes.all): Promise<void> {
    await this.openTab('story');
    await this.page.locator('.story-filter').click();
    await this.page
      .getByRole('group', { name: words.feed.filter, exact: true })
      .getByRole('button', { name, exact: true })
      .click();
  }

  /** Steps through this number of events with the key. */
  async stepThrough(steps: number): Promise<void> {
    await this.page.evaluate((count) => {
      for (let i = 0; i < count; i++) {
        document.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight' }));
      }
    }, steps);
    await this.finishStep();
  }

  /**
   * Clicks the step button until a region of the page shows the text, and returns the nodes it then names. It runs
   * inside the page: hundreds of separate clicks from the test would be slow.
   */
  async stepUntil(region: TextRegion, text: RegExp | string): Promise<readonly string[]> {
    const match = await this.stepButton.evaluate(
      async (button: HTMLElement, { selector, pattern, most }) => {
        const expected = new RegExp(pattern);
        for (let steps = 0; steps < most; steps++) {
          button.click();
          document.dispatchEvent(new KeyboardEvent('keydown', { key: 'Shift' }));
          // The page has been rendered by then.
          await new Promise((done) => {
            setTimeout(done);
          });
          const found = expected.exec(document.querySelector(selector)?.textContent ?? '');
          if (found !== null) return found[0].match(/S\d/g) ?? [];
        }
        return null;
      },
      {
        selector: TEXT_SELECTORS[region],
        pattern: (typeof text === 'string' ? textPattern(text) : text).source,
        most: MAX_STEPS,
      },
    );
    if (match === null)
      throw new Error(`${MAX_STEPS} events, and the ${region} never read ${text}`);
    return match;
  }

  /** Steps until a node is elected; returns its name and term. */
  async stepUntilLeader(): Promise<{ leader: string; term: number; followers: string[] }> {
    const [leader = ''] = await this.stepUntil('headline', factPattern('wins'));
    const term = await this.page.evaluate<number>(
      `raftarium.world().servers.find(({ id }) => id === '${leader}').node.currentTerm`,
    );
    const ids = await this.nodes().evaluateAll((nodes) =>
      nodes.map((node) => node.getAttribute('data-node') ?? ''),
    );
    return { leader, term, followers: ids.filter((id) => id !== leader) };
  }

  /** Advances the run until no message is in flight. */
  async advanceUntilQuiet(): Promise<void> {
    await this.page.evaluate(`(async () => {
      const isInFlight = ({ phase, held }) => !held && (phase === 'request' || phase === 'reply');
      do await raftarium.advance(1);
      while (raftarium.world().exchanges.some(isInFlight));
    })()`);
  }

  async sendCommand(command: string): Promise<void> {
    await this.commandField.fill(command);
    await this.sendButton.click();
  }

  /** Sends a request from a server's menu. It uses a key, which also presses a grey button. */
  async sendCommandTo(id: string, command: string): Promise<void> {
    await this.commandField.fill(command);
    await this.node(id).click({ button: 'right' });
    await this.selectionMenu().getByRole('button', { name: words.page.client.send }).press('Enter');
  }

  /** A fixed action under the cluster. Restart also names its server. */
  action(name: ActionName): Locator {
    const label = new RegExp(`^${words.page.actions.names[name]}( S\\d)?$`);
    return this.actions.getByRole('button', { name: label });
  }

  /** Opens the menu More, and returns it. */
  async openMore(): Promise<Locator> {
    const name = words.page.actions.more;
    const menu = this.actions.getByRole('group', { name });
    if (!(await menu.isVisible())) await this.actions.getByRole('button', { name }).click();
    return menu;
  }

  /** The small menu beside the selected server, link or message. */
  selectionMenu(): Locator {
    return this.page.locator('.selection-menu');
  }

  /** An action in that menu. */
  selectionAction(name: ActionName): Locator {
    const label = words.page.actions.names[name];
    return this.selectionMenu().getByRole('button', { name: label, exact: true });
  }

  /** Clicks a server, and then one of its actions. */
  async actOnServer(id: string, name: ActionName): Promise<void> {
    await this.node(id).click();
    await this.selectionAction(name).click();
  }

  /** Cuts these servers off from the others. */
  async partition(...ids: readonly string[]): Promise<void> {
    if (!(await this.action('partition').isVisible())) await this.openMore();
    await this.action('partition').click();
    const start = this.headlineRegion.getByRole('button', {
      name: enFaultControls.partition.start,
    });
    await expect(start).toBeVisible();
    for (const id of ids) await this.node(id).click();
    await start.click();
  }

  /** Opens Break it, picks a known bug, and returns the verdict. */
  async pickBug(bug: keyof typeof words.page.bugNames): Promise<Locator> {
    if (!(await this.page.locator('.break-it').isVisible())) await this.openDoor('break-it');
    const name = words.page.bugNames[bug];
    await this.sheet().locator('.break-it').waitFor();
    const back = this.sheet().getByRole('button', { name: words.bugLab.list });
    if (await back.isVisible()) await back.click();
    await this.sheet()
      .getByRole('button', { name: `${words.bugLab.details}: ${name}` })
      .first()
      .click();
    return this.sheet().locator('.rule-verdict');
  }

  /** Starts a cluster of three servers with joint consensus and learners, and runs it until it has a leader. */
  async addMembershipChanges(): Promise<void> {
    await this.page.evaluate(
      `raftarium.dispatch({ do: 'cluster', nodes: 3, preset: 'figure-2', capabilities: ['joint-consensus', 'learners'] })`,
    );
    await this.advance(600);
  }

  /** Opens the editable rules in Break it. */
  async openRuleEditor(): Promise<void> {
    await this.openDoor('break-it');
    await this.sheet().locator('[data-section="own"] .card').first().click();
  }

  async showInspectDetails(): Promise<void> {
    const toggle = this.panel.locator('.details-toggle');
    if ((await toggle.getAttribute('aria-expanded')) === 'false') await toggle.click();
  }

  async selectNode(id: string): Promise<void> {
    await this.page.keyboard.press(id.slice(1));
    await this.openTab('inspect');
    await expect(this.panel.getByRole('heading', { level: 2 })).toContainText(id);
  }
}
