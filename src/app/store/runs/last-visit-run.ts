/*
 * Keeps the user's run for their next visit. All tabs write to one key of `localStorage`. Before its first write, a tab
 * copies the old value to `sessionStorage`, so that the previous visit's run stays available in that tab.
 */
import { parseRunFile } from '../../../formats/run-file.js';
import { readStored, writeStored } from '../util/browser-storage.js';
import type { Raftarium } from '../store.js';
import { openRunDocumentWithProgress } from './run-document.js';

const STORAGE_KEY = 'raftarium.last-visit';

/** The longest run file that is kept. Lesson drafts and answers need room in the same storage. */
const MAX_FILE_LENGTH = 1_000_000;

/** Returns the file of the run that the user had before they opened this tab, or null if there is none. */
export function readLastVisitRun(): string | null {
  const copy = readStored('session', STORAGE_KEY);
  const file = copy === undefined ? readStored('local', STORAGE_KEY) : copy;
  return typeof file === 'string' ? file : null;
}

export function saveRunForNextVisit(file: string): void {
  if (file.length > MAX_FILE_LENGTH) return;
  const hasCopy =
    readStored('session', STORAGE_KEY) !== undefined ||
    writeStored('session', STORAGE_KEY, readLastVisitRun());
  if (hasCopy) writeStored('local', STORAGE_KEY, file);
}

/** Replaces the user's run with a stored one. Undo brings the replaced run back. */
export async function openLastVisitRun(raftarium: Raftarium, file: string): Promise<void> {
  const parsed = parseRunFile(file, file.length);
  const problems = parsed.ok
    ? await openRunDocumentWithProgress(raftarium, parsed.value)
    : parsed.problems;
  raftarium.showProblems(problems ?? []);
}
