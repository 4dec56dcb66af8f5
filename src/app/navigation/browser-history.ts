import { countActivePageModes } from '../store/modes/page-modes.js';
import type { Raftarium } from '../store/store.js';
import { openRunFromUrl } from './open-url.js';
import { scenarioNameInUrl } from '../urls/page-urls.js';
import { tryWriteHistory } from '../store/util/browser-address.js';

/** The state stored with an entry in the browser's history. */
interface HistoryEntry {
  /** The number of the page's own entries before this one. */
  readonly at: number;
}

export const isOwnHistoryEntry = (state: unknown): state is HistoryEntry =>
  typeof state === 'object' && state !== null && 'at' in state;

/** Returns the open menus, outermost first. */
const openMenus = (): readonly HTMLElement[] => [
  ...document.querySelectorAll<HTMLElement>('.menu:popover-open'),
];

/**
 * Makes the browser's Back button close a menu or act like Exit, by pushing a history entry for each open menu and
 * mode. The mode in which the page opened gets no entry, so Back there returns to the referring page. `updateAddress`
 * is called after going back, because the older entry's URL may be outdated.
 */
export function syncWithBrowserHistory(raftarium: Raftarium, updateAddress: () => void): void {
  const { store } = raftarium;
  const { history } = window;
  let at = isOwnHistoryEntry(history.state) ? history.state.at : 0;
  // Do not count an open sheet as an initial mode, because the user may have opened it before this module loaded.
  let initialDepth = Math.max(0, countActivePageModes({ ...store.getState(), sheet: null }) - at);
  // The index of the last history entry that belongs to a mode. Any later entries belong to menus.
  let lastModeEntry = at;
  tryWriteHistory('replaceState', { at });

  function addEntries(): void {
    const depth = countActivePageModes(store.getState());
    initialDepth = Math.min(initialDepth, depth);
    lastModeEntry = Math.max(lastModeEntry, depth - initialDepth);
    const needed = depth - initialDepth + openMenus().length;
    while (at < needed && tryWriteHistory('pushState', { at: at + 1 })) at++;
  }
  addEntries();
  // Add history entries only when the number of modes changes. Leaving a mode takes several state updates, and the
  // earlier updates must not add that mode's entry again.
  store.subscribe((state, before) => {
    if (countActivePageModes(state) !== countActivePageModes(before)) addEntries();
  });
  // Listen in the capture phase, because `toggle` does not bubble.
  document.addEventListener('toggle', addEntries, { capture: true });

  window.addEventListener('popstate', ({ state }) => {
    const before = at;
    // The user entered an address, for which the browser has added an entry.
    if (!isOwnHistoryEntry(state)) {
      at++;
      lastModeEntry = at;
      // Tag the entry as ours only after `hashchange`, whose handler ignores tagged entries.
      window.addEventListener('hashchange', () => tryWriteHistory('replaceState', { at }), {
        once: true,
      });
      return;
    }
    ({ at } = state);
    const menu = openMenus().at(-1);
    const leftMenuEntry = before > lastModeEntry;
    lastModeEntry = at > before ? at : Math.min(lastModeEntry, at);
    if (at > before) {
      if (scenarioNameInUrl() !== store.getState().runDescription?.name)
        void openRunFromUrl(raftarium);
    } else if (menu !== undefined) {
      menu.hidePopover();
      updateAddress();
    } else if (leftMenuEntry || countActivePageModes(store.getState()) === 0) {
      // This entry's menu or mode was already closed in another way, so go back one more entry.
      history.back();
    } else {
      raftarium.exit();
      updateAddress();
    }
  });
}
