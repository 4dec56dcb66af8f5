import { expect, type Locator } from '@playwright/test';
import { words } from '../../support/words.js';
import type { RaftariumPage } from './raftarium-page.js';

const { hand } = words.faults;

/** A lecturer who works by hand in presenter mode, with the page's own controls. */
export class LectureByHand {
  readonly list: Locator;
  readonly rows: Locator;
  readonly #app: RaftariumPage;

  constructor(app: RaftariumPage) {
    this.#app = app;
    this.list = app.page.getByRole('region', { name: hand.title });
    this.rows = this.list.getByRole('listitem');
  }

  /** Starts a new cluster, and elects S1. */
  async start(servers: number): Promise<void> {
    const { page } = this.#app;
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await this.#app.open('/?present=yes&play=no');
    await page.evaluate(
      `raftarium.dispatch({ do: 'cluster', nodes: ${servers}, preset: 'figure-2' })`,
    );
    await page.keyboard.press('h');
    await this.timeOut('S1', 'election');
    await this.settle();
  }

  async timeOut(id: string, timer: 'election' | 'heartbeat'): Promise<void> {
    await this.list.getByRole('button', { name: hand.runOutThis(id, hand.kinds[timer]) }).click();
    await expect(this.rows.first()).toBeVisible();
  }

  async send(command: string, to = 'leader'): Promise<void> {
    await this.#app.actions
      .getByRole('combobox', { name: words.page.client.server })
      .selectOption(to);
    await this.#app.commandField.fill(command);
    await this.#app.commandField.press('Enter');
  }

  async deliverAll(): Promise<void> {
    await this.list.getByRole('button', { name: hand.deliverAll }).click();
    await this.#app.waitForFrame();
  }

  /** Delivers messages until none is left. */
  async settle(): Promise<void> {
    await this.#app.waitForFrame();
    while ((await this.rows.count()) > 0) await this.deliverAll();
  }

  /** Sends each command to the leader, and lets it commit. */
  async write(...commands: readonly string[]): Promise<void> {
    for (const command of commands) {
      await this.send(command);
      await this.settle();
    }
  }
}
