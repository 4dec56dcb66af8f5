import { vi } from 'vitest';
import { openInitialRun } from '../../src/app/navigation/open-url.js';
import { saveBrowserTab } from '../../src/app/navigation/save-browser-tab.js';
import { DEFAULT_RUN_ORIGIN } from '../../src/app/store/runs/default-run.js';
import { readPreferences } from '../../src/app/store/state/preferences.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { fakeHistory } from './fake-history.js';
import { MemoryStorage } from './memory-storage.js';

const ADDRESS = 'https://raftarium.example/';

/** A tab with the page's store in it. The globals belong to the tab that was focused last. */
export class BrowserTab {
  readonly session = new MemoryStorage();
  readonly #local: MemoryStorage;
  page: Raftarium;
  /** Set this before `load` to open the page in a frame of another page. */
  isEmbedded = false;

  constructor(local = new MemoryStorage()) {
    this.#local = local;
    this.focus();
    this.page = createRaftarium(DEFAULT_RUN_ORIGIN, readPreferences());
  }

  focus(hash = ''): void {
    const location = new URL(ADDRESS + hash);
    const tab = Object.assign(new EventTarget(), {
      history: fakeHistory(location),
      location,
      matchMedia: () => ({ matches: false }),
    });
    vi.stubGlobal('window', Object.assign(tab, { parent: this.isEmbedded ? {} : tab }));
    vi.stubGlobal('document', { baseURI: ADDRESS, querySelector: () => null });
    vi.stubGlobal('navigator', { language: 'en' });
    vi.stubGlobal('localStorage', this.#local);
    vi.stubGlobal('sessionStorage', this.session);
  }

  /** Opens the page with what the storage holds now. */
  async load(hash = ''): Promise<void> {
    this.focus(hash);
    this.page = createRaftarium(DEFAULT_RUN_ORIGIN, readPreferences());
    await openInitialRun(this.page);
  }

  /** Leaves the page and opens it again, at a link's hash if there is one. */
  async reload(hash = ''): Promise<void> {
    saveBrowserTab(this.page);
    await this.load(hash);
  }
}
