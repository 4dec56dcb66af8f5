import type { Raftarium } from '../../../store/store.js';
import { openPresenterWindow, WINDOW_NAME } from './open-presenter-window.js';

/** Leaves the popup open while the page reloads, because the new page could not open it without a click. */
export function keepPresenterWindowForReload({ document: page }: Window, note: string): void {
  page.body.replaceChildren(
    Object.assign(page.createElement('p'), { className: 'presenter-note', textContent: note }),
  );
  try {
    sessionStorage.setItem(WINDOW_NAME, 'open');
  } catch {
    // Without storage, the user reconnects the window with the button in the top bar.
  }
}

/** Takes over the window that this tab had before a reload. */
export function reconnectPresenterWindow(raftarium: Raftarium): void {
  try {
    if (sessionStorage.getItem(WINDOW_NAME) === null) return;
    sessionStorage.removeItem(WINDOW_NAME);
    openPresenterWindow(raftarium);
  } catch {
    // The browser forbids storage.
  }
}
