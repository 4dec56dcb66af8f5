export const KEY = 'raftarium.presenting';

/** Whether this tab was in presenter mode before the page was loaded again. */
export function wasPresenting(): boolean {
  try {
    return sessionStorage.getItem(KEY) !== null;
  } catch {
    // The browser forbids storage.
    return false;
  }
}
