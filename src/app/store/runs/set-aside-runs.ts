/* The saved runs of this tab that did not open. They stay in session storage until the user opens or deletes them. */
import { isSameJson } from '../../../core/util/same-json.js';
import { LAST_RUN_STORAGE_KEY, readStored, writeStored } from '../util/browser-storage.js';
import type { SavedRun } from './saved-browser-tab.js';

const STORAGE_KEY = 'raftarium.set-aside';

/** Returns the runs in the order in which they are offered. */
export function readSetAsideRuns(): readonly SavedRun[] {
  const stored = readStored('session', STORAGE_KEY);
  return Array.isArray(stored) ? (stored as SavedRun[]) : [];
}

const listOtherRuns = (runs: readonly SavedRun[]): readonly SavedRun[] =>
  readSetAsideRuns().filter((stored) => !runs.some((run) => isSameJson(run, stored)));

/** Stores runs of the saved tab in place of that tab. Returns false if they do not fit, and the tab has stayed. */
export function setRunsAside(runs: readonly SavedRun[]): boolean {
  const tab = readStored('session', LAST_RUN_STORAGE_KEY);
  const all = [...new Set(runs), ...listOtherRuns(runs)];
  const hasRoomForBoth = writeStored('session', STORAGE_KEY, all);
  writeStored('session', LAST_RUN_STORAGE_KEY, undefined);
  if (hasRoomForBoth || writeStored('session', STORAGE_KEY, all)) return true;
  writeStored('session', LAST_RUN_STORAGE_KEY, tab);
  return false;
}

export function deleteSetAsideRun(run: SavedRun): void {
  const others = listOtherRuns([run]);
  writeStored('session', STORAGE_KEY, others.length === 0 ? undefined : others);
}
