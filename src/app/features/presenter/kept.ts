const KEY = 'raftarium.presenting';

/** Whether this tab was in presenter mode before the page was loaded again. */
export function wasPresenting(): boolean {
  try {
    return sessionStorage.getItem(KEY) !== null;
  } catch {
    // The browser forbids storage.
    return false;
  }
}

/** Remembers presenter mode for the next page in this tab. Once it is off, the address no longer asks for it. */
export function keepPresenting(presenting: boolean): void {
  try {
    if (presenting) sessionStorage.setItem(KEY, 'yes');
    else sessionStorage.removeItem(KEY);
  } catch {
    // Then it lasts as long as the page.
  }
  const address = new URL(window.location.href);
  if (presenting || !address.searchParams.has('present')) return;
  address.searchParams.delete('present');
  window.history.replaceState(null, '', address);
}
