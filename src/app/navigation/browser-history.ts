import { countActivePageModes } from '../store/modes/page-modes.js';
import type { Raftarium } from '../store/store.js';
import { openRunFromUrl } from './open-url.js';
import { scenarioNameInUrl } from '../urls/page-urls.js';

/** The state stored with an entry in the browser's history. */
interface HistoryEntry {
  /** The number of the page's own entries before this one. */
  readonly at: number;
}

export const isOwnHistoryEntry = (state: unknown): state is HistoryEntry =>
  typeof state === 'object' && state !== null && 'at' in state;

/** A menu comes before the menus inside it. */
const openMenus = (): readonly HTMLElement[] => [
  ...document.querySelectorAll<HTMLElement>('.menu:popover-open'),
];

/**
 * Makes the browser's Back close a menu or do what Exit does, by keeping an entry for each open menu and each mode. The
 * mode in which the page opened has none, so Back returns to the page that linked to it.
 * `updateAddress` corrects the address of an older entry.
 */
export function syncWithBrowserHistory(raftarium: Raftarium, updateAddress: () => void): void {
  const { store } = raftarium;
  const { history } = window;
  let at = isOwnHistoryEntry(history.state) ? history.state.at : 0;
  // A sheet can be opened before this module has loaded.
  let initialDepth = Math.max(0, countActivePageModes({ ...store.getState(), sheet: null }) - at);
  // The entries after this one were added only for menus.
  let lastModeEntry = at;
  history.replaceState({ at }, '');

  function addEntries(): void {
    const depth = countActivePageModes(store.getState());
    initialDepth = Math.min(initialDepth, depth);
    lastModeEntry = Math.max(lastModeEntry, depth - initialDepth);
    const needed = depth - initialDepth + openMenus().length;
    while (at < needed) history.pushState({ at: ++at }, '');
  }
  addEntries();
  // Leaving a mode takes several changes of the state, and those must not add the entry again.
  store.subscribe((state, before) => {
    if (countActivePageModes(state) !== countActivePageModes(before)) addEntries();
  });
  // This event does not bubble.
  document.addEventListener('toggle', addEntries, { capture: true });

  window.addEventListener('popstate', ({ state }) => {
    const before = at;
    // The user entered an address, for which the browser has added an entry.
    if (!isOwnHistoryEntry(state)) {
      at++;
      lastModeEntry = at;
      // The mark waits, because `hashchange` only opens addresses without one.
      window.addEventListener('hashchange', () => history.replaceState({ at }, ''), { once: true });
      return;
    }
    ({ at } = state);
    const menu = openMenus().at(-1);
    const leftMenuEntry = before > lastModeEntry;
    lastModeEntry = at > before ? at : Math.min(lastModeEntry, at);
    if (at > before) {
      if (scenarioNameInUrl() !== store.getState().subject?.name) void openRunFromUrl(raftarium);
    } else if (menu !== undefined) {
      menu.hidePopover();
      updateAddress();
    } else if (leftMenuEntry || countActivePageModes(store.getState()) === 0) {
      // The menu or the mode was left in another way, so this press is meant for the entry before.
      history.back();
    } else {
      raftarium.exit();
      updateAddress();
    }
  });
}
