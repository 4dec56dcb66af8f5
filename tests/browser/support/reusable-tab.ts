import type { Browser, BrowserContextOptions, CDPSession, Page } from '@playwright/test';
import { BLANK_PAGE_PATH } from '../../../scripts/build/preview.js';

const SCRIPT_METHODS = ['addInitScript', 'exposeBinding', 'exposeFunction'] as const;

/**
 * A tab in a context of its own, which one test after another can use. The page opens in it in less than a third of
 * the time, because its files are cached and its scripts compiled.
 */
export class ReusableTab {
  readonly page: Page;
  readonly #session: CDPSession;
  readonly #listenerRemovers: (() => void)[] = [];
  #hasLastingChanges: boolean;

  private constructor(page: Page, session: CDPSession, options: BrowserContextOptions) {
    this.page = page;
    this.#session = session;
    this.#hasLastingChanges = options.serviceWorkers === 'allow';

    const context = page.context();
    const noteLastingChange = () => (this.#hasLastingChanges = true);
    watchCalls(page, SCRIPT_METHODS, noteLastingChange);
    watchCalls(context, [...SCRIPT_METHODS, 'newCDPSession'], noteLastingChange);
    watchCalls(
      context.clock,
      ['install', 'pauseAt', 'setFixedTime', 'setSystemTime'],
      noteLastingChange,
    );
    // Only the storage of the page's origin is cleared.
    const { origin } = new URL(page.url());
    context.on('request', (request) => {
      if (request.isNavigationRequest() && !request.url().startsWith(`${origin}/`))
        noteLastingChange();
    });
    // `removeAllListeners` would also remove Playwright's own.
    for (const emitter of [page, context] as unknown as NodeJS.EventEmitter[]) {
      watchCalls(emitter, ['on'], (event: string, listener: () => void) =>
        this.#listenerRemovers.push(() => emitter.off(event, listener)),
      );
    }
  }

  static async open(browser: Browser, options: BrowserContextOptions): Promise<ReusableTab> {
    const context = await browser.newContext(options);
    const page = await context.newPage();
    await page.goto(BLANK_PAGE_PATH);
    return new ReusableTab(page, await context.newCDPSession(page), options);
  }

  /** False once a test has changed something that `reset` cannot undo. */
  canBeReset(): boolean {
    return !this.#hasLastingChanges && !this.page.isClosed();
  }

  async reset(): Promise<void> {
    const { page } = this;
    const context = page.context();
    for (const removeListener of this.#listenerRemovers.splice(0)) removeListener();
    for (const other of context.pages()) if (other !== page) await other.close();
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await context.unrouteAll({ behavior: 'ignoreErrors' });
    await context.setOffline(false);
    await context.clearPermissions();
    await context.clearCookies();
    // Before the storage is cleared, because the page saves its run when it is left.
    await page.goto(BLANK_PAGE_PATH);
    await page.evaluate("localStorage.clear(); sessionStorage.clear(); window.name = ''");
    await this.#session.send('Page.resetNavigationHistory');
    await page.mouse.move(-1, -1);
  }
}

function watchCalls<Target extends object>(
  target: Target,
  methods: readonly (keyof Target)[],
  onCall: (...args: never[]) => unknown,
): void {
  for (const name of methods) {
    const method = target[name] as (...args: never[]) => unknown;
    const watched = (...args: never[]) => {
      onCall(...args);
      return method.apply(target, args);
    };
    Object.assign(target, { [name]: watched });
  }
}
