import type { Raftarium } from '../../../store/store.js';

export const WINDOW_NAME = 'raftarium-desk';

/**
 * Opens the lecturer's popup. Browsers only allow a popup right after a click, so nothing may be fetched before this
 * call.
 */
export function openPresenterWindow(raftarium: Raftarium): void {
  const popup = window.open('', WINDOW_NAME, 'popup,width=1100,height=700');
  if (popup === null) return;
  raftarium.setPresenting(true);
  raftarium.setPresenterWindow(popup);
}
