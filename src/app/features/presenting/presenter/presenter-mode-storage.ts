import { replaceAddress } from '../../../store/util/browser-address.js';

const STORAGE_KEY = 'raftarium.presenting';

export function wasPresentingBeforeReload(): boolean {
  try {
    return sessionStorage.getItem(STORAGE_KEY) !== null;
  } catch {
    // The browser forbids storage.
    return false;
  }
}

/** Saves presenter mode for the next page in this tab. Turning it off also removes `present` from the URL. */
export function savePresenterMode(presenting: boolean): void {
  try {
    if (presenting) sessionStorage.setItem(STORAGE_KEY, 'yes');
    else sessionStorage.removeItem(STORAGE_KEY);
  } catch {
    // Without storage, the mode lasts as long as the page.
  }
  const url = new URL(window.location.href);
  if (presenting || !url.searchParams.has('present')) return;
  url.searchParams.delete('present');
  replaceAddress(url);
}
