/*
 * Browsers limit how often the history can change, and fast typing can reach the limit. Safari then throws an error, and
 * Chromium ignores the call. All changes go through this file, which detects both.
 */

const RETRY_MS = 1000;

let retry: ReturnType<typeof setTimeout> | undefined;

/** Adds or replaces an entry in the browser's history. Returns false if the browser refuses. */
export function tryWriteHistory(
  method: 'pushState' | 'replaceState',
  state: unknown,
  url?: string | URL,
): boolean {
  const { history, location } = window;
  const stateBefore: unknown = history.state;
  try {
    history[method](state, '', url);
  } catch {
    return false;
  }
  return url === undefined ? history.state !== stateBefore : location.href === String(url);
}

/** Shows another whole URL without loading it. If the browser refuses, this is repeated until the address changes. */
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
