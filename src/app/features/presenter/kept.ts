const KEY = 'raftarium.presenting';

export function wasPresenting(): boolean {
  try {
    return sessionStorage.getItem(KEY) !== null;
  } catch {
    // The browser forbids storage.
    return false;
  }
}

/** Saves presenter mode for the next page in this tab. Turning it off also removes `present` from the URL. */
export function keepPresenting(presenting: boolean): void {
  try {
    if (presenting) sessionStorage.setItem(KEY, 'yes');
    else sessionStorage.removeItem(KEY);
  } catch {
    // Without storage, the mode lasts as long as the page.
  }
  const address = new URL(window.location.href);
  if (presenting || !address.searchParams.has('present')) return;
  address.searchParams.delete('present');
  window.history.replaceState(null, '', address);
}
