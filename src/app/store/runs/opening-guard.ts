/*
 * Detects a saved run that breaks the page while it loads. A mark is stored before the run opens, and is removed when the
 * run is open or the user leaves. If the next load still finds the mark, the page has thrown, hung or crashed.
 */
import { readStored, writeStored } from '../util/browser-storage.js';

const STORAGE_KEY = 'raftarium.opening';

/** `loading` lasts until the page has rendered the run. */
let phase: 'idle' | 'loading' | 'broken' = 'idle';

function removeMark(): void {
  if (phase !== 'broken') writeStored('session', STORAGE_KEY, undefined);
}

export const hasOpeningBrokenPage = (): boolean => readStored('session', STORAGE_KEY) === true;

/** Calls `open` with the mark stored. The mark stays if `open` throws. */
export async function guardOpening<Result>(open: () => Promise<Result>): Promise<Result> {
  phase = 'loading';
  writeStored('session', STORAGE_KEY, true);
  window.addEventListener('pagehide', removeMark);
  // Vite fires this event when an import fails. The saved run is not at fault then.
  window.addEventListener('vite:preloadError', () => {
    endOpeningGuard();
    removeMark();
  });
  try {
    const result = await open();
    removeMark();
    return result;
  } finally {
    window.removeEventListener('pagehide', removeMark);
  }
}

/** Blames the saved run for a failure to render the page, unless that run had already been displayed. */
export function reportBrokenPage(): void {
  if (phase !== 'loading') return;
  phase = 'broken';
  writeStored('session', STORAGE_KEY, true);
}

export function endOpeningGuard(): void {
  if (phase === 'loading') phase = 'idle';
}
