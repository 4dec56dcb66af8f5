/*
 * Safari throws an error after 100 changes to the history within 10 seconds, which fast typing can reach. All changes go
 * through this file, so that such an error never interrupts an action.
 */

const RETRY_MS = 1000;

let retry: ReturnType<typeof setTimeout> | undefined;

/** Adds or replaces an entry in the browser's history. Returns false if the browser refuses. */
export function tryWriteHistory(
  method: 'pushState' | 'replaceState',
  state: unknown,
  url?: string | URL,
): boolean {
  try {
    window.history[method](state, '', url);
    return true;
  } catch {
    return false;
  }
}

/** Shows another address without loading it. If the browser refuses, this is repeated until the address changes. */
export function replaceAddress(url: string | URL): void {
  clearTimeout(retry);
  if (tryWriteHistory('replaceState', window.history.state, url)) return;
  const { href } = window.location;
  retry = setTimeout(() => {
    if (window.location.href === href) replaceAddress(url);
  }, RETRY_MS);
}

/**
 * Replaces the part of the address after `#`. It passes a whole URL, because a bare hash would be resolved against the
 * page's base URL, and a path that starts with two slashes would name another host.
 */
export function replaceHash(hash: string): void {
  replaceAddress(Object.assign(new URL(window.location.href), { hash }).href);
}
