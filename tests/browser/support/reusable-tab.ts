import type {
  Browser,
  BrowserContextOptions,
  CDPSession,
  Disposable,
  Page,
} from '@playwright/test';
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
  readonly #scripts: Promise<Disposable>[] = [];
  /** The settings of a DevTools session can outlast it, unless the test has ended the session itself. */
  #openSessions = 0;
  #hasLastingChanges: boolean;

  private constructor(page: Page, session: CDPSession, options: BrowserContextOptions) {
    this.page = page;
    this.#session = session;
    this.#hasLastingChanges = options.serviceWorkers === 'allow';

    const context = page.context();
    const noteLastingChange = () => (this.#hasLastingChanges = true);
    const noteScript = (script: Promise<Disposable>) => this.#scripts.push(script);
    watchCalls(page, SCRIPT_METHODS, noteScript);
    watchCalls(context, SCRIPT_METHODS, noteScript);
    watchCalls(context, ['newCDPSession'], async (opening: Promise<CDPSession>) => {
      this.#openSessions++;
      (await opening).once('close', () => this.#openSessions--);
    });
    watchCalls(
      context.clock,
      ['install', 'pauseAt', 'setFixedTime', 'setSystemTime'],
      noteLastingChange,
    );
    // Only the storage of the page's origin is cleared. A site that merely embeds the page stores nothing.
    const { origin } = new URL(page.url());
    context.on('request', (request) => {
      const url = request.url();
      if (url.includes('/assets/') && !url.startsWith(`${origin}/`)) noteLastingChange();
    });
    // `removeAllListeners` would also remove Playwright's own.
    for (const emitter of [page, context] as unknown as NodeJS.EventEmitter[]) {
      watchCalls(emitter, ['on'], (_: unknown, event: string, listener: () => void) =>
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
    return !this.#hasLastingChanges && this.#openSessions === 0 && !this.page.isClosed();
  }

  async reset(): Promise<void> {
    const { page } = this;
    const context = page.context();
    for (const removeListener of this.#listenerRemovers.splice(0)) removeListener();
    for (const script of this.#scripts.splice(0)) await (await script).dispose();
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

/** Calls `onCall` with the result and the arguments of each call of these methods. */
function watchCalls<Target extends object>(
  target: Target,
  methods: readonly (keyof Target)[],
  onCall: (result: never, ...args: never[]) => unknown,
): void {
  for (const name of methods) {
    const method = target[name] as (...args: never[]) => unknown;
    const watched = (...args: never[]) => {
      const result = method.apply(target, args);
      onCall(result as never, ...args);
      return result;
    };
    Object.assign(target, { [name]: watched });
  }
}
